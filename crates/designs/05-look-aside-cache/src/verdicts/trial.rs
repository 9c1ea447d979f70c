//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{BuiltInPolicy, POLICY};
use crate::model::policy::Answer;
use crate::model::rules::Coalescing;
use crate::model::system::{Slice, System, SystemRun, Totals, ratio};
use crate::verdicts::diagnosis;
use crate::verdicts::probes::Probes;
use design_kit::comparison::Side;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::{percentage, percentage_near_limit};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::{Bound, Percent};
use sim::parts::Merge;
use sim::{Time, secs};

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// The policy's responses to made-up inputs.
    pub probes: Probes,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
    }
}

/// The counters for the measurement period.
pub(crate) fn counts(e: &Evidence) -> Slice {
    let (from, to) = e.scenario.system.measured_period;
    e.totals.span(from, to)
}

/// The success rate in the measurement period.
pub(crate) fn success_rate(e: &Evidence) -> Percent {
    Percent::of(ratio(counts(e).succeeded, counts(e).requests))
}

/// The percentage of requests that got a response more than 10 s stale.
pub(crate) fn stale_responses(e: &Evidence) -> Percent {
    Percent::of(ratio(counts(e).stale, counts(e).requests))
}

/// The percentage of requests that the policy failed on arrival, whether or not it had a stale entry to serve.
fn rejected_requests(e: &Evidence) -> f64 {
    let Slice { requests, rejected, rejected_with_entry, .. } = counts(e);
    100.0 * ratio(rejected + rejected_with_entry, requests)
}

/// The percentage of requests that waited for a result, and never got one.
fn failed_after_waiting(e: &Evidence) -> f64 {
    let Slice { requests, succeeded, rejected, rejected_with_entry, .. } = counts(e);
    100.0 * ratio(requests - succeeded - rejected - rejected_with_entry, requests)
}

/// The time that a policy has to resume querying once an outage is over.
pub(crate) const RESUME_WITHIN: Time = secs(10);

/// The counters from [`RESUME_WITHIN`] after the database's outage until the end of the run.
pub(crate) fn counts_after_outage(e: &Evidence) -> Slice {
    let System { fault_start, outage, end, .. } = e.scenario.system;
    e.totals.span(fault_start + outage + RESUME_WITHIN, end)
}

/// The percentage of requests that got a response more than 10 s stale, once the outage was over.
fn stale_after_outage(e: &Evidence) -> Percent {
    let after = counts_after_outage(e);
    Percent::of(ratio(after.stale, after.requests))
}

/// The success rate once the outage was over.
fn success_after_outage(e: &Evidence) -> Percent {
    let after = counts_after_outage(e);
    Percent::of(ratio(after.succeeded, after.requests))
}

/// The percentage of queries that were sent while another for the same key was in flight.
pub(crate) fn duplicate_queries(e: &Evidence) -> Percent {
    Percent::of(ratio(counts(e).duplicates, counts(e).queries))
}

/// Whether an objective is missed because requests fail.
pub(crate) fn is_about_availability(unmet: &Objective) -> bool {
    *unmet == SUCCESS_RATE || *unmet == RECOVERY_TIME || *unmet == SUCCESS_AFTER_OUTAGE
}

/// Database queries per 100 requests.
pub(crate) fn queries_per_100(e: &Evidence) -> f64 {
    100.0 * ratio(counts(e).queries, counts(e).requests)
}

/// The query rate as a multiple of the database's capacity.
pub(crate) fn database_load(e: &Evidence) -> f64 {
    let (from, to) = e.scenario.system.measured_period;
    let runs = e.totals.runs.max(1) as f64;
    counts(e).queries as f64 / runs / (to - from).as_secs() / e.scenario.system.capacity()
}

/// The time until the success rate is back at 99%, or `Time::MAX` if it never is.
pub(crate) fn recovery_time(e: &Evidence) -> Time {
    let (from, to) = e.scenario.system.measured_period;
    e.totals.recovery_time(from, to).unwrap_or(Time::MAX)
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    /// A limit that is slightly too high passes most runs, so a trial starts with many.
    const INITIAL_RUNS: u64 = 12;
    const MAX_RUNS: u64 = 48;

    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        Measured { totals: SystemRun::new(system, answer(), seed).finish().totals(), ..Measured::default() }
    }

    fn probe(&mut self, _: &System, answer: &dyn Fn() -> Answer) {
        self.probes = Probes::of(answer);
    }

    /// The answer is compared with coalescing and no limit.
    fn replay(scenario: &ScenarioSpec<System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let system = &scenario.system;
        let side = |name, policy| Side { name, run: SystemRun::new(system, policy, seed) };
        let sides = [
            side("your policy", answer()),
            side("coalescing only", Box::new(Coalescing::LEASE)),
        ];
        Pair::new(sides, system.clone()).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let policy = POLICY
            .option(match e.probes {
                Probes { duplicates_queries: true, .. } => BuiltInPolicy::NoCoalescing,
                Probes { no_limit: true, .. } => BuiltInPolicy::Coalescing,
                _ => BuiltInPolicy::CoalescingWithLimit,
            })
            .word;
        let otherwise = if e.scenario.system.independent_changes {
            "The lab runs the closest built-in policy instead of yours, and changes all the hot keys together, so the \
             result may differ."
        } else {
            "The lab runs the closest built-in policy instead of yours, so the result may differ."
        };
        Lab { knobs: Some(format!("{} rule={policy}", e.scenario.knobs)), otherwise: otherwise.into() }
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
        diagnosis::summary(&e.scenario.system, &e.totals, &e.probes)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        diagnosis::series(&e.scenario.system, &e.totals)
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        let question = diagnosis::failure_question(&e.scenario.system, &e.totals);
        // A query that times out has to be sent again, so an overload also explains too many queries.
        let overload_adds_queries = *unmet == QUERIES && 2 * counts(e).timeouts > counts(e).queries;
        question
            .filter(|_| is_about_availability(unmet) || overload_adds_queries)
            .unwrap_or(unmet.ask)
    }

    fn never_happened(e: &Evidence, objective: &Objective) -> Option<&'static str> {
        (*objective == RECOVERY_TIME && recovery_time(e) == Time::MAX).then_some("ended with a success rate below 99%")
    }
}

/// Printed in place of the recovery time if the system never recovered.
const NOT_RECOVERED: &str = "longer than the run";

/// Formats a time for a verdict.
pub(crate) fn format_time(t: Time) -> String {
    match t {
        Time::MAX => NOT_RECOVERED.into(),
        t if t >= secs(1) => format!("{:.0} s", t.as_secs()),
        t => format!("{:.0} ms", t.as_ms()),
    }
}

pub(crate) static SUCCESS_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "success_rate",
        axis: Axis::Failure,
        name: "success rate",
        success_share: true,
        ask: "what happened to the requests that missed the cache?",
    },
    measure: success_rate,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests succeeded",
};

static REJECTED_REQUESTS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "rejected_requests",
        axis: Axis::Failure,
        name: "rejected requests",
        success_share: false,
        ask: "which of the requests you reject could have waited for a result instead?",
    },
    measure: rejected_requests,
    to_number: |value| value,
    unit: "%",
    format: |value, _| percentage(Percent(value)),
    phrase: "of requests were rejected",
};

static FAILED_AFTER_WAITING: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "failed_after_waiting",
        axis: Axis::Failure,
        name: "requests that failed after waiting",
        success_share: false,
        ask: "which query was each of those requests waiting for?",
    },
    measure: failed_after_waiting,
    to_number: |value| value,
    unit: "%",
    format: |value, _| percentage(Percent(value)),
    phrase: "of requests failed after waiting",
};

pub(crate) static RECOVERY_TIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "recovery_time",
        axis: Axis::Failure,
        name: "recovery time",
        success_share: false,
        ask: "which queries refill the cache, and do their results arrive before the timeout?",
    },
    measure: recovery_time,
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| format_time(value),
    phrase: "to recover",
};

pub(crate) static STALE_RESPONSES: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "stale_responses",
        axis: Axis::Performance,
        name: "stale responses",
        success_share: false,
        ask: "which request refreshes a stale entry, and when?",
    },
    measure: stale_responses,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of responses were more than 10 s stale",
};

pub(crate) static QUERIES: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "queries",
        axis: Axis::Cost,
        name: "queries per 100 requests",
        success_share: false,
        ask: "how many of these queries returned something that no other query did?",
    },
    measure: queries_per_100,
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.1}"),
    phrase: "queries per 100 requests",
};

pub(crate) static DUPLICATE_QUERIES: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "duplicate_queries",
        axis: Axis::Cost,
        name: "duplicate queries",
        success_share: false,
        ask: "when a query for the same key is already in flight, what does a second one add?",
    },
    measure: duplicate_queries,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of queries were duplicates",
};

pub(crate) static STALE_AFTER_OUTAGE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "stale_after_outage",
        axis: Axis::Performance,
        name: "stale responses after the outage",
        success_share: false,
        ask: "once the database has recovered, which requests refresh the stale entries?",
    },
    measure: stale_after_outage,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of responses in the last 20 s were more than 10 s stale",
};

pub(crate) static SUCCESS_AFTER_OUTAGE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "success_after_outage",
        axis: Axis::Failure,
        name: "success rate after the outage",
        success_share: true,
        ask: "once the database has recovered, which requests fetch the missing keys?",
    },
    measure: success_after_outage,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests in the last 9 s succeeded",
};

design_kit::define_trial! {
    /// A policy that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of requests that get a result within the 1 s timeout.
    fn success_rate(Bound<Percent>) = SUCCESS_RATE;

    /// Time until the success rate stays at 99% or more in every 5 s window.
    fn recovery_time(Bound<Time>) = RECOVERY_TIME;

    /// The percentage of responses that are more than 10 s stale.
    fn stale_responses(Bound<Percent>) = STALE_RESPONSES;

    /// Database queries per 100 requests.
    fn queries(Bound<f64>) = QUERIES;

    /// The percentage of queries that are sent while another for the same key is in flight.
    fn duplicate_queries(Bound<Percent>) = DUPLICATE_QUERIES;

    /// The percentage of responses that are more than 10 s stale, from 10 s after the database recovers.
    fn stale_after_outage(Bound<Percent>) = STALE_AFTER_OUTAGE;

    /// The percentage of requests that succeed, from 10 s after the database recovers.
    fn success_after_outage(Bound<Percent>) = SUCCESS_AFTER_OUTAGE;
}

impl Trial {
    /// Adds the percentages of requests that are rejected, and that fail after waiting, to the scorecard. They have no
    /// limits, because the success rate already counts both.
    pub fn measure_failed_requests(self) -> Self {
        Self(
            self.0
                .record_cost(&REJECTED_REQUESTS)
                .record_cost(&FAILED_AFTER_WAITING),
        )
    }
}
