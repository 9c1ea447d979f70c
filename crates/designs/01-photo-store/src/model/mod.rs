//! The simulated system. It uses nothing else in this crate.

pub mod sizing;
pub mod system;
