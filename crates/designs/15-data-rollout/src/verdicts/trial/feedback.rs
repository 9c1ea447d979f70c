//! Describes a policy's runs, for a verdict that names no misconception.

use crate::model::policy::Observation;
use crate::model::system::{Fault, Outcome, System, minutes};
use crate::verdicts::trial::{Evidence, format_percent, format_time};
use crate::verdicts::wording::format_harm;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::format::mean_count;
use judge::Percent;
use sim::Time;
use sim::parts::Merge;

/// The number of windows that a run is divided into.
const WINDOWS: u64 = 24;

// The share of the fleet with the change is left out, because it would reveal the reference's bake times.
const HARM: Signal = Signal { name: "the harm", unit: "fleet-minutes", decimals: 2, worse: Worse::HigherBy(0.1) };
const FREEZE: Signal = Signal { name: "the mean data freeze", unit: "h", decimals: 1, worse: Worse::HigherBy(1.0) };
const STOPPED: Signal = Signal {
    name: "the share of good changes stopped so far",
    unit: "%",
    decimals: 0,
    worse: Worse::HigherBy(10.0),
};
const LATE: Signal = Signal { name: "the share of good changes that missed the deadline", ..STOPPED };

/// What a policy saw during one run.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Watched {
    /// The number of checks in each stage.
    pub(crate) checks: [u64; 3],
    /// The observation that made it stop.
    pub(crate) trigger: Option<Observation>,
}

/// The course of one or more runs. Numbers are summed over the runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    checks: [u64; 3],
    /// The observation that made the policy stop, in the first run in which it did.
    trigger: Option<Observation>,
    /// The fraction of the fleet that had the change at the first failure.
    share_at_failure: f64,
    /// The harm in each window.
    harm: Vec<f64>,
    /// The first run's fault.
    fault: Option<Fault>,
}

impl History {
    pub(crate) fn of(system: &System, outcome: &Outcome, watched: Watched) -> History {
        let in_minutes = |time: Time| (time.as_ns() / minutes(1).as_ns()) as usize;
        let at_failure = outcome
            .first_failure
            .and_then(|hit| outcome.minutes.get(in_minutes(hit)));
        let windows = outcome.minutes.chunks(in_minutes(system.end / WINDOWS).max(1));
        History {
            checks: watched.checks,
            trigger: watched.trigger,
            share_at_failure: at_failure.map_or(0.0, |minute| minute.exposed),
            harm: windows
                .map(|window| window.iter().map(|minute| minute.failing).sum())
                .collect(),
            fault: system.fault,
        }
    }
}

impl Merge for History {
    fn merge(&mut self, other: &Self) {
        self.checks.merge(&other.checks);
        self.trigger = self.trigger.or(other.trigger);
        self.share_at_failure += other.share_at_failure;
        self.harm.merge(&other.harm);
        self.fault = self.fault.or(other.fault);
    }
}

pub(crate) fn series(e: &Evidence) -> Vec<Series> {
    let system = &e.scenario.system;
    let (run, window) = ((Time::ZERO, system.end), system.end / WINDOWS);
    if system.fault.is_none() {
        let stopped_by = |end| 100.0 * e.totals.share(|run| run.stopped.is_some_and(|at| at < end));
        return vec![
            STOPPED.over_time(run, window, |_, end| stopped_by(end)),
            LATE.overall(e.late().0)
                .explaining(&["rollout_time", "missed_deadline"]),
        ];
    }
    let harm = |start: Time, _| {
        let sum = e.history.harm.get((start.as_ns() / window.as_ns()) as usize);
        sum.map_or(0.0, |sum| sum / e.totals.runs.len() as f64)
    };
    vec![
        HARM.over_time(run, window, harm).explaining(&["harm"]),
        FREEZE
            .overall(e.mean_freeze().as_secs() / 3_600.0)
            .explaining(&["data_freeze", "avoidable_freeze"]),
    ]
}

pub(crate) fn summary(e: &Evidence) -> String {
    let parts = if e.scenario.system.fault.is_some() {
        describe_bad_change(e)
    } else {
        describe_good_change(e)
    };
    parts.join("\n")
}

/// The mean of a time over the runs that have one.
fn mean_time(e: &Evidence, time: impl Fn(&Outcome) -> Option<Time>) -> Option<Time> {
    let times: Vec<f64> = e.totals.runs.iter().filter_map(time).map(Time::as_ms).collect();
    (!times.is_empty()).then(|| Time::from_ms_f64(times.iter().sum::<f64>() / times.len() as f64))
}

fn share_of_runs(e: &Evidence, condition: impl Fn(&Outcome) -> bool) -> String {
    format_percent(Percent::of(e.totals.share(condition)))
}

fn describe_good_change(e: &Evidence) -> Vec<String> {
    let runs = e.totals.runs.len().max(1) as u64;
    let [first, second, third] = e
        .history
        .checks
        .map(|checks| format_time(e.scenario.system.check_interval * checks / runs));
    let mut parts = vec![format!(
        "on average the change spent {first}, {second} and {third} in the three stages, and {} of rollouts missed the \
         deadline",
        format_percent(e.late())
    )];
    if e.history.trigger.is_some() {
        parts.insert(
            0,
            format!("your policy stopped {} of rollouts", format_percent(e.totals.stopped())),
        );
    }
    parts
}

fn describe_bad_change(e: &Evidence) -> Vec<String> {
    let mut parts = Vec::new();
    if let Some(failed_at) = mean_time(e, |run| run.first_failure) {
        let failures = e.totals.runs.iter().filter(|run| run.first_failure.is_some()).count();
        parts.push(format!(
            "on average the first failure came after {}, when {} of the fleet had the change",
            format_time(failed_at),
            format_percent(Percent::of(e.history.share_at_failure / failures as f64))
        ));
    }
    let reaction = |run: &Outcome| {
        let (hit, stopped) = run.first_failure.zip(run.stopped)?;
        (run.stopped_by_policy && hit <= stopped).then(|| stopped - hit)
    };
    parts.insert(
        0,
        match mean_time(e, reaction) {
            Some(delay) => format!(
                "your policy stopped the change in {} of runs, {:.0} min after the first failure on average",
                share_of_runs(e, |run| reaction(run).is_some()),
                delay.as_secs() / 60.0
            ),
            None => "your policy never stopped the change in response to a failure".into(),
        },
    );
    let stopped_early = |run: &Outcome| run.stopped_by_policy && run.stopped.is_some() && reaction(run).is_none();
    if e.totals.runs.iter().any(stopped_early) {
        parts.push(format!(
            "your policy stopped the change before any failure in {} of runs",
            share_of_runs(e, stopped_early)
        ));
    }
    let by_engineer = |run: &Outcome| run.frozen_at.is_some() && !run.frozen_by_policy();
    if e.totals.runs.iter().any(by_engineer) {
        let share = share_of_runs(e, by_engineer);
        parts.push(format!(
            "the on-call engineer had to activate the kill switch in {share} of runs"
        ));
    }
    let avoidable = |run: &Outcome| run.frozen_by_policy() && run.frozen_without_crash();
    if let Some(at) = mean_time(e, |run| run.frozen_at.filter(|_| avoidable(run))) {
        parts.push(format!(
            "in {} of runs your policy activated the kill switch, after {} on average, although the change had \
             crashed no machine",
            share_of_runs(e, avoidable),
            format_time(at)
        ));
    }
    if e.manual_repairs() > 0.0 {
        parts.push(format!("manual repairs: {}", mean_count(e.manual_repairs())));
    }
    parts
}

/// One run's fault, if that varies between runs, or what made the policy stop a good change.
pub(crate) fn run_details(run: &Evidence) -> Option<String> {
    if let Some(fault) = run.history.fault {
        let varies = !run.scenario.system.fault_variants.is_empty();
        return varies.then(|| {
            format!(
                "{} caused {} of harm",
                describe_fault(fault),
                format_harm(run.totals.harm())
            )
        });
    }
    let seen = run.history.trigger?;
    let worst = seen.regions.iter().map(|region| region.errors.0).fold(0.0, f64::max);
    Some(format!(
        "your policy stopped the change after {}, when the highest error rate in a region was {worst:.1}% against the \
         control group's {:.1}%, with {} of {} updated machines down",
        format_time(seen.since_start),
        seen.unchanged.errors.0,
        seen.changed.down,
        seen.changed.machines
    ))
}

fn describe_fault(fault: Fault) -> String {
    match fault.region {
        Some(index) => format!("errors in `seen.regions[{index}]`"),
        None if fault.crashes => "rows that crash machines".into(),
        None => "the slow leak".into(),
    }
}
