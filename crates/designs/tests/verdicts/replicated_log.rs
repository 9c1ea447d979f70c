//! Design 10: random replication settings.

use crate::answers::{Drawn, for_random};
use crate::remeasure::{Expected, assert_report_is_true};
use designs::replicated_log::operate::Scenario;
use designs::replicated_log::policy::{Acks, Answer, Election, Settings};
use designs::replicated_log::system::Fate;
use designs::replicated_log::trial::Measured;
use designs::replicated_log::{at_most, operate};
use judge::Bound;
use proptest::prelude::*;
use proptest::sample::select;

const OBJECTIVES: [Expected<Measured>; 2] = [
    Expected {
        key: "lost",
        unit: "",
        bound: Bound::AtMost(0.1),
        measure: |e| e.totals.per_run(Fate::Lost),
    },
    Expected {
        key: "duplicated",
        unit: "",
        bound: Bound::AtMost(2.0),
        measure: |e| e.totals.per_run(Fate::Duplicated),
    },
];

/// A scenario with a fifth of the messages.
fn scaled_down(mut scenario: Scenario) -> Scenario {
    scenario.spec.system.rate /= 5.0;
    scenario
}

#[test]
fn settings() {
    static SETTINGS: Drawn<Settings> = Drawn::new();
    let answer = || -> Answer { Box::new(SETTINGS.get()) };
    let scenarios = select(
        &[
            operate::the_leader_crashes,
            operate::staggered_crashes,
            operate::all_lose_power,
        ][..],
    );
    let acks = select(&[Acks::Leader, Acks::All][..]);
    let elections = select(&[Election::InSync, Election::Unclean, Election::Eligible][..]);
    let settings = (acks, 1..=3_u32, any::<bool>(), elections, any::<bool>()).prop_map(
        |(acks, min_in_sync, flush, election, idempotent)| Settings {
            replicas: 3,
            acks,
            min_in_sync,
            flush,
            election,
            idempotent,
        },
    );
    for_random(10, (scenarios, settings), |(scenario, settings)| {
        SETTINGS.set(settings);
        let report = scaled_down(scenario())
            .run(answer)
            .lost(at_most(0.1))
            .duplicated(at_most(2.0))
            .report();
        assert_report_is_true(&report, scaled_down(scenario()), answer, &OBJECTIVES);
        report
    });
}
