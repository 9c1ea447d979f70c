//! The simulated system. It uses nothing else in this crate.

pub mod growth;
pub mod system;
