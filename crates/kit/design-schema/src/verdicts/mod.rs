//! The types that are built from verdicts. The fingerprints of labs and cached results skip this folder.

pub mod comparisons;
