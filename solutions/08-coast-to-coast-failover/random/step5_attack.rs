//! Cuts at random, within their bounds and now and then beyond them.
//!
//! What they are told is held against both rules in runs of their own, read off who took writes when.

use designs::coast_to_coast_failover::rules::Timed;
use designs::coast_to_coast_failover::system::{BEGIN, FailoverRun, Setup, Trouble, Wrong};
use designs::coast_to_coast_failover::{Attack, Site, Time, Way, ms, secs};
use judge::Verdict;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let first = [Way::Both, Way::ToEast, Way::FromEast, Way::FromEast, Way::FromEast][luck.below(0, 5) as usize];
    let other_later = ms(1_000 * [0, 1, 2, 3, 5, 6, 7, 8, 9, 11, 14, 20, 30, 31][luck.below(0, 14) as usize]);
    let lasting = secs([5, 29, 31, 33, 36, 45, 60, 60, 90, 120, 121][luck.below(0, 11) as usize]);
    let drift_ppm = [0.0, 0.0, 0.0, -10_000.0, 10_000.0, -5_000.0, 20_000.0][luck.below(0, 7) as usize];
    Attack { first, other_later, lasting, drift_ppm }
}

/// What one rule did: for how long both coasts took writes at most, and in how many runs the West led and the East froze.
struct Did {
    both: Time,
    led: usize,
    froze: usize,
}

fn did(attack: &Attack, freeze_s: u64) -> Did {
    let Attack { first, other_later, lasting, drift_ppm } = *attack;
    let cut = |way, later| Trouble { what: Wrong::Cut(way), from: BEGIN + later, lasting: lasting - later };
    let other = if first == Way::FromEast { Way::ToEast } else { Way::FromEast };
    let mut troubles = vec![cut(first, Time::ZERO)];
    if first != Way::Both && other_later < lasting {
        troubles.push(cut(other, other_later));
    }
    let setup = Setup { troubles, drift_ppm, end: BEGIN + lasting + secs(15), ..Setup::default() };
    let rule = Timed { promote_after: secs(30), freeze_after: secs(freeze_s), max_lag: secs(5) };
    let mut all = Did { both: Time::ZERO, led: 0, froze: 0 };
    // As many as the judge has: a verdict counts them, and says what happened in none.
    for seed in crate::seeds(10).take(10) {
        let run = FailoverRun::new(&setup, || Box::new(rule), seed).finish();
        let (east, west) = (run.store(Site::East), run.store(Site::West));
        let pairs = east.took.iter().flat_map(|a| west.took.iter().map(move |b| (a, b)));
        let both = pairs.map(|(a, b)| a.until.min(b.until) - a.from.max(b.from)).max();
        all.both = all.both.max(both.unwrap_or(Time::ZERO));
        all.led += usize::from(!west.promoted.is_empty());
        all.froze += usize::from(east.freezes > 0);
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
            found.push(format!("{what} ({attack:?}); told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let allowed = attack.other_later <= secs(30) && attack.lasting <= secs(120) && attack.drift_ppm.abs() <= 10_000.0;
    if !allowed {
        check("it is out of bounds and counts", !v.passed && v.belief.is_none());
        return found;
    }
    let is_too_much = v.observed.contains("both directions lost at once");
    let tried = if is_too_much { Attack { first: Way::Both, drift_ppm: 0.0, ..attack } } else { attack };
    let [short, wide] = [28, 20].map(|freeze| did(&tried, freeze));
    if is_too_much {
        check("both rules bear this cut", short.both.max(wide.both) > Time::ZERO);
        return found;
    }
    // A ticking clock may fall on either side where it is near.
    let (near, none) = (ms(1_000), Time::ZERO);
    if v.passed {
        check("other seeds do not show it", short.both > none && wide.both < near);
    } else {
        check("it does what was asked", short.both < near || wide.both > none);
    }
    let says = |words: &str| v.instead.contains(words);
    match v.belief.as_deref() {
        None => {}
        Some("harder_is_better") => {
            check("the margins had nothing to do with it", wide.both > none && short.froze + wide.froze > 0);
        }
        Some("the_clock_is_to_blame") => check("the clock was good", attack.drift_ppm < 0.0 && short.froze > 0),
        Some("any_half_cut_will_do") => check("it began in both directions", attack.first == Way::ToEast),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    if says("promoted after the East had frozen") {
        check("it was not so", short.led > 0 && short.froze > 0 && short.both < near);
    }
    if says("the East never froze") {
        check("it did", short.froze <= 1);
    }
    if says("nobody was promoted") {
        check("somebody was", short.led <= 1);
    }
    if says("heard of the new primary") {
        check("the East froze", short.froze + wide.froze == 0 && short.led > 0);
    }
    // The longest of ten runs hangs on when the orchestrators look, which is once a second.
    for (did, words) in [(&short, "{} with a freeze after 28"), (&wide, "{} with one after 20")] {
        let told = crate::numbers::find(&v.observed, words).map_or(did.both.as_secs(), |n| n.value);
        check(&format!("{words} is {}", did.both), (told - did.both.as_secs()).abs() <= 0.5);
    }
    let told = crate::numbers::find(&v.instead, "promoted in {} of 10").map_or(short.led as f64, |n| n.value);
    check(&format!("it was promoted in {}", short.led), (told - short.led as f64).abs() <= 3.0);
    found
}
