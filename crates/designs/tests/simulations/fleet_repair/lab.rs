//! What the lab reports about a run.

use design_kit::Comparison;
use designs::fleet_repair::internal::Pair;
use designs::fleet_repair::lab::policy_with;
use designs::fleet_repair::system::{Fault, System};
use designs::fleet_repair::{Time, hours, minutes};

/// The note on the recovery time, if the lab shows one.
fn recovery_note(incident: Option<Fault>) -> Option<&'static str> {
    let system = System {
        incident,
        nodes: 5,
        racks: 0,
        spread_over: Time::ZERO,
        partition_lasts: Time::ZERO,
        works_for: minutes(10),
        shards: 0,
        transients: 0,
        length: hours(1),
    };
    let mut pair = Pair::new(
        ["a", "b"].map(|name| (name, policy_with("policy=unguarded"))),
        &system,
        7,
    );
    while pair.advance(1_000) {}
    let recovery = pair
        .view()
        .facts
        .into_iter()
        .find(|fact| fact.key == "recovery_chosen")?;
    Some(recovery.place?.note)
}

#[test]
fn only_a_lasting_recovery_from_an_incident_is_reported() {
    assert_eq!(recovery_note(Some(Fault::Hung)), Some(""));
    assert_eq!(recovery_note(Some(Fault::BadUpdate)), Some("not within"));
    assert_eq!(recovery_note(None), None);
}
