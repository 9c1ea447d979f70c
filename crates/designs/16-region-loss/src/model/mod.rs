//! The simulated system. It uses nothing else in this crate.

pub mod plane;
pub mod policy;
pub mod system;
