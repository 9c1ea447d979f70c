//! A policy in one situation: the pooled runs, the objectives by name, and the verdict (step `operate`).

use super::FOLDER;
use super::chosen::share;
use super::policy::{Answer, Keep, Seen, Version};
use super::rules::{Merge, Rule};
use super::system::{Baskets, Merged, PolicyOf, Repair, Settings, Setup, StoreRun, Trouble, Work, Wrong};
use crate::judged::{self, Runs, objectives, pooled_by};
use crate::lab::{Drawn, Table, View, measured};
use crate::replay::Shown;
use figures::{About, Bars, number};
use judge::Percent;
use judge::replay::Lab;
use judge::trial::Unfit;
use sim::{Time, ms, secs};

/// Baskets at three fronts: 3 copies, R = 2, W = 1; a read goes on with one answer after 50 ms.
pub(super) fn baskets(troubles: Vec<Trouble>) -> Setup {
    let settings = Settings { repair: Repair::AfterReads, ..Settings::of(3, 2, 1) };
    Setup { settings, work: Work::Baskets(Baskets::default()), troubles, ..Setup::default() }
}

/// For how long a cut, or the absence of a zone, lasts.
pub(super) const CUT_LASTS: Time = secs(15);
const CUT_FROM: Time = secs(5);

/// The first zone cut off from the others.
pub(super) fn split(lasting: Time) -> Trouble {
    Trouble { what: Wrong::Split, from: CUT_FROM, lasting }
}

/// The copies of the first zone away, which come back with what they had.
pub(super) fn away() -> Trouble {
    Trouble { what: Wrong::ZonesLost(1), from: CUT_FROM, lasting: CUT_LASTS }
}

/// What a policy does when it is asked about plain cases.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Habits {
    /// Of two versions that know nothing of each other it keeps the one with the later clock, in either order.
    pub by_clock: bool,
    /// It joins a version with the one that it was made from.
    pub joins_with_its_own_past: bool,
    /// It keeps the first of two, even if the second was made from it.
    pub keeps_the_first: bool,
    /// Of these two versions it keeps both in one order, and one of them in the other.
    pub by_order: Option<&'static str>,
    /// It mends a difference 5 ms after a write.
    pub mends_young: bool,
    /// It mends something 20 s or 10 min after a write, at least when two or three copies lack it.
    pub mends_old: bool,
}

impl Habits {
    /// Asks a fresh policy.
    pub fn of(answer: &dyn Fn() -> Answer) -> Habits {
        let (past, later) = (Version::of(0b1, 0b1, secs(10)), Version::of(0b111, 0b110, secs(11)));
        let (one, two) = (
            Version::of(0b101, 0b101, secs(12)),
            Version::of(0b1001, 0b1001, secs(13)),
        );
        let keep = |a: &Version, b: &Version| answer().merge(a, b);
        let differs = |a: &Version, b: &Version| (keep(a, b) == Keep::Both) != (keep(b, a) == Keep::Both);
        let by_order = if differs(&past, &later) {
            Some("a version and its descendant")
        } else {
            differs(&one, &two).then_some("two concurrent versions")
        };
        let mends = |age, lacking| answer().repair(&Seen { lacking, copies: 3, age });
        Habits {
            by_clock: keep(&one, &two) == Keep::Second && keep(&two, &one) == Keep::First,
            joins_with_its_own_past: keep(&later, &past) == Keep::Both || keep(&past, &later) == Keep::Both,
            keeps_the_first: keep(&one, &two) == Keep::First
                && keep(&two, &one) == Keep::First
                && keep(&past, &later) == Keep::First,
            by_order,
            mends_young: mends(ms(5), 1),
            mends_old: [secs(20), secs(600)]
                .iter()
                .any(|age| (1..=3).any(|lacking| mends(*age, lacking))),
        }
    }
}

/// What was measured.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// In the runs.
    pub merged: Merged,
    /// What the policy does when it is asked.
    pub habits: Habits,
}

/// Runs a setup once a seed and pools what was measured.
pub fn pooled(setup: &Setup, runs: u64, policy: PolicyOf<'_>) -> Merged {
    let run = |seed| StoreRun::new(setup, policy, seed).finish().merged();
    judged::pooled(runs, run)
}

pooled_by!(Measured.merged);

impl Runs for Measured {
    const FOLDER: &'static str = FOLDER;
    const RUNS: [u64; 2] = [8, 256];
    type System = Setup;
    type Answer = Answer;

    fn of(setup: &Setup, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let merged = StoreRun::new(setup, &answer, seed).finish().merged();
        Measured { merged, ..Measured::default() }
    }

    fn ask_apart(&mut self, _: &Setup, answer: &dyn Fn() -> Answer) {
        self.habits = Habits::of(answer);
    }

    /// Beside it the later clock wins.
    fn shown(situation: &Situation, answer: &dyn Fn() -> Answer, seed: u64) -> Shown {
        let clock = || -> Answer { Box::new(Rule { merge: Merge::ByClock, repair_after: Time::ZERO }) };
        let names = ["your policy", "last write wins"];
        let run = |policy| StoreRun::new(&situation.system, policy, seed).finish().merged();
        crate::replay::shown(&view(names, &[run(answer), run(&clock)]), names, names)
    }

    fn lab(_: &Evidence) -> Lab {
        Lab { knobs: None, otherwise: "The lab does not simulate concurrent updates to baskets.".into() }
    }

    fn unfit(e: &Evidence) -> Option<Unfit> {
        e.habits.by_order.map(|two| Unfit {
            observed: format!("given {two}, your policy keeps the items of both in one argument order, but of only one in the other order"),
            wanted: "either version can be passed first, so a policy must keep the same items in both orders",
            ask: "what does your policy check about the first version, and does it check the same about the second?",
        })
    }

    fn did(e: &Evidence) -> String {
        let m = &e.merged;
        format!(
            "{} of added items were lost and {} of removed items were resurrected; {} of replicas were out of date at the end; there were {:.1} repairs per 100 reads",
            percent(m.lost()),
            percent(m.came_back()),
            percent(m.behind()),
            100.0 * m.repairs()
        )
    }
}

fn percent(part: f64) -> String {
    share(Percent::of(part))
}

objectives! {
    of Measured;

    /// The percentage of added items that are missing at the end, excluding items that someone removed.
    items_lost(Percent) LOST: Failure "items lost";
    is |e| Percent::of(e.merged.lost()), |p| p.0, share, "of added items were lost";
    ask "when your policy discards a version, could it contain updates that the other version has not seen?";

    /// The percentage of removed items that are present at the end.
    items_resurrected(Percent) BACK: Failure "items resurrected";
    is |e| Percent::of(e.merged.came_back()), |p| p.0, share, "of removed items were resurrected";
    ask "which version brought the item back, and was it older than the version without the item?";

    /// The percentage of replicas that differ from the most complete replica at the end.
    replicas_out_of_date(Percent) BEHIND: Failure "replicas out of date";
    is |e| Percent::of(e.merged.behind()), |p| p.0, share, "of replicas were out of date at the end";
    ask "if a basket is never updated again, what brings its replicas up to date?";

    /// The number of repairs, as a percentage of the number of reads.
    repairs_per_read(Percent) REPAIRS: Cost "repairs";
    is |e| Percent::of(e.merged.repairs()), |p| p.0, share, "repair rate (repairs per 100 reads)";
    ask "what was already in flight to these replicas when you repaired them?";
}

fn view(names: [&'static str; 2], both: &[Merged; 2]) -> View {
    let mut facts = Vec::new();
    for (side, m) in both.iter().enumerate() {
        let name = names[side];
        measured! { facts, side, side, name;
            Cost "repairs" "Repair rate" => 100.0 * m.repairs(), "%", 2;
            Failure "lost" "Items lost" => 100.0 * m.lost(), "%", 2;
            Failure "back" "Items resurrected" => 100.0 * m.came_back(), "%", 2;
            Failure "behind" "Replicas out of date" => 100.0 * m.behind(), "%", 2;
        }
    }
    let shares = |m: &Merged| [m.lost(), m.came_back(), m.repairs()].map(percent);
    let [yours, other] = names;
    let [[lost, back, repairs], [lost_there, back_there, repairs_there]] = both.each_ref().map(shares);
    let summary = format!(
        "With {yours}, {lost} of added items were lost, {back} of removed items were resurrected, and the repair rate was {repairs} of reads. With {other}, {lost_there} were lost, {back_there} were resurrected, and the repair rate was {repairs_there}."
    );
    let bars = |id: &str, title: &str, of: fn(&Merged) -> f64| {
        let bars = Bars::new(About::new(id, title, summary.clone()), "%");
        bars.bar(yours, 100.0 * of(&both[0])).bar(other, 100.0 * of(&both[1]))
    };
    let lost = bars("replay-07-lost", "Items lost", Merged::lost);
    let back = bars("replay-07-back", "Items resurrected", Merged::came_back);
    let count = |n: u64| number(n as f64, 0, "");
    let row = |what: &str, of: fn(&Merged) -> u64| vec![what.to_owned(), count(of(&both[0])), count(of(&both[1]))];
    View {
        charts: vec![
            Drawn::new("lost", "Added items that are missing at the end.", lost),
            Drawn::new("back", "Removed items that are present at the end.", back),
        ],
        facts,
        table: Table {
            caption: "Operations and their outcomes".into(),
            head: vec![String::new(), yours.into(), other.into()],
            rows: vec![
                row("updates attempted", |m| m.changes),
                row("successful updates", |m| m.answered),
                row("items added and never removed", |m| m.adds),
                row("of these, lost", |m| m.lost),
                row("items removed", |m| m.removes),
                row("of these, resurrected", |m| m.came_back),
                row("reads", |m| m.reads),
                row("repairs sent", |m| m.mended),
                row("replicas out of date at the end", |m| m.behind),
            ],
        },
        summary,
    }
}

#[cfg(test)]
mod tests {
    use super::super::{DESIGN, operate};
    use super::*;
    use crate::judged::checks::can_be_seen;

    #[test]
    fn every_situation_can_be_replayed() {
        let rule = || -> Answer { Box::new(Rule { merge: Merge::ByHistory, repair_after: ms(200) }) };
        can_be_seen(operate::situations(), DESIGN.lab, &rule);
    }

    #[test]
    fn a_rule_is_known_by_its_answers() {
        let habits = |merge, repair_after| Habits::of(&|| Box::new(Rule { merge, repair_after }));
        let clock = habits(Merge::ByClock, Time::ZERO);
        assert!(clock.by_clock && clock.mends_young && clock.mends_old && !clock.joins_with_its_own_past);
        let all = habits(Merge::All, Time::MAX);
        assert!(all.joins_with_its_own_past && !all.mends_old && !all.by_clock);
        let history = habits(Merge::ByHistory, ms(200));
        assert_eq!(history, Habits { mends_old: true, ..Habits::default() });
    }
}
