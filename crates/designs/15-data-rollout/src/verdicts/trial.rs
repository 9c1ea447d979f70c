//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;
mod feedback;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::policy::{Answer, Next, Observation, Policy};
use crate::model::rules::AlwaysAdvance;
use crate::model::system::{Outcome, System, SystemRun, Totals, in_hours};
use crate::verdicts::invariants::harm;
use crate::verdicts::probes::{Probes, Stops, cause_of_stop, probe_policy, stops};
use crate::verdicts::wording::format_harm;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::mean_count;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use feedback::{History, Watched};
use judge::replay::Lab;
use judge::{Bound, Percent};
use sim::Time;
use sim::parts::Merge;
use std::cell::Cell;
use std::rc::Rc;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// Why the policy stopped, in the runs in which it did.
    pub stops: Stops,
    /// The policy's responses to made-up inputs.
    pub probes: Probes,
    /// The harm if the scenario's fault appears only in a later stage. It is measured only for a regional fault.
    later_stage_harm: Option<f64>,
    /// The course of the runs.
    pub(crate) history: History,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
        self.stops.merge(&other.stops);
        self.history.merge(&other.history);
    }
}

impl Measured {
    /// The longest rollout time, if the rollout completed in every run.
    pub fn longest_rollout(&self) -> Option<Time> {
        let done: Option<Vec<Time>> = self.totals.runs.iter().map(|run| run.completed_at).collect();
        done?.into_iter().max()
    }

    /// Whether the mean rollout time is too long because some rollouts were stopped, rather than because the rest were
    /// slow.
    pub fn stops_delay(&self) -> bool {
        let runs = &self.totals.runs;
        let took: Vec<f64> = runs.iter().filter_map(|run| run.completed_at).map(in_hours).collect();
        let in_time = took.iter().sum::<f64>() <= DEADLINE * took.len() as f64;
        in_time
            && runs
                .iter()
                .all(|run| run.completed_at.is_some() || run.stopped_by_policy)
    }

    /// The percentage of rollouts that were not complete by the deadline, including those that were stopped.
    pub fn late(&self) -> Percent {
        Percent::of(
            self.totals
                .share(|run| run.completed_at.is_none_or(|done| in_hours(done) > DEADLINE)),
        )
    }

    /// Whether most stops happened although the updated machines matched the control group.
    pub fn stops_without_difference(&self) -> bool {
        self.stops.is_majority(self.stops.no_difference)
    }

    /// Whether most stops happened only because updated machines were down.
    pub fn stops_at_down(&self) -> bool {
        self.stops.is_majority(self.stops.down)
    }

    /// Whether the kill switch was activated, and always by the policy.
    pub fn policy_used_kill_switch(&self) -> bool {
        let frozen = || self.totals.runs.iter().filter(|run| run.frozen_at.is_some());
        frozen().count() > 0 && frozen().all(Outcome::frozen_by_policy)
    }

    /// Whether the change crashed machines while the policy was still being called.
    pub fn crashed_during_rollout(&self) -> bool {
        let before = |hit: Option<Time>, done: Option<Time>| hit.is_some_and(|hit| done.is_none_or(|done| hit < done));
        self.totals
            .runs
            .iter()
            .any(|run| run.peak_down > 0 && before(run.first_failure, run.completed_at))
    }

    /// The mean number of manual repairs per run.
    pub fn manual_repairs(&self) -> f64 {
        self.totals.mean(|run| f64::from(run.manual_repairs))
    }

    /// The mean duration of the data freeze per run.
    pub fn mean_freeze(&self) -> Time {
        Time::from_ms_f64(self.totals.mean(|run| run.frozen_for().as_ms()))
    }

    /// The same, but counting a freeze only if the change had crashed no machine.
    pub fn frozen_without_crash(&self) -> Time {
        let avoidable = |run: &Outcome| f64::from(run.frozen_without_crash()) * run.frozen_for().as_ms();
        Time::from_ms_f64(self.totals.mean(avoidable))
    }
}

/// The deadline for rolling out a good change, in hours.
pub(crate) const DEADLINE: f64 = 24.0;

/// Runs a system with one seed.
fn run_once(system: &System, policy: Answer, seed: u64) -> Totals {
    totals_of(SystemRun::new(system, policy, seed).finish().outcome())
}

/// Drops the thousands of per-minute samples, which no objective uses.
fn totals_of(outcome: &Outcome) -> Totals {
    Totals { runs: vec![Outcome { minutes: Vec::new(), ..*outcome }] }
}

/// Runs a system with each of `runs` seeds and pools the results.
pub fn pooled(system: &System, runs: u64, policy: &dyn Fn() -> Answer) -> Totals {
    pool_runs(runs, |seed| run_once(system, policy(), seed))
}

/// Wraps a policy to record what it saw.
struct Watcher(Answer, Rc<Cell<Watched>>);

impl Policy for Watcher {
    fn next(&mut self, observation: &Observation) -> Next {
        let next = self.0.next(observation);
        let mut watched = self.1.get();
        if let Some(checks) = watched.checks.get_mut(observation.stage as usize - 1) {
            *checks += 1;
        }
        watched.trigger = stops(next).then_some(*observation);
        self.1.set(watched);
        next
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    /// One objective is a percentage of runs, which needs a large sample.
    const INITIAL_RUNS: u64 = 48;
    const MAX_RUNS: u64 = 192;

    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let (system, watched) = (system.variant(seed), Rc::new(Cell::new(Watched::default())));
        let outcome = SystemRun::new(&system, Box::new(Watcher(answer(), Rc::clone(&watched))), seed).into_outcome();
        let watched = watched.get();
        Measured {
            totals: totals_of(&outcome),
            stops: watched
                .trigger
                .map_or_else(Stops::default, |trigger| cause_of_stop(answer, &trigger)),
            history: History::of(&system, &outcome, watched),
            ..Measured::default()
        }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn probe(&mut self, system: &System, answer: &dyn Fn() -> Answer) {
        self.probes = probe_policy(answer);
        let is_regional = system.fault.is_some_and(|fault| fault.region.is_some());
        self.later_stage_harm = is_regional.then(|| harm::from_later_stages(system, answer));
    }

    /// Compares the answer with a policy that always advances.
    fn replay(scenario: &ScenarioSpec<Self::System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let policies = [("your policy", answer()), ("always advance", Box::new(AlwaysAdvance))];
        let system = scenario.system.variant(seed);
        let runs = policies.map(|(name, policy)| (name, SystemRun::new(&system, policy, seed)));
        Pair::new(runs, system).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let otherwise = if e.scenario.system.fault_variants.is_empty() {
            "The lab runs its built-in plans."
        } else {
            "The lab runs its built-in plans, with just one of the faults that this test uses."
        };
        Lab { knobs: Some(e.scenario.knobs.into()), otherwise: otherwise.into() }
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if *unmet == ROLLOUT_TIME && e.stops_delay() {
            GOOD_CHANGES_STOPPED.objective.ask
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

    fn never_happened(e: &Evidence, objective: &Objective) -> Option<&'static str> {
        let none_completed = e.totals.runs.iter().all(|run| run.completed_at.is_none());
        (*objective == ROLLOUT_TIME && none_completed).then_some("ended with the rollout incomplete")
    }

    fn run_details(run: &Evidence) -> Option<String> {
        feedback::run_details(run)
    }

    fn summary(e: &Evidence) -> String {
        feedback::summary(e)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        feedback::series(e)
    }
}

/// Formats a percentage with no decimal places.
pub fn format_percent(p: Percent) -> String {
    format!("{:.0}%", p.0)
}

/// Formats a time in hours.
pub fn format_time(t: Time) -> String {
    format!("{:.1} h", in_hours(t))
}

pub(crate) static HARM: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "harm",
        axis: Axis::Failure,
        name: "harm",
        success_share: false,
        ask: "how much of the fleet had the change when the fault first appeared, and how long did those machines \
              keep it?",
    },
    measure: |e| e.totals.harm(),
    to_number: |value| value,
    unit: "fleet-minutes",
    format: |value, _| format_harm(value),
    phrase: "of harm",
};

static LATER_STAGE_HARM: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "later_stage_harm",
        axis: Axis::Failure,
        name: "later-stage harm",
        success_share: false,
        ask: "for how long does your policy watch the second and third stages?",
    },
    // This measure has no noise, so unless it is rounded, the price presents 0.11 as a clear gain over 0.12.
    measure: |e| (10.0 * e.later_stage_harm.expect("the scenario has a regional fault")).round() / 10.0,
    to_number: |value| value,
    unit: "fleet-minutes",
    format: |value, _| format!("{value:.1} fleet-minutes"),
    phrase: "of harm in 72 h, if the fault appears only in a later stage",
};

static REACH: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "reach",
        axis: Axis::Failure,
        name: "share of the fleet reached",
        success_share: false,
        ask: "which stage is the change in when its first machines begin to fail?",
    },
    measure: |e| e.totals.reach().0,
    to_number: |value| value,
    unit: "%",
    format: |value, _| format_percent(Percent(value)),
    phrase: "of the fleet got the change",
};

pub(crate) static MANUAL_REPAIRS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "manual_repairs",
        axis: Axis::Cost,
        name: "manual repairs",
        success_share: false,
        ask: "how does a crashed machine find out what your policy decided?",
    },
    measure: |e| e.manual_repairs(),
    to_number: |value| value,
    unit: "",
    format: |value, _| mean_count(value),
    phrase: "was the number of manual repairs",
};

pub(crate) static DATA_FREEZE: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "data_freeze",
        axis: Axis::Performance,
        name: "data freeze",
        success_share: false,
        ask: "what other data was waiting to go out to the fleet?",
    },
    measure: |e| e.mean_freeze(),
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| format_time(value),
    phrase: "of data freeze",
};

pub(crate) static AVOIDABLE_FREEZE: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "avoidable_freeze",
        axis: Axis::Performance,
        name: "avoidable data freeze",
        success_share: false,
        ask: "if no machine has crashed, what does the kill switch do that a rollback doesn't, and at what cost?",
    },
    measure: |e| e.frozen_without_crash(),
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| format_time(value),
    phrase: "of avoidable data freeze (the change had crashed no machine)",
};

pub(crate) static ROLLOUT_TIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "rollout_time",
        axis: Axis::Performance,
        name: "rollout time",
        success_share: false,
        ask: "what is your policy waiting for, and how long does that take to happen?",
    },
    measure: |e| e.totals.rollout_time(e.scenario.system.end),
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| format_time(value),
    phrase: "to complete the rollout on average (48 h if it never completes)",
};

pub(crate) static GOOD_CHANGES_STOPPED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "good_changes_stopped",
        axis: Axis::Cost,
        name: "good changes stopped",
        success_share: false,
        ask: "what did your policy see when it stopped the rollout, and would it have seen the same thing without \
              the change?",
    },
    measure: |e| e.totals.stopped(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| format_percent(value),
    phrase: "of rollouts were stopped",
};

pub(crate) static MISSED_DEADLINE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "missed_deadline",
        axis: Axis::Performance,
        name: "missed deadlines",
        success_share: false,
        ask: "what makes some rollouts take so much longer than others, and does it say anything about the change?",
    },
    measure: |e| e.late(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| format_percent(value),
    phrase: "of rollouts were not complete within 24 h",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// Requests that fail because of the change, in fleet-minutes.
    fn harm(Bound<f64>) = HARM;

    /// The number of machines that had to be repaired by hand.
    fn manual_repairs(Bound<f64>) = MANUAL_REPAIRS;

    /// How long the kill switch blocked all new data.
    fn data_freeze(Bound<Time>) = DATA_FREEZE;

    /// How long the kill switch blocked all new data although the change had crashed no machine.
    fn avoidable_freeze(Bound<Time>) = AVOIDABLE_FREEZE;

    /// Mean time until the change reached every machine.
    fn rollout_time(Bound<Time>) = ROLLOUT_TIME;

    /// The percentage of good changes that had not reached every machine after 24 h, including those that were stopped.
    fn missed_deadline(Bound<Percent>) = MISSED_DEADLINE;

    /// The percentage of good changes that were stopped.
    fn good_changes_stopped(Bound<Percent>) = GOOD_CHANGES_STOPPED;
}

impl Trial {
    /// Adds the harm from a regional fault that appears only in a later stage to the scorecard. It has no limit,
    /// because the task lets a policy trade it for a faster rollout.
    pub fn measure_later_stage_harm(self) -> Self {
        Self(self.0.record_cost(&LATER_STAGE_HARM))
    }

    /// Adds the share of the fleet that got the change to the scorecard. It has no limit, because the task limits only
    /// the harm, which stays low if a gradual fault is reverted before the later machines fail.
    pub fn measure_reach(self) -> Self {
        Self(self.0.record_cost(&REACH))
    }
}
