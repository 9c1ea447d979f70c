//! Checks the real book's results. They come from its cache, so only those whose sources have changed are simulated.

use super::simulator::{CacheMode, Simulator};
use crate::content::catalogue::Catalogue;
use design_schema::manifest::ever;
use design_schema::published::State;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

#[test]
#[ignore = "slow: simulates every design whose results are stale"]
fn every_question_has_an_answering_fact() {
    let simulator = Simulator::new(&root(), CacheMode::Checked);
    for design in &Catalogue::load(&root()).unwrap().designs {
        let facts = simulator.facts(design).unwrap();
        let keys: BTreeSet<_> = facts.iter().map(|fact| &fact.key).collect();
        assert_eq!(
            keys.len(),
            facts.len(),
            "two facts of {} have the same key",
            design.number()
        );
        for question in ever(&design.manifest.questions) {
            let name = format!("{}/{}", design.number(), question.id);
            let fact = facts.iter().find(|fact| fact.key == question.fact);
            let value = fact
                .unwrap_or_else(|| panic!("{name}: no fact {}", question.fact))
                .value;
            assert!(
                value.is_finite() && value > 0.0,
                "{name}: a result must be a positive number"
            );
            if serde_json::json!(question.scale) == "share" {
                assert!((10.0..=90.0).contains(&value), "{name}: ask for 1 in how many");
            }
        }
    }
}

#[test]
#[ignore = "slow: recomputes the whole ledger if it is stale"]
fn every_ledger_entry_is_reproduced_or_marked() {
    let report = Simulator::new(&root(), CacheMode::Checked).published().unwrap();
    assert!(
        report.holds(),
        "for the entries that are wrong, run `cargo run -p ledger`"
    );
    assert!(report.entries.len() >= 70, "only {} entries", report.entries.len());
    assert!(report.count(State::Reproduced) >= report.entries.len() * 3 / 4);
}
