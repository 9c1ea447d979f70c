//! Runs and measures a learner's weights, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;
pub(crate) mod summary;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::policy::{Answer, Fleet, Policy, Server, Weights};
use crate::model::rules::{EqualWeights, FirstInvalidWeight, InvalidWeight, WeightedRandom, effective_weight};
use crate::model::system::{System, SystemRun, Totals, ratio};
use crate::verdicts::probes::{Probes, probe_weights};
use crate::verdicts::variation::Variation;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::distinct_from_limit;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::Time;
use std::cell::RefCell;
use std::rc::Rc;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// Requests sent to each run's busiest server, summed over the runs.
    pub most_sent: u64,
    /// The least-used server's share of the successful requests in each run's last 10 s, summed over the runs.
    pub least_shares: f64,
    /// The number of calls for a weight.
    pub weight_calls: u64,
    /// The number of those calls for a server with no recent responses, while other servers had some.
    pub unheard: u64,
    /// The number of updates that gave a healthy server more traffic than it can handle.
    pub overloading_updates: u64,
    /// The answer's responses to made-up inputs.
    pub probes: Probes,
    /// The first invalid weight, if there was one.
    pub invalid_weight: Option<InvalidWeight>,
}

impl Measured {
    /// The error rate, including timeouts.
    pub fn error_rate(&self) -> Percent {
        Percent::of(self.totals.error_rate())
    }

    /// The success rate.
    pub fn success_rate(&self) -> Percent {
        Percent::of(self.totals.success_rate())
    }

    /// The percentage of requests sent to the first faulty server.
    pub fn first(&self) -> Percent {
        self.percent_of_requests(self.totals.sent.first().copied().unwrap_or(0))
    }

    /// The percentage of requests sent to each run's busiest server.
    pub fn largest(&self) -> Percent {
        self.percent_of_requests(self.most_sent)
    }

    pub(crate) fn percent_of_requests(&self, count: u64) -> Percent {
        Percent::of(ratio(count, self.totals.requests))
    }

    /// The percentage of requests that timed out.
    pub fn timed_out(&self) -> Percent {
        self.percent_of_requests(self.totals.timed_out)
    }

    /// The percentage of requests that were not sent to any server.
    pub fn rejected(&self) -> Percent {
        self.percent_of_requests(self.totals.rejected)
    }
}

/// Runs a system with each of `runs` seeds and pools the results. `policy` is called for each load balancer in each
/// run.
pub fn pooled(system: &System, runs: u64, policy: &mut dyn FnMut() -> Box<dyn Policy>) -> Totals {
    let run = |seed| SystemRun::new(system, policy, seed).finish().totals();
    pool_runs(runs, run)
}

/// Turns weights into a factory for load-balancing policies.
pub(crate) fn by_weight(answer: impl Fn() -> Answer) -> impl FnMut() -> Box<dyn Policy> {
    move || Box::new(WeightedRandom::new(answer()))
}

/// What a run's calls for a weight revealed.
#[derive(Default)]
struct Calls {
    /// The effective weights, in the order of the calls.
    weights: Vec<f64>,
    unheard: u64,
    /// In the latest update, the smallest share of the successful requests that any server had.
    least_share: f64,
}

impl Calls {
    fn overloading_updates(&self, system: &System) -> u64 {
        let max_share = 1.0 / (system.load * f64::from(system.servers));
        let overloads = |&(update, weights): &(u64, &[f64])| {
            let max_weight = max_share * weights.iter().sum::<f64>();
            let is_healthy = |server| !system.is_faulty(server, system.refresh * update);
            (0..)
                .zip(weights)
                .any(|(server, weight)| *weight > max_weight && is_healthy(server))
        };
        (0..)
            .zip(self.weights.chunks(system.servers as usize))
            .filter(overloads)
            .count() as u64
    }
}

/// Wraps weights to record [`Calls`].
struct Counted(Answer, Rc<RefCell<Calls>>);

impl Weights for Counted {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        let is_unheard = server.answers + server.errors == 0.0 && fleet.answers > 0.0;
        let share = server.answers / fleet.answers.max(1.0);
        let weight = self.0.weight(server, fleet);
        let mut calls = self.1.borrow_mut();
        calls.weights.push(effective_weight(weight));
        calls.unheard += u64::from(is_unheard);
        if server.number == 0 || share < calls.least_share {
            calls.least_share = share;
        }
        weight
    }
}

impl sim::parts::Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
        self.most_sent += other.most_sent;
        self.least_shares += other.least_shares;
        self.weight_calls += other.weight_calls;
        self.unheard += other.unheard;
        self.overloading_updates += other.overloading_updates;
        self.invalid_weight = self.invalid_weight.or(other.invalid_weight);
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    /// Some weights do well in most runs and badly in one in three, which a small sample could miss.
    const INITIAL_RUNS: u64 = 12;
    const MAX_RUNS: u64 = 48;
    const SERIES_PERIOD: &'static str = "the measurement period";

    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let first = FirstInvalidWeight::default();
        let calls = Rc::<RefCell<Calls>>::default();
        let counted = || Counted(answer(), Rc::clone(&calls));
        let mut watched = || -> Box<dyn Policy> { Box::new(WeightedRandom::watched(counted(), first.clone())) };
        let variation = Variation::of(system, seed);
        let totals = variation.run(&mut watched, seed);
        let calls = calls.take();
        Measured {
            most_sent: totals.sent.iter().copied().max().unwrap_or(0),
            totals,
            least_shares: calls.least_share,
            weight_calls: calls.weights.len() as u64,
            unheard: calls.unheard,
            overloading_updates: calls.overloading_updates(&variation.system),
            invalid_weight: first.get(),
            ..Measured::default()
        }
    }

    fn probe(&mut self, _: &System, answer: &dyn Fn() -> Answer) {
        self.probes = probe_weights(answer);
    }

    /// Compares the answer with equal weights.
    fn replay(scenario: &ScenarioSpec<Self::System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let system = Variation::of(&scenario.system, seed).system;
        let yours = SystemRun::new(&system, &mut by_weight(answer), seed);
        let equal = SystemRun::new(&system, &mut by_weight(|| Box::new(EqualWeights)), seed);
        let runs = [("your weights", yours), ("equal weights", equal)];
        Pair::new(runs, system).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let otherwise = "The lab runs two built-in policies instead of your weights, so the result may differ.";
        Lab { knobs: Some(e.scenario.knobs.into()), otherwise: otherwise.into() }
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        summary::question(e, unmet)
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        behaviour::describe(e, unmet)
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
        behaviour::fails_without_fault(e, unmet, limit)
    }

    fn summary(e: &Evidence) -> String {
        summary::describe(e)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        summary::series(e)
    }

    /// Low latency is no gain when most responses are errors.
    fn may_be_a_trade_off(e: &Evidence) -> bool {
        e.error_rate() <= Percent(50.0)
    }

    /// An invalid weight makes the results meaningless, so no misconception is named.
    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        let InvalidWeight { server, at, given } = e.invalid_weight.as_ref()?;
        Some(Unfit {
            observed: format!(
                "your weight for server {server} was {given} at {:.0} s into the run, {}",
                at.as_secs(),
                e.scenario.description
            ),
            wanted: "a weight must be finite and at least 0",
            ask: if *given < 0.0 {
                "what do you subtract, and when can that make the result negative?"
            } else {
                "what do you divide by, and what is its value when there have been no responses?"
            },
        })
    }
}

/// Formats a percentage, with two decimal places below 10%.
pub fn format_percent(p: Percent) -> String {
    let digits = if p.0 < 10.0 { 2 } else { 1 };
    format!("{:.digits$}%", p.0)
}

/// Formats a time in milliseconds.
pub fn format_time(t: Time) -> String {
    format!("{:.0} ms", t.as_ms())
}

pub(crate) static ERROR_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "error_rate",
        axis: Axis::Failure,
        name: "error rate",
        success_share: false,
        ask: "which servers were the failed requests sent to, and what did you know about those servers at the time?",
    },
    measure: |e| e.error_rate(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, format_percent, 4),
    phrase: "of requests failed",
};

pub(crate) static SUCCESS_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "success_rate",
        axis: Axis::Failure,
        name: "success rate",
        success_share: false,
        ask: "how much traffic did each working server get, and how much can it handle?",
    },
    measure: |e| e.success_rate(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, format_percent, 4),
    phrase: "of requests succeeded",
};

pub(crate) static LATENCY_P99: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "latency_p99",
        axis: Axis::Performance,
        name: "p99 latency",
        success_share: false,
        ask: "which servers got more traffic than they could handle, and why did your weights send it there?",
    },
    measure: |e| e.totals.latencies.quantile(0.99),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| format_time(value),
    phrase: "p99 latency",
};

pub(crate) static REJECTION_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "rejection_rate",
        axis: Axis::Performance,
        name: "rejection rate",
        success_share: false,
        ask: "where does a request go when every weight is zero, and could any server still have handled it?",
    },
    measure: |e| e.rejected(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, format_percent, 4),
    phrase: "of requests were sent to no server",
};

pub(crate) static LEAST_USED_SHARE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "least_used_share",
        axis: Axis::Cost,
        name: "least-used server's share",
        success_share: false,
        ask: "every server is healthy by the end of the run, so what makes your weights give one its traffic back?",
    },
    measure: |e| Percent::of(e.least_shares / e.totals.runs.max(1) as f64),
    to_number: |value| value.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, format_percent, 4),
    phrase: "of the last 10 s of successful requests went to the least-used server",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of requests that return an error or time out.
    fn error_rate(Bound<Percent>) = ERROR_RATE;

    /// The percentage of requests that succeed within the timeout.
    fn success_rate(Bound<Percent>) = SUCCESS_RATE;

    /// The percentage of requests that are sent to no server, because every weight is 0.
    fn rejection_rate(Bound<Percent>) = REJECTION_RATE;

    /// The least-used server's share of the successful requests in the last 10 s of the run. An equal share is 5%.
    fn least_used_share(Bound<Percent>) = LEAST_USED_SHARE;

    /// The p99 latency of successful requests.
    fn latency_p99(Bound<Time>) = LATENCY_P99;
}
