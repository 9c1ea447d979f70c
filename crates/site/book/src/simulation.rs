//! Supplies simulated results, labs and exercises to the pages, and detects when they are stale.

pub(crate) mod exercises;
pub(crate) mod facts;
pub(crate) mod fingerprint;
pub(crate) mod labs;
pub(crate) mod simulator;
#[cfg(test)]
mod tests;
