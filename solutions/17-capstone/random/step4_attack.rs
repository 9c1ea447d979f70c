//! Fault cards at random: any fault, length and load, the same card against A as against B or another.

use crate::random__step3_choose::step3_choose::asked;
use designs::capstone::sizing::on_the_table;
use designs::capstone::system::{PartitionRun, Scenario, Slice};
use designs::capstone::{Card, Cards, Fault, percent, secs};
use judge::Verdict;

pub fn answer() -> Cards {
    let mut luck = crate::luck();
    let faults = [Fault::Nothing, Fault::Zone, Fault::Region, Fault::Region, Fault::Cut, Fault::Cut, Fault::ColdCaches, Fault::Login];
    let mut card = || Card {
        fault: faults[luck.below(0, 8) as usize],
        seconds: [120, 120, 150, 180, 600][luck.below(0, 5) as usize],
        load: percent([10, 15, 25, 33, 42, 50, 55, 60, 67, 80, 89, 100][luck.below(0, 12) as usize]),
    };
    Cards { against_a: card(), against_b: card() }
}

/// The slices of A's runs and of B's under a card at this share of its load. As many as the judge has: more would even out what breaks it.
fn runs(card: &Card, share: f64) -> [Vec<Slice>; 2] {
    on_the_table().map(|choice| {
        let s = Scenario::new(choice, card.fault, card.seconds);
        let s = Scenario { load: card.load.0 / 100.0 * share, end: s.until + secs(80), ..s };
        let run = |seed| PartitionRun::new(&s, seed).finish().slices().to_vec();
        crate::merged(&crate::seeds(2).take(2).map(run).collect::<Vec<_>>())
    })
}

/// Counted anew from the slices: percent of the reads and of the scans in the worst ten seconds, and seconds until views are current.
fn worst(card: &Card, all: &[Slice]) -> [f64; 3] {
    let (from, until) = (15 + 40, 15 + card.seconds as usize);
    let least = |part: fn(&Slice) -> f64, whole: fn(&Slice) -> f64| {
        let share = |ten: &[Slice]| 100.0 * ten.iter().map(part).sum::<f64>() / ten.iter().map(whole).sum::<f64>();
        all[from..until].chunks_exact(10).map(share).fold(100.0, f64::min)
    };
    let old = all[until..].iter().rposition(|s| s.age > secs(5)).map_or(0, |last| last + 1);
    [least(|s| s.reads - s.failed, |s| s.reads), least(|s| s.accepted as f64, |s| s.scans as f64), old as f64]
}

fn card(test: &str) -> Card {
    if test.contains("breaks_a") { answer().against_a } else { answer().against_b }
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    format!("{:?}", card(test))
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let of_a = v.test.contains("breaks_a");
    let card = card(&v.test);
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; {card:?}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    if v.observed.contains("out of bounds") {
        check("it is within the bounds", card.seconds > 180);
        return found;
    }
    let shown = [0.85, 1.25].map(|share| runs(&card, share).map(|all| worst(&card, &all)));
    let keeps = |[reads, scans, old]: [f64; 3]| reads >= 95.0 && scans >= 95.0 && old <= 60.0;
    let [[a_low, b_low], [a_high, b_high]] = shown.map(|both| both.map(keeps));
    let right = if of_a { !a_low && b_low && !b_high } else { b_low && !b_high && a_high };
    check("other seeds judge otherwise", v.passed == right);
    let says = |what: &str| v.instead.contains(what);
    check("A broke at the lower load", !says("proposal A kept its promise") || a_low);
    check("B did not give way by itself", !says("it is B that gives way") || a_low && !b_low);
    check("one of them kept its promise", !says("both proposals broke their promise at") || !a_low && !b_low);
    check("they did not turn together", !says("and at 1.25 × neither did") || a_low && b_low && !a_high && !b_high);
    check("B kept its promise at the lower load", !says("B broke its promise below") || !b_low);
    check("B broke at the higher load", !says("B kept its promise") || b_high);
    check("A kept its promise at the higher load", !says("proposal A broke its promise at") || !a_high);
    match v.belief.as_deref() {
        None => {}
        Some("two_proposals_two_fates") => check("one of them bears it", card.fault == Fault::Login && !a_low && !b_low),
        Some("a_backlog_has_the_view_to_itself") => {
            // What piled up, by what a view applies, is the time that it has.
            let seconds = 3_000.0 * card.load.0 / 100.0 * card.seconds as f64 / 8_000.0;
            check("nobody reckons so", (53.9..=66.1).contains(&seconds) && card.fault == Fault::Cut && !b_low);
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    // The worst ten seconds of two runs hang on their luck by some points.
    let told = shown[usize::from(v.observed.contains("1.25 ×"))];
    for (said, is) in v.observed.split("; B ").zip(told) {
        check("the promise fared otherwise", v.passed || said.contains("kept its promise") == keeps(is));
        for (words, is) in ["{} of reads", "{} of scans", "views current {}"].into_iter().zip(is) {
            let told = crate::numbers::find(said, words).map_or(is, |n| n.value);
            check(&format!("{words} is {is:.1}"), (told - is).abs() <= 3.0);
        }
        check("views were current", !said.contains("still old") || is[2] >= 75.0);
    }
    let (low, [_, b]) = (0.85 * card.load.0, on_the_table());
    let numbers = vec![
        ("took {} of what a view", low * 6_000.0 / 8_000.0),
        ("would have been {} busy", low * asked(&b, card.fault, 0.0)),
        ("too, at {} of the", 1.25 * card.load.0),
    ];
    found.extend(crate::misprinted(v, 1, &[()], |_| numbers.clone()));
    found
}
