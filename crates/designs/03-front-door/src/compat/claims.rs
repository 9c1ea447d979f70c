//! The three-part claims of releases up to 0.5: the bottleneck, the predicted results and the crossover point.

use crate::FOLDER;
use crate::knobs::KNOBS;
use crate::policy::Answer;
use crate::rules::{AllAlike, WithoutFailing};
use crate::scenarios::{eight_are_slow, half_of_them_fail, one_fails_fast, one_hangs, system};
use crate::system::{System, Totals};
use crate::trial::{by_weight, pooled};
use design_kit::claim::{
    Bottleneck, Crossover, Expectation, Prediction, ReplayTests, Width, check_bottleneck, check_crossover,
    check_predictions, miss, with_replay,
};
use design_kit::experiment::ScenarioSpec;
use design_kit::lab::KnobSet;
use judge::Percent;
use judge::claim::{self, Judged, Miss, Preference};
use judge::verdict::TestId;
use sim::{Time, ms};
use std::panic::Location;

/// The possible bottlenecks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// How many requests each server handles concurrently.
    Workers,
    /// The length of the window over which responses are counted.
    Window,
    /// How often the weights are updated.
    Refresh,
    /// How long the load balancer waits for a server.
    Timeout,
}

impl Bottleneck<System> for Limit {
    const ALL: &'static [Self] = &[Self::Workers, Self::Window, Self::Refresh, Self::Timeout];

    fn relax(self, system: &System) -> Vec<System> {
        match self {
            Self::Workers => {
                let slots = system.slots + 1;
                // Keep the request rate the same.
                let load = system.load * system.slots as f64 / slots as f64;
                vec![System { slots, load, ..system.clone() }]
            }
            Self::Window => [9, 11]
                .map(|tenths| System { window: system.window * tenths / 10, ..system.clone() })
                .into(),
            Self::Refresh => vec![System { refresh: system.refresh * 9 / 10, ..system.clone() }],
            Self::Timeout => [9, 11]
                .map(|tenths| System { time_out: system.time_out * tenths / 10, ..system.clone() })
                .into(),
        }
    }
}

/// A metric and the interval you predict for it. The high end may be at most twice the low end, or 10 percentage points
/// above it for a success rate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Expect {
    /// Error rate over the 55 s in which one server starts to fail fast.
    FastFailureErrorRate(Percent, Percent),
    /// Error rate over the 55 s in which one server starts to hang.
    HungServerErrorRate(Percent, Percent),
    /// p99 latency with eight servers that take twice as long.
    SlowP99(Time, Time),
    /// Success rate while half of the servers are failing.
    HalfFailingSuccessRate(Percent, Percent),
}

impl Prediction for Expect {
    type Scenario = ScenarioSpec<System>;
    type Results = Totals;

    fn expectation(self) -> Expectation<ScenarioSpec<System>, Totals> {
        match self {
            Self::FastFailureErrorRate(low, high) => Expectation {
                name: "error rate with one server failing fast",
                interval: (low.0, high.0),
                max_width: Width::Factor,
                scenario: one_fails_fast().spec,
                measure: |totals| failed(totals).0,
                ask: None,
            },
            Self::HungServerErrorRate(low, high) => Expectation {
                name: "error rate with one hung server",
                interval: (low.0, high.0),
                max_width: Width::Factor,
                scenario: one_hangs().spec,
                measure: |totals| failed(totals).0,
                ask: None,
            },
            Self::SlowP99(low, high) => Expectation {
                name: "p99 latency with slow servers",
                interval: (low.as_ms(), high.as_ms()),
                max_width: Width::Factor,
                scenario: eight_are_slow().spec,
                measure: |totals| totals.users.quantile(0.99).as_ms(),
                ask: None,
            },
            Self::HalfFailingSuccessRate(low, high) => Expectation {
                name: "success rate with half of the servers failing",
                interval: (low.0, high.0),
                max_width: Width::Points,
                scenario: half_of_them_fail().spec,
                measure: |totals| Percent::of(totals.served()).0,
                ask: None,
            },
        }
    }
}

/// A quantity that could reverse your decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// How many of the 20 servers fail every request.
    FailingServers,
    /// The request rate, as a percentage of the servers' total capacity.
    LoadPercent,
}

impl Crossover for Quantity {
    type System = System;

    fn knobs() -> &'static KnobSet {
        &KNOBS
    }

    fn lab_settings(self) -> &'static str {
        match self {
            Self::FailingServers => "policy=bounded left_out=20 against=random broken={} run_lasts=30",
            Self::LoadPercent => "policy=bounded left_out=20 against=random broken=6 load={} run_lasts=30",
        }
    }

    fn apply(self, mut system: System, value: f64) -> System {
        match self {
            Self::FailingServers => system.faults[0].servers = value.clamp(0.0, 20.0).round() as u32,
            Self::LoadPercent => system.load = value.clamp(1.0, 100.0) / 100.0,
        }
        system
    }
}

/// The reasoning behind an answer.
///
/// `binding` names the bottleneck: the limit that would help most if it were changed by 10%.
pub type Claim = claim::Claim<Limit, Expect, Quantity>;

/// Runs per measurement. A claim uses fewer than the answer's own tests, because it makes many measurements.
const CLAIM_RUNS: u64 = 2;

/// The bottleneck needs more runs. With two, 1 seed set in 25 ranked the second-best limit first.
const BOTTLENECK_RUNS: u64 = 2 * CLAIM_RUNS;

fn failed(runs: &Totals) -> Percent {
    Percent::of(runs.failed())
}

fn run(system: &System, runs: u64, answer: fn() -> Answer) -> Totals {
    pooled(system, runs, &mut by_weight(answer))
}

/// The exercise tests whose replays show a claim's scenarios.
pub(crate) const REPLAY_TESTS: &ReplayTests = &[
    ("fast", "starves_a_server_that_fails_fast"),
    ("silent", "avoids_a_hung_server"),
    ("slow", "handles_eight_slow_servers"),
    ("half", "keeps_serving_when_half_the_fleet_fails"),
];

/// Checks the claim for a learner's weights.
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, TestId::of(Location::caller()), move || {
        let claim = claim();
        claim.expects.iter().try_for_each(can_fail)?;
        let ask = "which other metric can you predict?";
        let run = |scenario: &ScenarioSpec<System>| run(&scenario.system, CLAIM_RUNS, answer);
        check_predictions(&claim.expects, ask, run, |scenario, miss| {
            with_replay(miss, REPLAY_TESTS, scenario.key)
        })?;
        binding(&claim, answer)?;
        reversal(&claim)
    })
}

/// No weights give a p99 latency below this.
const MIN_P99: Time = ms(500);
/// No weights give a p99 latency above this, because slower requests time out.
const MAX_P99: Time = ms(950);

/// Rejects an interval that no answer could miss.
fn can_fail(expect: &Expect) -> Result<(), Miss> {
    match expect {
        Expect::SlowP99(low, high) if *low <= MIN_P99 && *high >= MAX_P99 => {
            let how = "every successful request completes within the 1 s timeout, so no weights could miss this \
                       interval";
            let ask = "is the p99 latency close to the timeout, or well below it?";
            Err(miss("expects p99 latency with slow servers", how, ask).shown_nowhere())
        }
        _ => Ok(()),
    }
}

/// Checks the claimed bottleneck of the p99 latency with eight slow servers.
fn binding(claim: &Claim, answer: fn() -> Answer) -> Result<(), Miss> {
    let ScenarioSpec { system, key, .. } = eight_are_slow().spec;
    let p99 = |system: &System| run(system, BOTTLENECK_RUNS, answer).users.quantile(0.99).as_ms();
    let base = p99(&system);
    // A change that makes things worse would not be made.
    let best_p99 = |system: &System| p99(system).min(base);
    check_bottleneck(claim.binding, base, &system, best_p99).map_err(|miss| {
        // The learner can't relax a limit, so report the effect of the one they named, without revealing the best.
        let own = claim.binding.relax(&system).iter().map(best_p99).fold(base, f64::min);
        let how = format!(
            "{} (p99 latency is {base:.0} ms before relaxing the limit you named, and {own:.0} ms after)",
            miss.how
        );
        with_replay(Miss { how, ..miss }, REPLAY_TESTS, key)
    })
}

/// Checks the claimed crossover point between ejecting every failing server and using equal weights.
fn reversal(claim: &Claim) -> Result<(), Miss> {
    let served = |system: &System, weights: fn() -> Answer| run(system, CLAIM_RUNS, weights).served();
    check_crossover(claim.reverses_when, |quantity, value| {
        let system = quantity.apply(system("broken=6 run_lasts=30", 10), value);
        if served(&system, || Box::new(WithoutFailing)) > served(&system, || Box::new(AllAlike)) {
            Preference::new("ejecting the failing servers", "the other servers can carry the load")
        } else {
            Preference::new(
                "equal weights",
                "its success rate is at least as high, and it is simpler",
            )
        }
    })
}
