//! Attacks at random: a customer, and a load.

use crate::random__step3_choose::step3_choose::days;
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

fn site(attack: &Attack, watch: Watch) -> Site {
    let service = Service { largest: attack.largest, requests: attack.requests_per_second, ..Service::default() };
    Site { service, choice: Choice { key: Key::Hash, watch, at: percent(90) } }
}

/// Requests answered in 80 days, in percent, a run.
fn runs(attack: &Attack, watch: Watch) -> Vec<f64> {
    let run = |seed| 100.0 * SiteRun::new(&site(attack, watch), seed).finish().totals().all().share();
    crate::seeds(3).map(run).collect()
}

fn answered<'a>(runs: impl IntoIterator<Item = &'a f64>) -> f64 {
    let all: Vec<f64> = runs.into_iter().copied().collect();
    all.iter().sum::<f64>() / all.len() as f64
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
            answered(&runs(&calm, Watch::Mean)) < 99.7,
        );
        return found;
    }
    let both = [Watch::Mean, Watch::Fullest].map(|watch| runs(&attack, watch));
    let [mean, fullest] = both.each_ref().map(answered);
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
    let [[by_mean, full], [by_fullest, _]] = [Watch::Mean, Watch::Fullest].map(|watch| days(&site(&attack, watch)));
    let told = crate::numbers::find(&v.instead, "full on day {}");
    check("no shard is full so soon", told.is_none_or(|day| day.value >= full - 1.0));
    for (runs, words) in both.iter().zip(["{} of the requests are answered", "{} with the one on"]) {
        found.extend(crate::misprinted(v, 3, runs, |runs| vec![(words, answered(runs.iter().copied()))]));
    }
    let days = vec![
        ("alarm rang on day {}", by_mean),
        ("its limit on day {}", by_mean),
        ("the other on day {}", by_fullest),
        ("began on day {}", by_fullest),
        // After a move a shard is full on a later day than growth alone says.
        ("full on day {}", if full < by_mean && v.belief.is_none() { full } else { f64::NAN }),
    ];
    found.extend(crate::misprinted(v, 1, &[()], |_| days.clone()));
    found
}
