//! What the chapter shows beside runs of the lab: what the worksheet asks, numbers of many runs, and a still figure.

use super::lab::{LAB, run};
use super::policy::{Next, Policy, Seen};
use super::system::{System, SystemRun, hours};
use crate::lab::{Fact, SEED, answered};
use figures::{About, Drawing, TimeSeries};
use judge::Percent;
use sim::Time;

/// Runs of what is a matter of chance: so many that the mean wait is known to half an hour.
const RUNS: u64 = 500;
/// Restless days on which a plan is tried.
const DAYS: u64 = 200;

/// Looks at the errors of the changed machines and at nothing else: when these, as they are, pass a limit, the stage begins anew.
#[derive(Default)]
struct Alarmed {
    last_alarm: Time,
}

/// How long each of its stages lasts.
const BAKE: Time = hours(4);

impl Policy for Alarmed {
    fn next(&mut self, seen: &Seen) -> Next {
        if seen.changed.errors > Percent(2.0) {
            self.last_alarm = seen.since_start;
        }
        match seen.in_stage.min(seen.since_start - self.last_alarm) >= BAKE {
            true => Next::Advance,
            false => Next::Hold,
        }
    }
}

/// Share of good changes that a rule stops at any spike, in percent. All that come through meet no spike while the stages last,
/// and spikes come at random; each lasts for two looks, so none is missed.
fn stopped_by_spikes(every: Time) -> f64 {
    100.0 * models::change::at_least_once((BAKE * 3).as_secs() / every.as_secs())
}

/// When good changes with spikes of errors on the way are everywhere.
fn with_spikes(every: Time, end: Time) -> Vec<Option<Time>> {
    let system = System { spikes: every, end, ..System::default() };
    let run = |seed| SystemRun::new(&system, Box::new(Alarmed::default()), seed).finish();
    (1..=RUNS).map(|seed| run(seed).outcome().done).collect()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let end = hours(144);
    let waits = with_spikes(hours(3), end);
    let mean = waits.iter().map(|done| done.unwrap_or(end).as_secs()).sum::<f64>() / waits.len() as f64;
    let stopped = stopped_by_spikes(hours(12));
    let anew = "Rollout time for a good change when each error spike restarts the stage";
    let by_spike = "Good changes stopped by an error spike";
    let mut out = answered(&LAB);
    out.extend([
        Fact::new("good_stopped", by_spike, stopped, "%", 0),
        Fact::new("restless_hours", anew, mean / 3_600.0, "h", 1),
    ]);
    out
}

/// All facts of the chapter: these, and how many good changes each plan of the lab stops, one on each day of a kind.
pub fn all() -> Vec<Fact> {
    let mut out = answers();
    for (plan, short, name) in [
        ("short-canary", "short", "short canary"),
        ("by-the-clock", "clock", "timed stages"),
        ("by-reads", "reads", "read-gated stages"),
    ] {
        for (day, knob, of) in [
            ("restless", "spikes=3", "with error spikes"),
            ("restarts", "breaks=2", "with frequent restarts"),
        ] {
            let knobs = format!("plan={plan} fault=none {knob} run_lasts=18");
            let stopped = (1..=DAYS).filter(|seed| run(&knobs, *seed).stopped.is_some()).count();
            let label = format!("Good changes stopped by “{name}”, out of {DAYS} on days {of}");
            out.push(Fact::new(&format!("{day}_{short}"), &label, stopped as f64, "", 0));
        }
    }
    out
}

/// A still figure by name.
pub fn figure(name: &str, _: f64) -> Option<Box<dyn Drawing>> {
    (name == "herd").then(|| Box::new(herd()) as Box<dyn Drawing>)
}

/// The whole fleet starts again: in step, and at random.
fn herd() -> TimeSeries {
    let about = About::new(
        "design-15-herd",
        "Restarting the whole fleet",
        "The share of the fleet that is down in each minute after the kill switch is activated. Machines that restart in lockstep recover in rounds, 10% of the fleet every four minutes. With jitter, nearly all of them recover within one or two restart intervals.",
    );
    let mut figure = TimeSeries::new(about, "failed requests", "%");
    for (name, jitter) in [("in lockstep", 0), ("with jitter", 100)] {
        let outcome = run(
            &format!("plan=all-at-once fault=crash run_lasts=6 jitter={jitter}"),
            SEED,
        );
        let from = outcome.stopped.map_or(0, |t| t.as_secs() as usize / 60);
        let minutes = outcome.minutes.iter().skip(from).take(61).enumerate();
        figure = figure.line(name, minutes.map(|(i, m)| (i as f64, 100.0 * m.failing)));
    }
    figure
        .across("time since the kill switch was activated (min)")
        .range(0.0, 110.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_agree_with_the_formula_for_good_changes_that_a_spike_stops() {
        let runs = with_spikes(hours(12), hours(13));
        // Whoever met no spike is everywhere as soon as the stages are over.
        let stopped = runs.iter().filter(|done| **done != Some(BAKE * 3)).count() as f64;
        let share = 100.0 * stopped / RUNS as f64;
        // Two standard deviations of a share of about 63 % in a thousand runs are 3 points.
        let formula = stopped_by_spikes(hours(12));
        assert!((share - formula).abs() < 3.5, "{share} and {formula}");
    }
}
