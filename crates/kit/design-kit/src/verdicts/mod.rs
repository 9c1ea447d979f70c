//! The framework for judging answers. The fingerprints of labs and cached results skip this folder, so nothing that
//! they are computed from may use it.

pub mod attack;
pub mod divergence;
pub mod example;
pub mod experiment;
pub mod formula;
pub mod invariants;
mod lab_settings;
mod predict;
pub mod testing;
pub mod trial;
