//! Records whole runs for a replay's animation, downsampling them to a bounded size.

use super::{Occupancy, Playable, Segment};
use sim::{Time, ms};
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The maximum number of occupancy changes, and of messages, in one run's recording.
pub const MAX_ITEMS: usize = 12_000;

/// A recording stops once each recorded message represents more than this many real ones.
const MAX_SAMPLING: u32 = 64;

struct Capture {
    /// When to start, in seconds. The default is the first fault.
    from: Option<f64>,
    segments: Vec<Segment>,
}

thread_local! {
    // The start time is known only after a first complete run, so the replay is built twice and recorded the second
    // time. Passing the request this way keeps it out of every design's replay code.
    static CAPTURE: RefCell<Option<Capture>> = const { RefCell::new(None) };
}

/// Calls `replay` and returns a recording of the runs that it compares.
pub(crate) fn capture(from: Option<f64>, replay: impl FnOnce()) -> Vec<Segment> {
    CAPTURE.set(Some(Capture { from, segments: Vec::new() }));
    replay();
    CAPTURE.take().map_or_else(Vec::new, |capture| capture.segments)
}

/// Records runs that haven't started yet, if a replay is being animated.
pub fn record_if_capturing(runs: &mut [&mut dyn Playable]) {
    let Some(Capture { from, .. }) = CAPTURE.take() else {
        return;
    };
    let fault_times = runs.iter().filter_map(|run| run.length().fault_start);
    let start = from.or(fault_times.min_by(f64::total_cmp)).unwrap_or(1.0);
    let segments = record_to_end(runs, Time::from_ms_f64(1e3 * start));
    CAPTURE.set(Some(Capture { from, segments }));
}

/// Records each run from `from` until one of them ends or becomes too busy to animate.
pub fn record_to_end(runs: &mut [&mut dyn Playable], from: Time) -> Vec<Segment> {
    let mut until = from + ms(1);
    let mut recordings: Vec<Segment> = runs.iter_mut().map(|run| run.segment(from, until)).collect();
    while !recordings.iter().any(|r| r.over || r.each > MAX_SAMPLING) {
        let next = until + (until - from) / 4;
        for (run, recording) in runs.iter_mut().zip(&mut recordings) {
            append(recording, run.segment(until, next));
        }
        until = next;
    }
    recordings
}

/// Appends a segment, then downsamples the recording until it fits in [`MAX_ITEMS`].
fn append(recording: &mut Segment, next: Segment) {
    let sampled_messages = next.ways.into_iter().step_by(recording.each as usize);
    recording.ways.extend(sampled_messages);
    recording.changes.extend(next.changes);
    recording.full.resize(next.places.len(), Occupancy::default());
    (recording.until, recording.over, recording.places) = (next.until, next.over, next.places);
    while recording.ways.len() > MAX_ITEMS {
        recording.ways = recording.ways.drain(..).step_by(2).collect();
        recording.each *= 2;
    }
    let mut window = (recording.until - recording.from) / MAX_ITEMS as f64;
    while recording.changes.len() > MAX_ITEMS {
        window *= 2.0;
        keep_last_per_window(&mut recording.changes, window);
    }
}

/// Keeps only each component's last change in each time window.
fn keep_last_per_window(changes: &mut Vec<(f64, usize, Occupancy)>, window: f64) {
    let mut seen = BTreeSet::new();
    changes.reverse();
    changes.retain(|(at, component, _)| seen.insert(((at / window) as u64, *component)));
    changes.reverse();
}
