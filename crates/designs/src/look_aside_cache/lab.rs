//! The lab: two rules for what the cache does not have, on the same requests, with empty nodes among the cache's.

use super::front::{ANSWERS, FRONT};
use super::pair::Pair;
use super::policy::{OnError, Policy};
use super::rules::{EachMiss, OneForAll};
use super::system::{System, SystemRun};
use crate::judged::typed;
use crate::lab::{ASSUMPTION, MapOf, Run, SETTING, knobs, lab, watched};
use sim::{Time, ms, secs, us};

const RULES: &[(f64, &str)] = &[(0.0, "each"), (1.0, "one"), (2.0, "limit"), (3.0, "delete")];

/// What a reader chooses from, and what the figures call them.
const RULE_NAMES: [&str; 4] = [
    "ask each time",
    "ask once a value",
    "ask once, within a limit",
    "ask each time, delete after an error",
];

const YES_NO: &[(f64, &str)] = &[(0.0, "no"), (1.0, "yes")];

knobs! {
    struct Knobs;
    rule: ("Rule", "", 0.0..=3.0 by 1.0, 1.0, SETTING, RULES, "What a web server does when the cache has no fresh copy. It asks the database; it asks only if nobody else has asked for the same value in the last 10 s, and waits otherwise; the same within a limit on all queries, and who comes then gets an error; or it asks each time, and removes the copy when it has had no answer.", "the rule is {}", &[]).called(&RULE_NAMES);
    emptied: ("Nodes emptied", "", 0.0..=20.0 by 1.0, 4.0, SETTING, &[], "At second 10 so many of the cache's nodes are replaced by empty ones.", "{} nodes are emptied", &[(0.0, "no node is emptied"), (1.0, "one node is emptied")]);
    against: ("Compared with", "", 0.0..=3.0 by 1.0, 2.0, SETTING, RULES, "The second rule, on the same requests.", "it is compared with {}", &[]).called(&RULE_NAMES);
    most: ("Queries under way at most", "", 1.0..=500.0 by 1.0, 50.0, SETTING, &[], "For “limit”: who would make one more gets an error at once.", "at most {} queries are under way", &[(1.0, "at most one query is under way")]);
    lifetime: ("A copy is fresh for", "s", 60.0..=3600.0 by 30.0, 600.0, SETTING, &[], "After that it has to be fetched again.", "a copy is fresh for {}", &[]);
    slots: ("Queries at once", "", 1.0..=200.0 by 1.0, 10.0, SETTING, &[], "How many queries the database works on at once; each takes a tenth of a second.", "the database works on {} queries at once", &[(1.0, "the database works on one query at once")]);
    changes: ("Popular values change", "per s", 0.0..=10.0 by 0.5, 0.0, SETTING, &[(0.0, "never")], "How often the ten values that are asked for most change, from second 10 on.", "popular values change {n} times a second", &[(0.0, "popular values never change")]);
    away: ("The database is away for", "s", 0.0..=60.0 by 1.0, 0.0, SETTING, &[(0.0, "not at all")], "From second 10 on it gives nothing but errors for so long.", "the database is away for {}", &[(0.0, "the database is never away")]);
    late: ("Late answers are stored", "", 0.0..=1.0 by 1.0, 0.0, ASSUMPTION, YES_NO, "Is an answer put into the cache though nobody waits for it any more?", "late answers are stored: {}", &[(0.0, "late answers are thrown away"), (1.0, "late answers are stored")]);
    patience: ("Everybody waits", "ms", 100.0..=10000.0 by 100.0, 1000.0, ASSUMPTION, &[], "How long a user, and a web server, waits for the database.", "everybody waits {}", &[]);
    rate: ("Requests", "per s", 100.0..=5000.0 by 100.0, 2000.0, ASSUMPTION, &[], "Requests that users make in a second.", "{n} requests come in a second", &[]);
    values: ("Values", "", 1000.0..=50000.0 by 1000.0, 20000.0, ASSUMPTION, &[], "How many there are. The second is asked for half as often as the first, the third a third as often, and so on.", "there are {} values", &[]);
    nodes: ("Cache nodes", "", 2.0..=100.0 by 1.0, 20.0, ASSUMPTION, &[], "The values are spread evenly over them.", "the cache has {} nodes", &[]);
    run_lasts: ("The run lasts", "s", 20.0..=300.0 by 10.0, 100.0, ASSUMPTION, &[], "Simulated time.", "the run lasts {}", &[]);
}

/// When something happens to the cache or the database.
pub(super) const AT: Time = secs(10);

/// The system that knob values stand for.
fn system(value: &Knobs) -> System {
    let end = secs(value.run_lasts as u64);
    System {
        rate: value.rate,
        values: value.values as u32,
        nodes: value.nodes as u32,
        emptied: value.emptied as u32,
        at: AT,
        lifetime: secs(value.lifetime as u64),
        slots: value.slots as usize,
        work: ms(100),
        network: us(500),
        patience: ms(value.patience as u64),
        late_stored: value.late == 1.0,
        changes: value.changes,
        away: secs(value.away as u64),
        judged: (AT, end),
        end,
    }
}

impl Default for System {
    fn default() -> Self {
        shown("emptied=0")
    }
}

/// The system that knobs as typed stand for.
pub(super) fn shown(knobs: &str) -> System {
    system(&Knobs::of(&typed(&LAB, knobs)))
}

fn rule(which: f64, value: &Knobs) -> Box<dyn Policy> {
    let one = OneForAll::LEASE;
    match which as u32 {
        0 => Box::new(EachMiss { after: OnError::GiveUp }),
        1 => Box::new(one),
        2 => Box::new(OneForAll { most: value.most as u32, ..one }),
        _ => Box::new(EachMiss { after: OnError::Delete }),
    }
}

lab!(
    "What the cache does not have",
    "Users ask for 20,000 values, some of them far more often than others. The web servers look into a cache of twenty nodes first, and ask the database for what it does not have. At second 10 some nodes are replaced by empty ones. Both rules meet the same requests.",
    MapOf { across: "emptied", down: "slots", result: "served_chosen" }
);

fn start(value: Knobs, seed: u64) -> Box<dyn Run> {
    let system = system(&value);
    let sides = [value.rule, value.against].map(|which| {
        (
            RULE_NAMES[which as usize],
            SystemRun::new(&system, rule(which, &value), seed),
        )
    });
    watched(
        Pair::new(sides, system),
        Pair::advance,
        Pair::share_done,
        Pair::view,
        Pair::watched,
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::checks;

    #[test]
    fn a_run_in_slices_equals_a_run_at_once() {
        checks::slices_equal_the_whole(&LAB, &[("run_lasts", "20")], 8_000);
    }

    #[test]
    fn extreme_knobs_still_draw() {
        checks::extreme_knobs_draw(&LAB, &[("run_lasts", "20")]);
    }
}
