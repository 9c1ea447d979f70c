//! The simulated system. It uses nothing else in this crate.

pub mod policy;
pub(crate) mod rules;
pub mod system;
