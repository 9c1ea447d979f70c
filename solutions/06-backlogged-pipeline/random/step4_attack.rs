//! Attacks at random: a load, an outage, and how long a notice is of use.

use designs::backlogged_pipeline::rules::InOrder;
use designs::backlogged_pipeline::system::{System, SystemRun, Totals};
use designs::backlogged_pipeline::{Attack, Time, mins, secs};
use judge::Verdict;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut of = |n: u64| luck.below(0, n) as usize;
    Attack {
        messages_per_second: [1.0, 2.5, 4.0, 4.5, 5.0, 5.0, 5.5][of(7)],
        outage: mins([0, 2, 5, 10, 15, 20, 25, 30, 30, 35][of(10)]),
        useful: mins([5, 10, 15, 20, 25, 30, 35, 40, 60][of(9)]),
    }
}

fn runs(attack: &Attack, newest: bool) -> Vec<Totals> {
    let system = System {
        rate: attack.messages_per_second,
        outage: attack.outage,
        useful: attack.useful,
        judged: (mins(10), mins(100)),
        end: mins(220),
        ..System::default()
    };
    let rule = InOrder { newest, spare: Some(secs(5)) };
    crate::seeds(3).map(|seed| SystemRun::new(&system, Box::new(rule), seed).finish().totals()).collect()
}

/// Notices in time, in percent.
fn in_time<'a>(runs: impl IntoIterator<Item = &'a Totals>) -> f64 {
    let all = crate::merged(runs);
    let judged = all.span(mins(10), mins(100));
    100.0 * judged.in_time as f64 / judged.notices as f64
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
            found.push(format!(
                "{what}; {attack:?}; told {:?}, {:?}, {:?}",
                v.observed, v.assumes, v.instead
            ));
        }
    };
    if v.observed.contains("out of bounds") {
        check("it is within the bounds", attack.outage > mins(30));
        return found;
    }
    if v.observed.contains("even without") {
        let calm = Attack { outage: Time::ZERO, ..attack };
        check(
            "they are in time without an outage",
            [true, false].iter().any(|newest| in_time(&runs(&calm, *newest)) < 99.5),
        );
        return found;
    }
    let both = [true, false].map(|newest| runs(&attack, newest));
    let [newest, oldest] = both.each_ref().map(in_time);
    check(
        "it does not tell them apart",
        !v.passed || newest < 91.0 && oldest > 98.5,
    );
    check("it does tell them apart", v.passed || newest > 89.0 || oldest < 99.5);
    check(
        "the oldest first was in time",
        !v.instead.contains("as well") || oldest < 99.5,
    );
    check("there was no time", !v.instead.contains("time enough") || newest > 89.0);
    check(
        "the outage was short",
        v.belief.is_none() || attack.outage > attack.useful && oldest < 99.5,
    );
    check("the workers stood still", !v.instead.contains("never stood") || attack.outage == Time::ZERO);
    check("none was given up", !v.instead.contains("gave up some") || newest < 99.5);
    for (runs, words) in both.iter().zip(["newest first, {}", "oldest first, {}"]) {
        let outage = ("came back after {}", attack.outage.as_secs());
        found.extend(crate::misprinted(v, 2, runs, |runs| vec![(words, in_time(runs.iter().copied())), outage]));
    }
    found
}
