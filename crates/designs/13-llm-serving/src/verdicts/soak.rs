//! The soak test: one instance of a learner's policy handles a series of incidents.
//!
//! Each of the other scenarios has one fault of one size and a new instance, so it can't show that a policy works only
//! at that size, or only the first time.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::policy::{Action, Answer, Policy, Replica};
use crate::model::rules::Routing;
use crate::model::system::journal::Entry;
use crate::model::system::{FleetRun, Outcomes, simulate};
use crate::verdicts::incident::{Capacity, INCIDENTS};
use crate::verdicts::trial::cause::{Behaviour, Cause, Conduct};
use crate::verdicts::trial::{UNUSED_REPLICA_QUESTION, example, misrouted};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Evidence, Experiment, ScenarioSpec};
use design_kit::format::{fraction, percentage_near_limit};
use design_kit::journal;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::parts::Merge;
use sim::{Stream, Time};
use std::cell::RefCell;
use std::rc::Rc;

/// The random stream that picks the first incident.
const ORDER_STREAM: u64 = 13_002;

/// One instance of a policy, which keeps its state from one run to the next.
#[derive(Clone)]
pub(crate) struct Shared(Rc<RefCell<Answer>>);

impl Shared {
    pub(crate) fn new(policy: Answer) -> Shared {
        Shared(Rc::new(RefCell::new(policy)))
    }

    /// Every incident uses the same seed, so that tenants keep their ids.
    fn handle(&self, index: usize, seed: u64) -> IncidentResult {
        journal::record(Time::ZERO, || Entry::Incident(Some(index)));
        let totals = FleetRun::new(&INCIDENTS[index].0.setup(), Box::new(self.clone()), seed).finish();
        journal::record(Time::ZERO, || Entry::Incident(None));
        IncidentResult { conduct: Conduct::of(&totals), misrouted: totals.misrouted, ..IncidentResult::default() }
    }
}

impl Policy for Shared {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        self.0.borrow_mut().route(tenant, replicas)
    }
}

/// The indices of the incidents, in the order in which they happen with this seed.
fn order(seed: u64) -> impl Iterator<Item = usize> {
    let first = Stream::new(seed, ORDER_STREAM).below(0, INCIDENTS.len() as u64) as usize;
    (first..INCIDENTS.len()).chain(0..first)
}

#[derive(Clone, Copy, Debug, Default)]
struct IncidentResult {
    conduct: Conduct,
    /// The reference policy's outcomes on the same requests. It is run only for overloads.
    reference: Outcomes,
    misrouted: u64,
}

sim::merge!(IncidentResult { conduct, reference, misrouted });

impl IncidentResult {
    fn on_time(&self) -> f64 {
        self.conduct.outcomes.on_time_share()
    }

    fn shortfall(&self) -> f64 {
        (self.reference.on_time_share() - self.on_time()).max(0.0)
    }
}

/// The results of the soak test.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// In the order of `INCIDENTS`.
    results: [IncidentResult; INCIDENTS.len()],
}

impl Merge for Measured {
    fn merge(&mut self, other: &Measured) {
        self.results.merge(&other.results);
    }
}

impl Measured {
    /// The index of the worst incident with this capacity.
    fn worst(&self, capacity: Capacity) -> usize {
        let loss = |index: usize| match capacity {
            Capacity::Enough => -self.results[index].on_time(),
            Capacity::Overloaded => self.results[index].shortfall(),
        };
        (0..INCIDENTS.len())
            .filter(|&index| INCIDENTS[index].1 == capacity)
            .max_by(|&a, &b| loss(a).total_cmp(&loss(b)))
            .expect("there are incidents of both kinds")
    }

    fn behaviour_in(&self, index: usize) -> Behaviour {
        Behaviour::new(INCIDENTS[index].0.setup(), self.results[index].conduct)
    }

    fn describe(&self, index: usize) -> String {
        let ((incident, capacity), IncidentResult { conduct, reference, .. }) = (INCIDENTS[index], self.results[index]);
        let summary = format!("{}, {}", incident.describe(), self.behaviour_in(index).describe());
        match capacity {
            Capacity::Enough => summary,
            Capacity::Overloaded => {
                format!(
                    "{summary}\n{} were on time; the reference policy had {} on time, with a hit rate of {}",
                    fraction(conduct.outcomes.on_time_share()),
                    fraction(reference.on_time_share()),
                    fraction(reference.hit_rate())
                )
            }
        }
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 4;
    const MAX_RUNS: u64 = 8;
    /// Every run has all the incidents. This selects the kind whose worst one a verdict or a replay shows.
    type System = Capacity;
    type Answer = Answer;
    type Trial = Trial;

    fn run(_: &Capacity, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let (policy, mut measured) = (Shared::new(answer()), Measured::default());
        for index in order(seed) {
            let (incident, capacity) = INCIDENTS[index];
            let result = &mut measured.results[index];
            *result = policy.handle(index, seed);
            if capacity == Capacity::Overloaded {
                result.reference = simulate(&incident.setup(), Routing::WITH_QUEUE_LIMIT, seed).outcomes;
            }
        }
        measured
    }

    fn replay(scenario: &ScenarioSpec<Capacity>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let shown = Measured::run(&scenario.system, answer, seed).worst(scenario.system);
        // Repeat the earlier incidents, so that the policy is in the same state.
        let policy = Shared::new(answer());
        for earlier in order(seed).take_while(|&index| index != shown) {
            policy.handle(earlier, seed);
        }
        let (name, other) = match scenario.system {
            Capacity::Enough => ("least connections", Routing::LEAST_CONNECTIONS),
            Capacity::Overloaded => ("the reference policy", Routing::WITH_QUEUE_LIMIT),
        };
        let policies: [(_, Answer); 2] = [("your policy", Box::new(policy)), (name, Box::new(other))];
        let incident = INCIDENTS[shown].0;
        let replay = Pair::new(policies, incident.setup(), seed).into_replay();
        let summary = format!(
            "The worst incident with this seed is the one {}. {}",
            incident.describe(),
            replay.summary
        );
        Replay { summary, ..replay }
    }

    fn lab_settings(e: &Evidence<Measured>) -> judge::replay::Lab {
        let knobs = INCIDENTS[e.worst(e.scenario.system)].0.knobs();
        let otherwise = if knobs.is_some() {
            "The lab runs built-in policies instead of yours, in one incident, so the result may differ."
        } else {
            "The lab can't crash this many replicas."
        };
        judge::replay::Lab { knobs, otherwise: otherwise.into() }
    }

    fn summary(e: &Evidence<Measured>) -> String {
        e.describe(e.worst(e.scenario.system))
    }

    fn behaviour(e: &Evidence<Measured>, _: &Objective) -> Option<&'static str> {
        let behaviour = e.behaviour_in(e.worst(e.scenario.system));
        behaviour.headline(behaviour.main_cause())
    }

    fn question(e: &Evidence<Measured>, unmet: &Objective) -> &'static str {
        match e.behaviour_in(e.worst(e.scenario.system)).main_cause() {
            Cause::UnusedReplica => UNUSED_REPLICA_QUESTION,
            Cause::Spills => "in that incident, what made your policy pass over the replicas that had the prefix?",
            Cause::Queueing if *unmet == ON_TIME_WITHIN_CAPACITY => {
                "while requests waited at one replica, what were the other replicas doing?"
            }
            _ => unmet.ask,
        }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        let capacity = Self::focus(run.unmet)?;
        let index = run.pooled.worst(capacity);
        let least_on_time = match capacity {
            Capacity::Enough => run.limit,
            Capacity::Overloaded => 100.0 * run.evidence.results[index].reference.on_time_share() - run.limit,
        };
        // This seed may have failed in another incident than the one that the verdict describes.
        if 100.0 * run.evidence.results[index].on_time() >= least_on_time {
            return None;
        }
        let behaviour = run.pooled.behaviour_in(index);
        let cause = Some(behaviour.main_cause()).filter(|cause| behaviour.is_to_blame(*cause))?;
        example::of_incident(run, index, least_on_time, cause)
    }

    fn focus(unmet: &Objective) -> Option<Capacity> {
        Some(if *unmet == OVERLOAD_SHORTFALL {
            Capacity::Overloaded
        } else {
            Capacity::Enough
        })
    }

    fn series(e: &Evidence<Measured>) -> Vec<Series> {
        let mut all = Outcomes::default();
        e.results.iter().for_each(|result| all.merge(&result.conduct.outcomes));
        let name = "the miss rate over all incidents";
        let signal = Signal { name, unit: "%", decimals: 1, worse: Worse::HigherBy(10.0) };
        vec![signal.overall(100.0 * all.miss_rate())]
    }

    fn invalid_output(e: &Evidence<Measured>) -> Option<Unfit> {
        let index = e.results.iter().position(|result| result.misrouted > 0)?;
        Some(misrouted(&INCIDENTS[index].0.setup()))
    }
}

static ON_TIME_WITHIN_CAPACITY: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "on_time_within_capacity",
        axis: Axis::Performance,
        name: "requests on time within capacity",
        success_share: true,
        ask: "in that incident, what made your policy reject requests that the fleet had the capacity for?",
    },
    measure: |e| Percent::of(e.results[e.worst(Capacity::Enough)].on_time()),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of requests were on time, despite enough capacity, during one incident",
};

static OVERLOAD_SHORTFALL: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "overload_shortfall",
        axis: Axis::Failure,
        name: "shortfall in an overload",
        success_share: false,
        ask: "in that overload, does your policy waste capacity on misses, on late requests or on idle replicas?",
    },
    measure: |e| 100.0 * e.results[e.worst(Capacity::Overloaded)].shortfall(),
    to_number: |value| value,
    unit: "points",
    format: |value, _| format!("{value:.1} points"),
    phrase: "was the largest shortfall in requests on time, against the reference policy,",
};

design_kit::define_trial! {
    /// A policy in the soak test. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The lowest percentage of requests on time, among the incidents that the fleet has the capacity for.
    fn on_time_within_capacity(Bound<Percent>) = ON_TIME_WITHIN_CAPACITY;

    /// The most percentage points by which the share of requests on time is below the reference policy's, among the
    /// other incidents.
    fn overload_shortfall(Bound<f64>) = OVERLOAD_SHORTFALL;
}
