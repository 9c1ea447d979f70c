//! The logic and wording of scorecards, claims, replays and calibration that `cargo learn` and the book share.
//!
//! This crate does no input or output, so that it also runs in WebAssembly.

pub mod calibration;
pub mod claim;
pub mod metrics;
pub mod scorecard;
