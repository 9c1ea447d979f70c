//! Runs and measures a learner's answer, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;
mod summary;
mod warning;

use crate::FOLDER;
use crate::lab::comparison::{Pair, Period};
use crate::lab::knobs::{self, BuiltInPolicy, KNOBS, POLICY, UNBOUNDED_QUEUE};
use crate::model::policy::Answer;
use crate::model::rules::{NeverRetry, Settings};
use crate::model::system::{Slice, System, SystemRun, Totals, ratio};
use crate::verdicts::probes::Probes;
use crate::verdicts::variation::Variation;
use design_kit::comparison::Side;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Chosen, Experiment, ScenarioSpec, pool_runs};
use design_kit::format::{distinct_from_limit, percentage_near_limit};
use design_kit::lab::LabSettings;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::{Bound, Percent};
use sim::parts::Merge;
use sim::{Time, secs};

/// The system that an answer is tested in.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The system, including its fault and measurement period.
    pub system: System,
    /// In the choose step, the learner's settings.
    pub chosen: Option<Chosen<Settings>>,
}

/// The answer under test.
pub struct Candidate {
    /// The retry policy.
    pub policy: Answer,
    /// In the choose step, the settings that the policy was built from.
    pub chosen: Option<Chosen<Settings>>,
}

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

/// The scenario's system.
pub(crate) fn system(e: &Evidence) -> &System {
    &e.scenario.system.system
}

/// The counters for the measurement period.
pub(crate) fn counts(e: &Evidence) -> Slice {
    let (from, to) = system(e).measured_period;
    e.totals.span(from, to)
}

/// The counters for the last 10 s of the measurement period, which show whether a problem persists.
pub(crate) fn final_counts(e: &Evidence) -> Slice {
    let (_, to) = system(e).measured_period;
    e.totals.span(to - secs(10), to)
}

/// The percentage of completed attempts that were too late for the timeout, or for the user's deadline if it is
/// shorter.
pub(crate) fn late_responses(e: &Evidence) -> Percent {
    let (c, System { user_deadline, timeout, .. }) = (counts(e), system(e));
    let useful = if user_deadline < timeout {
        c.succeeded
    } else {
        c.goodput
    };
    Percent::of(ratio(c.completed.saturating_sub(useful), c.completed.max(1)))
}

/// The success rate in the measurement period.
pub(crate) fn success_rate(e: &Evidence) -> Percent {
    let c = counts(e);
    Percent::of(ratio(c.succeeded, c.requests))
}

/// The retries for the requests that arrived in the measurement period, as a percentage of those requests.
pub(crate) fn retry_rate(e: &Evidence) -> Percent {
    let c = counts(e);
    Percent::of(ratio(c.retries_of_arrivals, c.requests))
}

/// The most attempts per incoming request in any 5 s window.
pub(crate) fn peak_amplification(e: &Evidence) -> f64 {
    let (from, to) = system(e).measured_period;
    e.totals.peak_amplification(from, to)
}

/// Whether at least half of the retries were immediate.
pub(crate) fn mostly_immediate(e: &Evidence) -> bool {
    let retries: u64 = e.totals.slices.iter().map(|s| s.retries).sum();
    2 * e.totals.immediate_retries >= retries
}

/// The time from the end of the fault until the system is healthy, or `Time::MAX` if it never is.
fn recovery_time(e: &Evidence) -> Time {
    let (from, to) = system(e).measured_period;
    let fault_end = system(e).fault_end().unwrap_or(from);
    e.totals.recovery_time(fault_end, to).unwrap_or(Time::MAX)
}

/// The lab settings for the built-in policy that is closest to the learner's.
fn closest_built_in(e: &Evidence) -> String {
    let max_attempts = e.totals.most_attempts;
    let policy = if counts(e).rejected_locally > 0 {
        if e.probes.stops_at_low_failure_rate {
            BuiltInPolicy::CountBreaker
        } else {
            BuiltInPolicy::RateBreaker
        }
    } else if max_attempts <= 1 {
        return "policy=never".into();
    } else if !e.probes.retries_when_all_fails {
        BuiltInPolicy::Budget
    } else if mostly_immediate(e) {
        BuiltInPolicy::Immediate
    } else {
        BuiltInPolicy::Backoff
    };
    let word = POLICY.option(policy).word;
    format!("policy={word} tries={}", max_attempts.clamp(1, 10))
}

/// Runs a system with each of `runs` seeds and pools the results.
pub fn pooled(system: &System, runs: u64, policy: &dyn Fn() -> Answer) -> Totals {
    let run = |seed| SystemRun::new(system, &mut || policy(), seed).finish().totals();
    pool_runs(runs, run)
}

/// The lab settings that reproduce a service's settings.
pub(crate) fn lab_settings_for(settings: &Settings) -> LabSettings {
    let Settings { queue, time_out, tries, retry_limit, calls } = *settings;
    let policy = if tries > 1 {
        BuiltInPolicy::Budget
    } else {
        BuiltInPolicy::NoRetries
    };
    let mut lab = LabSettings::new(&KNOBS)
        .choose(&POLICY, policy)
        .set(&knobs::MAX_ATTEMPTS, tries.into())
        .set(&knobs::RETRY_BUDGET, retry_limit.0)
        .set(&knobs::TIMEOUT, time_out.as_ms());
    if (queue as f64) < UNBOUNDED_QUEUE {
        lab = lab.set(&knobs::QUEUE_SIZE, queue as f64);
    }
    if calls > 1 {
        lab = lab.set(&knobs::UPSTREAM_CALLS, calls.into());
    }
    lab
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 3;
    const MAX_RUNS: u64 = 48;
    const SERIES_PERIOD: &'static str = "the measurement period";

    type System = Setup;
    type Answer = Candidate;
    type Trial = Trial;

    fn configure(setup: Setup, answer: &dyn Fn() -> Candidate) -> Setup {
        match answer().chosen {
            Some(chosen) => Setup { system: chosen.settings.apply_to(setup.system), chosen: Some(chosen) },
            None => setup,
        }
    }

    fn run(setup: &Setup, answer: &dyn Fn() -> Candidate, seed: u64) -> Measured {
        let policy = || answer().policy;
        let totals = if setup.chosen.is_some() {
            // Settings can't depend on the schedule, but a long timeout could hide its retries beyond the run.
            let system = System { follow_up: setup.system.timeout, ..setup.system.clone() };
            SystemRun::new(&system, &mut || policy(), seed).finish().totals()
        } else {
            Variation::of(&setup.system, seed).run(&policy, seed)
        };
        Measured { totals, ..Measured::default() }
    }

    fn probe(&mut self, _: &Setup, answer: &dyn Fn() -> Candidate) {
        self.probes = Probes::of(&|| answer().policy);
    }

    /// The answer is compared with a policy that never retries.
    fn replay(scenario: &ScenarioSpec<Setup>, answer: &dyn Fn() -> Candidate, seed: u64) -> Replay {
        let Setup { mut system, chosen } = scenario.system.clone();
        if chosen.is_none() {
            system = Variation::of(&system, seed).system;
        }
        let yours = chosen.map_or("your policy", |_| "your settings");
        let side =
            |name, policy: &dyn Fn() -> Answer| Side { name, run: SystemRun::new(&system, &mut || policy(), seed) };
        let runs = [
            side(yours, &|| answer().policy),
            side("no retries", &|| Box::new(NeverRetry)),
        ];
        let period = Period {
            from: system.measured_period.0,
            all_facts: false,
            caption: format!("Requests in the measurement period, {}", scenario.description),
            success_label: "Success rate in the measurement period",
        };
        Pair::new(runs, system, period).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let nearest = "The lab runs the closest built-in policy instead of yours, so the outcome may differ.";
        let (policy_settings, mut otherwise) = match &e.scenario.system.chosen {
            Some(chosen) => {
                let lab = lab_settings_for(&chosen.settings);
                (lab.arguments, lab.caveats.join(" "))
            }
            None => (closest_built_in(e), nearest.into()),
        };
        if system(e).error_burst.is_some() {
            otherwise += " In the lab, the errors last for the whole run.";
        }
        Lab { knobs: Some(format!("{} {policy_settings}", e.scenario.knobs)), otherwise }
    }

    fn warning(e: &Evidence) -> Option<String> {
        warning::multiplied_retries(e)
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        summary::question(e, unmet)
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

    fn never_happened(e: &Evidence, objective: &Objective) -> Option<&'static str> {
        (*objective == RECOVERY_TIME && recovery_time(e) == Time::MAX).then_some("ended without recovery")
    }
}

/// Printed in place of the recovery time if the system never recovered.
const NOT_RECOVERED: &str = "longer than the run";

/// Formats a time for a verdict.
pub(crate) fn format_time(t: Time) -> String {
    match t {
        Time::MAX => NOT_RECOVERED.into(),
        t if t >= secs(10) => format!("{:.0} s", t.as_secs()),
        t if t >= secs(1) => format!("{:.2} s", t.as_secs()),
        t => format!("{:.0} ms", t.as_ms()),
    }
}

pub(crate) static LATENCY_P99: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "latency_p99",
        axis: Axis::Performance,
        name: "p99 latency",
        success_share: false,
        ask: "what are the slowest 1% of requests waiting for, and what determines how long they wait?",
    },
    measure: |e| e.totals.latencies.quantile(0.99),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| format_time(value),
    phrase: "p99 latency",
};

pub(crate) static RETRY_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "retry_rate",
        axis: Axis::Cost,
        name: "retry rate",
        success_share: false,
        ask: "how many of these retries could still produce a useful response?",
    },
    measure: retry_rate,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "retry rate",
};

pub(crate) static PEAK_AMPLIFICATION: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "peak_amplification",
        axis: Axis::Cost,
        name: "peak amplification",
        success_share: false,
        ask: "how many attempts are sent per request while most attempts are failing?",
    },
    measure: peak_amplification,
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.2}"),
    phrase: "attempts per incoming request at the peak (including retries of earlier requests)",
};

pub(crate) static RECOVERY_TIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "recovery_time",
        axis: Axis::Failure,
        name: "recovery time",
        success_share: false,
        ask: "once the fault is over, what is still making requests fail?",
    },
    measure: recovery_time,
    to_number: Time::as_secs,
    unit: "s",
    // The windows start on whole seconds, so more digits would be false precision.
    format: |value, _| match value {
        Time::MAX => NOT_RECOVERED.into(),
        value => format!("{:.0} s", value.as_secs()),
    },
    phrase: "to recover",
};

pub(crate) static HEALTHY_REQUESTS_REJECTED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "healthy_requests_rejected",
        axis: Axis::Failure,
        name: "healthy requests rejected",
        success_share: false,
        ask: "which of the requests you rejected would have succeeded?",
    },
    measure: |e| Percent::of(ratio(counts(e).healthy_rejected_locally, counts(e).to_healthy_shards)),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests for healthy shards were rejected locally",
};

/// A new process has too few responses to judge the dependency by, so its first rejections are not counted.
pub(crate) const WARM_UP: Time = secs(5);

pub(crate) static REJECTED_AFTER_WARM_UP: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "rejected_after_warm_up",
        name: "requests rejected after the first 5 s",
        ..HEALTHY_REQUESTS_REJECTED.objective
    },
    measure: |e| {
        let (from, to) = system(e).measured_period;
        let c = e.totals.span(from + WARM_UP, to);
        Percent::of(ratio(c.rejected_locally, c.requests))
    },
    format: |value, limit| distinct_from_limit(value, limit, |p| format!("{:.2}%", p.0), 4),
    phrase: "of requests after the first 5 s were rejected locally",
    ..HEALTHY_REQUESTS_REJECTED
};

pub(crate) static SUCCESS_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "success_rate",
        axis: Axis::Failure,
        name: "success rate",
        success_share: true,
        ask: "how many requests had a failed attempt, and how many of those were retried?",
    },
    measure: success_rate,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests succeeded",
};

pub(crate) static WORST_WINDOW: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "worst_window",
        axis: Axis::Performance,
        name: "success rate in the worst 5 s",
        success_share: true,
        ask: "what does your policy do differently during that part of the run?",
    },
    measure: |e| {
        let (from, to) = system(e).measured_period;
        Percent::of(e.totals.worst_success_rate(from, to))
    },
    phrase: "of requests succeeded in the worst 5 s window",
    ..SUCCESS_RATE
};

static SUCCESS_RATE_AS_PERFORMANCE: Metric<Measured, Percent> =
    Metric { objective: Objective { axis: Axis::Performance, ..SUCCESS_RATE.objective }, ..SUCCESS_RATE };

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// p99 latency: the time within which 99% of successful requests complete.
    fn latency_p99(Bound<Time>) = LATENCY_P99;

    /// Retries as a percentage of requests.
    fn retry_rate(Bound<Percent>) = RETRY_RATE;

    /// Attempts sent per incoming request in the worst 5 s window, including retries of earlier requests.
    fn peak_amplification(Bound<f64>) = PEAK_AMPLIFICATION;

    /// Time from the end of the fault until the success rate stays at 99% or more in every 5 s window.
    fn recovery_time(Bound<Time>) = RECOVERY_TIME;

    /// The percentage of requests for healthy shards that the policy rejected without sending an attempt.
    fn healthy_requests_rejected(Bound<Percent>) = HEALTHY_REQUESTS_REJECTED;

    /// The percentage of requests after the first 5 s that the policy rejected without sending an attempt.
    fn rejected_after_warm_up(Bound<Percent>) = REJECTED_AFTER_WARM_UP;

    /// The success rate in the worst 5 s window, which is what the brief's SLO limits.
    fn worst_window_success_rate(Bound<Percent>) = WORST_WINDOW;
}

impl Trial {
    /// The percentage of requests that get a response while the user is still waiting. If the only fault is lost
    /// attempts, it counts as a performance objective.
    pub fn success_rate(self, bound: Bound<Percent>) -> Self {
        let only_loses_attempts = self.0.satisfies(|e| {
            let system = system(e);
            system.slowdown.is_none() && system.failing == 0.0 && !system.dead_shard
        });
        let metric = if only_loses_attempts {
            &SUCCESS_RATE_AS_PERFORMANCE
        } else {
            &SUCCESS_RATE
        };
        Self(self.0.require(metric, bound))
    }
}
