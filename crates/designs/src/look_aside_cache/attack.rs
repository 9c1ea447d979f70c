//! Step `attack`: a cache that stands up again after a fault, until somebody has turned a harmless knob.

use super::FOLDER;
use super::lab::shown;
use super::pair::Pair;
use super::rules::OneForAll;
use super::system::{System, SystemRun, Totals};
use crate::judged::{Struck, attack, explain, pooled, reasons, share, within};
use crate::replay;
use judge::Percent;
use judge::replay::Lab;
use judge::verdict::Verdict;
use sim::{Time, secs};

/// A load, how long copies are fresh, and a fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// Requests a second: 500 to 2,000.
    pub requests_per_second: f64,
    /// How long a copy is fresh: a minute to an hour.
    pub lifetime: Time,
    /// Nodes that are emptied, of 20: at most three.
    pub emptied: u32,
}

/// Runs that are pooled.
const RUNS: u64 = 3;
/// Users are judged from this long after the nodes were emptied, for [`FOR`].
const LATER: Time = secs(30);
const FOR: Time = secs(20);
/// A system is up when it serves this share of its users, and down when it does not serve this one.
const UP: Percent = Percent(99.0);
const DOWN: Percent = Percent(95.0);

/// What happened later: without a limit on queries, and with one.
type Shown = Struck<Attack, Later>;

#[derive(Clone, Copy)]
struct Later {
    served: Percent,
    /// Queries, as a share of those that the database can answer.
    asked: Percent,
    /// In so many of the runs it was not up.
    down: u64,
}

attack! {
    /// Runs the attack against two rules: one query a value, and the same with at most 50 queries under way.
    strike(RUNS);
    /// Passes when only the rule without a limit stays down, and only when nodes are emptied.
    only_the_rule_without_a_limit_stays_down;
}

/// What the attack does to both.
fn show(attack: Attack) -> Shown {
    Struck::by(attack, &Attack { emptied: 0, ..attack }, run)
}

fn bounds(attack: &Attack) -> Result<(), String> {
    let Attack { requests_per_second, lifetime, emptied } = *attack;
    within(
        "requests_per_second",
        requests_per_second,
        500.0..=2_000.0,
        "it is 500 to 2000",
    )?;
    within(
        "lifetime",
        lifetime,
        secs(60)..=secs(3_600),
        "it is a minute to an hour",
    )?;
    within("emptied", emptied, 0..=3, "it is at most 3")
}

fn struck(attack: &Attack) -> System {
    let Attack { requests_per_second: rate, lifetime, emptied } = *attack;
    let system = shown("");
    System { rate, lifetime, emptied, end: system.at + LATER + FOR, ..system }
}

/// Both rules, with what they are called in a drawing.
const RULES: [(&str, OneForAll); 2] = [
    ("no limit", OneForAll::LEASE),
    ("at most 50 queries", OneForAll { most: 50, ..OneForAll::LEASE }),
];

fn run(attack: &Attack) -> [Later; 2] {
    let system = struck(attack);
    RULES.map(|(_, rule)| {
        let served = |totals: &Totals| Percent::of(totals.served(system.at + LATER, system.end));
        let mut down = 0;
        let totals = pooled(RUNS, |seed| {
            let run = SystemRun::new(&system, Box::new(rule), seed).finish().totals();
            down += u64::from(served(&run) < UP);
            run
        });
        let queries = totals.span(system.at + LATER, system.end).queries as f64 / RUNS as f64;
        Later {
            served: served(&totals),
            down,
            asked: Percent::of(queries / FOR.as_secs() / system.capacity()),
        }
    })
}

/// Both rules in one run under the attack.
fn draw(attack: &Attack, seed: u64) -> replay::Shown {
    let system = struck(attack);
    let sides = RULES.map(|(name, rule)| (name, SystemRun::new(&system, Box::new(rule), seed)));
    Pair::new(sides, system).finish().shown()
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        if !shown.quiet.iter().all(|later| later.served >= UP) {
            let [free, limited] = shown.quiet.map(|later| share(later.served));
            let observed = format!(
                "even without an emptied node {free} of the users are served without a limit, and {limited} with one (needed: {UP} of both)"
            );
            return self
                .0
                .no_result(observed, "how many queries a second does an ordinary day bring?");
        }
        let [free, limited] = shown.struck.map(|later| later.served);
        if free < DOWN && limited >= UP {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = format!(
            "half a minute later {} of the users are served without a limit (needed: less than {DOWN}), and {} with one (needed: {UP})",
            share(free),
            share(limited)
        );
        explain(v, shown, REASONS)
    }
}

reasons! {
    /// Why the attack does not tell the two rules apart.
    REASONS(s: Shown);

    _ when s.attack.emptied == 0;
    instead "no node was emptied";
    ask "what would put the system to the test?";

    _ when s.struck[1].served < UP;
    instead "the rule with a limit did not stand up again either";
    ask "what is left of the database's time for the values that are missing?";

    _ when (1..RUNS).contains(&s.struck[0].down);
    instead "without a limit the cache was up again in {} of {RUNS} runs: under this attack luck decides", RUNS - s.struck[0].down;
    ask "what would leave the database still less time for the values that are missing?";

    _ when s.struck[0].served < UP;
    instead "without a limit the database was still asked for {} of what it can answer, but too few users failed for it", share(s.struck[0].asked);
    ask "which share of the users needs what the empty nodes had?";

    longer_is_harder when s.attack.lifetime >= secs(900);
    assumes "the longer copies are kept, the harder it is to get them all back";
    instead "copies that are fresh for {:.0} s are rarely fetched anew, and that left the database all the more room", s.attack.lifetime.as_secs();
    ask "what does the database do all day, when no node is empty?";

    _ when true;
    instead "without an emptied node the database is asked for {} of what it can answer; the rest was enough to fetch most of what the empty nodes lacked",
        share(s.quiet[0].asked);
    ask "who else uses the database's time, and what decides how much of it?";
}

/// How the lab shows an attack.
fn lab(attack: &Attack) -> Lab {
    let Attack { requests_per_second, lifetime, emptied } = attack;
    let knobs = format!(
        "rate={requests_per_second:.0} lifetime={:.0} emptied={emptied} run_lasts=60",
        lifetime.as_secs()
    );
    Lab { knobs: Some(knobs), otherwise: String::new() }
}
