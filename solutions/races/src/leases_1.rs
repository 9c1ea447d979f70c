//! Leases, race 1: one of the shortest wins.

use race_models::leases::Move::{self, *};

/// A reads the list and pauses. B takes over and writes, and then A's late write replaces that.
pub fn moves() -> Vec<Move> {
    vec![RunA, RunA, ExpireLease, RunB, RunB, RunB, RunA]
}
