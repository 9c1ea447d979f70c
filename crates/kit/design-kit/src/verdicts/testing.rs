//! Assertions that every design's own tests make about its lab and scenarios.

use crate::experiment::{Evidence, Experiment, ScenarioSpec, configured};
use crate::journal;
use crate::lab::{Lab, Picture, SEED, read_knobs};
use crate::replay::Replay;
use crate::trial::Scenario;
use std::fmt::Debug;

/// The seed that [`assert_scenarios_replay`] uses.
pub const REPLAY_SEED: u64 = 3;

/// Asserts that running a lab in batches of `batch_events` gives the same result as running it in one go, and that no
/// intermediate picture claims to be final.
pub fn assert_batching_changes_nothing(lab: &dyn Lab, knobs: &[(&str, &str)], batch_events: u64) {
    let values = read_knobs(lab, knobs.iter().copied()).unwrap();
    let mut whole = lab.start(&values, SEED);
    while whole.advance(u64::MAX / 4) {}
    let mut batched = lab.start(&values, SEED);
    let mut batches = 0;
    while batched.advance(batch_events) {
        batches += 1;
        assert!(batched.picture(320.0).done < 1.0);
    }
    assert!(batches > 3, "use smaller batches");
    let (whole, batched) = (whole.picture(320.0), batched.picture(320.0));
    assert_eq!(whole.facts, batched.facts);
    let drawings = |picture: &Picture| picture.figures.iter().map(|f| f.svg.0.clone()).collect::<Vec<_>>();
    assert_eq!(drawings(&whole), drawings(&batched));
    assert_eq!(batched.done, 1.0);
}

/// Asserts that the lab can be drawn, before and during a run, with each knob at its minimum and at its maximum.
/// `cheap` sets the other knobs so that the runs are short.
pub fn assert_extreme_knobs_draw(lab: &dyn Lab, cheap: &[(&str, &str)]) {
    for (i, knob) in lab.knobs().iter().enumerate() {
        for extreme in [knob.min, knob.max] {
            let mut values = read_knobs(lab, cheap.iter().copied()).unwrap();
            values[i] = extreme;
            let mut run = lab.start(&values, 1);
            assert!(!run.picture(320.0).figures.is_empty());
            run.advance(20_000);
            let facts = run.picture(720.0).facts;
            assert!(facts.iter().all(|f| f.value.is_finite()), "{} = {extreme}", knob.name);
        }
    }
}

/// Asserts that each scenario has a complete replay, and that the lab accepts the settings it offers, if it offers any.
/// Returns the replays for further checks.
pub fn assert_scenarios_replay<A: 'static, M: Experiment>(
    scenarios: impl IntoIterator<Item = Scenario<A, M>>,
    lab: &dyn Lab,
    answer: &dyn Fn() -> M::Answer,
) -> Vec<(ScenarioSpec<M::System>, Replay)> {
    let mut replays = Vec::new();
    for scenario in scenarios {
        let spec = configured::<M>(scenario.spec, answer);
        let replay = M::replay(&spec, answer, REPLAY_SEED);
        assert_replay_is_complete(&replay);
        let settings = M::lab_settings(&Evidence { scenario: spec.clone(), measured: M::default() });
        if settings.knobs.is_some() {
            assert_lab_accepts(lab, &settings);
        }
        replays.push((spec, replay));
    }
    replays
}

/// Asserts that recording a scenario's journal, whose entries have type `E`, changes none of its measurements.
pub fn assert_recording_changes_nothing<E: 'static, A: 'static, M: Experiment + Debug>(
    scenario: Scenario<A, M>,
    answer: &dyn Fn() -> M::Answer,
) {
    let spec = configured::<M>(scenario.spec, answer);
    let run = || format!("{:?}", M::run(&spec.system, answer, REPLAY_SEED));
    let (recorded, entries) = journal::fold(run, |count: &mut usize, _, _: &E| *count += 1);
    assert!(entries > 0, "{}: the journal is empty", spec.key);
    assert_eq!(recorded, run(), "{}", spec.key);
}

/// Asserts that a replay offers lab settings, and that they are valid.
pub fn assert_lab_accepts(lab: &dyn Lab, settings: &judge::replay::Lab) {
    let arguments = settings.knobs.as_deref().expect("the replay offers lab settings");
    let pairs = arguments
        .split_whitespace()
        .map(|a| a.split_once('=').expect("name=value"));
    read_knobs(lab, pairs).unwrap_or_else(|e| panic!("{arguments}: {e}"));
}

/// Asserts that a replay's tables have a column for each side shown, and that each figure has two widths and a table.
pub fn assert_replay_is_complete(replay: &Replay) {
    assert!(!replay.figures.is_empty() && !replay.facts.rows.is_empty());
    for figure in &replay.figures {
        assert!(figure.wide.starts_with("<svg") && figure.narrow.starts_with("<svg") && figure.wide != figure.narrow);
        assert!(!figure.table.rows.is_empty(), "{}", figure.caption);
    }
    for table in [&replay.facts, &replay.table] {
        assert_eq!(table.head[1..], *replay.shown_sides());
        let columns = table.head.len();
        assert!(table.rows.iter().all(|row| row.len() == columns), "{:?}", table.rows);
    }
}
