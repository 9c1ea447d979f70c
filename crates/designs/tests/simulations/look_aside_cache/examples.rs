//! How the example for a failure is recorded and chosen.

use design_kit::testing::assert_recording_changes_nothing;
use designs::look_aside_cache::internal::{Entry, Log, Miss, Symptom};
use designs::look_aside_cache::rules::Coalescing;
use designs::look_aside_cache::{OnMiss, operate};
use sim::secs;

#[test]
fn recording_changes_no_measurement() {
    for scenario in [operate::hot_keys_change(), operate::combined_faults()] {
        assert_recording_changes_nothing::<Entry, _, _>(scenario, &|| Box::new(Coalescing::LEASE));
    }
}

#[test]
fn the_victim_failed_and_got_the_most_common_decision() {
    let miss = |key, action, stale_for| Miss { at: secs(1), key, action, in_flight: 0, is_repeat: false, stale_for };
    let mut misses = vec![miss(0, OnMiss::ServeStale, Some(secs(1))); 5];
    misses.push(miss(1, OnMiss::Fetch, None));
    misses.extend((2..5).map(|key| miss(key, OnMiss::Wait, None)));
    let mut log = Log::default();
    log.misses = misses;
    let key = |symptom, misconception| log.victim(symptom, misconception).map(|miss| miss.key);
    assert_eq!(key(Symptom::Failures, None), Some(3));
    assert_eq!(key(Symptom::Failures, Some("an_error_is_honest")), Some(1));
    assert_eq!(key(Symptom::Staleness, None), None);
}
