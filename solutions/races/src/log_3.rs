//! Replicated log, race 3: one of the shortest wins.

use race_models::log::Move::{self, *};

/// Broker 1 is the last ISR member, so it is elected with an empty log, and broker 2 deletes its copy to match.
pub fn moves() -> Vec<Move> {
    vec![
        Disconnect(3),
        RunBroker(1),
        RunBroker(2),
        RunBroker(1),
        Disconnect(2),
        CutPower(1),
        Restart(1),
        RunController,
        Reconnect(2),
        RunBroker(2),
    ]
}
