//! Loads and troubles at random, within the bounds and a little beyond them.
//!
//! What is said of them is held against runs of both policies with other seeds.

use designs::retry_storm::rules::RetryUpTo;
use designs::retry_storm::system::{Slice, System, SystemRun, Trouble};
use designs::retry_storm::{Attack, ms, percent, secs};
use judge::Verdict;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut of = |n: u64| luck.below(0, n) as usize;
    let left = [0, 0, 0, 25, 50, 70, 90, 97, 100][of(9)];
    // Mostly all that may be taken.
    let lost = [1.5, 1.5, 1.5, 1.3, 1.0, 0.3, 2.5][of(7)];
    let lasting = (1_000.0 * lost / (1.0 - f64::from(left.min(97)) / 100.0)) as u64;
    let rate = [110, 200, 240, 255, 280, 300, 340, 380, 400, 430, 460, 490][of(12)];
    Attack { requests_per_second: rate.into(), capacity_left: percent(left), lasting: ms(lasting.min(60_000)) }
}

/// What happened from the trouble's begin on, and the users served in the ten seconds that count, a run.
fn run(attack: &Attack, budget: f64) -> (Slice, Vec<f64>) {
    let trouble = Trouble { lasting: attack.lasting, speed: attack.capacity_left.fraction(), ..Trouble::STALL };
    let from = trouble.over() + secs(20);
    let (rate, trouble) = (attack.requests_per_second, (trouble.speed < 1.0).then_some(trouble));
    let system = System { rate, trouble, end: from + secs(10), ..System::default() };
    let policy = RetryUpTo { budget: percent(budget), ..RetryUpTo::at_once(2) };
    let (mut all, mut served) = (Slice::default(), Vec::new());
    for seed in crate::seeds(6) {
        let totals = SystemRun::new(&system, &mut || Box::new(policy), seed).finish().totals();
        sim::parts::Merge::merge(&mut all, &totals.span(secs(10), from));
        served.push(100.0 * totals.success(from, from + secs(10)));
    }
    (all, served)
}

/// What a test sees of the answer.
pub fn judged(_: &str) -> String {
    format!("{:?}", answer())
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let attack = answer();
    let lost = (1.0 - attack.capacity_left.fraction()) * attack.lasting.as_secs();
    if v.observed.contains("out of bounds") || lost > 1.51 {
        return if v.passed || lost < 1.5 { vec!["bounds are not kept".into()] } else { Vec::new() };
    }
    let is_too_much = v.observed.contains("even without an attack");
    let tried = if is_too_much { Attack { capacity_left: percent(100), ..attack } } else { attack };
    let [(all, free), (_, limited)] = [100.0, 20.0].map(|budget| run(&tried, budget));
    let mean = |runs: &[&f64]| runs.iter().copied().sum::<f64>() / runs.len() as f64;
    let [without, with] = [&free, &limited].map(|runs| mean(&runs.iter().collect::<Vec<_>>()));
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            let told = format!("told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead);
            found.push(format!("{what} ({without:.0} and {with:.0} %, {attack:?}); {told}"));
        }
    };
    if v.passed {
        check("it does not tell the policies apart", without < 75.0 && with > 95.0);
        return found;
    }
    if is_too_much {
        check("both bear the load", without.min(with) < 99.5);
        return found;
    }
    check("it does tell the policies apart", without > 25.0 || with < 99.5);
    if v.instead.contains("did not come back in time") {
        check("it did", with < 99.5);
    }
    if v.instead.contains("went away again") {
        check("it stayed", without > 50.0);
    }
    if v.instead.contains("nothing timed out") {
        check("tries timed out", all.retries * 100 < all.requests);
    }
    let below = |runs: &[&f64], share: f64| 24.0 * runs.iter().filter(|served| ***served < share).count() as f64 / runs.len() as f64;
    let rate = attack.requests_per_second;
    found.extend(crate::misprinted(v, 24, &free, |runs| {
        vec![
            ("{} of the users served without", mean(runs)),
            ("stayed down in {} of 24", below(runs, 50.0)),
            ("it may send {} tries/s", 1.2 * rate),
            ("request are {} tries/s", 2.0 * rate),
            ("{} tries/s could still", 5.0 * attack.capacity_left.0),
            ("and {} arrived", rate),
            ("{} of capacity were lost", lost),
            ("at {} requests/s", rate),
        ]
    }));
    found.extend(crate::misprinted(v, 24, &limited, |runs| {
        vec![("{} with one", mean(runs)), ("either, in {} of 24", below(runs, 99.0))]
    }));
    found
}
