//! The simulated system. It uses nothing else in this crate.

pub mod policy;
pub mod rules;
pub mod system;
