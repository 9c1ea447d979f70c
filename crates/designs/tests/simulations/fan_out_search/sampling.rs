//! Checks that the samples show the same run as the lab measures, and the story that the essay tells about it.

use super::UNRECORDED_P90;
use crate::grids::recorded;
use crate::samples::{sampled, story, values_at};
use design_kit::lab::SEED;
use designs::fan_out_search::internal::{record, sample};
use designs::fan_out_search::lab::LAB;
use designs::fan_out_search::rules::HedgeAfter;
use designs::fan_out_search::system::{Cell, CellRun, Storm};
use designs::fan_out_search::{ms, percent, secs};

#[test]
fn without_hedging_the_user_waits_for_an_unrecorded_runs_p90() {
    let p90 = UNRECORDED_P90.as_ms();
    let samples = sampled(&LAB, sample, "hedge_budget=0", 700.0).unwrap();
    let [waited, takes] = values_at(&samples, 700.0, ["waited", "original_takes"]);
    assert!((waited - p90).abs() < 1.0, "{waited} and {p90}");
    assert_eq!(takes, waited);
    assert_eq!(story(&samples), ["start", "one_left", "done"]);
}

#[test]
fn the_hedge_wins_unless_the_replicas_are_slow_together() {
    let names = ["waiting", "original_pending", "hedge_pending", "hedge_sent_at"];
    let independent = sampled(&LAB, sample, "", 100.0).unwrap();
    assert_eq!(values_at(&independent, 17.0, names)[1..], [1.0, 0.0, 0.0]);
    assert_eq!(values_at(&independent, 100.0, names), [0.0, 1.0, 0.0, 18.0]);

    let shared = sampled(&LAB, sample, "shared_cause=90", 100.0).unwrap();
    assert_eq!(values_at(&shared, 100.0, names), [1.0, 1.0, 1.0, 18.0]);
    let [original, hedge] = values_at(&shared, 100.0, ["original_takes", "hedge_takes"]);
    assert_eq!(original, hedge);
}

#[test]
fn every_shard_that_is_hedged_is_pending_at_that_moment() {
    for delay in [10.0, 18.0] {
        let samples = sampled(&LAB, sample, &format!("leaves=30 hedge_after={delay}"), 100.0).unwrap();
        let [hedges, hedged, waiting] = values_at(&samples, delay, ["hedges", "hedged", "waiting"]);
        assert!(hedges > 0.0, "{delay} ms");
        assert_eq!([hedged, waiting], [hedges; 2], "{delay} ms");
    }
}

#[test]
fn a_storms_rates_agree_with_an_unrecorded_run() {
    let storm = Storm { factor: 5.0, share: 1.0, from: ms(5_500), lasting: secs(5) };
    let cell = Cell { leaves: 10, storm: Some(storm), phases: (1..=9).map(secs).collect(), ..Cell::default() };
    let policy = HedgeAfter { after: ms(18), budget: percent(100) };
    let seconds = CellRun::new(&cell, Box::new(policy), SEED).finish().totals();
    let samples = sampled(&LAB, sample, "leaves=10 storm_factor=5", 9.0).unwrap();
    for (second, measured) in (1..=9).zip(&seconds) {
        let rates = values_at(&samples, second.into(), ["originals", "hedges"]);
        assert_eq!(rates, [measured.requests, measured.hedges].map(|count| count as f64));
    }
    let [originals, hedges] = values_at(&samples, 5.0, ["originals_load", "hedges_load"]);
    assert!((originals + hedges - 100.0 * seconds[4].utilisation()).abs() < 2.0);
}

#[test]
fn the_sampled_queues_are_as_long_as_the_leaves_say() {
    let settings = "leaves=2 storm_factor=5";
    let samples = sampled(&LAB, sample, settings, 9.0).unwrap();
    let grid = recorded(&LAB, record, settings, 9.0).unwrap();
    for (frame, time) in samples.times.iter().enumerate().step_by(2) {
        let long = samples.counts["queued"]
            .iter()
            .filter(|queue| queue[frame] >= 32)
            .count();
        assert_eq!(
            long as u32,
            grid.gauges[1].values[(time / grid.step).round() as usize],
            "{time} s"
        );
    }
    for kind in ["queued_originals", "queued_hedges"] {
        assert!(
            samples.counts[kind].iter().all(|queue| queue.last() > Some(&10)),
            "{kind}"
        );
    }
}

#[test]
fn only_hedges_in_a_severe_storm_overload_the_leaves() {
    for (settings, events) in [
        (
            "storm_factor=5 hedge_budget=0",
            ["start", "storm", "settled"].as_slice(),
        ),
        ("storm_factor=2", &["start", "storm", "mostly_hedged", "settled"]),
        (
            "storm_factor=5",
            &["start", "storm", "mostly_hedged", "rejecting", "settled"],
        ),
    ] {
        let samples = sampled(&LAB, sample, settings, 8.0).unwrap();
        assert_eq!(story(&samples), events, "{settings}");
        let [overloaded, complete, partial, missed] =
            values_at(&samples, 8.0, ["overloaded", "complete", "partial", "missed"]);
        let is_rejecting = events.contains(&"rejecting");
        assert_eq!([overloaded > 0.0, partial > complete], [is_rejecting; 2], "{settings}");
        // Otherwise, every partial response has a request that missed the deadline.
        assert_eq!(missed < partial, is_rejecting, "{settings}");
    }
}

#[test]
fn runs_that_the_samples_would_misrepresent_are_refused() {
    for (settings, until, advice) in [
        ("deadline=100", 200.0, "raise deadline"),
        ("leaves=10 slots=1 queue=0", 50.0, "raise queue"),
        ("machine_off=1", 50.0, "remove machine_off"),
        ("slow_machine=2", 50.0, "and slow_machine"),
        ("storm_factor=5", 11.0, "the storm is over"),
        ("storm_factor=5 leaves=1", 10.0, "raise leaves"),
    ] {
        let error = sampled(&LAB, sample, settings, until).unwrap_err();
        assert!(error.contains(advice), "{settings}: {error}");
    }
}
