//! Checks the three-part claims of releases up to 0.5, so that their tests keep working. New designs don't need it.
//! [`judge::claim`] has the rules.
//!
//! | Part of the claim | The design implements | and calls |
//! |---|---|---|
//! | `binding` | [`Bottleneck`] | [`check_bottleneck`] |
//! | `expects` | [`Prediction`] | [`check_predictions`] |
//! | `reverses_when` | [`Crossover`] | [`check_crossover`] or [`check_crossover_in_range`] |

mod bottleneck;
mod crossover;
mod prediction;

use crate::lab::LabSettings;
use judge::pool;

pub use bottleneck::{Bottleneck, check_bottleneck};
pub use crossover::{
    BoundedCrossover, Crossover, SearchRange, check_crossover, check_crossover_in_range, has_crossover,
};
pub use judge::claim::{Miss, Preference, Width};
pub use prediction::{Expectation, Prediction, check_prediction, check_predictions};

/// Warns that the lab can reproduce a claim's scenario, but not the learner's own policy.
pub const LAB_USES_BUILT_IN_POLICIES: &str = "using the lab's built-in policies, so your answer's numbers will differ";

/// How many more seed sets must agree before part of a claim is rejected.
const CONFIRMATIONS: u64 = 2;

/// Runs a check, and passes it if it succeeds on any seed set. `check` is told whether it has the first set.
fn with_confirmation(mut check: impl FnMut(bool) -> Result<(), Miss>) -> Result<(), Miss> {
    let first = check(true);
    if first.is_err() && (1..=CONFIRMATIONS).any(|sample| pool::other(sample, || check(false)).is_ok()) {
        return Ok(());
    }
    first
}

/// Reports that one `part` of a claim is wrong, with an explanation and a guiding question.
pub fn miss(part: &str, explanation: &str, ask: &str) -> Miss {
    Miss {
        part: part.into(),
        how: explanation.into(),
        ask: ask.into(),
        knobs: String::new(),
        test: None,
    }
}

/// Adds the lab settings that reproduce a miss, and a note on each value that the lab can't represent.
pub fn with_lab_settings(miss: Miss, settings: LabSettings) -> Miss {
    let mut miss = miss.seen_with(settings.arguments);
    for caveat in settings.caveats {
        miss.how += ". ";
        miss.how += caveat.trim_end_matches('.');
    }
    miss
}

/// Pairs of a scenario and the exercise test whose replay shows that scenario with the learner's own answer.
pub type ReplayTests = [(&'static str, &'static str)];

/// Points a miss at the replay of its scenario, or at no replay if no test covers that scenario.
pub fn with_replay(miss: Miss, tests: &ReplayTests, scenario: &str) -> Miss {
    let test = tests.iter().find(|(covered, _)| *covered == scenario);
    miss.replayed_by(test.map_or("", |(_, test)| test))
}
