//! Runs can be animated, and animating a run doesn't change it.

use designs::fan_out_search::rules::NeverHedge;
use designs::fan_out_search::system::{Cell, CellRun};
use designs::playback::{Health, MAX_ITEMS, Playable, Segment, record_to_end};
use sim::{ms, secs};

#[test]
fn a_segment_starts_in_the_state_where_the_previous_one_ended() {
    let cell = Cell { slow_machine: Some(10.0), ..Cell::default() };
    let mut run = CellRun::new(&cell, Box::new(NeverHedge), 7);
    let first = run.segment(secs(2), ms(2_050));
    let second = run.segment(ms(2_050), ms(2_100));
    assert_eq!(first.places.len(), 201);
    assert_eq!(
        (first.places[0].kind.as_str(), first.places[1].kind.as_str()),
        ("root", "leaf")
    );
    assert_eq!(first.full[1].health, Health::Slow);
    let mut full = first.full.clone();
    first.changes.iter().for_each(|(_, place, now)| full[*place] = *now);
    assert_eq!(full, second.full);
    // At 200 queries/s, each query goes to 100 leaves, and each leaf responds.
    let ways = first.ways.len() + second.ways.len();
    assert!((2_000..7_000).contains(&ways), "{ways}");
    assert!(
        second
            .ways
            .iter()
            .all(|(sent, ended, ..)| sent <= ended && (2.05..=2.1).contains(ended))
    );
}

#[test]
fn every_lab_can_be_animated() {
    for design in designs::DESIGNS {
        let values: Vec<f64> = design.lab.knobs().iter().map(|knob| knob.default).collect();
        let mut run = design.lab.start(&values, 7);
        let shown = |side: &Segment| side.places.len() > 1 && !side.changes.is_empty() | !side.ways.is_empty();
        let mut sides = run.segments(6.0, 6.2);
        if !sides.iter().all(shown) {
            // In designs 15 and 19, hours pass until something happens.
            sides = run.segments(6.2, 36.0 * 3_600.0);
        }
        assert!(sides.len() == 2 && sides.iter().all(shown), "{}", design.lab.title());
        assert!(run.length().is_some_and(|length| length.end >= 6.0));
    }
}

#[test]
fn a_recording_reaches_the_end_within_its_size_limit() {
    let cell = Cell { leaves: 25, ..Cell::default() };
    let mut run = CellRun::new(&cell, Box::new(NeverHedge), 7);
    let mut other = CellRun::new(&Cell { rate: 20.0, ..cell }, Box::new(NeverHedge), 7);
    let both = record_to_end(&mut [&mut *run, &mut *other], secs(1));
    assert!(both[0].until > 3.0 && both[0].until == both[1].until && both[0].each > both[1].each);
    for recording in &both {
        assert!(recording.ways.len() <= MAX_ITEMS && recording.changes.len() <= MAX_ITEMS);
        assert!(recording.changes.is_sorted_by_key(|(at, ..)| *at));
    }
}

#[test]
fn animating_a_run_does_not_change_its_results() {
    let run = || CellRun::new(&Cell { leaves: 10, ..Cell::default() }, Box::new(NeverHedge), 7);
    let mut watched = run();
    watched.segment(secs(1), ms(1_100));
    let (watched, plain) = (watched.finish().totals(), run().finish().totals());
    assert_eq!(watched[1].latencies.quantile(0.99), plain[1].latencies.quantile(0.99));
    assert_eq!(watched[1].queries, plain[1].queries);
}
