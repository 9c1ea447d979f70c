//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

pub(crate) mod example;
pub(crate) mod feedback;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::policy::Answer;
use crate::model::rules::Rules;
use crate::model::system::{Fault, System, SystemRun, Totals};
use crate::verdicts::limits::TenantLimits;
use crate::verdicts::uptime::aged;
use design_kit::comparison::Side;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::{mean_count, percentage_near_limit};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::parts::{Merge, ratio};
use sim::{Stream, Time};
use std::ops::Deref;

/// The random stream that picks how long a flood lasts.
const DURATION_STREAM: u64 = 14_001;
/// A request that arrives this early has succeeded or timed out before the earliest fault.
const SECONDS_BEFORE_ANY_FAULT: usize = 2;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// What the checker knows about an answer.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    totals: Totals,
    pub(crate) limits: TenantLimits,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Measured) {
        self.totals.merge(&other.totals);
    }
}

impl Deref for Measured {
    type Target = Totals;

    fn deref(&self) -> &Totals {
        &self.totals
    }
}

/// Lengthens a flood by up to half.
fn varied(mut system: System, seed: u64) -> System {
    if system.fault == Fault::Flood {
        system.duration = system.duration * Stream::new(seed, DURATION_STREAM).below(20, 31) / 20;
    }
    system
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 3;
    const MAX_RUNS: u64 = 12;
    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let run = SystemRun::new(&varied(*system, seed), aged(answer(), seed), seed);
        Measured { totals: run.finish(), ..Measured::default() }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of_scenario(run)
    }

    fn probe(&mut self, _: &System, answer: &dyn Fn() -> Answer) {
        self.limits = TenantLimits::of(answer);
    }

    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        left_healthy_shard(e)
    }

    fn replay(scenario: &ScenarioSpec<System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let system = varied(scenario.system, seed);
        let side = |name, policy| Side { name, run: SystemRun::new(&system, policy, seed) };
        Pair::new([
            side("your policy", aged(answer(), seed)),
            side("the brief's router", Rules::BRIEF.build()),
        ])
        .into_replay()
    }

    fn lab_settings(e: &Evidence) -> judge::replay::Lab {
        let otherwise = "The lab runs the brief's router instead of yours, so the result may differ.";
        judge::replay::Lab { knobs: Some(e.scenario.knobs.into()), otherwise: otherwise.into() }
    }

    fn summary(e: &Evidence) -> String {
        let summary = feedback::summary(e, e.scenario.system.fault);
        match feedback::describe_limits(e) {
            Some(limits) => format!("{limits}\n{summary}"),
            None => summary,
        }
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        feedback::behaviour(e, &e.scenario.system, unmet)
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
        let before = || e.timeline.iter().take(SECONDS_BEFORE_ANY_FAULT);
        let succeeded = ratio(
            before().map(|second| second.succeeded).sum(),
            before().map(|second| second.arrived).sum(),
        );
        e.scenario.system.fault != Fault::None && *unmet == SUCCESS_RATE && 100.0 * succeeded < limit
    }

    fn series(e: &Evidence) -> Vec<Series> {
        let share = |name, value: Percent| {
            Signal { name, unit: "%", decimals: 1, worse: Worse::HigherBy(2.0) }.overall(value.0)
        };
        let regular = &["success_rate", "tenants_missing_slo", "starved_tenants"];
        vec![
            share(
                "the share of regular requests sent to a crashed worker",
                e.regular.share(e.regular.misrouted),
            )
            .explaining(regular),
            share("the share of regular requests that timed out", e.regular.timeout_rate()).explaining(regular),
            share("the share of regular requests shed", e.regular.share(e.regular.shed)).explaining(regular),
            share("the share of new tenants' requests shed", e.new.share(e.new.shed))
                .explaining(&["new_tenant_goodput", "new_tenant_success_rate"]),
        ]
    }
}

/// The verdict on a policy that used `Route::Elsewhere` when it wasn't allowed, if it did.
pub(crate) fn left_healthy_shard(totals: &Totals) -> Option<Unfit> {
    (totals.left_healthy_shard > 0).then(|| Unfit {
        observed: "your policy sent a request outside its shard while both of the shard's workers were up".into(),
        wanted: "the task allows `Route::Elsewhere` only if a worker in the shard is down",
        ask: "if that tenant's next request is poison, which workers can it reach?",
    })
}

pub(crate) static SUCCESS_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "success_rate",
        axis: Axis::Failure,
        name: "regular tenants' success rate",
        success_share: true,
        ask: "could a worker in their shard have served the failed requests in time?",
    },
    measure: |e| e.regular.success_rate(),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of the regular tenants' requests succeeded",
};

pub(crate) static MISSING_SLO: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "tenants_missing_slo",
        axis: Axis::Failure,
        name: "tenants that miss their SLO",
        success_share: false,
        ask: "which tenants do the failures fall on, and what is in their queues at the time?",
    },
    measure: |e| e.missing_slo(),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of the regular tenants missed their SLO",
};

pub(crate) static STARVED_TENANTS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "starved_tenants",
        axis: Axis::Failure,
        name: "starved tenants",
        success_share: false,
        ask: "do the failures always fall on the same tenants?",
    },
    measure: |e| ratio(e.starved_tenants, e.runs),
    to_number: |value| value,
    unit: "",
    format: |value, _| mean_count(value),
    phrase: "was the number of regular tenants that had a healthy worker, but a success rate below 40%",
};

pub(crate) static P99_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "p99_latency",
        axis: Axis::Performance,
        name: "p99 latency",
        success_share: false,
        ask: "how many requests were ahead of the slowest ones when you admitted them?",
    },
    measure: |e| e.p99(),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| format!("{:.0} ms", value.as_ms()),
    phrase: "was the regular tenants' p99 latency",
};

pub(crate) static CRASHED_WORKERS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "crashed_workers",
        axis: Axis::Cost,
        name: "crashed workers",
        success_share: false,
        ask: "which workers can a poison request reach under your policy?",
    },
    measure: |e| e.crashed_workers(),
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.1}"),
    phrase: "workers crashed per run",
};

pub(crate) static NEW_TENANT_GOODPUT: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "new_tenant_goodput",
        axis: Axis::Cost,
        name: "worst-served new tenant's goodput",
        success_share: false,
        ask: "how much capacity do the regular tenants leave unused, and who gets it?",
    },
    measure: |e| e.lowest_new_goodput(),
    to_number: |value| value,
    unit: "requests/s",
    format: |value, _| format!("{value:.0} requests/s"),
    phrase: "from the worst-served new tenant succeeded",
};

pub(crate) static NEW_TENANT_SUCCESS_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "new_tenant_success_rate",
        axis: Axis::Performance,
        name: "new tenant's success rate",
        success_share: true,
        ask: "who would have been harmed if these requests had waited in a queue?",
    },
    measure: |e| e.new.success_rate(),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of the new tenant's requests succeeded",
};

design_kit::define_trial! {
    /// A policy that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of the regular tenants' requests that get a response within the timeout.
    fn success_rate(Bound<Percent>) = SUCCESS_RATE;

    /// The percentage of regular tenants whose own success rate is below 99%.
    fn tenants_missing_slo(Bound<Percent>) = MISSING_SLO;

    /// The mean number of regular tenants that keep a healthy worker, but have a success rate below 40%.
    fn starved_tenants(Bound<f64>) = STARVED_TENANTS;

    /// The p99 latency of the regular tenants' successful requests.
    fn p99_latency(Bound<Time>) = P99_LATENCY;

    /// The mean number of workers that crash in a run.
    fn crashed_workers(Bound<f64>) = CRASHED_WORKERS;

    /// Successful requests per second, for the new tenant that had the fewest.
    fn new_tenant_goodput(Bound<f64>) = NEW_TENANT_GOODPUT;

    /// The percentage of the new tenant's requests that get a response within the timeout.
    fn new_tenant_success_rate(Bound<Percent>) = NEW_TENANT_SUCCESS_RATE;
}
