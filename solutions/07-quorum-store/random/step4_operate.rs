//! Rules at random: by clock, by history, by both or by neither, and mends of any age.
//!
//! What they are told is held against runs of their own, in which every question to the rule and its answer are written down.

use crate::random__step3_choose::step3_choose::disks;
use designs::quorum_store::system::{Baskets, Merged, Setup, StoreRun, Trouble, Work, Wrong};
use designs::quorum_store::{
    Answer, Keep, MergeClaim, MergeExpect, MergeLimit, MergeQuantity, Percent, Policy, Repair, Seen, Settings, Time,
    Version, ms, secs,
};
use judge::Verdict;
use sim::parts::Merge as _;
use std::cell::RefCell;
use std::rc::Rc;

/// What decides about two versions.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Merge {
    First,
    Second,
    Both,
    Later,
    Earlier,
    Fuller,
    History,
    HistoryThenLater,
    HistoryThenFirst,
    /// By history where the clocks lie more than a second apart, and both otherwise.
    HistoryOfOld,
    LaterOfOld,
}

/// A rule as it was drawn.
#[derive(Clone, Copy, Debug)]
struct Rule {
    merge: Merge,
    /// Mends what is older than the first and younger than the second, when at least so many copies lack it.
    from: Time,
    until: Time,
    lacking: u32,
}

fn by(second: bool) -> Keep {
    if second { Keep::Second } else { Keep::First }
}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        let (newer, older) = (first.has_seen(second), second.has_seen(first));
        let later = by(second.clock > first.clock);
        let apart = first.clock.max(second.clock) - first.clock.min(second.clock) > secs(1);
        let history = match (newer, older) {
            (true, _) => Some(Keep::First),
            (false, true) => Some(Keep::Second),
            _ => None,
        };
        match self.merge {
            Merge::First => Keep::First,
            Merge::Second => Keep::Second,
            Merge::Both => Keep::Both,
            Merge::Later => later,
            Merge::Earlier => by(first.clock > second.clock),
            Merge::Fuller => by(second.items() > first.items()),
            Merge::History => history.unwrap_or(Keep::Both),
            Merge::HistoryThenLater => history.unwrap_or(later),
            Merge::HistoryThenFirst => history.unwrap_or(Keep::First),
            Merge::HistoryOfOld => history.filter(|_| apart).unwrap_or(Keep::Both),
            Merge::LaterOfOld => if apart { later } else { history.unwrap_or(Keep::Both) },
        }
    }

    fn repair(&mut self, seen: &Seen) -> bool {
        seen.lacking >= self.lacking && (self.from..self.until).contains(&seen.age)
    }
}

fn drawn() -> Rule {
    let mut luck = crate::luck();
    let mut pick = |of: u64| luck.below(0, of) as usize;
    if crate::is_claimed() {
        // The claim's test: rules that somebody might have reasons for.
        let merge = [Merge::History, Merge::History, Merge::History, Merge::Both, Merge::HistoryThenLater][pick(5)];
        let from = ms([100, 200, 200, 1_000][pick(4)]);
        return Rule { merge, from, until: Time::MAX, lacking: 1 };
    }
    let all = [
        Merge::First,
        Merge::Second,
        Merge::Both,
        Merge::Later,
        Merge::Earlier,
        Merge::Fuller,
        Merge::HistoryThenLater,
        Merge::HistoryThenFirst,
        Merge::HistoryOfOld,
        Merge::LaterOfOld,
        Merge::History,
    ];
    let merge = all[pick(18).min(10)];
    let from = ms([0, 1, 20, 60, 100, 150, 200, 200, 300, 500, 1_000, 4_000, 12_000, 30_000][pick(14)]);
    let until = [secs(2), secs(10), Time::MAX, Time::MAX, Time::MAX, Time::MAX][pick(6)];
    Rule { merge, from, until, lacking: [2, 1, 1, 1, 1][pick(5)] }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

/// About what is so with a good rule, or not.
pub fn claim() -> MergeClaim {
    let mut luck = crate::luck();
    let mut pick = |of: u64| luck.below(0, of) as usize;
    let all = [MergeExpect::BackInCut, MergeExpect::RepairsInCut, MergeExpect::RepairsAway];
    let lows = [6.8, 4.5, 2.1];
    let (first, further) = (pick(3), 1 + pick(2));
    let expects = [first, (first + further) % 3].map(|which| {
        let low = lows[which] * [0.5, 1.5].get(pick(14)).copied().unwrap_or(1.0);
        all[which](Percent(low), Percent(1.9 * low))
    });
    let others = [MergeLimit::WriteDelay, MergeLimit::ReplyDelay, MergeLimit::Patience];
    let binding = others.get(pick(8)).copied().unwrap_or(MergeLimit::CutLength);
    let reverses_when = match pick(3) {
        0 => (MergeQuantity::RemovesPercent, 10.0 + 80.0 * luck.unit()),
        _ => (MergeQuantity::PriceOfOneBack, 6.0 + 6.0 * luck.unit()),
    };
    MergeClaim { binding, expects, reverses_when }
}

/// The situations anew, by the tests that judge them.
fn setup(test: &str) -> Setup {
    let settings = Settings { copies: 3, read: 2, write: 1, repair: Repair::AfterReads };
    let for_15_s = |what| vec![Trouble { what, from: secs(5), lasting: secs(15) }];
    let calm = Setup { settings, work: Work::Baskets(Baskets::default()), ..Setup::default() };
    match test {
        "does_no_needless_work_on_an_ordinary_day" => calm,
        "loses_hardly_anything_in_a_cut" => Setup { troubles: for_15_s(Wrong::Split), ..calm },
        "brings_copies_up_to_date_after_a_zone_was_away" => {
            Setup { troubles: for_15_s(Wrong::ZonesLost(1)), ..calm }
        }
        "bears_a_clock_that_is_behind" => Setup { clock_ahead: secs(5), ..calm },
        other => panic!("no situation for {other}"),
    }
}

/// What a rule was asked, and said.
#[derive(Default)]
struct Said {
    /// Of two versions of which neither has seen the other: is the later one kept?
    apart: Vec<bool>,
    /// Of two of which one has seen the other: are both kept?
    in_line: Vec<bool>,
    /// Is the first kept?
    first: Vec<bool>,
    /// Ages of what was mended.
    mended: Vec<Time>,
}

struct Watched(Answer, Rc<RefCell<Said>>);

impl Policy for Watched {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        let keep = self.0.merge(first, second);
        let mut said = self.1.borrow_mut();
        match first.has_seen(second) || second.has_seen(first) {
            true => said.in_line.push(keep == Keep::Both),
            false if first.clock == second.clock => {}
            false => said.apart.push(keep == by(second.clock > first.clock)),
        }
        said.first.push(keep == Keep::First);
        keep
    }

    fn repair(&mut self, seen: &Seen) -> bool {
        let mends = self.0.repair(seen);
        if mends {
            self.1.borrow_mut().mended.push(seen.age);
        }
        mends
    }
}

/// All of them, of at least one.
fn all(of: &[bool]) -> bool {
    !of.is_empty() && of.iter().all(|so| *so)
}

/// Runs of each pool beside a claim's: fewer than the judge's.
const POOL: u64 = 6;

fn pool(setup: &Setup, policy: &dyn Fn() -> Answer, pool: u64) -> Merged {
    let mut all = Merged::default();
    let seeds = 91_000 + 100 * pool..91_000 + 100 * pool + POOL;
    seeds.for_each(|seed| all.merge(&StoreRun::new(setup, policy, seed).finish().merged()));
    all
}

fn untrue_of_the_claim(v: &Verdict) -> Vec<String> {
    let claim = claim();
    let cut = setup("loses_hardly_anything_in_a_cut");
    let in_cut = |nth| pool(&cut, &answer, nth);
    let share = |part: u64, whole: u64| 100.0 * part as f64 / whole as f64;
    let back = |m: Merged| share(m.came_back, m.removes);
    let repairs = |m: Merged| share(m.mended, m.reads);
    let expected = |expect| match expect {
        MergeExpect::BackInCut(low, high) => ("items that came back in a cut", (low.0, high.0)),
        MergeExpect::RepairsInCut(low, high) => ("repairs in a cut", (low.0, high.0)),
        MergeExpect::RepairsAway(low, high) => ("repairs with a zone away", (low.0, high.0)),
    };
    let value = |expect, nth| match expect {
        MergeExpect::BackInCut(..) => back(in_cut(nth)),
        MergeExpect::RepairsInCut(..) => repairs(in_cut(nth)),
        MergeExpect::RepairsAway(..) => {
            repairs(pool(&setup("brings_copies_up_to_date_after_a_zone_was_away"), &answer, nth))
        }
    };
    let with = |change: &dyn Fn(&mut Baskets)| {
        let mut baskets = Baskets::default();
        change(&mut baskets);
        Setup { work: Work::Baskets(baskets), ..cut.clone() }
    };
    let mut shorter = cut.clone();
    shorter.troubles[0].lasting = ms(13_500);
    let relieved = [
        (MergeLimit::CutLength, shorter),
        (MergeLimit::WriteDelay, Setup { delays: disks([0.9, 1.0, 1.0, 1.0]), ..cut.clone() }),
        (MergeLimit::ReplyDelay, Setup { delays: disks([1.0, 1.0, 1.0, 0.9]), ..cut.clone() }),
        (MergeLimit::Patience, with(&|b| b.patience = ms(45))),
    ];
    let relief = |nth| {
        let before = back(in_cut(nth));
        let gain = |setup| 1.0 - back(pool(setup, &answer, nth)) / before;
        relieved.iter().map(|(limit, setup)| (format!("{limit:?}"), gain(setup))).collect()
    };
    let clock = || -> Answer {
        Box::new(Rule { merge: Merge::Later, from: Time::ZERO, until: Time::MAX, lacking: 1 })
    };
    // Are fewer items wrong in the end than by the clock?
    let reverses = |nth, times: f64| {
        let (quantity, value) = claim.reverses_when;
        let (setup, price) = match quantity {
            MergeQuantity::PriceOfOneBack => (cut.clone(), times * value),
            MergeQuantity::RemovesPercent => (with(&|b| b.removes = (times * value / 100.0).min(1.0)), 1.0),
        };
        let wrong = |policy| {
            let m = pool(&setup, policy, nth);
            m.lost as f64 + price * m.came_back as f64
        };
        wrong(&answer) < wrong(&clock)
    };
    crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", drawn()),
        expects: claim.expects.map(expected),
        value: &|which, nth| value(claim.expects[which], nth),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "your rule",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    })
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (drawn(), claim()), drawn)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        return untrue_of_the_claim(v);
    }
    let said = Rc::new(RefCell::new(Said::default()));
    let watched = || -> Answer { Box::new(Watched(answer(), Rc::clone(&said))) };
    let setup = setup(&v.test);
    let runs: Vec<Merged> = crate::seeds(12).map(|seed| StoreRun::new(&setup, &watched, seed).finish().merged()).collect();
    let mut found = crate::unlike(v, 8, &runs, |objective, runs| {
        let sum = |of: fn(&Merged) -> u64| runs.iter().map(|run| of(run)).sum::<u64>() as f64;
        100.0 * match objective {
            o if o.contains("items lost") => sum(|m| m.lost) / sum(|m| m.adds),
            o if o.contains("came back") => sum(|m| m.came_back) / sum(|m| m.removes),
            o if o.contains("copies behind") => sum(|m| m.behind) / sum(|m| m.copies),
            o if o.contains("repairs") => sum(|m| m.mended) / sum(|m| m.reads),
            other => panic!("no such objective: {other}"),
        }
    });
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let said = said.borrow();
    match v.belief.as_deref() {
        None => {}
        Some("the_clock_knows") => check("it does not go by the clock", all(&said.apart)),
        Some("any_copy_will_do") => check("it does not keep the first", all(&said.first)),
        Some("more_is_never_wrong") => {
            check("it seldom joins a version with its past", said.in_line.iter().filter(|b| **b).count() > 20);
        }
        Some("the_next_write_mends") => check("it mends", said.mended.is_empty()),
        Some("a_difference_is_a_fault") => {
            let young = said.mended.iter().filter(|age| **age < ms(60)).count();
            check("most of what it mended was old", 2 * young > said.mended.len());
        }
        Some(other) => check(&format!("no check for {other}"), false),
    }
    found.extend(crate::misprinted(v, 8, &runs, |runs| {
        let (m, share): (Merged, _) = (crate::merged(runs.iter().copied()), |part: u64, whole: u64| 100.0 * part as f64 / whole as f64);
        vec![
            ("{} of the items put in", share(m.lost, m.adds)),
            ("{} of the items were lost", share(m.lost, m.adds)),
            ("{} of those taken out", share(m.came_back, m.removes)),
            ("{} of the copies were", share(m.behind, m.copies)),
            ("{} versions were sent", share(m.mended, m.reads)),
        ]
    }));
    found
}
