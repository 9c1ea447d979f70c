//! The numbers that the design's pages quote by key, and the figure of a fleet-wide restart.

use crate::lab::{LAB, run};
use crate::model::policy::{Next, Observation, Policy};
use crate::model::system::{System, SystemRun, hours};
use design_kit::lab::{Fact, SEED, worksheet_answers};
use figures::{About, Drawing, TimeSeries};
use judge::Percent;
use sim::Time;

/// Enough runs to estimate the mean rollout time to within half an hour.
const RUNS: u64 = 500;
/// The number of noisy days that each plan is tested on.
const DAYS: u64 = 200;

/// Restarts the stage whenever the updated machines' error rate exceeds a fixed threshold. It has no control group.
#[derive(Default)]
struct RestartOnAlert {
    last_alert: Time,
}

/// The bake time of each stage.
pub(crate) const BAKE: Time = hours(4);

impl Policy for RestartOnAlert {
    fn next(&mut self, observation: &Observation) -> Next {
        if observation.changed.errors > Percent(2.0) {
            self.last_alert = observation.since_start;
        }
        if observation.in_stage.min(observation.since_start - self.last_alert) >= BAKE {
            Next::Advance
        } else {
            Next::Hold
        }
    }
}

/// The percentage of good changes that are stopped by a policy that stops for any spike. Spikes are a Poisson process,
/// and each lasts for two checks, so none is missed.
pub(crate) fn stopped_by_spikes(every: Time) -> f64 {
    100.0 * models::change::at_least_once((BAKE * 3).as_secs() / every.as_secs())
}

/// The rollout time of a good change in each run, when errors spike at a mean interval of `every`.
pub(crate) fn with_spikes(every: Time, end: Time) -> Vec<Option<Time>> {
    let system = System { spike_interval: every, end, ..System::default() };
    let run = |seed| SystemRun::new(&system, Box::new(RestartOnAlert::default()), seed).finish();
    (1..=RUNS).map(|seed| run(seed).outcome().completed_at).collect()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let end = hours(144);
    let waits = with_spikes(hours(3), end);
    let mean = waits.iter().map(|done| done.unwrap_or(end).as_secs()).sum::<f64>() / waits.len() as f64;
    let stopped = stopped_by_spikes(hours(12));
    let restarted = "Rollout time for a good change when each error spike restarts the stage";
    let by_spike = "Good changes stopped by an error spike";
    let mut out = worksheet_answers(&LAB);
    out.extend([
        Fact::new("good_stopped", by_spike, stopped, "%", 0),
        Fact::new("restless_hours", restarted, mean / 3_600.0, "h", 1),
    ]);
    out
}

/// All of the design's facts: the worksheet's answers, and how many good changes each plan stops on noisy days.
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

/// Draws a static figure by name.
pub fn figure(name: &str, _: f64) -> Option<Box<dyn Drawing>> {
    (name == "herd").then(|| Box::new(herd()) as Box<dyn Drawing>)
}

/// A restart of the whole fleet, in lockstep and with jitter.
fn herd() -> TimeSeries {
    let about = About::new(
        "design-15-herd",
        "Restarting the whole fleet",
        "The share of the fleet that is down in each minute after the kill switch is activated. Machines that \
         restart in lockstep recover in rounds, 10% of the fleet every four minutes. With jitter, nearly all of them \
         recover within one or two restart intervals.",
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
