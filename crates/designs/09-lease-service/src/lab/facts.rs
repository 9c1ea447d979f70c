//! The numbers that the design's pages quote by key, and the published result that the ledger recomputes.

use crate::lab::LAB;
use design_kit::lab::{Fact, worksheet_answers};
use models::replication::no_majority;
use models::{Model, exactly, input, output};

pub(crate) const MINUTES_PER_YEAR: f64 = 525_600.0;

/// Minutes per year without a majority, if each member is independently down 1% of the time.
fn minutes_without_majority(key: &str, members: u32) -> Fact {
    let label = format!("Minutes per year without a majority, {key} members");
    Fact::new(key, &label, MINUTES_PER_YEAR * no_majority(members, 0.01), "min", 0)
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let mut facts = worksheet_answers(&LAB);
    facts.push(minutes_without_majority("four", 4));
    facts
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let mut facts = answers();
    facts.push(minutes_without_majority("three", 3));
    facts.push(minutes_without_majority("five", 5));
    facts
}

/// The renewal load on one Chubby cell (Burrows, 2006).
pub const RENEWALS: Model = Model {
    id: "lease_service.renewals",
    title: "Renewal load on a lock service",
    tex: "",
    source: "burrows2006",
    inputs: &[
        input(
            "clients",
            "Clients, each with its own lease",
            "",
            (1.0, 22_000.0, 1e7),
            true,
        ),
        input("every", "Renewal interval", "s", (0.1, 12.0, 600.0), false),
    ],
    outputs: &[output("renewals", "Renewals", "per second", 0)],
    run: |values| {
        let [clients, every] = exactly(values)?;
        Ok(vec![clients / every])
    },
};
