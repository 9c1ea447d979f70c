//! The simulated system. It uses nothing else in this crate.

pub mod prices;
pub mod sizing;
pub mod system;
