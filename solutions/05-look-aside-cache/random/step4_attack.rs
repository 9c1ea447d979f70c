//! Attacks at random: a load, a lifetime and up to four empty nodes.

use designs::look_aside_cache::rules::OneForAll;
use designs::look_aside_cache::system::{System, SystemRun};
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

/// From half a minute after the nodes were emptied on, a run: users served, and queries beside those that can be answered, in percent.
fn runs(attack: &Attack, most: u32) -> Vec<[f64; 2]> {
    let system = System {
        rate: attack.requests_per_second,
        lifetime: attack.lifetime,
        emptied: attack.emptied,
        end: secs(60),
        ..System::default()
    };
    let run = |seed| {
        let totals = SystemRun::new(&system, Box::new(OneForAll { most, ..OneForAll::LEASE }), seed).finish().totals();
        let later = totals.span(secs(40), secs(60));
        [100.0 * later.served as f64 / later.requests as f64, later.queries as f64 / 20.0]
    };
    crate::seeds(3).map(run).collect()
}

fn mean(runs: &[&[f64; 2]], of: usize) -> f64 {
    runs.iter().map(|run| run[of]).sum::<f64>() / runs.len() as f64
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
    let (calm, is_too_much) = (Attack { emptied: 0, ..attack }, v.observed.contains("even without"));
    let both = [u32::MAX, 50].map(|most| runs(if is_too_much { &calm } else { &attack }, most));
    let [free, limited] = both.each_ref().map(|runs| mean(&runs.iter().collect::<Vec<_>>(), 0));
    let says = |words: &str| v.instead.contains(words);
    check("they are well without an emptied node", !is_too_much || free.min(limited) < 99.5);
    check("it does not tell them apart", !v.passed || free < 96.0 && limited > 98.5);
    check("it does tell them apart", v.passed || is_too_much || free > 94.0 || limited < 99.5);
    check("the limit did not help", !says("did not stand up") || limited < 99.5);
    check("a node was emptied", !says("no node") || attack.emptied == 0);
    check("there was no room", !says("the rest was enough") || free > 98.0);
    check("users were well", !says("too few users failed") || free < 99.5);
    check("no run stands up again", !says("luck decides") || both[0].iter().any(|run| run[0] >= 99.0));
    check("every run stands up again", !says("luck decides") || both[0].iter().any(|run| run[0] < 99.0));
    check("copies are short-lived", v.belief.is_none() || attack.lifetime >= secs(900) && free > 94.0);
    found.extend(crate::misprinted(v, 3, &both[0], |runs| {
        let lifetime = ("fresh for {}", attack.lifetime.as_secs());
        vec![("{} of the users are served", mean(runs, 0)), ("still asked for {}", mean(runs, 1)), lifetime]
    }));
    found.extend(crate::misprinted(v, 3, &both[1], |runs| vec![("{} with one", mean(runs, 0))]));
    if says("is asked for") {
        found.extend(crate::misprinted(v, 3, &runs(&calm, u32::MAX), |runs| vec![("is asked for {}", mean(runs, 1))]));
    }
    found
}
