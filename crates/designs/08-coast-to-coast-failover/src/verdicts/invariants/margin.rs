//! Checks the ledger's timeouts against the worst timing of the orchestrators' calls, which few simulated runs have.

use super::world::{NORMAL_LAG, SECOND};
use crate::model::rules::Timed;
use design_kit::example::duration;
use design_kit::invariants::{Counterexample, Violation};
use sim::{Time, secs};

/// The task's limit on how late the East detects a partition.
const DETECTION_DELAY: Time = secs(4);

/// Finds a split brain if the West's timeout expires just before a call, and the East's just after one.
pub(crate) fn ledger_split_brain(ledger: Timed) -> Option<Counterexample> {
    let Timed { promote_after, freeze_after, max_lag } = ledger;
    let frozen_at = DETECTION_DELAY + freeze_after + SECOND;
    if max_lag < NORMAL_LAG || frozen_at <= promote_after {
        return None;
    }
    let observed = match freeze_after {
        Time::MAX => "the ledger's East never freezes, so both coasts accept writes in a long partition".into(),
        _ => format!(
            "both of the ledger's coasts accept writes for about {} if the East detects a long partition {} late and \
             checks its clock at the worst moment",
            duration(frozen_at - promote_after),
            duration(DETECTION_DELAY)
        ),
    };
    let wanted = "the ledger's coasts must never accept writes at the same time";
    let ask = "how long after its timeout expires can the East still be accepting writes?";
    Some(Violation { observed, wanted, ask }.into())
}
