//! The retired items of [`crate::operate`], which re-exports them.

use super::claims::{self, CLAIM_RUNS, Claim};
use crate::FOLDER;
use crate::operate::Answer;
use design_kit::claim::ReplayTests;
use judge::claim::Judged;
use judge::verdict::TestId;
use std::panic::Location;

pub use crate::operate::{long_partition as long_cut, partition as cut, short_partition as short_cut};

/// The exercise tests that replay a claim's scenarios.
pub(crate) const REPLAY_TESTS: &ReplayTests = &[
    (claims::PARTITION, "limits_stranded_writes"),
    (claims::LONG_PARTITION, "keeps_one_writer_in_a_long_partition"),
    (claims::LOSS, "recovers_from_a_database_loss"),
];

/// Checks a three-part claim from release 0.5 or earlier.
#[doc(hidden)]
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, TestId::of(Location::caller()), move || {
        // The bottleneck is measured by the repair time after the East's databases are lost.
        claims::check(&claim(), &answer, claims::LOSS, |o| o.repair(), REPLAY_TESTS)
    })
}
