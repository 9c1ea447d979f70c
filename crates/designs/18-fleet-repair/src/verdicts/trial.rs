//! Runs and measures a learner's policy, and describes what it did.

pub(crate) mod example;
mod objectives;
mod probes;
mod run;

pub use objectives::Trial;
pub(crate) use objectives::{DOWNTIME, LOST_SHARDS, PEAK_DOWN, RECOVERY_TIME, REPAIRS, REPLACEMENTS};
pub(crate) use run::{LONG_WAIT, Run};

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::policy_with;
use crate::model::policy::{Answer, State};
use crate::model::system::{Fault, INCIDENT_START, System, in_minutes};
use design_kit::Comparison;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::{counted, list};
use design_kit::replay::Replay;
use design_kit::trial::{Objective, first_true};
use probes::Probes;
use sim::Time;
use sim::parts::Merge;

// The keys of the misconceptions that decide which call an example quotes.
pub(crate) const THRESHOLD: &str = "mass_failure_is_a_false_alarm";
pub(crate) const ONE_REPLICA: &str = "one_replica_is_too_few";

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements from one or more runs of a policy.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    runs: Vec<Run>,
    pub(crate) probes: Probes,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Measured) {
        self.runs.extend_from_slice(&other.runs);
    }
}

impl Measured {
    pub(crate) fn mean<T: Into<f64>>(&self, value: impl Fn(&Run) -> T) -> f64 {
        self.runs.iter().map(|run| value(run).into()).sum::<f64>() / self.runs.len().max(1) as f64
    }

    /// A mean in words: "53 replacements".
    pub(crate) fn count(&self, noun: &str, value: impl Fn(&Run) -> u32) -> String {
        counted(self.mean(value).round() as u64, noun)
    }

    /// Whether this is true of most runs.
    pub(crate) fn usually(&self, condition: impl Fn(&Run) -> bool) -> bool {
        self.mean(condition) > 0.5
    }

    pub(crate) fn always(&self, condition: impl Fn(&Run) -> bool) -> bool {
        self.runs.iter().all(condition)
    }

    pub(crate) fn ever(&self, condition: impl Fn(&Run) -> bool) -> bool {
        self.runs.iter().any(condition)
    }

    /// The most repairs in progress at once. A burst of reboots would hide a tighter limit on replacing dead nodes.
    pub(crate) fn describe_concurrency(&self, system: &System) -> String {
        let repairs = self.count("repair", Run::peak_repairing);
        let replacing = |run: &Run| run.decisions.peak_replacing;
        let is_tighter = |run: &Run| (1..=run.peak_repairing() / 2).contains(&replacing(run));
        if system.incident == Some(Fault::Dead) && self.always(is_tighter) {
            format!("{repairs} (but only {})", self.count("replacement", replacing))
        } else {
            repairs
        }
    }

    /// Where the nodes that never recovered had got to, which an average over the runs would hide.
    fn describe_stranded(&self) -> Option<String> {
        let nodes = &self.runs.iter().max_by_key(|run| run.stranded.len())?.stranded;
        let untouched = nodes.iter().filter(|node| run::is_untouched(node)).count();
        let repairing = nodes.iter().filter(|node| node.state != State::Failing).count();
        let stages = [
            (untouched, "waiting for a first repair"),
            (nodes.len() - untouched - repairing, "waiting after a failed repair"),
            (repairing, "still being repaired"),
        ];
        let stages = stages.iter().filter(|(count, _)| *count > 0);
        let stages = stages.map(|(count, stage)| format!("{} {stage}", counted(*count as u64, "node")));
        (!nodes.is_empty()).then(|| format!("\nthe worst run ended with {}", list(stages)))
    }
}

/// Whether a policy loses data depends on the size of a partition, so one size is not enough.
fn varies_racks(system: &System) -> bool {
    system.incident == Some(Fault::Partitioned) && system.shards > 0
}

/// The system for one seed. Six consecutive seeds cover every size of partition.
fn variant(system: &System, seed: u64) -> System {
    let racks = if varies_racks(system) {
        3 + (seed % 6) as usize
    } else {
        system.racks
    };
    System { racks, ..system.clone() }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    // One lost shard or stranded node fails a test, and good runs say little about the next, so none is skipped.
    const INITIAL_RUNS: u64 = 6;
    const MAX_RUNS: u64 = 6;
    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        Measured { runs: vec![Run::of(&variant(system, seed), answer(), seed)], ..Measured::default() }
    }

    fn probe(&mut self, system: &System, answer: &dyn Fn() -> Answer) {
        self.probes = Probes::of(system, answer);
    }

    fn replay(scenario: &ScenarioSpec<System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let sides = [("your policy", answer()), ("the proposal", policy_with(""))];
        Pair::new(sides, &variant(&scenario.system, seed), seed).into_replay()
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn never_happened(e: &Evidence, objective: &Objective) -> Option<&'static str> {
        let all_recovered = e.always(|run| run.outcome.recovery.is_some());
        (*objective == RECOVERY_TIME && !all_recovered).then_some("ended without full recovery")
    }

    fn lab_settings(e: &Evidence) -> judge::replay::Lab {
        let mut otherwise = "The lab runs a built-in policy instead of yours, so the result may differ.".to_owned();
        if varies_racks(&e.scenario.system) {
            otherwise += " The test also varies the number of racks from run to run.";
        }
        judge::replay::Lab { knobs: Some(e.scenario.knobs.into()), otherwise }
    }

    fn summary(e: &Evidence) -> String {
        let mut summary = format!(
            "in an average run, your policy started {} and {}, with up to {} in progress at once",
            e.count("reboot", Run::reboots),
            e.count("replacement", Run::replacements),
            e.describe_concurrency(&e.scenario.system),
        );
        // Where faults are real, a failed reboot is a normal step towards a replacement, and the waits explain more.
        if e.scenario.system.incident.is_some_and(|fault| !fault.stops_serving()) {
            let failed = e.count("repair", |run| run.outcome.latest().failed_repairs);
            summary += &format!("; {failed} ended with the node still failing its check");
        } else {
            let shortest = |wait: fn(&Run) -> Option<Time>| {
                e.runs
                    .iter()
                    .filter_map(wait)
                    .min()
                    .filter(|wait| *wait > Time::ZERO)
                    .map(in_minutes)
            };
            if let Some(wait) = shortest(|run| run.decisions.grace) {
                summary += &format!("; it waited at least {wait} min before a node's first repair");
            }
            if let Some(wait) = shortest(|run| run.decisions.retry_delay) {
                summary += &format!("; after a failed repair, it waited at least {wait} min before the next");
            }
            let response = shortest(|run| Some(*run.decisions.responses.first()? - INCIDENT_START));
            if let Some(wait) = response.filter(|_| response > e.probes.lone_grace.map(in_minutes)) {
                summary += &format!("; the nodes that failed together waited at least {wait} min");
            }
            // A wait that outlasts the run shows only in a probe.
            let (repair, wait) = match e.scenario.system.incident {
                _ if e.always(|run| run.repairs() == 0) => ("first repair", e.probes.lone_grace),
                None | Some(Fault::Dead) if e.always(|run| run.replacements() == 0) => {
                    ("replacement", e.probes.lone_replacement)
                }
                _ => ("", None),
            };
            if let Some(wait) = wait.map(in_minutes) {
                summary += &format!("; if only one node were failing, its {repair} would start after {wait} min");
            }
            summary.extend(e.describe_stranded());
        }
        summary
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if *unmet == RECOVERY_TIME && e.ever(Run::has_abandoned_nodes) {
            "which condition kept your policy returning `Wait` for the nodes that never came back?"
        } else {
            unmet.ask
        }
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        let is_slow = *unmet == RECOVERY_TIME;
        first_true(&[
            (e.always(|run| run.repairs() == 0), "your policy repaired nothing"),
            (
                *unmet == LOST_SHARDS && e.ever(|run| run.erased_last_replica),
                "your policy erased the last replica of a shard",
            ),
            (
                is_slow && e.always(Run::was_recovering),
                "your policy restored the nodes too slowly",
            ),
            (
                is_slow && e.always(|run| run.outcome.recovery.is_none()),
                "your policy left nodes down until the run ended",
            ),
            (is_slow, "your policy sometimes left nodes down until the run ended"),
            (
                *unmet == PEAK_DOWN,
                "your policy took down nodes that were serving users",
            ),
            (*unmet == DOWNTIME, "your policy kept nodes out of service for too long"),
            (
                *unmet == REPLACEMENTS,
                "your policy replaced nodes whose hardware was fine",
            ),
            (
                *unmet == REPAIRS,
                "your policy started more repairs than the faults needed",
            ),
        ])
    }

    fn series(e: &Evidence) -> Vec<Series> {
        let count = |name| Signal { name, unit: "", decimals: 0, worse: Worse::HigherBy(20.0) };
        let reboots = count("the number of reboots").overall(e.mean(Run::reboots).round());
        let replacements = count("the number of replacements").overall(e.mean(Run::replacements).round());
        // After a bad update, these counts would reveal the reference solution's limit.
        [reboots, replacements]
            .map(|series| series.explaining(&["recovery_time", "downtime", "repairs"]))
            .into()
    }
}
