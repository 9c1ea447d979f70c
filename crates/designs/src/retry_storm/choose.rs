//! Step `choose`: queue, time-out and retries for three services, and the claim about one of them.

use super::FOLDER;
use super::beliefs;
use super::claims::{Asked, CLAIM_RUNS, Claim, LOST};
use super::lab::shown;
use super::rules::{NO_BOUND, Settings};
use super::system::{System, Trouble};
use super::trial::{Given, Measured, Situation, Tried, typed};
use crate::claimed;
use crate::judged::{Chosen, Ready, situations};
use judge::claim::{Judged, Miss, Preference};
use judge::verdict::Place;
use sim::secs;
use std::panic::Location;

/// What a learner hands in.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// Settings for the checkout.
    pub checkout: Settings,
    /// Settings for the feed.
    pub feed: Settings,
    /// Settings for the nightly batch.
    pub batch: Settings,
    /// The reasons for the checkout's settings.
    pub claim: Claim,
}

/// A service in a situation, ready for a learner's settings.
pub type Trying = Ready<Plan, Measured>;

/// A service: its name, and what a plan gives it.
type Service = (&'static str, fn(Plan) -> Given);

const CHECKOUT: Service = ("checkout", |plan| given(plan.checkout, false));
const FEED: Service = ("feed", |plan| given(plan.feed, plan.feed == plan.checkout));
const BATCH: Service = ("batch", |plan| given(plan.batch, plan.batch == plan.checkout));

pub(super) fn given(settings: Settings, same: bool) -> Given {
    (settings.policy(), Some(Chosen { settings, same }))
}

fn trying((name, part): Service, words: &'static str, knobs: &'static str, judged: (u64, u64)) -> Trying {
    let system = Tried { system: shown(knobs, judged), chosen: None };
    Ready { situation: Situation { name, words, knobs, system }, beliefs: beliefs::CHOOSE, part }
}

situations! {
    of Trying;

    /// The checkout on an ordinary day: 2 % of the tries are lost, and users wait for 5 s.
    checkout = trying(CHECKOUT, "in the checkout", "stall_lasts=0 lost=2 patience=5 run_lasts=30", (5, 30));

    /// The checkout through a stall of 10 s.
    checkout_in_a_stall =
        trying(CHECKOUT, "in the checkout's run with the stall", "patience=5 run_lasts=50", (10, 50));

    /// The feed on an ordinary day: 2 % of the tries are lost, and the page waits for 400 ms.
    feed = trying(FEED, "in the feed", "stall_lasts=0 lost=2 patience=0.4 run_lasts=30", (5, 30));

    /// The feed while the dependency works at 70 % of its speed for 15 s.
    feed_in_a_slow_down = trying(
        FEED, "in the feed's run with the slow-down", "stall_lasts=15 capacity_left=70 patience=0.4 run_lasts=30",
        (10, 25)
    );

    /// The nightly batch: 2 % of the tries are lost, the dependency stalls for 10 s, and an item may take 5 minutes.
    batch = {
        let mut batch = trying(BATCH, "in the batch with its stall of 10 s", "lost=2 patience=300 run_lasts=100", (5, 40));
        // What arrives by second 40 may be done long after it.
        batch.situation.system.system.end = secs(100);
        batch
    };
}

/// The claim about the checkout's settings.
#[track_caller]
pub fn claim_of(plan: fn() -> Plan) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, Place::of(Location::caller()), move || {
        let Plan { checkout, claim, .. } = plan();
        let (within, policy) = (|system| checkout.within(system), || checkout.policy());
        let users = "patience=5";
        let seen = |situation: &str, miss: Miss| {
            let mut typed = typed(&checkout);
            typed.knobs = format!("{situation} {users} {}", typed.knobs).trim_start().into();
            claimed::seen(miss, typed)
        };
        let yours = Asked { claim, users, seen: &seen, within: &within, policy: &policy };
        yours.expectations()?;
        yours.binding(LOST, |t| t.users.quantile(0.99).as_ms())?;
        yours.reversal(|bounded, over| {
            let (from, to) = (Trouble::STALL.from, over + secs(30));
            let served = |queue| {
                let system = System { queue, end: to, ..bounded.clone() };
                yours.run(&system).success(from, to)
            };
            let no_bound = |why| Preference::new("a queue without a bound", why);
            match served(bounded.queue) - served(NO_BOUND) {
                0.01.. => Preference::new("your queue", "it serves more users"),
                ..=-0.01 => no_bound("it serves more users"),
                _ => no_bound("it serves as many, with one setting less"),
            }
        })
    })
    .lab_shows("with your settings")
}
