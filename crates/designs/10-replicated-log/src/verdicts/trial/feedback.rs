//! Describes an answer's runs, for a verdict that names no misconception.

use crate::lab::comparison::describe_outcomes;
use crate::model::policy::{Acks, rejects_every_write};
use crate::model::system::{Fate, SystemRun, TICK, WRITES};
use crate::verdicts::trial::{Evidence, settings};
use design_kit::divergence::{Series, Signal, Worse};
use sim::parts::ratio;
use sim::{Time, secs};

/// The length of each window of a timeline.
const WINDOW: Time = secs(5);
/// A shorter wait, in seconds per run, is not worth mentioning.
pub(super) const NOTABLE_WAIT: f64 = 3.0;

const LOST_SHARE: Signal = Signal {
    name: "the share of new records that were acknowledged and later lost",
    unit: "%",
    decimals: 0,
    worse: Worse::HigherBy(15.0),
};
const TIMED_OUT_SHARE: Signal = Signal { name: "the share of new records that timed out", ..LOST_SHARE };
const DUPLICATED_SHARE: Signal = Signal { name: "the share of new records that were duplicated", ..LOST_SHARE };
const LOST_COUNT: Signal = Signal {
    name: "the number of acknowledged records lost per run",
    unit: "",
    decimals: 1,
    worse: Worse::HigherBy(0.1),
};
const LATENCY: Signal = Signal { name: "the median ack latency", unit: "ms", decimals: 0, worse: Worse::HigherBy(3.0) };

fn window_of(time: Time) -> usize {
    (time.as_ns() / WINDOW.as_ns()) as usize
}

/// Counts a run's records by the window in which they were written, and by [`Fate`].
pub(crate) fn timeline(run: &SystemRun) -> Vec<[u64; 4]> {
    let mut windows = vec![[0; 4]; window_of(WRITES)];
    for (written, fate, _) in run.records() {
        windows[window_of(written)][fate as usize] += 1;
    }
    windows
}

pub(crate) fn series(e: &Evidence) -> Vec<Series> {
    let share = |signal: Signal, fate: Fate| {
        signal.over_time((Time::ZERO, WRITES), WINDOW, |start, _| {
            let counts = e.timeline.get(window_of(start)).copied().unwrap_or_default();
            100.0 * ratio(counts[fate as usize], counts.iter().sum())
        })
    };
    let mut series = vec![
        share(LOST_SHARE, Fate::Lost).explaining(&["lost"]),
        share(TIMED_OUT_SHARE, Fate::TimedOut).explaining(&["timed_out"]),
        share(DUPLICATED_SHARE, Fate::Duplicated).explaining(&["duplicated"]),
    ];
    // Only settings can change the latency, or lose too few records to show in a window.
    if e.probes.is_none() {
        series.push(LOST_COUNT.overall(e.totals.per_run(Fate::Lost)).explaining(&["lost"]));
        series.push(
            LATENCY
                .overall(e.totals.ack_latencies.quantile(0.5).as_ms())
                .explaining(&["median"]),
        );
    }
    series
}

pub(crate) fn summary(e: &Evidence) -> String {
    let mut parts = if e.probes.is_some() {
        describe_decisions(e)
    } else {
        describe_settings(e)
    };
    parts.push(format!("in an average run, {}", describe_outcomes(&e.totals)));
    parts.join("\n")
}

/// The effects of the settings that explain the outcomes.
fn describe_settings(e: &Evidence) -> Vec<String> {
    let settings = settings(e);
    let any = |fate| e.totals.per_run(fate) > 0.0;
    let is_replicated = settings.replicas > 1;
    let effects = [
        (
            rejects_every_write(settings),
            "the leader rejected every write, because `min_in_sync` is larger than `replicas`",
        ),
        (
            !is_replicated && (any(Fate::Lost) || any(Fate::TimedOut)),
            "there was no other replica to take over from the leader",
        ),
        (
            is_replicated && settings.acks == Acks::Leader && any(Fate::Lost),
            "the leader acknowledged each record before any follower had it",
        ),
        (
            any(Fate::Duplicated),
            "the leader stored retries as new records, because it recognises them only with both `idempotent` and \
             `Acks::All`",
        ),
        (
            settings.flush && e.scenario.system.faults.is_empty(),
            "every acknowledgement waited for a flush to disk",
        ),
    ];
    applicable(effects).collect()
}

/// The policy's decisions that explain the outcomes.
fn describe_decisions(e: &Evidence) -> Vec<String> {
    let made = e.decisions;
    let decisions = [
        (
            made.rejected_with_three > 0,
            "this policy rejected writes with all three replicas in the ISR",
        ),
        (
            made.rejected_with_two > 0,
            "this policy rejected writes with two replicas in the ISR",
        ),
        (
            made.accepted_alone > 0,
            "this policy accepted writes with only the leader in the ISR",
        ),
        (
            made.elected_ineligible > 0,
            "this policy elected an ineligible replica while an eligible one was down",
        ),
        (
            made.elected_damaged > 0,
            "this policy elected a replica that had lost power while an eligible one was down",
        ),
        (
            made.elected_shorter > 0,
            "this policy elected a replica although another running replica had a longer log",
        ),
        (
            made.named_unavailable > 0,
            "this policy named a replica that was down or does not exist, which elects nobody (the brokers are \
             numbered differently from run to run)",
        ),
    ];
    let wait = (needless_wait(e) >= NOTABLE_WAIT).then(|| describe_wait(e));
    applicable(decisions).chain(wait).collect()
}

fn applicable<const N: usize>(statements: [(bool, &'static str); N]) -> impl Iterator<Item = String> {
    let true_ones = statements.into_iter().filter(|(is_true, _)| *is_true);
    true_ones.map(|(_, text)| text.to_owned())
}

/// The seconds per run for which the policy elected no leader, although no better replica could appear.
pub(crate) fn needless_wait(e: &Evidence) -> f64 {
    let calls = e.decisions.waited_despite_complete + e.decisions.waited_despite_all_up;
    ratio(calls, e.totals.runs) * TICK.as_secs()
}

pub(crate) fn describe_wait(e: &Evidence) -> String {
    let although = match (e.decisions.waited_despite_complete, e.decisions.waited_despite_all_up) {
        (_, 0) => "a replica with every acknowledged record was up",
        (0, _) => "all three replicas were up",
        _ => "either all three replicas were up or one with every acknowledged record was",
    };
    format!(
        "the log had no leader for {:.0} s per run while {although}",
        needless_wait(e)
    )
}
