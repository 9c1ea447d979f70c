//! Leases, race 1: make a worker that has lost its lease erase the other worker's item.
//!
//! This race gives away no graded step of design 09.
//!
//! You decide the order in which things happen. Run the test to see the programs and the moves on
//! offer, add a few moves, and run it again:
//!
//! ```console
//! cargo test -p races leases_1
//! ```
//!
//! The moves are `RunA`, `RunB` and `ExpireLease`.

use race_models::leases::Move::{self, *};

/// Your moves, in order. The syntax is `vec![RunA, RunA]`.
pub fn moves() -> Vec<Move> {
    vec![]
}
