//! One answer in one situation: the pooled runs, and this design's objectives by name.

use super::FOLDER;
use super::pair::Pair;
use super::policy::{Answer, OnError, OnMiss, Seen};
use super::rules::OneForAll;
use super::system::{Slice, System, SystemRun, Totals, ratio};
use crate::judged::{self, Runs, apart, objectives, pooled_by, share};
use crate::replay::Shown;
use judge::replay::Lab;
use judge::trial::Objective;
use judge::verdict::Verdict;
use judge::{Bound, Percent};
use sim::{Time, ms, secs};

/// What a policy says when it is asked apart from the runs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// Five queries are under way, one of them for this value, since 50 ms: does it ask once more?
    pub asks_again: bool,
    /// A thousand queries are under way, none for this value: does it ask all the same?
    pub no_limit: bool,
    /// The same for a user who has an old copy.
    pub no_limit_with_a_copy: bool,
    /// A thousand queries are under way, one of them for this value, since 50 ms: does it refuse the user who has an old copy?
    pub refuses_for_nothing: bool,
    /// The last query for this value left five seconds ago, without an answer: does it wait?
    pub waits_in_vain: bool,
    /// There is a copy, nobody has asked for a new one, and the database has nothing to do: does it answer with the copy?
    pub never_renews: bool,
    /// With how many queries under way it sends no more, where that is from one to a thousand.
    pub most: Option<u32>,
    /// After an error, with a copy that is not fresh any more.
    pub after_error: Option<OnError>,
}

/// What was measured.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// In the runs.
    pub totals: Totals,
    /// What the policy answered when it was asked apart from the runs.
    pub probes: Probes,
}

impl Evidence {
    /// Counts of the judged span.
    pub fn counts(&self) -> Slice {
        let (from, to) = self.situation.system.judged;
        self.totals.span(from, to)
    }

    /// Share of the users who were served.
    pub fn served(&self) -> Percent {
        Percent::of(ratio(self.counts().served, self.counts().requests))
    }

    /// Share of the users whose answer was too old.
    pub fn old(&self) -> Percent {
        Percent::of(ratio(self.counts().old, self.counts().requests))
    }

    /// Queries to the database for a hundred requests.
    pub fn queries(&self) -> f64 {
        100.0 * ratio(self.counts().queries, self.counts().requests)
    }

    /// Queries that the database was asked in a second, beside those that it can answer.
    pub fn overload(&self) -> f64 {
        let (from, to) = self.situation.system.judged;
        let runs = self.totals.runs.max(1) as f64;
        self.counts().queries as f64 / runs / (to - from).as_secs() / self.situation.system.capacity()
    }

    /// Time until 99 of 100 users are served again.
    pub fn back(&self) -> Time {
        let (from, to) = self.situation.system.judged;
        self.totals.well_after(from, to).unwrap_or(Time::MAX)
    }
}

/// Runs a system once a seed and pools what was measured.
pub fn pooled(system: &System, runs: u64, policy: &dyn Fn() -> Answer) -> Totals {
    judged::pooled(runs, |seed| {
        SystemRun::new(system, Box::new(policy()), seed).finish().totals()
    })
}

fn probes(answer: &dyn Fn() -> Answer) -> Probes {
    let on_miss = |queries, asked, has_copy| answer().on_miss(&Seen { queries, asked, has_copy });
    Probes {
        asks_again: on_miss(5, ms(50), false) == OnMiss::Fetch,
        no_limit: on_miss(1_000, Time::MAX, false) == OnMiss::Fetch,
        no_limit_with_a_copy: on_miss(1_000, Time::MAX, true) == OnMiss::Fetch,
        refuses_for_nothing: on_miss(1_000, ms(50), true) == OnMiss::Refuse,
        waits_in_vain: on_miss(5, secs(5), false) == OnMiss::Wait,
        never_renews: on_miss(0, Time::MAX, true) == OnMiss::Old,
        most: (0..=1_000)
            .find(|queries| on_miss(*queries, Time::MAX, false) != OnMiss::Fetch)
            .filter(|most| *most > 0),
        after_error: Some(answer().on_error(&Seen { queries: 5, asked: ms(50), has_copy: true })),
    }
}

pooled_by!(Measured.totals);

impl Runs for Measured {
    const FOLDER: &'static str = FOLDER;
    /// A limit that is a little too high goes well in most runs.
    const RUNS: [u64; 2] = [12, 48];
    type System = System;
    type Answer = Answer;

    fn of(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        Measured { totals: pooled_one(system, answer, seed), ..Measured::default() }
    }

    fn ask_apart(&mut self, _: &System, answer: &dyn Fn() -> Answer) {
        self.probes = probes(answer);
    }

    /// Beside it the database is asked once a value, without a limit.
    fn shown(situation: &Situation, answer: &dyn Fn() -> Answer, seed: u64) -> Shown {
        let system = &situation.system;
        let run = |policy| SystemRun::new(system, policy, seed);
        let sides = [
            ("your policy", run(Box::new(answer()))),
            ("ask once a value", run(Box::new(OneForAll::LEASE))),
        ];
        Pair::new(sides, system.clone()).finish().shown()
    }

    fn lab(e: &Evidence) -> Lab {
        let rule = match e.probes {
            Probes { asks_again: true, .. } => "each",
            Probes { no_limit: true, .. } => "one",
            _ => "limit",
        };
        let otherwise = "In place of your policy it runs the nearest built-in rule, which may end differently.";
        Lab { knobs: Some(format!("{} rule={rule}", e.situation.knobs)), otherwise: otherwise.into() }
    }

    fn did(e: &Evidence) -> String {
        let (c, runs) = (e.counts(), e.totals.runs.max(1));
        let mut did = format!(
            "{} of the users were served; of {} requests that the cache could not answer {} became queries",
            share(e.served()),
            c.missed / runs,
            c.queries / runs
        );
        if e.old().0 >= 0.1 {
            did += &format!(
                "; {} of the answers had been out of date for more than 10 s",
                share(e.old())
            );
        }
        if let Some(most) = e.probes.most {
            did += &format!("; your policy lets {most} queries be under way");
            if e.probes.refuses_for_nothing {
                did += ", and then it also refuses users whose value is on its way and who have an old copy";
            }
        }
        did
    }

    fn ask(e: &Evidence, unmet: &Objective) -> &'static str {
        let system = &e.situation.system;
        match e.probes.most {
            Some(_) if e.probes.refuses_for_nothing && *unmet == SERVED => {
                "which of the users whom you refuse would have cost the database nothing?"
            }
            Some(most) if most as usize <= system.slots && *unmet != QUERIES => {
                "how soon would the database have had room for a query that you held back, and how long do users wait?"
            }
            Some(most)
                if f64::from(most) > 0.7 * system.capacity() * system.patience.as_secs() && e.overload() > 0.9 =>
            {
                "how long does the last of the queries that you allow wait for its answer, and how long do users wait?"
            }
            _ => unmet.ask,
        }
    }

    /// A time without an end is no number to read out.
    fn reworded(mut verdict: Verdict) -> Verdict {
        let endless = format!("{NOT_BACK} until users were well again ");
        if let Some(run) = verdict.observed.strip_prefix(&endless) {
            verdict.observed = format!("users were not well again by the end of the run {run}");
        }
        verdict
    }
}

fn pooled_one(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Totals {
    SystemRun::new(system, Box::new(answer()), seed).finish().totals()
}

/// What stands for the time until users are well again where that time has no end.
const NOT_BACK: &str = "not by the end";

/// A time as a verdict prints it.
pub fn time(t: Time) -> String {
    match t {
        Time::MAX => NOT_BACK.into(),
        t if t >= secs(1) => format!("{:.0} s", t.as_secs()),
        t => format!("{:.0} ms", t.as_ms()),
    }
}

/// A share as a verdict prints it beside its limit.
fn share_beside(bound: &Bound<Percent>) -> impl Fn(Percent) -> String + Copy + use<> {
    apart(bound, share, 3)
}

objectives! {
    of Measured;

    /// Share of the users who had an answer within a second.
    users_served(Percent) SERVED: Failure "users served", of successes;
    is Evidence::served, |p| p.0, @share_beside, "of the users served";
    ask "what became of those whose value the cache did not have?";

    /// Time until 99 of 100 users are served again, in every five seconds.
    well_again(Time) WELL_AGAIN: Failure "time until users are well again";
    is Evidence::back, Time::as_secs, time, "until users were well again";
    ask "which queries does the database work on, and who still waits for their answers?";

    /// Share of the answers that had been out of date for more than ten seconds.
    old_answers(Percent) OLD: Performance "answers more than 10 s out of date";
    is Evidence::old, |p| p.0, @share_beside, "of the answers more than 10 s out of date";
    ask "who fetches a new copy, and when?";

    /// Queries to the database for a hundred requests.
    queries(f64) QUERIES: Cost "queries for 100 requests";
    is Evidence::queries, |x| x, |x| format!("{x:.1}"), "queries for 100 requests";
    ask "which of these queries could bring something that no other brought?";
}

#[cfg(test)]
mod tests {
    use super::super::{DESIGN, operate};
    use super::*;
    use crate::judged::checks::can_be_seen;

    #[test]
    fn every_situation_can_be_replayed_and_found_in_the_lab() {
        let answer = || -> Answer { Box::new(OneForAll::LEASE) };
        for (situation, shown) in can_be_seen(operate::situations(), DESIGN.lab, &answer) {
            let (from, to) = (situation.system.at, situation.system.end);
            let served = pooled_one(&situation.system, &answer, 3).served(from, to);
            let row = shown.table.rows.iter().find(|r| r[0] == "users served").unwrap();
            assert_eq!(row[1], figures::number(100.0 * served, 1, "%"));
        }
    }
}
