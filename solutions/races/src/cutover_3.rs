//! Database cutover, race 3: one of the shortest wins.

use race_models::cutover::Move::{self, *};

/// A begins before the block, and commits after the check.
pub fn moves() -> Vec<Move> {
    vec![RunA, RunRunbook, RunRunbook, RunA, RunRunbook, RunRunbook, RunB]
}
