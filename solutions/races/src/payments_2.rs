//! Payments, race 2: one of the shortest wins.

use race_models::payments::Move::{self, *};

/// The card is charged, the worker crashes before it hears that, and its retry comes after the key has expired.
pub fn moves() -> Vec<Move> {
    vec![
        RunShopper,
        RunWorker,
        DeliverRequest,
        CrashWorker,
        RunWorker,
        DeliverRequest,
    ]
}
