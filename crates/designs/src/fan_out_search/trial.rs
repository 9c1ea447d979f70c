//! One answer in one situation: the pooled runs, and this design's objectives by name.

use super::FOLDER;
use super::lab::LAB;
use super::pair::{ALLOWED, Names, Pair, Reported, WAIT};
use super::policy::{Action, Policy, Seen};
use super::rules::{Hedge, NeverHedge, Settings};
use super::system::{Cell, CellRun, Totals};
use crate::judged::{self, Chosen, Runs, objectives, pooled_by};
use crate::judged::{part, share};
use crate::lab::Typed;
use crate::replay::{Shown, sentence};
use judge::Percent;
use judge::replay::Lab;
use judge::trial::{Objective, Unfit};
use sim::{Time, ms};

/// A cell in which an answer is tried. The queries of its last phase are judged.
#[derive(Clone, Debug)]
pub struct Tried {
    /// The cell and its faults.
    pub cell: Cell,
    /// In step `choose`: what was chosen.
    pub chosen: Option<Chosen<Settings>>,
}

/// How long a page waits for suggestions: what the root sends later is not looked at.
pub(super) const PATIENCE: Time = ms(26);

/// A policy; and in step `choose` the settings that it stands for.
pub type Given = (Box<dyn Policy>, Option<Chosen<Settings>>);

/// What was measured.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// One entry a phase.
    pub phases: Vec<Totals>,
    /// What the policy answered when it was asked apart from the runs.
    pub asked: Asked,
}

/// What a policy says about a request that is half a second late.
#[derive(Clone, Copy, Debug, Default)]
pub struct Asked {
    /// Asked for the first time, does it send a second one?
    pub hedges: bool,
    /// Asked as the request leaves and again then: does it still want to be asked again?
    pub asks_on: bool,
    /// The same with this leaf alone out, with five, and with all: does it send a second one?
    pub with_out: [bool; 3],
    /// Second requests for a hundred first ones of the last second from which on it sends no more; `None` when it never stops. Above 100
    /// the limit is never reached.
    pub stops_at: Option<f64>,
    /// The second requests of the last second from which on it sends no more, where their number is the same at any load.
    pub stops_at_number: Option<u32>,
    /// Does it send no more after some of them, though none is in the last second? Then it counts by itself.
    pub counts: bool,
    /// At its limit, does it want to be asked no more?
    pub waits_at_limit: bool,
}

impl Asked {
    /// Asks at the cell's own load: a limit may differ from load to load.
    fn of(cell: &Cell, answer: &dyn Fn() -> Given) -> Asked {
        let leaves = cell.leaves;
        let seen_at = |requests, waited, still_waiting, hedges| Seen {
            waited,
            leaves,
            still_waiting,
            requests_last_second: requests,
            hedges_last_second: hedges,
        };
        let late_at = |requests, still_waiting, hedges| {
            let mut policy = answer().0;
            match policy.decide(&seen_at(requests, Time::ZERO, leaves, hedges)) {
                Action::AskAgain(_) => policy.decide(&seen_at(requests, ms(500), still_waiting, hedges)),
                at_once => at_once,
            }
        };
        let usual = (cell.rate * f64::from(leaves)) as u32;
        let seen = |waited, still_waiting, hedges| seen_at(usual, waited, still_waiting, hedges);
        let late = |still_waiting, hedges| late_at(usual, still_waiting, hedges);
        let hedges = |still_waiting, hedges| late(still_waiting, hedges) == Action::Hedge;
        // By tenths of a percent up to all requests, then by whole requests for each, and at last one by one.
        let stops = |requests: u32| {
            let steps = (0..=1_000).map(|n| n * requests / 1_000);
            let all: Vec<u32> = steps.chain((2..=200).map(|n| n * requests)).collect();
            let sends = |hedges: &u32| late_at(requests, 1, *hedges) == Action::Hedge;
            let first = all.iter().position(|n| !sends(n))?;
            let before = first.checked_sub(1).map_or(0, |i| all[i]);
            (before..=all[first]).find(|n| !sends(n))
        };
        let stop = stops(usual);
        Asked {
            hedges: answer().0.decide(&seen(ms(500), 1, 0)) == Action::Hedge,
            asks_on: matches!(late(1, 0), Action::AskAgain(_)),
            with_out: [1, 5.min(leaves), leaves].map(|out| hedges(out, 0)),
            stops_at: stop.map(|n| 100.0 * f64::from(n) / f64::from(usual)),
            stops_at_number: stop.filter(|n| *n > 0 && stops(usual / 2) == Some(*n)),
            waits_at_limit: stop.is_some_and(|n| late(1, n) == Action::Wait),
            counts: {
                let mut policy = answer().0;
                (0..1_000).for_each(|_| _ = policy.decide(&seen(Time::ZERO, leaves, 0)));
                let sent = (0..1_000).filter(|_| policy.decide(&seen(ms(500), 1, 0)) == Action::Hedge);
                (1..1_000).contains(&sent.count())
            },
        }
    }
}

impl Evidence {
    /// The cell of the situation.
    pub fn cell(&self) -> &Cell {
        &self.situation.system.cell
    }

    /// What was measured in the judged phase.
    pub fn judged(&self) -> &Totals {
        &self.phases[self.phases.len() - 1]
    }

    /// What was measured before the judged phase, without the first half-second in which the cell fills.
    pub fn before(&self) -> Totals {
        let mut sum = Totals::default();
        self.phases[1..self.phases.len() - 1]
            .iter()
            .for_each(|phase| sum.merge(phase));
        sum
    }

    /// Second requests for a hundred first ones that the answer allows itself, where it has such a limit.
    pub fn own_limit(&self) -> Option<f64> {
        let limit = match &self.situation.system.chosen {
            // What was asked apart is the policy's limit only where the runs kept to it.
            None => self
                .asked
                .stops_at
                .filter(|limit| 100.0 * self.judged().extra() <= 1.1 * limit + 0.1),
            Some(Chosen { settings: Settings { hedge: Hedge::After { budget, .. }, .. }, .. }) => Some(budget.0),
            Some(_) => None,
        };
        limit.filter(|limit| *limit > 0.0 && (*limit < 100.0 || self.situation.system.chosen.is_none()))
    }

    /// Was that limit used up, or nearly?
    pub fn used_up(&self) -> bool {
        self.own_limit()
            .is_some_and(|limit| 100.0 * self.judged().extra() >= 0.85 * limit)
    }

    /// Time within which this share of the users had their answer, in words.
    pub fn within(&self, share: f64) -> String {
        time(self.judged().users.quantile(share))
    }
}

/// Runs a cell so many times and pools what was measured, phase by phase.
pub fn pooled(runs: u64, cell: &Cell, mut policy: impl FnMut() -> Box<dyn Policy>) -> Vec<Totals> {
    let run = |seed| CellRun::new(cell, policy(), seed).finish().totals();
    judged::pooled(runs, run)
}

pooled_by!(Measured.phases);

impl Runs for Measured {
    const FOLDER: &'static str = FOLDER;
    const RUNS: [u64; 2] = [5, 20];
    type System = Tried;
    type Answer = Given;

    /// Nobody waits longer than the cell's own deadline.
    fn with(mut tried: Tried, answer: &dyn Fn() -> Given) -> Tried {
        tried.chosen = answer().1;
        if let Some(chosen) = &tried.chosen {
            tried.cell.deadline = chosen.settings.deadline.clamp(ms(1), tried.cell.deadline);
        }
        tried
    }

    fn of(tried: &Tried, answer: &dyn Fn() -> Given, seed: u64) -> Measured {
        let phases = CellRun::new(&tried.cell, answer().0, seed).finish().totals();
        Measured { phases, ..Measured::default() }
    }

    fn ask_apart(&mut self, tried: &Tried, answer: &dyn Fn() -> Given) {
        self.asked = Asked::of(&tried.cell, answer);
    }

    fn unfit(e: &Evidence) -> Option<Unfit> {
        let Hedge::After { budget, .. } = e.situation.system.chosen?.settings.hedge else {
            return None;
        };
        let observed = format!("a hedge budget of {}%", budget.0);
        let wanted = "the budget must be at least 0%";
        (budget.0 < 0.0 || budget.0.is_nan()).then_some(Unfit {
            observed,
            wanted,
            ask: "what percentage of the original requests may be hedged?",
        })
    }

    fn ask(e: &Evidence, unmet: &Objective) -> &'static str {
        let beyond = e.own_limit().is_some_and(|limit| limit > ALLOWED);
        let (sent, by_itself) = (100.0 * e.judged().extra(), e.asked.counts);
        match () {
            () if *unmet == EXTRA_REQUESTS && by_itself => {
                "does your own counter count original requests, or every call to your policy? Over what period does it count?"
            }
            () if *unmet == USERS_P99
                && sent > 0.0
                && 4.0 * sent < ALLOWED
                && e.judged().hedge_waits.quantile(0.5) < ms(30) =>
            {
                "what percentage of requests did you hedge, and what percentage are you allowed to hedge?"
            }
            () if e.asked.stops_at_number.is_some() && e.used_up() => {
                "how many requests does the root send per second, and how many of them are you allowed to hedge?"
            }
            () if *unmet == EXTRA_REQUESTS && e.own_limit() == Some(100.0) => {
                "which two numbers does your budget check compare, and what happens to a fraction in integer division?"
            }
            () if *unmet == EXTRA_REQUESTS && beyond => {
                "how does your hedge budget compare with the limit on extra requests?"
            }
            () if *unmet == EXTRA_REQUESTS && e.cell().storm.is_some() && e.asked.stops_at.is_none() => {
                "when every leaf is slower, how many requests exceed your hedge delay, and what stops you from hedging them all?"
            }
            () if *unmet == USERS_P99 && e.used_up() => {
                "which requests used up your budget, and how much was left for the slowest requests?"
            }
            () => unmet.ask,
        }
    }

    /// Beside it every leaf is waited for.
    fn shown(situation: &Situation, answer: &dyn Fn() -> Given, seed: u64) -> Shown {
        let cell = &situation.system.cell;
        let reported = Reported {
            phase: cell.phases.len() - 1,
            when: sentence(situation.words),
            caption: format!("Queries that arrived during the measured period, {}", situation.words),
        };
        let (policy, chosen) = answer();
        let (label, subject) = match chosen {
            Some(_) => ("your settings", "Your settings"),
            None => ("your policy", "Your policy"),
        };
        let yours = Names { key: "yours", legend: "yours", column: label, label, subject };
        let sides: [(Names, Box<dyn Policy>); 2] = [(WAIT, Box::new(NeverHedge)), (yours, policy)];
        Pair::new(sides, cell.clone(), reported, seed).finish().shown()
    }

    fn lab(e: &Evidence) -> Lab {
        let knobs = e.situation.knobs;
        let Some(Chosen { settings, .. }) = &e.situation.system.chosen else {
            let otherwise = match e.situation.name {
                "after" => {
                    "The lab runs a built-in policy instead of yours: hedging after 18 ms, with no limit. It also reports on the storm itself, not on the period after it."
                }
                _ => "The lab runs a built-in policy instead of yours: hedging after 18 ms, with no limit.",
            };
            return Lab { knobs: Some(knobs.into()), otherwise: otherwise.into() };
        };
        let lab = typed(&Settings { deadline: e.cell().deadline, ..*settings }).lab("");
        let knobs = lab
            .knobs
            .map(|chosen| format!("{chosen} {knobs}").trim_end().to_owned());
        Lab { knobs, otherwise: lab.otherwise.trim_start().into() }
    }

    fn did(e: &Evidence) -> String {
        let t = e.judged();
        let half = match t.hedges {
            0 => String::new(),
            _ => format!(" (median hedge delay {})", time(t.hedge_waits.quantile(0.5))),
        };
        let mut did = format!(
            "the root hedged {:.1}% of leaf requests{half}. Median query latency was {}, p99 was {}, and {} of responses were complete",
            t.extra() * 100.0,
            e.within(0.5),
            e.within(0.99),
            part(t.complete_share()),
        );
        if let Some(limit) = e.own_limit().filter(|limit| *limit > ALLOWED || e.used_up()) {
            did += &match e.asked.stops_at_number {
                Some(number) => {
                    format!(". Your budget for hedged requests is a fixed {number} per second, regardless of load")
                }
                None => format!(". Your budget is {}% of original requests", figure(limit)),
            };
            if e.asked.waits_at_limit && e.used_up() && e.situation.system.chosen.is_none() {
                did += ". A request that finds the budget used up is never hedged, because Wait is final";
            }
        }
        // Of settings the deadline decides whether they get to it.
        if t.hedges == 0 && e.situation.system.chosen.is_none() {
            if e.asked.asks_on {
                did += ". Your policy kept returning AskAgain, but it is called at most 50 times per request, at least 1 ms apart";
            } else if e.asked.hedges {
                did += ". Your policy would hedge a late request, but it was never called late enough: Wait is final, and there are at most 50 calls per request";
            }
        }
        did
    }
}

/// The lab's knobs that show settings.
pub(super) fn typed(settings: &Settings) -> Typed {
    let typed = Typed::of(&LAB).and("deadline", settings.deadline.as_ms());
    match settings.hedge {
        Hedge::Never => typed,
        Hedge::After { delay, budget } => typed
            .and("hedge_after", delay.as_ms())
            .and("hedge_budget", budget.0.clamp(0.0, 100.0)),
    }
}

/// Second requests for a hundred first ones, with no more digits than it takes.
pub fn figure(limit: f64) -> String {
    let text = format!("{limit:.2}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// A time as a verdict prints it: in milliseconds.
pub fn time(t: Time) -> String {
    let digits = usize::from(t < ms(100));
    format!("{:.digits$} ms", t.as_ms())
}

objectives! {
    of Measured;

    /// Hedged requests, as a percentage of original requests.
    extra_requests(Percent) EXTRA_REQUESTS: Cost "extra requests";
    is |e| Percent::of(e.judged().extra()), |p| p.0, share, "extra requests";
    ask "which of your hedged requests made a query faster, and which were wasted?";

    /// The time within which 99% of queries get a response, whether complete or partial.
    p99_latency(Time) USERS_P99: Performance "p99 latency";
    is |e| e.judged().users.quantile(0.99), Time::as_ms, time, "p99 latency";
    ask "what are the slowest 1% of queries waiting for, and what could shorten that wait?";

    /// The percentage of responses that include results from every shard.
    complete_responses(Percent) COMPLETE_ANSWERS: Failure "complete responses", of successes;
    is |e| Percent::of(e.judged().complete_share()), |p| p.0, share, "of responses were complete";
    ask "which results were still missing when the root had to respond, and how could they have arrived in time?";
}

#[cfg(test)]
mod tests {
    use super::super::rules::HedgeAfter;
    use super::super::{DESIGN, choose, operate};
    use super::*;
    use crate::judged::checks::can_be_seen;
    use judge::percent;

    fn hedge() -> Box<dyn Policy> {
        Box::new(HedgeAfter { after: ms(18), budget: percent(6) })
    }

    #[test]
    fn every_situation_can_be_replayed_and_found_in_the_lab() {
        let operated = can_be_seen(operate::situations(), DESIGN.lab, &|| (hedge(), None));
        let hedge = Hedge::After { delay: ms(18), budget: Percent(7.4) };
        let settings = || choose::given(Settings { hedge, deadline: ms(555) }, false);
        let chosen = can_be_seen(choose::situations(), DESIGN.lab, &settings);
        for (situation, shown) in operated.into_iter().chain(chosen) {
            let summary = shown.summary;
            assert!(summary.starts_with(&sentence(situation.words)), "{summary}");
        }
    }

    #[test]
    fn a_limit_is_asked_for_at_the_load_that_is_judged() {
        struct ByLoad;
        impl Policy for ByLoad {
            fn decide(&mut self, seen: &Seen) -> Action {
                let allowed = if seen.requests_last_second < 15_000 { 9 } else { 5 };
                match seen.waited {
                    Time::ZERO => Action::AskAgain(ms(20)),
                    _ if 100 * seen.hedges_last_second < allowed * seen.requests_last_second => Action::Hedge,
                    _ => Action::Wait,
                }
            }
        }
        let asked = |rate| Asked::of(&Cell { rate, ..Cell::default() }, &|| (Box::new(ByLoad), None));
        assert_eq!([100.0, 200.0].map(|rate| asked(rate).stops_at), [Some(9.0), Some(5.0)]);
        assert!(asked(200.0).waits_at_limit);
    }

    #[test]
    fn what_is_shown_is_what_one_run_gives() {
        let situation = operate::every_leaf_slow().situation;
        let run = CellRun::new(&situation.system.cell, hedge(), 3).finish();
        let complete = run.totals()[2].complete_share() * 100.0;
        let shown = Measured::shown(&situation, &|| (hedge(), None), 3);
        let row = shown.table.rows.iter().find(|r| r[0] == "complete responses").unwrap();
        assert_eq!(row[2], figures::number(complete, 1, "%"));
        assert_ne!(row[1], row[2]);
    }
}
