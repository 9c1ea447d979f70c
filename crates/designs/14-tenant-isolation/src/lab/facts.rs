//! The numbers that the design's pages quote by key, and the published results that the ledger recomputes.

use crate::lab::LAB;
use crate::model::formulas::{combinations, covered, max_utilisation, overlap};
use crate::model::system::TENANTS;
use design_kit::lab::{Fact, worksheet_answers};
use models::{Input, Model, exactly, input, output};

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let mut workers = 2;
    while combinations(workers, 2) < TENANTS as f64 {
        workers += 1;
    }
    let mut facts = worksheet_answers(&LAB);
    facts.push(Fact::new(
        "unique",
        "Workers for a distinct pair per tenant",
        workers.into(),
        "",
        0,
    ));
    facts
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let mut facts = answers();
    for (key, workers, down) in [
        ("ceiling", 8, 2),
        ("ceiling_two", 8, 4),
        ("ceiling_cell", 4, 2),
        ("ceiling_large", 80, 2),
    ] {
        let label = format!("Highest utilisation with {down} of {workers} workers down");
        facts.push(Fact::new(
            key,
            &label,
            100.0 * max_utilisation(workers, 2, down),
            "%",
            1,
        ));
    }
    facts
}

const FLEET: Input = input("workers", "Workers or queues", "", (20.0, 50.0, 10_000.0), true);
const SHARD_SIZE: Input = input("shard", "Shard size", "", (1.0, 4.0, 20.0), true);

/// How many workers two tenants have in common, as in Grafana Mimir's documentation.
pub const OVERLAP: Model = Model {
    id: "tenant_isolation.overlap",
    title: "Overlap between two shuffle shards",
    tex: "",
    source: "mimirshuffle",
    inputs: &[
        FLEET,
        SHARD_SIZE,
        input("shared", "Workers in common", "", (0.0, 1.0, 20.0), true),
    ],
    outputs: &[output("probability", "Probability", "%", 4)],
    run: |values| {
        let [workers, size, shared] = exactly(values)?.map(|value| value as u32);
        if shared > size {
            return Err(format!("a shard has only {size} workers"));
        }
        Ok(vec![100.0 * overlap(workers, size, size, shared)])
    },
};

/// Whether several heavy tenants occupy all of another tenant's shard, as in the Kubernetes documentation.
pub const COVERED: Model = Model {
    id: "tenant_isolation.covered",
    title: "A shuffle shard that is covered by heavy tenants",
    tex: "",
    source: "kubernetesfairness",
    inputs: &[
        FLEET,
        SHARD_SIZE,
        input("tenants", "Heavy tenants", "", (1.0, 4.0, 1_000.0), true),
    ],
    outputs: &[output("probability", "Probability", "%", 4)],
    run: |values| {
        let [workers, size, tenants] = exactly(values)?.map(|value| value as u32);
        Ok(vec![100.0 * covered(workers, size, tenants)])
    },
};
