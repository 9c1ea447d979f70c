//! Database cutover, race 2: get both deposits acknowledged and finish the cutover, but leave the
//! new database with less than 115.
//!
//! **This race gives away step 3 (operate) of design 19.** If you plan to solve that design, do so
//! first.
//!
//! You decide the order in which things happen. Run the test to see the programs and the moves on
//! offer, add a few moves, and run it again:
//!
//! ```console
//! cargo test -p races cutover_2
//! ```
//!
//! The moves are `RunA`, `RunB`, `RunRunbook` and `DeliverUpdate`.

use race_models::cutover::Move::{self, *};

/// Your moves, in order. The syntax is `vec![RunA, RunRunbook]`.
pub fn moves() -> Vec<Move> {
    vec![]
}
