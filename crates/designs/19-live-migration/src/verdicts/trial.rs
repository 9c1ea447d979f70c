//! Runs and measures a learner's runbook, and describes what it did.

pub(crate) mod describe;
pub(crate) mod example;
mod handover;
mod missing;
mod objectives;
mod run;

pub(crate) use handover::{Gap, Handover};
pub use objectives::Trial;
pub(crate) use objectives::{COST, CUTOVER_TIME, FAILED, MISSING, PAUSE, ROLLBACK_TIME, SWITCH_TIME};
pub(crate) use run::Run;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::policy::{Runbook, Step};
use crate::model::rules;
use crate::model::system::{self, Ending, System};
use crate::verdicts::limits;
use design_kit::Comparison;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::invariants::Violation;
use design_kit::replay::Replay;
use design_kit::trial::{Objective, first_true};
use judge::verdict::AnswerName;
use sim::parts::Merge;

/// A scenario and its measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// A runbook and its run. Nothing is random, so one run is enough.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    runbook: Option<Runbook>,
    /// `None` if the runbook exceeds a limit on its size.
    run: Option<Run>,
}

impl Measured {
    pub(crate) fn rollback_has(&self, step: Step) -> bool {
        self.runbook.iter().any(|runbook| runbook.rollback.contains(&step))
    }

    /// The run that a verdict explains.
    pub(crate) fn judged(&self) -> &Run {
        self.run
            .as_ref()
            .expect("a runbook that wasn't run is reported as invalid")
    }
}

impl Merge for Measured {
    fn merge(&mut self, other: &Measured) {
        if self.runbook.is_none() {
            self.clone_from(other);
        }
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 1;
    const MAX_RUNS: u64 = 1;
    const IS_DETERMINISTIC: bool = true;
    const ANSWER_NAME: Option<AnswerName> = Some(AnswerName::Runbook);
    type System = System;
    type Answer = Runbook;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Runbook, _seed: u64) -> Measured {
        let runbook = answer();
        let run = || Run { system: system.clone(), outcome: system::run(system, runbook.clone().into()) };
        Measured { run: limits::violation(&runbook).is_none().then(run), runbook: Some(runbook) }
    }

    fn invalid_output(e: &Evidence) -> Option<Violation> {
        limits::violation(e.runbook.as_ref()?)
    }

    fn replay(scenario: &ScenarioSpec<System>, answer: &dyn Fn() -> Runbook, _seed: u64) -> Replay {
        let sides = [
            ("your runbook", answer().into()),
            ("the proposal", rules::dns_change().into()),
        ];
        Pair::new(sides, &scenario.system).into_replay()
    }

    fn example(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
        // Its totals, and the times of any preparation, bear on the worksheet.
        Some(example::of(failed.evidence.judged(), failed.unmet).spoiler())
    }

    fn lab_settings(e: &Evidence) -> judge::replay::Lab {
        let otherwise = "The lab runs a built-in runbook instead of yours, so the result may differ.".into();
        judge::replay::Lab { knobs: Some(e.scenario.knobs.into()), otherwise }
    }

    fn summary(e: &Evidence) -> String {
        describe::problems(e.judged())
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        let run = e.judged();
        if !run.never_met(unmet) {
            return first_true(&[
                (
                    *unmet == MISSING,
                    "the runbook let clients write to an outdated database",
                ),
                (
                    *unmet == FAILED && run.retries_ran_out().is_some(),
                    "the runbook rejected writes for longer than clients retry",
                ),
                (*unmet == FAILED, "the runbook aborted too many transactions"),
                (*unmet == PAUSE, "the runbook kept clients waiting for too long"),
                (*unmet == COST, "the runbook kept both databases for too long"),
                (true, "the runbook moved the servers too slowly"),
            ]);
        }
        Some(match run.ending {
            _ if run.used_before_copy().is_some() => "the runbook used a database that lacked rows",
            Some(Ending::Stuck) => "the runbook was still waiting after ten days",
            Some(Ending::GaveUp) => "the runbook timed out on every attempt",
            Some(Ending::NoWayBack) if *unmet == ROLLBACK_TIME => "the runbook deleted the old database",
            _ if *unmet == ROLLBACK_TIME => "the rollback didn't leave every server writing to the old database",
            _ => "the cutover didn't leave every server writing to the new database",
        })
    }

    fn series(e: &Evidence) -> Vec<Series> {
        let signal = Signal { name: "the number of timeouts", unit: "", decimals: 0, worse: Worse::HigherBy(1.0) };
        let timeouts = e.run.as_ref().map_or(0, |run| run.timeouts());
        vec![signal.overall(timeouts as f64).explaining(&["total_pause"])]
    }

    fn never_happened(e: &Evidence, objective: &Objective) -> Option<&'static str> {
        let phrase = first_true(&[
            (
                *objective == CUTOVER_TIME || *objective == SWITCH_TIME,
                "never completed the cutover",
            ),
            (*objective == ROLLBACK_TIME, "never completed the rollback"),
        ]);
        phrase.filter(|_| e.run.as_ref().is_some_and(|run| run.never_met(objective)))
    }

    /// A misplaced step gains nothing in return.
    fn may_be_a_trade_off(_: &Evidence) -> bool {
        false
    }
}
