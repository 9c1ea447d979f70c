//! Database cutover, race 2: one of the shortest wins.

use race_models::cutover::Move::{self, *};

/// A commits between the check and the block, and replication stops before it delivers the update.
pub fn moves() -> Vec<Move> {
    vec![RunRunbook, RunA, RunRunbook, RunRunbook, RunRunbook, RunB]
}
