//! The chapter's computed numbers, other than those that its pages read directly from a lab run.

use crate::lab::LAB;
use crate::model::rules::Routing;
use crate::model::setup::{Calibration, SLO, Setup};
use crate::model::system::FleetRun;
use design_kit::lab::{Fact, SEED, worksheet_answers};

/// The runs at each rate. One is too few, because the capacity with hashing depends on which tenants collide.
pub(crate) const RUNS: u64 = 5;

/// The highest request rate at which the brief's fleet meets its SLO, to within about 0.1 requests/s.
pub(crate) fn capacity(routing: Routing) -> f64 {
    capacity_of(&Setup::default(), Calibration::BRIEF, routing)
}

/// The same for any fleet whose capacity is between 4 and 20 requests/s.
pub(crate) fn capacity_of(fleet: &Setup, calibration: Calibration, routing: Routing) -> f64 {
    let (mut meets, mut misses) = (4.0, 20.0);
    for _ in 0..7 {
        let setup = Setup { rate: f64::midpoint(meets, misses), ..*fleet };
        let run = |seed| FleetRun::calibrated(&setup, calibration, Box::new(routing), seed).finish();
        let shares = (SEED..SEED + RUNS).map(|seed| run(seed).outcomes.on_time_share());
        if shares.sum::<f64>() >= SLO * RUNS as f64 {
            meets = setup.rate;
        } else {
            misses = setup.rate;
        }
    }
    meets
}

fn at_capacity(key: &str, name: &str, routing: Routing) -> [Fact; 2] {
    let rate = capacity(routing);
    let cents = 100.0 * Setup::default().cost_per_million(rate);
    [
        Fact::new(
            &format!("capacity_{key}"),
            &format!("Requests/s within the SLO, {name}"),
            rate,
            "",
            1,
        ),
        Fact::new(
            &format!("cost_{key}"),
            &format!("Cost per million output tokens, {name}"),
            cents,
            "cents",
            0,
        ),
    ]
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let mut facts = worksheet_answers(&LAB);
    facts.extend(at_capacity("cache", "cache-aware", Routing::CACHE_AWARE));
    facts
}

/// All of the chapter's facts.
pub fn all() -> Vec<Fact> {
    let mut facts = answers();
    facts.extend(at_capacity("least", "least connections", Routing::LEAST_CONNECTIONS));
    facts.extend(at_capacity("hash", "tenant hashing", Routing::TENANT_HASH));
    facts
}
