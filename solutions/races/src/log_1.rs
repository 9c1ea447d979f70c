//! Replicated log, race 1: one of the shortest wins.

use race_models::log::Move::{self, *};

/// The leader acknowledges the record, and loses power before a follower has copied it.
pub fn moves() -> Vec<Move> {
    vec![RunBroker(1), RunBroker(1), CutPower(1)]
}
