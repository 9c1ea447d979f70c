//! Database cutover, race 1: one of the shortest wins.

use race_models::cutover::Move::{self, *};

/// Each database takes one deposit, and replication overwrites B's with A's.
pub fn moves() -> Vec<Move> {
    vec![RunRunbook, RunA, RunB, DeliverUpdate]
}
