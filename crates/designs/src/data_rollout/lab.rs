//! The lab: two plans for the same change on the same fleet.

use super::front::{ANSWERS, FRONT, PLAN_NAMES};
use super::pair::Pair;
use super::policy::Answer;
use super::rules::{AlwaysOn, Staged};
use super::system::{Fault, Outcome, System, SystemRun, hours, minutes};
use crate::judged::typed;
use crate::lab::{ASSUMPTION, MapOf, Run, SETTING, knobs, lab, watched};
use judge::percent;
use sim::{Time, secs};

const PLANS: &[(f64, &str)] = &[
    (0.0, "all-at-once"),
    (1.0, "short-canary"),
    (2.0, "by-the-clock"),
    (3.0, "by-reads"),
];

const FAULTS: &[(f64, &str)] = &[
    (0.0, "none"),
    (1.0, "crash"),
    (2.0, "leak"),
    (3.0, "region"),
    (4.0, "errors"),
];

knobs! {
    struct Knobs;
    plan: ("Plan", "", 0.0..=3.0 by 1.0, 1.0, SETTING, PLANS, "“All at once” has no stages. “Short canary” runs the first stage for ten minutes, then updates every machine. “Timed stages” runs each stage for the bake time. “Read-gated stages” also uses finer-grained metrics and waits until the changed rows have been read. The three staged plans compare the updated machines' error rate with the control group's, and activate the kill switch if many updated machines are down.", "the plan is {}", &[]).called(&PLAN_NAMES);
    fault: ("Fault", "", 0.0..=4.0 by 1.0, 2.0, SETTING, FAULTS, "What is wrong with the change. A crash puts machines into a crash loop. With a leak, the error rate ramps up over half an hour. A regional fault makes 5% of requests fail in the smallest region. “Request errors” makes a fixed share of requests fail.", "the fault is {}", &[(0.0, "the change is good"), (1.0, "the change crashes machines"), (2.0, "the change causes a leak"), (3.0, "the change causes errors in the smallest region"), (4.0, "the change causes request errors")]).called(&["none", "crash", "leak", "regional fault", "request errors"]);
    against: ("Compared with", "", 0.0..=3.0 by 1.0, 2.0, SETTING, PLANS, "The plan to compare with. It rolls out the same change to the same fleet.", "it is compared with {}", &[]).called(&PLAN_NAMES);
    bake: ("Bake time", "h", 0.0..=24.0 by 0.25, 4.0, SETTING, &[], "How long each stage lasts, with timed stages and read-gated stages.", "each stage lasts {}", &[(0.0, "there is no bake time")]);
    first: ("First stage", "%", 0.1..=50.0 by 0.1, 1.0, SETTING, &[], "Share of the fleet that gets the change first.", "the first stage is {} of the fleet", &[]);
    second: ("Second stage", "%", 0.1..=100.0 by 0.1, 10.0, SETTING, &[], "Share of the fleet in the second stage. It is never smaller than the first.", "the second stage is {} of the fleet", &[]);
    third: ("Third stage", "%", 1.0..=100.0 by 1.0, 50.0, SETTING, &[], "Share of the fleet in the third stage. After it, the change goes to every machine.", "the third stage is {} of the fleet", &[]);
    shows_after: ("Fault appears after", "h", 0.0..=48.0 by 0.5, 3.0, SETTING, &[], "How long a machine runs with the rows before it starts to fail. Crashes and regional faults appear as soon as the rows are read.", "the fault appears after {}", &[(0.0, "the fault appears immediately")]);
    read_from: ("Rows are first read after", "h", 0.0..=96.0 by 1.0, 0.0, SETTING, &[(0.0, "at once")], "Measured from the start of the first stage, for both good and bad rows. Rows have no effect until they are read.", "the rows are first read after {}", &[(0.0, "the rows are read immediately")]);
    fails: ("Error rate from the fault", "%", 0.0..=100.0 by 0.1, 100.0, SETTING, &[], "For request errors and leaks: the share of a machine's requests that eventually fail.", "{} of requests eventually fail", &[(0.0, "the fault causes no errors")]);
    region: ("Affected region", "", 0.0..=5.0 by 1.0, 0.0, SETTING, &[(0.0, "all")], "For request errors. Region 1 is the largest, with 40% of the fleet, and region 5 is the smallest, with 5%.", "only region {n} is affected", &[(0.0, "all regions are affected")]);
    spikes: ("Time between error spikes", "h", 0.0..=24.0 by 0.5, 0.0, SETTING, &[(0.0, "never")], "The mean time between spikes. Each adds 2 percentage points to the error rate of every machine, updated or not, for ten minutes.", "errors spike on all machines every {}", &[(0.0, "errors never spike")]);
    margin: ("Rollback margin", "%", 0.5..=20.0 by 0.5, 3.0, SETTING, &[], "A plan rolls back if, in one check, the updated machines' error rate exceeds the control group's by more than this many percentage points.", "the rollback margin is {}", &[]);
    jitter: ("Restart jitter", "%", 0.0..=100.0 by 5.0, 0.0, SETTING, &[(0.0, "none")], "How much the restart interval varies at random. At 100%, it can be anything from zero to twice its usual length.", "restart jitter is {}", &[(0.0, "restarts have no jitter")]);
    period: ("Restart interval", "s", 30.0..=1800.0 by 30.0, 240.0, ASSUMPTION, &[], "The time from one start to the next, for a machine that crashes or times out while loading its data.", "the restart interval is {}", &[]);
    patience: ("Load timeout", "s", 5.0..=120.0 by 5.0, 20.0, ASSUMPTION, &[], "How long a starting machine waits for its data before it gives up until its next restart. The store still processes the load.", "the load timeout is {}", &[]);
    store: ("Store concurrency", "", 1.0..=200.0 by 1.0, 40.0, ASSUMPTION, &[], "How many loads the store processes concurrently. Each takes 4 s on average.", "the store processes {} loads concurrently", &[(1.0, "the store processes one load at a time")]);
    rollback: ("Rollback time", "min", 1.0..=240.0 by 1.0, 30.0, ASSUMPTION, &[], "The time from the decision to roll back until every running machine has the old rows.", "a rollback takes {}", &[]);
    person: ("On-call response time", "min", 1.0..=240.0 by 1.0, 20.0, ASSUMPTION, &[], "How long the engineer takes to activate the kill switch after being paged. The engineer does nothing if the change is already gone from every machine.", "the on-call engineer takes {}", &[]);
    notices: ("Paging threshold", "%", 0.1..=50.0 by 0.1, 2.0, ASSUMPTION, &[], "The on-call engineer is paged when this share of all requests fail because of the change.", "the on-call engineer is paged at {}", &[]);
    switch_works: ("Kill switch coverage", "%", 0.0..=100.0 by 1.0, 100.0, ASSUMPTION, &[], "The share of machines on which the kill switch works. The rest need manual repair.", "the kill switch works on {} of the machines", &[(0.0, "the kill switch works on no machine")]);
    hands: ("Manual repairs per hour", "", 1.0..=1000.0 by 1.0, 12.0, ASSUMPTION, &[], "How many machines engineers can repair by hand in an hour.", "engineers repair {n} machines an hour", &[(1.0, "engineers repair one machine an hour")]);
    reads: ("Reads per machine", "per h", 0.0..=50.0 by 0.01, 0.5, ASSUMPTION, &[], "How often a machine reads one of the changed rows, once they are in use.", "a machine reads the rows {n} times an hour", &[(0.0, "no machine reads the rows")]);
    breaks: ("Time between unrelated restarts", "h", 1.0..=720.0 by 1.0, 720.0, ASSUMPTION, &[], "The mean time until a machine, updated or not, goes down for an unrelated reason. It recovers after ten minutes.", "each machine has an unrelated restart every {}", &[]);
    run_lasts: ("Run length", "h", 6.0..=120.0 by 6.0, 48.0, ASSUMPTION, &[], "Simulated time.", "the run lasts {}", &[]);
}

/// Hours, as a knob gives them.
fn hours_of(value: f64) -> Time {
    Time::from_ms_f64(value * 3_600_000.0)
}

/// Minutes, as a knob gives them.
fn minutes_of(value: f64) -> Time {
    Time::from_ms_f64(value * 60_000.0)
}

/// The change that knob values stand for.
fn fault(value: &Knobs) -> Option<Fault> {
    let (after, fails) = (hours_of(value.shows_after), value.fails / 100.0);
    let base = Fault { after: Time::ZERO, ramp: Time::ZERO, fails, crashes: false, region: None };
    match value.fault as u32 {
        0 => None,
        1 => Some(Fault { fails: 1.0, crashes: true, ..base }),
        2 => Some(Fault { after, ramp: minutes_of(30.0), ..base }),
        3 => Some(Fault { fails: 0.05, region: Some(4), ..base }),
        _ => Some(Fault { after, region: (value.region as usize).checked_sub(1), ..base }),
    }
}

/// The system that knob values stand for, under a plan.
fn system(plan: f64, value: &Knobs) -> System {
    let first = value.first / 100.0;
    let second = (value.second / 100.0).max(first);
    let third = (value.third / 100.0).max(second);
    System {
        stages: match plan as u32 {
            0 => Vec::new(),
            1 => vec![first],
            _ => vec![first, second, third],
        },
        fault: fault(value),
        read_from: hours_of(value.read_from),
        reads: value.reads,
        spikes: hours_of(value.spikes),
        breaks: hours_of(value.breaks),
        rollback: minutes_of(value.rollback),
        hands: value.hands as u32,
        notices: value.notices / 100.0,
        person: minutes_of(value.person),
        switch_works: value.switch_works / 100.0,
        period: secs(value.period as u64),
        jitter: value.jitter / 100.0,
        patience: secs(value.patience as u64),
        slots: value.store as usize,
        end: hours(value.run_lasts as u64),
        machines: 2_000,
        look: minutes(5),
        sample: 600.0,
        errors: 0.005,
        work: secs(4),
    }
}

impl Default for System {
    fn default() -> Self {
        shown("fault=none")
    }
}

/// The policy of a plan.
fn policy(plan: f64, value: &Knobs) -> Answer {
    let margin = percent(value.margin);
    let clock = Staged { bake: hours_of(value.bake), margin, by_region: false, reads: 0 };
    match plan as u32 {
        0 => Box::new(AlwaysOn),
        1 => Box::new(Staged { bake: minutes_of(10.0), ..clock }),
        2 => Box::new(clock),
        _ => Box::new(Staged { by_region: true, reads: 20, ..clock }),
    }
}

/// The system that knobs as typed stand for, through the stages of the second plan.
pub(super) fn shown(knobs: &str) -> System {
    let value = Knobs::of(&typed(&LAB, knobs));
    system(value.against, &value)
}

/// What a run of the first plan showed, with knobs as typed.
pub(super) fn run(knobs: &str, seed: u64) -> Outcome {
    let value = Knobs::of(&typed(&LAB, knobs));
    start_plan(value.plan, &value, seed).finish().outcome().clone()
}

fn start_plan(plan: f64, value: &Knobs, seed: u64) -> SystemRun {
    SystemRun::new(&system(plan, value), policy(plan, value), seed)
}

lab!(
    "One change, two plans",
    "Two plans roll out the same data change to the same fleet of 2,000 machines in five regions. Every five minutes, each plan decides whether to advance, hold or stop. The on-call engineer is paged if enough requests fail.",
    MapOf { across: "bake", down: "shows_after", result: "harm_other" }
);

fn start(value: Knobs, seed: u64) -> Box<dyn Run> {
    let sides = [value.plan, value.against].map(|plan| (PLAN_NAMES[plan as usize], start_plan(plan, &value, seed)));
    let pair = Pair::new(sides, system(0.0, &value));
    watched(pair, Pair::advance, Pair::share_done, Pair::view, Pair::watched)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::checks;

    #[test]
    fn a_run_in_slices_equals_a_run_at_once() {
        checks::slices_equal_the_whole(&LAB, &[("fault", "crash"), ("run_lasts", "12")], 500);
    }

    #[test]
    fn extreme_knobs_still_draw() {
        checks::extreme_knobs_draw(&LAB, &[("run_lasts", "6")]);
    }
}
