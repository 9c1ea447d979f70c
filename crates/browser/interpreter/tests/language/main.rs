//! Tests the interpreter through its public API, mostly by comparing it with rustc.

mod editors;
mod errors;
mod generated;
mod grown;
mod host;
mod learners;
mod limits;
mod mutations;
mod robustness;
mod samples;
mod standard_library;
mod support;
