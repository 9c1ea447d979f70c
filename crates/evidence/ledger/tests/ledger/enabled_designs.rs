//! Tests are built with every design, so they would not otherwise notice one that the `ledger` program lacks.

use std::collections::BTreeSet;

#[test]
fn exactly_the_designs_with_experiments_are_enabled() {
    let manifest: toml::Table = include_str!("../../Cargo.toml").parse().unwrap();
    let features = manifest["dependencies"]["designs"]["features"].clone();
    let enabled: BTreeSet<String> = features.try_into().unwrap();
    let with_experiments = designs::DESIGNS.iter().filter(|design| !design.experiments.is_empty());
    let needed: BTreeSet<String> = with_experiments.map(|design| design.manifest().unwrap().slug).collect();
    assert_eq!(
        enabled, needed,
        "in crates/evidence/ledger/Cargo.toml, the features of `designs` must be the designs that have experiments"
    );
}
