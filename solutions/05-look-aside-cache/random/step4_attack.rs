//! Attacks at random: a load, a lifetime and up to four empty nodes.

use designs::look_aside_cache::rules::OneForAll;
use designs::look_aside_cache::system::{System, SystemRun, Totals};
use designs::look_aside_cache::{Attack, secs};
use judge::Verdict;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut of = |n: u64| luck.below(0, n) as usize;
    Attack {
        requests_per_second: [500.0, 1_000.0, 1_500.0, 1_800.0, 2_000.0, 2_000.0][of(6)],
        lifetime: secs([60, 120, 180, 240, 300, 420, 600, 900, 3_600][of(9)]),
        emptied: [0, 1, 2, 3, 3, 3, 3, 4][of(8)],
    }
}

/// Users served from half a minute after the nodes were emptied on, in percent.
fn served(attack: &Attack, most: u32) -> f64 {
    let system = System {
        rate: attack.requests_per_second,
        lifetime: attack.lifetime,
        emptied: attack.emptied,
        end: secs(60),
        ..System::default()
    };
    let mut all = Totals::default();
    for seed in crate::seeds(3).take(3) {
        let rule = OneForAll { most, ..OneForAll::LEASE };
        all.merge(&SystemRun::new(&system, Box::new(rule), seed).finish().totals());
    }
    100.0 * all.served(secs(40), secs(60))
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
        check("it is within the bounds", attack.emptied > 3);
        return found;
    }
    let [free, limited] = [u32::MAX, 50].map(|most| served(&attack, most));
    let calm = Attack { emptied: 0, ..attack };
    let quiet = [u32::MAX, 50].map(|most| served(&calm, most));
    if v.observed.contains("even without") {
        check(
            "they are well without an emptied node",
            quiet.iter().any(|served| *served < 99.5),
        );
        return found;
    }
    check(
        "it does not tell them apart",
        !v.passed || free < 96.0 && limited > 98.5,
    );
    check("it does tell them apart", v.passed || free > 94.0 || limited < 99.5);
    check(
        "the limit did not help",
        !v.instead.contains("did not stand up") || limited < 99.5,
    );
    check(
        "there was no room",
        !v.instead.contains("had room enough") || free > 94.0,
    );
    check(
        "copies are short-lived",
        v.belief.is_none() || attack.lifetime >= secs(900) && free > 94.0,
    );
    found
}
