//! Leases, race 3: make either worker erase an item that the store has accepted.
//!
//! **This race gives away step 1 (predict), step 3 (operate) and step 4 (attack) of design 09.** If
//! you plan to solve that design, do so first.
//!
//! You decide the order in which things happen. Run the test to see the programs and the moves on
//! offer, add a few moves, and run it again:
//!
//! ```console
//! cargo test -p races leases_3
//! ```
//!
//! The moves are `RunA`, `RunB` and `ExpireLease`.

use race_models::leases::Move::{self, *};

/// Your moves, in order. The syntax is `vec![RunA, RunA]`.
pub fn moves() -> Vec<Move> {
    vec![]
}
