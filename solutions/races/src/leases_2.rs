//! Leases, race 2: one of the shortest wins.

use race_models::leases::Move::{self, *};

/// A passes its clock check, and only then pauses.
pub fn moves() -> Vec<Move> {
    vec![RunA, RunA, RunA, ExpireLease, RunB, RunB, RunB, RunB, RunA]
}
