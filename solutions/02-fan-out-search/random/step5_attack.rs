//! Loads and slow-downs at random, within the bounds and now and then beyond them.

use designs::fan_out_search::rules::HedgeAfter;
use designs::fan_out_search::system::{Cell, CellRun, Storm, Totals};
use designs::fan_out_search::{Attack, ms, percent};
use judge::Verdict;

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
fn runs(limit: u32, factor: f64) -> Vec<Totals> {
    let Attack { queries_per_second, machines, lasting, .. } = answer();
    let storm = Storm { factor, share: machines.0 / 100.0, from: ms(1_000), lasting };
    let phases = vec![ms(1_000), ms(1_000) + lasting.max(ms(500))];
    let cell = Cell { rate: queries_per_second, storm: Some(storm), phases, ..Cell::default() };
    let policy = HedgeAfter { after: ms(18), budget: percent(limit) };
    crate::seeds(3).map(|seed| CellRun::new(&cell, Box::new(policy), seed).finish().totals().remove(1)).collect()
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
    let is_too_much = v.observed.contains("no slow-down");
    let both = [100, 8].map(|limit| runs(limit, if is_too_much { 1.0 } else { attack.factor }));
    let [without, with]: [Totals; 2] = both.each_ref().map(crate::merged);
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
            check("the damage was large enough", is_too_much || kept(&without));
            check("both bear the load", !is_too_much || broken(&without) || broken(&with));
            check("the one with a limit bore it", !says("with a limit broke") || broken(&with));
            check("some leaves had two slow machines", !says("one was well") || attack.machines <= percent(50));
            check("there was no room", !says("there was room") || without.busy() < 0.93);
            check("the slots were not full", !says("not for long enough") || without.busy() > 0.87);
            check("it lasted as long as it may", !says("not for long enough") || attack.lasting < ms(4_000));
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 3, &both[0], |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        vec![
            ("{} without a limit", complete(&t)),
            ("for {} more requests", 100.0 * t.hedges as f64 / t.requests as f64),
            ("{} of the answers were", complete(&t)),
            ("{} of all slot time", 100.0 * t.busy()),
            ("{} of the slot time", 100.0 * t.busy()),
        ]
    }));
    found.extend(crate::misprinted(v, 3, &both[1], |runs| vec![("{} with one", complete(&crate::merged(runs.iter().copied())))]));
    found
}
