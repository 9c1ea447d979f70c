//! Replicated log, race 3: get the record acknowledged, and then leave no broker with a copy.
//!
//! **This race gives away step 1 (predict), step 3 (operate) and step 4 (attack) of design 10.** If
//! you plan to solve that design, do so first.
//!
//! You decide the order in which things happen. Run the test to see the programs and the moves on
//! offer, add a few moves, and run it again:
//!
//! ```console
//! cargo test -p races log_3
//! ```
//!
//! The moves are `RunBroker(N)`, `RunController`, `Disconnect(N)`, `Reconnect(N)`, `CutPower(1)`
//! and `Restart(1)`, where N is a broker's number.

use race_models::log::Move::{self, *};

/// Your moves, in order. The syntax is `vec![RunBroker(1), Disconnect(3)]`.
pub fn moves() -> Vec<Move> {
    vec![]
}
