//! Loads and faults at random, within the bounds and a little beyond them.
//!
//! What is said of them is held against runs of both policies with other seeds.

use designs::front_door::rules::{FewestOpen, Ties};
use designs::front_door::system::{Fault, System, SystemRun, Totals};
use designs::front_door::{Attack, ms, percent, secs};
use judge::Verdict;

pub fn answer() -> Attack {
    let mut luck = crate::luck();
    let mut of = |n: u64| luck.below(0, n) as usize;
    let load = percent([20, 50, 60, 64, 75, 85, 88, 90, 92, 99][of(10)]);
    let servers = [1, 1, 2, 3, 4, 5, 5, 8, 12, 15, 18, 20][of(12)];
    // Mostly one whole server's worth.
    let fails = percent([1.0, 1.0, 1.0, 0.9, 0.5, 0.1, 1.5][of(7)] * 100.0 / f64::from(servers));
    Attack { load, servers, fails, takes: ms([1, 1, 20, 100, 400, 900][of(6)]) }
}

fn runs(attack: &Attack, fails: f64, count_errors: bool) -> Vec<Totals> {
    let fault = Fault { servers: attack.servers, fails, takes: attack.takes, ..Fault::FAST };
    let (load, judged) = (attack.load.fraction(), (secs(5), secs(20)));
    let system = System { load, faults: vec![fault], judged, end: secs(20), ..System::default() };
    let policy = FewestOpen { ties: Ties::Random, count_errors };
    crate::seeds(4).map(|seed| SystemRun::new(&system, &mut || Box::new(policy), seed).finish().totals()).collect()
}

/// What a test sees of the answer.
pub fn judged(_: &str) -> String {
    format!("{:?}", answer())
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    let attack = answer();
    let whole = f64::from(attack.servers) * attack.fails.fraction();
    if whole > 1.001 || v.observed.contains("out of bounds") {
        return if v.passed || whole <= 1.0 { vec!["bounds are not kept".into()] } else { Vec::new() };
    }
    let is_too_much = v.observed.contains("even without a fault");
    let fails = if is_too_much { 0.0 } else { attack.fails.fraction() };
    let both = [false, true].map(|counts| runs(&attack, fails, counts));
    let [plain, counting]: [Totals; 2] = both.each_ref().map(crate::merged);
    let [p99, other] = [&counting, &plain].map(|t| t.users.quantile(0.99).as_ms());
    let mut found = Vec::new();
    let mut check = |what: &str, so: bool| {
        if !so {
            let told = format!("told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead);
            found.push(format!("{what} ({other:.0} and {p99:.0} ms, {attack:?}); {told}"));
        }
    };
    if is_too_much {
        check("users are well at this load", p99.max(other) > 540.0);
        return found;
    }
    if v.passed {
        check("it does not tell the policies apart", p99 > 630.0 && other < 660.0 && plain.served() > 0.88);
        return found;
    }
    check("it does tell the policies apart", p99 < 770.0 || other > 540.0 || plain.served() < 0.92);
    // What the servers that are struck were sent, beside an equal share.
    let to_struck = counting.sent.iter().take(attack.servers as usize).sum::<u64>() as f64 / counting.requests as f64;
    let kept = 20.0 * to_struck / f64::from(attack.servers);
    if v.instead.contains("hardly any") {
        check(&format!("they kept {kept:.2} of their share"), kept < 0.25);
    }
    check("there were many others", !v.instead.contains("few others") || attack.servers >= 16);
    if v.instead.contains("broke its promise too") {
        check("it kept it", other > 540.0 || plain.served() < 0.92);
    }
    if v.instead.contains("had room") {
        let others = f64::from(20 - attack.servers) / 20.0;
        check("they had none", (1.0 - to_struck) * attack.load.fraction() < others);
    }
    let slowest = |runs: &[&Totals]| crate::merged(runs.iter().copied()).users.quantile(0.99).as_secs();
    found.extend(crate::misprinted(v, 3, &both[0], |runs| {
        vec![("within {} by fewest", slowest(runs)), ("{} of the users served", 100.0 * crate::merged(runs.iter().copied()).served())]
    }));
    found.extend(crate::misprinted(v, 3, &both[1], |runs| {
        vec![
            ("within {} where errors", slowest(runs)),
            ("the p99 was {}", slowest(runs)),
            ("a p99 of {}", slowest(runs)),
            ("was open for {}", attack.takes.as_secs()),
            ("with {} servers struck", attack.servers.into()),
            ("a load of {}", attack.load.0),
            ("{} other servers", f64::from(20 - attack.servers)),
        ]
    }));
    found
}
