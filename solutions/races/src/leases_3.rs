//! Leases, race 3: one of the shortest wins.

use race_models::leases::Move::{self, *};

/// A writes between B's read and B's write, when the store hasn't yet seen B's token.
pub fn moves() -> Vec<Move> {
    vec![RunA, RunA, RunA, ExpireLease, RunB, RunB, RunA, RunB, RunB]
}
