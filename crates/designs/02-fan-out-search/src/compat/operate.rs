//! The retired items of [`crate::operate`], which re-exports them.

use super::claims::{self, Claim};
use crate::FOLDER;
use crate::operate::Answer;
use crate::rules::HedgeAfter;
use crate::system::{Cell, Totals};
use judge::claim::{Judged, Miss, Preference};
use judge::percent;
use judge::verdict::TestId;
use sim::ms;
use std::panic::Location;

pub use crate::operate::steady_state as ordinary_day;

/// Checks a three-part claim from release 0.5 or earlier.
#[doc(hidden)]
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, claims::CLAIM_RUNS, TestId::of(Location::caller()), move || {
        let claim = claim();
        // The lab can't run the learner's policy, so point to the replay of one of the step's tests.
        let annotate = |cell: &Cell, miss: Miss| miss.replayed_by(replay_test(cell));
        claims::check_expectations(&claim, Cell::default().deadline, &answer, &annotate)?;
        // A policy's bottleneck shows under pressure, so measure the median latency in a storm.
        claims::binding(&claim, &answer, claims::storm(), |t| t.users.quantile(0.5), &annotate)?;
        claims::reversal(&claim, &claims::storm(), |cell| {
            let limited = claims::run(&cell, &answer);
            let unlimited = claims::run(&cell, &|| Box::new(HedgeAfter { after: ms(20), budget: percent(100) }));
            prefer_in_storm(&limited, &unlimited)
        })
        // Neither the lab nor a replay compares the learner's policy with unlimited hedging.
        .map_err(Miss::shown_nowhere)
    })
}

/// The exercise test whose replay shows a claim's cell.
pub(crate) fn replay_test(cell: &Cell) -> &'static str {
    match cell.storm {
        Some(_) => "keeps_extra_work_within_the_limit_in_a_storm",
        None => "cuts_tail_latency_in_steady_state",
    }
}

/// In a storm, the better policy has more complete responses. Within one percentage point, the lower p99 latency wins.
fn prefer_in_storm(limited: &Totals, unlimited: &Totals) -> Preference {
    let gain = limited.complete_share() - unlimited.complete_share();
    let (limit_is_better, why) = if gain.abs() >= 0.01 {
        (gain > 0.0, "more responses are complete")
    } else {
        let faster = limited.users.quantile(0.99) < unlimited.users.quantile(0.99);
        (faster, "about as many responses are complete, and p99 latency is lower")
    };
    if limit_is_better {
        Preference::new("your policy", why)
    } else {
        Preference::new("unlimited hedging", why)
    }
}
