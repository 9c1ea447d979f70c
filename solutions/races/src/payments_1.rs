//! Payments, race 1: one of the shortest wins.

use race_models::payments::Move::{self, *};

/// The shopper orders again while the first order is pending, and the second order has its own key.
pub fn moves() -> Vec<Move> {
    vec![
        RunShopper,
        RunShopper,
        RunWorker,
        DeliverRequest,
        DeliverResponse,
        RunWorker,
        DeliverRequest,
    ]
}
