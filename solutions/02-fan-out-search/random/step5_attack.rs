//! Loads and slow-downs at random, within the bounds and now and then beyond them.

use designs::fan_out_search::rules::HedgeAfter;
use designs::fan_out_search::system::{Cell, CellRun, Storm, Totals};
use designs::fan_out_search::{Attack, ms, percent};
use judge::Verdict;
use sim::parts::Merge;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut one_of = |from: &[f64]| from[luck.below(0, from.len() as u64) as usize];
    // One in three is about right.
    if one_of(&[0.0, 1.0, 2.0]) == 0.0 {
        let queries_per_second = one_of(&[300.0, 320.0, 340.0]);
        return Attack { queries_per_second, machines: percent(100), factor: 3.0, lasting: ms(4_000) };
    }
    Attack {
        queries_per_second: one_of(&[100.0, 200.0, 260.0, 320.0, 320.0, 360.0, 420.0, 500.0]),
        machines: percent(one_of(&[0.0, 0.2, 0.5, 1.0, 5.0, 15.0, 50.0, 80.0, 100.0, 100.0, 100.0, 100.0])),
        factor: one_of(&[1.0, 1.5, 2.0, 2.5, 3.0, 3.0, 3.0, 4.0]),
        lasting: ms(one_of(&[0.0, 200.0, 1_000.0, 2_500.0, 4_000.0, 4_000.0]) as u64),
    }
}

/// A second request after 18 ms, with a limit in percent, while machines are so many times slower.
fn run(limit: u32, factor: f64) -> Totals {
    let Attack { queries_per_second, machines, lasting, .. } = answer();
    let storm = Storm { factor, share: machines.0 / 100.0, from: ms(1_000), lasting };
    let phases = vec![ms(1_000), ms(1_000) + lasting.max(ms(500))];
    let cell = Cell { rate: queries_per_second, storm: Some(storm), phases, ..Cell::default() };
    let mut all = Totals::default();
    for seed in crate::seeds(6) {
        let policy = HedgeAfter { after: ms(18), budget: percent(limit) };
        all.merge(&CellRun::new(&cell, Box::new(policy), seed).finish().totals()[1]);
    }
    all
}

/// What a test sees of the answer.
pub fn judged(_: &str) -> String {
    format!("{:?}", answer())
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let attack = answer();
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; {attack:?}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    if v.observed.contains("out of bounds") {
        check("it is within the bounds", attack.factor > 3.0);
        return found;
    }
    let complete = |t: &Totals| 100.0 * t.complete as f64 / t.queries as f64;
    let (without, with) = (run(100, attack.factor), run(8, attack.factor));
    let (broken, kept) = (|t: &Totals| complete(t) < 66.0, |t: &Totals| complete(t) > 54.0);
    if v.passed {
        check("it does not tell them apart", broken(&without) && kept(&with));
        return found;
    }
    let says = |what: &str| v.instead.contains(what);
    match v.belief.as_deref() {
        Some("harder_is_better") => check("the one with a limit bore it", broken(&without) && broken(&with)),
        Some("worst_is_one_machine") => {
            let slowed = (attack.machines.0 * 2.0).round();
            check("it was not one machine, or two", (1.0..=2.0).contains(&slowed) && attack.lasting > ms(0));
            check("users were not well", kept(&without));
        }
        None => {
            check("the damage was large enough", kept(&without) || v.observed.contains("no slow-down"));
            check("there was no room", !says("there was room") || without.busy() < 0.93);
            check("the slots were not full", !says("not for long enough") || without.busy() > 0.87);
            check("it lasted as long as it may", !says("not for long enough") || attack.lasting < ms(4_000));
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found
}
