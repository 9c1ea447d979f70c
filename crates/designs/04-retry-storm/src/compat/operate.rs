//! The retired items of [`crate::operate`], which re-exports them.

use super::claims::{CLAIM_RUNS, Claim, ClaimCheck, ClaimScenario, ERRORS, LOST, STALLED};
use crate::FOLDER;
use crate::policy::Answer;
use crate::rules::RetryUpTo;
use crate::system::Trouble;
use crate::trial::pooled;
use design_kit::claim::{Miss, Preference, ReplayTests, with_replay};
use judge::claim::Judged;
use judge::verdict::TestId;
use sim::{Time, secs};
use std::panic::Location;

pub use crate::operate::some_attempts_lost as some_tries_lost;

/// The policy with no retry budget is the better choice if it recovers within this time.
const ACCEPTABLE_RECOVERY: Time = secs(60);

/// The default stall, in a run that is long enough to find the bottleneck.
const SHORT_STALL_RUN: ClaimScenario = ClaimScenario { knobs: "", period: (10, 90) };

/// The lab can't run a learner's policy, so a miss points to the replay of one of these tests.
pub(crate) const REPLAY_TESTS: &ReplayTests = &[
    (LOST.knobs, "masks_lost_attempts"),
    (ERRORS.knobs, "helps_while_errors_persist"),
    (STALLED.knobs, "recovers_from_a_stall"),
    (SHORT_STALL_RUN.knobs, "recovers_from_a_stall"),
];

/// Checks a three-part claim from release 0.5 or earlier.
#[doc(hidden)]
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, TestId::of(Location::caller()), move || {
        let annotate = |settings: &str, miss: Miss| with_replay(miss, REPLAY_TESTS, settings);
        let check = ClaimCheck {
            claim: claim(),
            user_settings: "",
            annotate: &annotate,
            configure: &|system| system,
            policy: &answer,
        };
        check.check_predictions()?;
        // The bottleneck is the limit that most reduces the failure rate from the start of the stall.
        check.check_bottleneck(SHORT_STALL_RUN, |t| 1.0 - t.success(Trouble::STALL.from, secs(90)))?;
        check.check_crossover(|system, stall_end| {
            let recovers_within = |time, policy: &dyn Fn() -> Answer| {
                let recovery = pooled(&system, CLAIM_RUNS, policy).well_after(stall_end, system.end);
                recovery.is_some_and(|recovery| recovery <= time)
            };
            let simpler = || -> Answer { Box::new(RetryUpTo::at_once(4)) };
            match (
                recovers_within(ACCEPTABLE_RECOVERY, &simpler),
                recovers_within(ACCEPTABLE_RECOVERY * 2, &answer),
            ) {
                (true, _) => Preference::new("the simpler policy", "it recovers within 60 s"),
                (false, true) => Preference::new("your policy", "the simpler policy does not recover within 60 s"),
                (false, false) => Preference::new("the simpler policy", "neither policy recovers in time"),
            }
        })
    })
}
