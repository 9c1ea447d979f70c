//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

pub(crate) mod cause;
pub(crate) mod example;
pub(crate) mod signatures;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::policy::Answer;
use crate::model::rules::Routing;
use crate::model::setup::Setup;
use crate::model::system::{FleetRun, Outcomes, SLICE, Totals};
use crate::verdicts::probes::Probes;
use cause::{Behaviour, Cause, Conduct, MANY_SPILLS};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::{mean_count, percentage, percentage_near_limit};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::trial::Unfit;
use judge::{Bound, Percent};
use signatures::cause_of;
use sim::parts::{Merge, ratio};
use sim::{Stream, secs};

/// The random stream that picks when a fault begins.
const TIMING_STREAM: u64 = 13_001;

pub(crate) const UNUSED_REPLICA_QUESTION: &str = "can your policy choose every replica in the list?";

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// What the checker knows about an answer.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The measurements of its runs.
    pub totals: Totals,
    /// The last whole slice of the timeline before a fault, without the requests that the fault destroyed.
    before_fault: Outcomes,
    pub(crate) probes: Probes,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Measured) {
        self.totals.merge(&other.totals);
        self.before_fault.merge(&other.before_fault);
    }
}

/// Varies when the fault begins, so that an answer can't anticipate it by counting requests.
pub(crate) fn varied(mut setup: Setup, seed: u64) -> Setup {
    if setup.has_fault() {
        setup.warm_up = secs(Stream::new(seed, TIMING_STREAM).below(90, 300));
    }
    setup
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 4;
    const MAX_RUNS: u64 = 32;
    type System = Setup;
    type Answer = Answer;
    type Trial = Trial;

    fn run(setup: &Setup, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let setup = varied(*setup, seed);
        let totals = FleetRun::new(&setup, answer(), seed).finish();
        let mut before_fault = Outcomes::default();
        if setup.has_fault() {
            let slices = (setup.warm_up.as_ns() / SLICE.as_ns()) as usize;
            before_fault = Outcomes { lost: 0, ..totals.timeline[slices - 1] };
        }
        Measured { totals, before_fault, ..Measured::default() }
    }

    fn probe(&mut self, _: &Setup, answer: &dyn Fn() -> Answer) {
        self.probes = Probes::of(answer);
    }

    fn replay(scenario: &ScenarioSpec<Setup>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let policies = [
            ("your policy", answer()),
            ("least connections", Box::new(Routing::LEAST_CONNECTIONS)),
        ];
        Pair::new(policies, varied(scenario.system, seed), seed).into_replay()
    }

    fn lab_settings(e: &Evidence) -> judge::replay::Lab {
        let otherwise = "The lab runs built-in policies instead of yours, and always measures the five minutes after a \
                         fixed warm-up, so the result may differ.";
        judge::replay::Lab { knobs: Some(e.scenario.knobs.into()), otherwise: otherwise.into() }
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if cause_of(e, unmet) == Cause::UnusedReplica {
            UNUSED_REPLICA_QUESTION
        } else if *unmet == ON_TIME && spills_often(e) {
            MISS_RATE.objective.ask
        } else {
            unmet.ask
        }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn summary(e: &Evidence) -> String {
        behaviour(e).describe()
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        match cause_of(e, unmet) {
            cause if *unmet == STARVED_TENANTS && cause != Cause::UnusedReplica => {
                Some("your policy served almost none of some tenants' requests in time")
            }
            Cause::Spills if e.probes.avoids_the_cache => Some("your policy preferred replicas without the prefix"),
            cause => behaviour(e).headline(cause),
        }
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
        let before = &e.before_fault;
        before.total() > 0
            && (*unmet == ON_TIME && 100.0 * before.on_time_share() < limit
                || *unmet == LATE && 100.0 * before.late_share() > limit
                || *unmet == MISS_RATE && 100.0 * before.miss_rate() > limit)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        let share = |name, worse, value: f64| Signal { name, unit: "%", decimals: 1, worse }.overall(100.0 * value);
        let outcomes = &e.totals.outcomes;
        vec![
            share("the miss rate", Worse::HigherBy(10.0), outcomes.miss_rate()).explaining(&[
                "on_time",
                "miss_rate",
                "late",
            ]),
            share(
                "the share of requests that were rejected",
                Worse::HigherBy(3.0),
                outcomes.rejected_share(),
            )
            .explaining(&["on_time", "early_rejections", "starved_tenants"]),
            share(
                "the share of requests that were late",
                Worse::HigherBy(3.0),
                outcomes.late_share(),
            )
            .explaining(&["on_time", "late", "starved_tenants"]),
        ]
    }

    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        (e.totals.misrouted > 0).then(|| misrouted(&e.scenario.system))
    }
}

pub(crate) fn share_of_admitted(e: &Evidence, count: u64) -> f64 {
    ratio(count, e.totals.outcomes.completed())
}

pub(crate) fn spilled(e: &Evidence) -> f64 {
    share_of_admitted(e, e.totals.decisions.spilled)
}

pub(crate) fn spills_often(e: &Evidence) -> bool {
    Conduct::of(&e.totals).costly_spills(&e.scenario.system) > MANY_SPILLS
}

pub(crate) fn behaviour(e: &Evidence) -> Behaviour {
    Behaviour::new(e.scenario.system, Conduct::of(&e.totals))
}

/// The verdict on a policy that sent a request to an id that wasn't in the list.
pub(crate) fn misrouted(setup: &Setup) -> Unfit {
    Unfit {
        observed: "your policy sent a request to a replica that was down or doesn't exist".into(),
        wanted: "`Action::Send` needs the `id` of one of the replicas in the list",
        ask: if setup.crashed > 0 {
            "while some replicas are down, is a replica's position in the list the same as its id?"
        } else {
            "where does the id that you return come from?"
        },
    }
}

pub(crate) static ON_TIME: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "on_time",
        axis: Axis::Performance,
        name: "requests on time",
        success_share: true,
        ask: "could the fleet have served more of these requests in time?",
    },
    measure: |e| Percent::of(e.totals.outcomes.on_time_share()),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests were on time",
};

pub(crate) static MISS_RATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "miss_rate",
        axis: Axis::Cost,
        name: "prefix miss rate",
        success_share: false,
        ask: "how many replicas end up storing each tenant's prefix?",
    },
    measure: |e| Percent::of(e.totals.outcomes.miss_rate()),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of completed requests missed the cache",
};

pub(crate) static LATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "late",
        axis: Axis::Failure,
        name: "late requests",
        success_share: false,
        ask: "what can the router see that shows that a request would have to wait?",
    },
    measure: |e| Percent::of(e.totals.outcomes.late_share()),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests were late",
};

pub(crate) static EARLY_REJECTIONS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "early_rejections",
        axis: Axis::Cost,
        name: "early rejections",
        success_share: false,
        ask: "what told your policy that those requests couldn't start in time?",
    },
    measure: |e| {
        Percent::of(ratio(
            e.totals.decisions.rejected_without_queues,
            e.totals.outcomes.total(),
        ))
    },
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests were rejected despite empty queues",
};

pub(crate) static STARVED_TENANTS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "starved_tenants",
        axis: Axis::Failure,
        name: "starved tenants",
        success_share: false,
        ask: "which tenants do the rejections and delays fall on, and do their prefixes stay cached?",
    },
    measure: |e| ratio(e.totals.starved_tenants, e.totals.runs),
    to_number: |value| value,
    unit: "",
    format: |value, _| mean_count(value),
    phrase: "was the number of starved tenants (under 10% of requests on time)",
};

static REJECTED: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "rejected",
        axis: Axis::Failure,
        name: "rejected requests",
        success_share: false,
        ask: "could any of those requests have started in time?",
    },
    measure: |e| 100.0 * e.totals.outcomes.rejected_share(),
    to_number: |value| value,
    unit: "%",
    format: |value, _| percentage(Percent(value)),
    phrase: "of requests were rejected",
};

design_kit::define_trial! {
    /// A policy that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of all requests that complete, with a first token within 2 s.
    fn on_time(Bound<Percent>) = ON_TIME;

    /// The percentage of completed requests whose prefix had to be processed.
    fn miss_rate(Bound<Percent>) = MISS_RATE;

    /// The percentage of all requests that are admitted, but wait more than 2 s for a first token.
    fn late(Bound<Percent>) = LATE;

    /// The percentage of all requests that are rejected while no request is waiting on any replica.
    fn early_rejections(Bound<Percent>) = EARLY_REJECTIONS;

    /// The mean number of tenants that send at least ten requests, and have fewer than 10% of them on time.
    fn starved_tenants(Bound<f64>) = STARVED_TENANTS;
}

impl Trial {
    /// Adds the percentage of all requests that are rejected to the scorecard. It has no limit, because `on_time`
    /// already counts them.
    pub fn measure_rejections(self) -> Self {
        Self(self.0.record_cost(&REJECTED))
    }
}
