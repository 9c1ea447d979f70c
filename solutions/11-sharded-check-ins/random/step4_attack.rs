//! Attacks at random: a customer, and a load.

use designs::sharded_check_ins::growth::Service;
use designs::sharded_check_ins::system::{Site, SiteRun};
use designs::sharded_check_ins::{Attack, Choice, Key, Watch, percent};
use judge::Verdict;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut of = |n: u64| luck.below(0, n) as usize;
    Attack {
        largest: percent([0, 5, 12, 20, 25, 28, 30, 30, 30, 35][of(10)]),
        requests_per_second: [50.0, 80.0, 100.0, 115.0, 120.0, 125.0, 130.0, 150.0, 200.0, 300.0][of(10)],
    }
}

/// Requests answered in 80 days, in percent.
fn answered(attack: &Attack, watch: Watch) -> f64 {
    let service = Service { largest: attack.largest, requests: attack.requests_per_second, ..Service::default() };
    let site = Site { service, choice: Choice { key: Key::Hash, watch, at: percent(90) } };
    let runs: Vec<f64> = crate::seeds(3)
        .take(3)
        .map(|seed| SiteRun::new(&site, seed).finish().totals().all().share())
        .collect();
    100.0 * runs.iter().sum::<f64>() / 3.0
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
        check("it is within the bounds", attack.largest.0 > 30.0);
        return found;
    }
    let calm = Attack { largest: percent(0), ..attack };
    if v.observed.contains("even without") {
        check(
            "they are well without that customer",
            answered(&calm, Watch::Mean) < 99.7,
        );
        return found;
    }
    let [mean, fullest] = [Watch::Mean, Watch::Fullest].map(|watch| answered(&attack, watch));
    check(
        "it does not tell them apart",
        !v.passed || mean < 94.0 && fullest > 99.3,
    );
    check("it does tell them apart", v.passed || mean > 92.0 || fullest < 99.7);
    match v.belief.as_deref() {
        Some("growth_tells_them_apart") => check("there is a large customer", attack.largest.0 < 10.0),
        Some("harder_is_better") => check("the other one is well", fullest < 99.7),
        Some(other) => check(&format!("no check for {other}"), false),
        None => {}
    }
    found
}
