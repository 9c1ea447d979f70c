//! Step `calculate`: three formulas, checked against cases that can be worked out by hand, and against the simulator.

use crate::FOLDER;
use crate::lab;
use crate::model::policy::Step;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use figures::number;

/// The seconds from the end of the copy until replication has caught up, given `(seconds that the copy takes, writes
/// per second, writes applied per second)`.
pub type CatchUpTime = fn(f64, f64, f64) -> f64;
/// The largest backlog that a pause can clear without a failed write, given `(seconds of retries, seconds that the rest
/// of the pause takes, writes applied per second)`.
pub type LargestBacklog = fn(f64, f64, f64) -> f64;
/// The price of a missing write at which dual writes save nothing, given `(dollars saved, writes per second, share of
/// second writes that fail, seconds that a repair pass takes)`.
pub type BreakEven = fn(f64, f64, f64, f64) -> f64;

const HOUR: f64 = 3_600.0;
/// How long the brief's copy takes, and so a repair pass.
const COPY_TIME: f64 = 10.0 * HOUR;

static WRITES_WAIT: Mistake = Mistake {
    key: "writes_wait",
    assumes: "no more writes arrive once the copy has ended",
    instead: "your formula spends all of replication's capacity on the backlog",
    ask: "by how much does the backlog shrink in one second?",
};

static ALWAYS_CATCHES_UP: Mistake = Mistake {
    key: "always_catches_up",
    assumes: "replication always catches up in the end",
    instead: "your formula gives a finite time for a backlog that keeps growing",
    ask: "what happens to the backlog when writes arrive faster than they are applied?",
};

static PAUSE_IS_ALL_BACKLOG: Mistake = Mistake {
    key: "pause_is_all_backlog",
    assumes: "the pause ends as soon as the backlog is empty",
    instead: "your backlog uses up all the time for which clients retry, so writes fail during the rest of the pause",
    ask: "with your backlog, how long does the first rejected write have to wait?",
};

static PASS_FIXES_NOTHING_NEW: Mistake = Mistake {
    key: "pass_fixes_nothing_new",
    assumes: "a repair pass fixes none of the second writes that fail while it runs",
    instead: "your formula counts all of those as missing, even in rows that the pass has yet to reach",
    ask: "when a second write fails, how likely is it that the pass has already visited its row?",
};

/// Checks `catch_up_time` against worked examples and the simulator.
#[track_caller]
pub fn catch_up_time(f: CatchUpTime) -> Formula {
    let case = |copy_time: f64, writes: f64, apply: f64, expected| {
        let backlog = copy_time * writes;
        let unchecked = backlog / (apply - writes);
        Case {
            description: format!(
                "a copy that takes {}, {}, capacity to apply {}",
                number(copy_time, 0, "s"),
                number(writes, 0, "writes/s"),
                number(apply, 0, "writes/s")
            ),
            actual: move || f(copy_time, writes, apply),
            expected,
            tolerance: 1e-6,
            mistakes: vec![
                (backlog / apply, &WRITES_WAIT),
                (unchecked, &ALWAYS_CATCHES_UP),
                (unchecked.abs(), &ALWAYS_CATCHES_UP),
                (unchecked.max(0.0), &ALWAYS_CATCHES_UP),
            ],
        }
    };
    let simulated = lab::run("writes=1200").duration_of(|step| matches!(step, Step::WaitForBacklog(_)));
    let simulated = simulated.expect("replication has spare capacity").as_secs();
    let ask = "how large is the backlog when the copy ends, and how fast does it shrink from then on, if at all?";
    Formula::new(FOLDER, " s", ask)
        .cases([
            case(600.0, 100.0, 400.0, 200.0),
            case(100.0, 90.0, 100.0, 900.0),
            case(600.0, 0.0, 400.0, 0.0),
            case(600.0, 500.0, 400.0, f64::INFINITY),
            case(600.0, 400.0, 400.0, f64::INFINITY),
        ])
        .case(against_simulator(case(COPY_TIME, 1_200.0, 1_500.0, simulated)))
        .conclude(move || {
            let [usual, busy] = [1_000.0, 1_400.0].map(|writes| f(COPY_TIME, writes, 1_500.0) / HOUR);
            format!(
                "By your formula, the brief's migration needs {usual:.0} h to catch up at 1,000 writes/s, and \
                 {busy:.0} h at 1,400. Measure replication's headroom before you promise a date."
            )
        })
}

/// Checks `largest_backlog` against worked examples.
#[track_caller]
pub fn largest_backlog(f: LargestBacklog) -> Formula {
    let case = |retry_for: f64, overhead: f64, apply: f64, expected| Case {
        description: format!("{retry_for} s of retries, {overhead} s of overhead, capacity to apply {apply} writes/s"),
        actual: move || f(retry_for, overhead, apply),
        expected,
        tolerance: 1e-6,
        mistakes: vec![(retry_for * apply, &PAUSE_IS_ALL_BACKLOG)],
    };
    let ask = "how many seconds of the pause are left for the backlog, and how many writes are applied in each?";
    Formula::new(FOLDER, " writes", ask)
        .cases([
            case(10.0, 4.0, 100.0, 600.0),
            case(30.0, 0.0, 200.0, 6_000.0),
            case(3.0, 2.5, 800.0, 400.0),
            case(5.0, 5.0, 100.0, 0.0),
        ])
        .conclude(move || {
            format!(
                "By your formula, with 12 s of overhead, the brief's 20 s of retries cover a backlog of {}, provided \
                 that replication keeps running. The copy leaves a backlog of 36 million.",
                number(f(20.0, 12.0, 1_500.0), 0, "writes")
            )
        })
}

/// Checks `break_even` against worked examples and the simulator.
#[track_caller]
pub fn break_even(f: BreakEven) -> Formula {
    let case = |saving: f64, writes: f64, share: f64, pass_time: f64, expected| Case {
        description: format!(
            "a saving of ${saving}, {}, a failure share of {share}, a pass that takes {}",
            number(writes, 0, "writes/s"),
            number(pass_time, 0, "s")
        ),
        actual: move || f(saving, writes, share, pass_time),
        expected,
        tolerance: 1e-6,
        mistakes: vec![(saving / (writes * share * pass_time), &PASS_FIXES_NOTHING_NEW)],
    };
    let simulated = 900.0 / lab::run("policy=dual").latest().missing();
    let ask = "how many writes are missing when the pass ends, and at what price do they use up the saving?";
    Formula::new(FOLDER, " dollars", ask)
        .cases([
            case(500.0, 100.0, 0.01, 200.0, 5.0),
            case(30.0, 400.0, 0.001, 600.0, 0.25),
            case(0.0, 100.0, 0.01, 200.0, 0.0),
        ])
        .case(against_simulator(case(900.0, 1_000.0, 1e-4, COPY_TIME, simulated)))
        .conclude({
            let savings = [1_000.0, 1_400.0].map(|writes| (writes, saving_from_dual_writes(writes)));
            move || {
                let [usual, busy] = savings.map(|(writes, saving)| f(saving, writes, 1e-4, COPY_TIME));
                let [saves, saves_when_busy] = savings.map(|(_, saving)| number(saving, 0, ""));
                format!(
                    "In the lab, dual writes cost ${saves} less than replication with a short pause. By your formula, \
                     they are cheaper only if a missing write costs under ${usual:.2}. At 1,400 writes/s they save \
                     ${saves_when_busy}, which raises that price to ${busy:.2}."
                )
            }
        })
}

fn saving_from_dual_writes(writes: f64) -> f64 {
    let cost = |policy| lab::run(&format!("policy={policy} writes={writes}")).latest().cost;
    cost("pause") - cost("dual")
}

/// Labels a case whose expected value was simulated, and allows for what the formulas omit, such as a deploy's duration.
fn against_simulator<F>(case: Case<F>) -> Case<F> {
    Case {
        description: format!("{}, compared with the simulator", case.description),
        tolerance: 0.03 * case.expected,
        ..case
    }
}
