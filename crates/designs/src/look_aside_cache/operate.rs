//! Step `operate`: the situations in which a learner's policy is tried, and the reasons for it.

use super::FOLDER;
use super::beliefs;
use super::lab::shown;
use super::policy::Answer;
use super::rules::OneForAll;
use super::system::{System, Totals};
use super::trial::{Measured, Situation, pooled};
use crate::claimed::{self, Quantities, expects, limits, quantities};
use crate::judged::{Ready, situations};
use judge::Percent;
use judge::claim::{self, Judged, Miss, Preference};
use judge::verdict::Place;
use sim::{Time, secs};
use std::panic::Location;

/// A situation in which a policy is tried.
pub type Scenario = Ready<Answer, Measured>;

/// What the lab's knobs show.
fn scenario(name: &'static str, words: &'static str, knobs: &'static str) -> Scenario {
    let situation = Situation { name, words, knobs, system: shown(knobs) };
    Ready { situation, beliefs: beliefs::OPERATE, part: |policy| policy }
}

situations! {
    of Scenario;

    /// Nothing is wrong: the cache has no fresh copy for one or two requests in a hundred.
    an_ordinary_day = scenario("ordinary", "on an ordinary day", "emptied=0 run_lasts=40");

    /// The ten values that are asked for most change twice a second.
    popular_values_change = scenario("changes", "while popular values changed", "emptied=0 changes=2 run_lasts=40");

    /// Four of the cache's twenty nodes are replaced by empty ones.
    four_nodes_are_emptied = scenario("emptied", "after four nodes were emptied", "emptied=4 run_lasts=60");

    /// The database gives nothing but errors for 20 s.
    the_database_is_away = scenario("away", "with the database away for 20 s", "emptied=0 away=20 run_lasts=60");
}

limits! {
    /// What can limit the design.
    Limit of System;
    /// Queries that the database works on at once.
    Slots: |s| s.slots += s.slots.div_ceil(10);
    /// How long a copy is fresh.
    Lifetime: |s| s.lifetime = s.lifetime * 11 / 10;
    /// How long users wait.
    Patience: |s| s.patience = s.patience * 11 / 10;
    /// The network's delay.
    Network: |s| s.network = s.network * 9 / 10;
}

expects! {
    /// An objective with the interval in which you expect it: from low to high at most a factor of two, or ten points for a share of users.
    Expect in Situation, of (Totals, System);
    /// Queries a second that reach the database on an ordinary day.
    Queries(f64): "queries a second on an ordinary day", Factor, an_ordinary_day().situation,
        |(t, s)| t.span(s.at, s.end).queries as f64 / t.runs.max(1) as f64 / (s.end - s.at).as_secs();
    /// Time within which 99 of 100 users have their answer on an ordinary day.
    UsersP99(Time): "users' p99 on an ordinary day", Factor, an_ordinary_day().situation, |(t, _)| t.users.quantile(0.99),
        ask "of a hundred requests, how many find no fresh copy, and how long does the slowest in a hundred wait then?";
    /// Share of the users who are served in the 50 s after all twenty nodes were emptied.
    ServedFromNothing(Percent): "users served after all nodes were emptied", Points, all_nodes_are_emptied(),
        |(t, s)| Percent::of(t.served(s.at, s.end));
}

quantities! {
    /// A quantity that could change your mind.
    Quantity of System;
    /// Nodes that are emptied, of 20.
    EmptiedNodes: "emptied={} run_lasts=60", |s, n| s.emptied = n.clamp(0.0, 20.0).round() as u32;
    /// Queries that the database works on at once, when four nodes are emptied.
    DatabaseSlots: "slots={} run_lasts=60", |s, n| s.slots = n.clamp(1.0, 1_000.0).round() as usize;
}

/// The reasons behind an answer.
///
/// `binding`: the limit that would help most if it were changed by a tenth.
pub type Claim = claim::Claim<Limit, Expect, Quantity>;

/// The cache begins with nothing: the site is switched on.
fn all_nodes_are_emptied() -> Situation {
    let (words, knobs) = ("after all nodes were emptied", "emptied=20 run_lasts=60");
    Situation { name: "all", words, knobs, system: shown(knobs) }
}

/// Runs pooled for a claim: fewer than for the answer itself, as each part of a claim needs several.
const CLAIM_RUNS: u64 = 2;

/// The claim of a learner's policy.
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, Place::of(Location::caller()), move || {
        let claim = claim();
        let ask = "what do you expect on another axis?";
        let run = |at: &Situation| (pooled(&at.system, CLAIM_RUNS, &answer), at.system.clone());
        claimed::expectations(&claim.expects, ask, run, |at, miss| miss.seen_with(at.knobs))?;
        binding(&claim, answer)?;
        reversal(&claim, answer)
    })
}

/// Judges which limit binds: users who fail after all nodes were emptied.
fn binding(claim: &Claim, answer: fn() -> Answer) -> Result<(), Miss> {
    let Situation { system, knobs, .. } = all_nodes_are_emptied();
    let failing = |system: &System| 1.0 - pooled(system, CLAIM_RUNS, &answer).served(system.at, system.end);
    claimed::binding(claim.binding, failing(&system), &system, failing).map_err(|miss| miss.seen_with(knobs))
}

/// Judges where the better of two choices changes: the learner's policy, or the database asked once a value, without a limit.
fn reversal(claim: &Claim, answer: fn() -> Answer) -> Result<(), Miss> {
    let once = || -> Answer { Box::new(OneForAll::LEASE) };
    claimed::reversal(claim.reverses_when, |quantity, value| {
        let system = quantity.turn(shown("run_lasts=60"), value);
        let served =
            |policy: &dyn Fn() -> Answer| pooled(&system, CLAIM_RUNS, policy).served(system.at + secs(20), system.end);
        if served(&answer) - served(&once) >= 0.02 {
            Preference::new("your policy", "more users are served once 20 s have passed")
        } else {
            Preference::new(
                "once a value, without a limit",
                "at least as many users are served once 20 s have passed, and it is simpler",
            )
        }
    })
}
