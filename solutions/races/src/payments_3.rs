//! Payments, race 3: one of the shortest wins.

use race_models::payments::Move::{self, *};

/// The response is lost, and the search hasn't caught up with the charge, so the worker retries with a new key.
pub fn moves() -> Vec<Move> {
    vec![
        RunShopper,
        RunWorker,
        RunWorker,
        DeliverRequest,
        LoseResponse,
        RunWorker,
        RunWorker,
        DeliverRequest,
    ]
}
