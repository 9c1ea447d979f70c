//! The three-part claims of releases up to 0.5: the bottleneck, the predicted results and the crossover point.

use crate::FOLDER;
use crate::knobs::KNOBS;
use crate::policy::Answer;
use crate::rules::AlwaysOn;
use crate::scenarios::{crash_loop, good_change, slow_leak};
use crate::system::{Fault, System, Totals, hours};
use crate::trial::pooled;
use design_kit::claim::{
    Bottleneck, Crossover, Expectation, Prediction, ReplayTests, Width, check_bottleneck, check_crossover,
    check_predictions, with_replay,
};
use design_kit::experiment::ScenarioSpec;
use design_kit::lab::KnobSet;
use judge::claim::{self, Judged, Miss, Preference};
use judge::verdict::TestId;
use sim::Time;
use std::panic::Location;

/// A possible bottleneck.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The time between calls to the policy: 5 minutes.
    CheckInterval,
    /// Time until a rollback has reached every running machine: 30 minutes.
    Rollback,
    /// The restart interval of a machine that has no usable data: 4 minutes.
    Restart,
    /// The store's concurrency: 40 loads.
    Store,
}

impl Bottleneck<System> for Limit {
    const ALL: &'static [Self] = &[Self::CheckInterval, Self::Rollback, Self::Restart, Self::Store];

    fn relax(self, system: &System) -> Vec<System> {
        vec![match self {
            Self::CheckInterval => System { look: system.look * 9 / 10, ..system.clone() },
            Self::Rollback => System { rollback: system.rollback * 9 / 10, ..system.clone() },
            Self::Restart => System { period: system.period * 9 / 10, ..system.clone() },
            Self::Store => System { slots: system.slots * 11 / 10, ..system.clone() },
        }]
    }
}

/// A metric, with the interval that you predict for it. `high` may be at most twice `low`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Expect {
    /// Harm from rows that crash machines immediately, in fleet-minutes.
    CrashHarm(f64, f64),
    /// Harm from the slow leak, in fleet-minutes.
    LeakHarm(f64, f64),
    /// Time until a good change has reached every machine.
    RolloutTime(Time, Time),
}

impl Prediction for Expect {
    type Scenario = ScenarioSpec<System>;
    type Results = Totals;

    fn expectation(self) -> Expectation<ScenarioSpec<System>, Totals> {
        match self {
            Self::CrashHarm(low, high) => Expectation {
                name: "the harm from rows that crash machines",
                interval: (low, high),
                max_width: Width::Factor,
                scenario: crash_loop().spec,
                measure: |totals| totals.harm(),
                ask: None,
            },
            Self::LeakHarm(low, high) => Expectation {
                name: "the harm from the slow leak",
                interval: (low, high),
                max_width: Width::Factor,
                scenario: slow_leak().spec,
                measure: |totals| totals.harm(),
                ask: None,
            },
            Self::RolloutTime(low, high) => Expectation {
                name: "the rollout time of a good change",
                interval: (low.as_ms(), high.as_ms()),
                max_width: Width::Factor,
                scenario: good_change().spec,
                measure: |totals| rollout_time(totals).as_ms(),
                ask: None,
            },
        }
    }
}

/// A quantity that could change your mind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// The deadline for completing a rollout, in hours.
    DeadlineHours,
    /// How many hours a machine runs with the rows before the leak starts to cause errors.
    LeakHours,
}

impl Crossover for Quantity {
    type System = System;

    fn knobs() -> &'static KnobSet {
        &KNOBS
    }

    fn lab_settings(self) -> &'static str {
        match self {
            Self::DeadlineHours => "fault=none",
            Self::LeakHours => "fault=leak run_lasts=24 shows_after={}",
        }
    }

    fn apply(self, mut system: System, value: f64) -> System {
        match self {
            // The deadline is a requirement, not a property of the system.
            Self::DeadlineHours => {}
            Self::LeakHours => {
                let after = from_hours(value.min(48.0));
                system.fault = system.fault.map(|fault| Fault { after, ..fault });
                system.end = after + hours(24);
            }
        }
        system
    }
}

/// The reasoning behind a policy.
///
/// `binding` names the factor that, if improved by 10%, would most reduce the harm from the slow leak.
pub type Claim = claim::Claim<Limit, Expect, Quantity>;

/// Runs per measurement. A claim uses fewer than the policy's own tests, because it makes many measurements.
const CLAIM_RUNS: u64 = 3;

fn rollout_time(runs: &Totals) -> Time {
    runs.done(System::default().end)
}

fn from_hours(hours: f64) -> Time {
    Time::from_ms_f64(3_600_000.0 * hours.clamp(0.01, 1_000.0))
}

/// The exercise tests whose replays show a claim's scenarios.
pub(crate) const REPLAY_TESTS: &ReplayTests = &[
    ("crash", "contains_a_crash_loop"),
    ("leak", "contains_a_slow_leak"),
    ("good", "lets_a_good_change_through"),
];

/// Checks the claim for a learner's policy.
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, TestId::of(Location::caller()), move || {
        let claim = claim();
        let run = |system: &System| pooled(system, CLAIM_RUNS, &answer);
        let ask = "which other metric can you predict?";
        let annotate = |scenario: &ScenarioSpec<System>, miss| with_replay(miss, REPLAY_TESTS, scenario.key);
        check_predictions(&claim.expects, ask, |scenario| run(&scenario.system), annotate)?;
        let leak = slow_leak().spec;
        let harm = |system: &System| run(system).harm();
        check_bottleneck(claim.binding, harm(&leak.system), &leak.system, harm)
            .map_err(|miss| annotate(&leak, miss))?;
        reversal(&claim, answer)
    })
}

/// The learner's policy is worth its delay if it causes at most this fraction of the harm.
const MAX_HARM_RATIO: f64 = 0.2;

/// Checks the claimed crossover point between the learner's policy and advancing at every check.
fn reversal(claim: &Claim, policy: fn() -> Answer) -> Result<(), Miss> {
    let yours = |why| Preference::new("your policy", why);
    let always_advance = |why| Preference::new("advancing at every check", why);
    check_crossover(claim.reverses_when, |quantity, value| match quantity {
        Quantity::DeadlineHours => {
            let done = rollout_time(&pooled(&System::default(), CLAIM_RUNS, &policy));
            if done <= from_hours(value) {
                yours("it meets the deadline and monitors the change")
            } else {
                always_advance("your policy misses the deadline")
            }
        }
        Quantity::LeakHours => {
            let system = quantity.apply(slow_leak().spec.system, value);
            let harm = |policy: &dyn Fn() -> Answer| pooled(&system, CLAIM_RUNS, policy).harm();
            if harm(&policy) <= MAX_HARM_RATIO * harm(&|| Box::new(AlwaysOn)) {
                yours("it causes at most 20% as much harm")
            } else {
                always_advance("your policy causes more than 20% as much harm")
            }
        }
    })
    .map_err(Miss::shown_nowhere)
}
