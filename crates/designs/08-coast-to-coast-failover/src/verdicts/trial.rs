//! Runs and measures a learner's answer, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;
mod signature;
pub(super) mod summary;

use crate::FOLDER;
use crate::lab::comparison::{Pair, histories};
use crate::lab::format::{Hours, hours_of, page_time, seconds, writes};
use crate::lab::parameters::Parameters;
use crate::model::policy::Policy;
use crate::model::rules::Timed;
use crate::model::system::{FailoverRun, Outcome, PolicyOf, Setup, WRITES_RESUME, run_once};
use crate::verdicts::probes::{Probes, freezes_on_other_inputs, promotes_with_live_stream};
use crate::verdicts::schedule::Schedule;
use crate::verdicts::shrink;
use crate::verdicts::timing::Timing;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Chosen, Experiment, ScenarioSpec};
use design_kit::lab::Chart;
use design_kit::replay::{MinimalFailure, Replay};
use design_kit::trial::{Metric, Objective, Requirement};
use design_kit::{Axis, Comparison, replay};
use figures::number;
use judge::replay::Lab;
use judge::{Bound, pool};
use signature::Signature;
use sim::parts::Merge;
use sim::{Time, ms, secs};
use std::sync::Arc;

/// In a one-way partition, the East accepts writes until the next heartbeat tells it of the promotion.
const UNAVOIDABLE_OVERLAP: Time = ms(300);
/// The operate step's limit on writes on both coasts at once.
#[doc(hidden)]
pub const TOLERATED_OVERLAP: Time = secs(1);

/// A scenario's lab parameters, and the service under test.
#[derive(Clone, Copy, Debug)]
pub struct SystemUnderTest {
    /// The lab parameters.
    parameters: Parameters,
    /// How the faults vary between runs.
    pub(crate) schedule: Schedule,
    /// In the choose step, the learner's settings.
    pub chosen: Option<Chosen<Timed>>,
    /// In the choose step, whether the service is the ledger rather than the chat.
    pub is_ledger: bool,
    /// Whether the service should ride out this fault without a promotion, so that any stranded write is due to one.
    pub must_ride_out: bool,
}

impl SystemUnderTest {
    /// The setup of one run.
    pub(crate) fn setup(&self, seed: u64) -> Setup {
        self.schedule.setup(self.parameters, seed)
    }

    /// Whether the faults are generated at random.
    fn has_generated_faults(&self) -> bool {
        self.parameters.flaps > 0
    }

    /// The name of the answer in a replay.
    fn answer_name(&self) -> &'static str {
        self.chosen.map_or("your policy", |_| "your settings")
    }
}

/// Builds a scenario from lab settings.
pub(crate) fn scenario_spec(
    key: &'static str,
    description: &'static str,
    knobs: &'static str,
) -> ScenarioSpec<SystemUnderTest> {
    let system = SystemUnderTest {
        parameters: Parameters::parse(knobs),
        schedule: Schedule::Lab,
        chosen: None,
        is_ledger: false,
        must_ride_out: false,
    };
    ScenarioSpec { key, description, knobs, system }
}

/// The answer under test.
pub struct Candidate {
    /// The policy that each orchestrator runs.
    pub policy: Box<dyn Policy>,
    /// In the choose step, the settings that define the policy.
    pub chosen: Option<Chosen<Timed>>,
}

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub outcome: Outcome,
    /// When the answer froze and promoted.
    pub(crate) timing: Timing,
    /// The policy's responses to made-up inputs.
    pub probes: Probes,
    /// Whether the policy replaces an unresponsive primary only while the replica still receives data from it.
    pub(crate) needs_live_stream: bool,
    /// Whether the policy can freeze the East, but not on the inputs that the East sees in a partition.
    pub(crate) freeze_misses_partition: bool,
    /// With generated faults, describes a minimal schedule that still causes a second promotion.
    pub minimal_faults: Option<String>,
    /// The answer's result with the first seed, and that of the closest built-in policy.
    first_run: Option<Signature>,
    built_in_run: Option<Signature>,
}

/// The lab parameters for the closest built-in policy, based on the learner's settings or else on the probes.
fn closest_built_in(system: &SystemUnderTest, probes: &Probes) -> Parameters {
    let timeout = |t: Time| match t.as_secs().round() {
        // A timeout that outlasts every run is the same as the lab's "never".
        s if s > 210.0 => 0.0,
        s => s.clamp(1.0, 180.0),
    };
    let rule = system.chosen.map_or_else(|| probes.rule(), |c| c.settings);
    Parameters {
        promote_after: timeout(rule.promote_after),
        freeze_after: timeout(rule.freeze_after),
        max_lag: rule.max_lag.as_secs().clamp(1.0, 60.0),
        ..system.parameters
    }
}

/// Shrinks and describes the generated faults of the first run with more than one promotion.
fn minimal_faults(system: &SystemUnderTest, policy: PolicyOf<'_>) -> Option<String> {
    let promotes_twice = |setup: &Setup, seed| run_once(setup, policy, seed).promotions > 1;
    let mut runs = pool::seeds(Measured::INITIAL_RUNS).filter(|_| system.has_generated_faults());
    let seed = runs.find(|seed| promotes_twice(&system.setup(*seed), *seed))?;
    // Keep the search short, because the learner is waiting for the verdict.
    let (minimal, _) = shrink::minimise(&system.setup(seed), 60, |setup| promotes_twice(setup, seed));
    Some(shrink::describe(&minimal.faults).join(", "))
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.outcome.merge(&other.outcome);
        self.timing.merge(&other.timing);
        self.first_run = self.first_run.or(other.first_run);
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 5;
    const MAX_RUNS: u64 = 80;
    type System = SystemUnderTest;
    type Answer = Candidate;
    type Trial = Trial;

    fn configure(system: SystemUnderTest, answer: &dyn Fn() -> Candidate) -> SystemUnderTest {
        SystemUnderTest { chosen: answer().chosen, ..system }
    }

    fn run(system: &SystemUnderTest, answer: &dyn Fn() -> Candidate, seed: u64) -> Measured {
        let run = FailoverRun::new(&system.setup(seed), || answer().policy, seed).finish();
        run.record_ending();
        let outcome = run.outcome();
        Measured {
            first_run: Some(Signature::of(&outcome)),
            outcome,
            timing: Timing::of(&run),
            ..Measured::default()
        }
    }

    fn probe(&mut self, system: &SystemUnderTest, answer: &dyn Fn() -> Candidate) {
        let policy = || answer().policy;
        let probes = Probes::of(&policy);
        let rule = closest_built_in(system, &probes).policy();
        self.minimal_faults = minimal_faults(system, &policy);
        let run_built_in = |seed| Signature::of(&run_once(&system.setup(seed), &|| Box::new(rule), seed));
        self.built_in_run = pool::seeds(1).next().map(run_built_in);
        self.needs_live_stream = probes.promotes_after.is_none() && promotes_with_live_stream(policy());
        self.freeze_misses_partition = probes.freezes_after.is_none() && freezes_on_other_inputs(&policy);
        self.probes = probes;
    }

    fn warning(e: &Evidence) -> Option<String> {
        let overlap = match e.outcome.longest_overlap {
            both if both <= UNAVOIDABLE_OVERLAP => return None,
            // These name no scenario, so that a step shows them only once. The ledger fails on any overlap.
            _ if e.scenario.system.chosen.is_some() => "for the chat. Its requirements allow that".into(),
            both if both <= TOLERATED_OVERLAP => "in at least one run. Up to 1 s is allowed".into(),
            _ => format!("{}. That is within this scenario's limits", e.scenario.description),
        };
        Some(format!(
            "Both coasts accepted writes at the same time {overlap}, but it is still a split brain. How much margin \
             does the freeze need before the promotion?"
        ))
    }

    /// Repair time counts from a promotion, so staying down after a loss only appears to save some.
    fn may_be_a_trade_off(e: &Evidence) -> bool {
        e.scenario.key != "lost"
    }

    /// Only single runs say so, because the downtime until the end of the run is still worth quoting.
    fn never_happened(e: &Evidence, objective: &Objective) -> Option<&'static str> {
        let is_down = e
            .outcome
            .properties
            .violated()
            .any(|property| property.name == WRITES_RESUME);
        (*objective == DOWNTIME && e.outcome.runs == 1 && is_down).then_some("ended with writes still failing")
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    /// Compares the answer with waiting for an operator.
    fn replay(
        ScenarioSpec { system, .. }: &ScenarioSpec<SystemUnderTest>,
        answer: &dyn Fn() -> Candidate,
        seed: u64,
    ) -> Replay {
        Pair::beside_waiting(&system.setup(seed), system.answer_name(), &|| answer().policy, seed).into_replay()
    }

    fn shrink(
        scenario: &ScenarioSpec<SystemUnderTest>,
        answer: &dyn Fn() -> Candidate,
        requirements: &[Arc<dyn Requirement<Self>>],
        seed: u64,
    ) -> Option<MinimalFailure> {
        let (system, policy) = (&scenario.system, || answer().policy);
        let setup = system.has_generated_faults().then(|| system.setup(seed))?;
        let evidence_for = |setup: &Setup| {
            let outcome = run_once(setup, &policy, seed);
            Evidence { scenario: *scenario, measured: Measured { outcome, ..Measured::default() } }
        };
        let first = evidence_for(&setup);
        let broken = requirements.iter().find(|requirement| !requirement.is_met(&first))?;
        // A replay can afford a longer search than a verdict.
        let (minimal, runs) = shrink::minimise(&setup, 200, |candidate| !broken.is_met(&evidence_for(candidate)));
        let answer_name = system.answer_name();
        let lanes = histories(
            &FailoverRun::new(&minimal, policy, seed).finish(),
            "lab-08-least",
            answer_name,
        );
        let caption = format!("The same run with only these faults, using {answer_name}.");
        Some(MinimalFailure {
            wrong: broken.describe(&evidence_for(&minimal)),
            before: shrink::describe(&setup.faults),
            after: shrink::describe(&minimal.faults),
            runs,
            figure: replay::figure(&Chart::new("least", caption, lanes)),
        })
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let is_reproduced = e.first_run.zip(e.built_in_run).is_some_and(|(a, b)| a.is_similar_to(b));
        let otherwise = match (e.scenario.system.chosen.is_some(), is_reproduced) {
            (true, true) => "",
            (true, false) => "The lab's parameters cannot match your settings exactly.",
            (false, true) => "The lab runs a built-in policy with your policy's timeouts.",
            (false, false) => {
                "The lab runs a built-in policy with your policy's timeouts, but it behaves differently from yours."
            }
        };
        let Parameters { promote_after, freeze_after, max_lag, .. } = closest_built_in(&e.scenario.system, &e.probes);
        let knobs = format!(
            "{} promote_after={promote_after} freeze_after={freeze_after} max_lag={}",
            e.scenario.knobs,
            max_lag.round()
        );
        let otherwise = match e.scenario.system.schedule.lab_difference() {
            Some(difference) => format!("{otherwise} {difference}"),
            None => otherwise.into(),
        };
        Lab { knobs: Some(knobs), otherwise }
    }

    fn replay_note(e: &Evidence) -> Option<String> {
        let faults = e.minimal_faults.as_ref()?;
        Some(format!("this is enough to cause a second promotion: {faults}"))
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if *unmet == PAGE_LATENCY && e.outcome.page(true).is_none() {
            "was either database accepting writes at the end, and which orchestrator could have changed that?"
        } else if *unmet == DOWNTIME && e.scenario.key == "lost" {
            "when did the West become the primary, if at all, and which condition held up its promotion?"
        } else if *unmet == STRANDED && e.scenario.key == "behind" {
            "how far behind was the replica when it was promoted?"
        } else if (*unmet == STRANDED || *unmet == BOTH_COASTS) && summary::freeze_never_fired(e) {
            "which of the East's inputs change during a partition, and which of them does the freeze depend on?"
        } else if *unmet == PAGE_LATENCY && e.scenario.key.starts_with("blip") {
            "why was the West promoted, although the primary was never unreachable for more than 5 s at a time?"
        } else {
            unmet.ask
        }
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        behaviour::describe(e, unmet)
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, _: f64) -> bool {
        behaviour::fails_without_fault(e, unmet)
    }

    fn summary(e: &Evidence) -> String {
        summary::describe(e)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        summary::series(e)
    }
}

/// Formats how long both coasts accepted writes. A brief overlap misses a limit of zero, so it mustn't read as zero.
fn overlap(t: Time) -> String {
    if Time::ZERO < t && t < ms(100) {
        number(t.as_ms(), 1, "ms")
    } else {
        seconds(t)
    }
}

/// Formats a page latency for a verdict, where the words "page latency" follow it.
fn latency(t: Time) -> String {
    match t {
        Time::MAX => "no measurable".into(),
        t => page_time(Some(t)),
    }
}

pub(crate) static DOWNTIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "write_downtime",
        axis: Axis::Failure,
        name: "write downtime",
        success_share: false,
        ask: "which coast could not write, for how long, and what would have ended that sooner?",
    },
    measure: |e| e.outcome.downtime(),
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| seconds(value),
    phrase: "of write downtime",
};

pub(crate) static STRANDED: Metric<Measured, u32> = Metric {
    objective: Objective {
        key: "stranded",
        axis: Axis::Failure,
        name: "stranded writes",
        success_share: false,
        ask: "for how long did the old primary keep acknowledging writes that the replica never received?",
    },
    measure: |e| e.outcome.stranded_per_run().round() as u32,
    to_number: f64::from,
    unit: "",
    format: |n, _| writes(f64::from(n)),
    phrase: "stranded",
};

/// [`STRANDED`] with a different guiding question, for a fault that the service should ride out.
static STRANDED_BY_PROMOTION: Metric<Measured, u32> = Metric {
    objective: Objective { ask: "which event caused those writes to be stranded?", ..STRANDED.objective },
    ..STRANDED
};

pub(crate) static BOTH_COASTS: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "both_coasts",
        axis: Axis::Failure,
        name: "writes on both coasts",
        success_share: false,
        ask: "when did one side start accepting writes, and when did the other stop?",
    },
    measure: |e| e.outcome.longest_overlap,
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| overlap(value),
    phrase: "of writes on both coasts at once",
};

pub(crate) static FREEZES: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "freezes",
        axis: Axis::Failure,
        name: "freezes per run",
        success_share: false,
        ask: "what is a freeze meant to prevent, and could that have happened in this partition?",
    },
    measure: |e| e.outcome.freezes_per_run(),
    to_number: |n| n,
    unit: "",
    format: |n, _| format!("{n:.1}"),
    phrase: "freezes per run",
};

pub(crate) static PROMOTIONS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "promotions",
        axis: Axis::Cost,
        name: "promotions per run",
        success_share: false,
        ask: "what had improved between one promotion and the next?",
    },
    measure: |e| e.outcome.promotions_per_run(),
    to_number: |n| n,
    unit: "",
    format: |n, _| format!("{n:.1}"),
    phrase: "promotions per run",
};

pub(crate) static REPAIR: Metric<Measured, Hours> = Metric {
    objective: Objective {
        key: "repair",
        axis: Axis::Cost,
        name: "repair time",
        success_share: false,
        ask: "what has to be repaired after the promotion, and who does that work?",
    },
    measure: |e| Hours(e.outcome.repair()),
    to_number: |h| h.0,
    unit: "h",
    format: |h, _| hours_of(h.0),
    phrase: "of repair",
};

pub(crate) static PAGE_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "page_latency",
        axis: Axis::Performance,
        name: "page latency",
        success_share: false,
        ask: "where is the primary now, and how far is it from most of the users?",
    },
    measure: |e| e.outcome.page(true).unwrap_or(Time::MAX),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| latency(value),
    phrase: "page latency at the end of the run",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// Write downtime per run. Each second is weighted by the share of writes that fail.
    fn write_downtime(Bound<Time>) = DOWNTIME;

    /// The longest time, in any run, for which both coasts accepted writes.
    fn both_coasts(Bound<Time>) = BOTH_COASTS;

    /// The number of times per run that a freeze stopped the primary.
    fn freezes(Bound<f64>) = FREEZES;

    /// The number of times per run that the primary changed. This is a cost, because each change needs a manual repair.
    fn promotions(Bound<f64>) = PROMOTIONS;

    /// Repair time per run, in hours.
    fn repair(Bound<Hours>) = REPAIR;

    /// Mean page latency across both coasts in the last 10 s of a run. If no primary responds, any limit is missed.
    fn page_latency(Bound<Time>) = PAGE_LATENCY;
}

impl Trial {
    /// Stranded writes per run: writes that were acknowledged but are missing from the surviving history.
    pub fn stranded(self, bound: Bound<u32>) -> Self {
        let must_ride_out = self.satisfies(|e| e.scenario.system.must_ride_out);
        let metric = if must_ride_out {
            &STRANDED_BY_PROMOTION
        } else {
            &STRANDED
        };
        Self(self.0.require(metric, bound))
    }
}
