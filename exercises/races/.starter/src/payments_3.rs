//! Payments, race 3: charge the card twice for one basket.
//!
//! **This race gives away step 3 (operate) of design 12.** If you plan to solve that design, do so
//! first.
//!
//! You decide the order in which things happen. Run the test to see the programs and the moves on
//! offer, add a few moves, and run it again:
//!
//! ```console
//! cargo test -p races payments_3
//! ```
//!
//! The moves are `RunShopper`, `RunWorker`, `DeliverRequest`, `LoseRequest`, `DeliverResponse`,
//! `LoseResponse`, `TimeOut`, `DeliverLateRequest`, `LoseLateRequest`, `CrashWorker` and
//! `UpdateSearch`.

use race_models::payments::Move::{self, *};

/// Your moves, in order. The syntax is `vec![RunShopper, RunWorker]`.
pub fn moves() -> Vec<Move> {
    vec![]
}
