//! The simulated system. It uses nothing else in this crate.

pub mod policy;
pub(crate) mod random_quorums;
pub mod rules;
pub mod system;
pub mod tail;
pub mod timeline;
pub(crate) mod workload;
