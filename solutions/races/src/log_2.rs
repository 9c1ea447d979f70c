//! Replicated log, race 2: one of the shortest wins.

use race_models::log::Move::{self, *};

/// With both followers out of the ISR, the leader has nobody to wait for.
pub fn moves() -> Vec<Move> {
    vec![Disconnect(2), Disconnect(3), RunBroker(1), RunBroker(1), CutPower(1)]
}
