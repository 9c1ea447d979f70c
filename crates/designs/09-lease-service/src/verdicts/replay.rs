//! Builds replays. A run covers hours and a race takes seconds, so only the example incident's race is animated.

use crate::lab::comparison::Pair;
use crate::model::system::Incident;
use design_kit::Comparison;
use design_kit::playback::{Length, Playable, Segment, record_if_capturing};
use design_kit::replay::Replay;
use sim::{Time, secs};

/// The time shown before and after the race.
const MARGIN: Time = secs(2);

/// Runs a pair to find its race, and a second, identical pair to record it.
pub fn replay(new_pair: impl Fn() -> Pair) -> Replay {
    let pair = new_pair().finish();
    let race = pair.example_incident().map(race);
    if let Some((_, end)) = race {
        let mut recorded = new_pair();
        let [mut first, mut second] = recorded.runs().map(|run| Clip { run, end });
        record_if_capturing(&mut [&mut first, &mut second]);
    }
    let marked = race.map(|(start, end)| (start.as_secs(), end.as_secs()));
    let replay = pair.replay_layout().apply(pair.view(), pair.names(), pair.fact_names());
    Replay { marked, ..replay }
}

/// The period from the handover to both workers' writes, or the whole fault if there was no handover.
fn race(both: [Incident; 2]) -> (Time, Time) {
    let events = both
        .iter()
        .flat_map(|i| [i.granted, i.wrote, i.late.map(|late| late.arrived)])
        .flatten();
    let Incident { fault_start, fault_duration, ends, .. } = both[0];
    let start = events.clone().min().unwrap_or(fault_start);
    let end = events.fold(fault_start + fault_duration, Time::max);
    (start - MARGIN, (end + MARGIN).min(ends))
}

/// A run whose recording stops at `end`.
struct Clip<'a> {
    run: &'a mut dyn Playable,
    end: Time,
}

impl Playable for Clip<'_> {
    fn advance(&mut self, events: u64) -> bool {
        self.run.advance(events)
    }

    fn segment(&mut self, from: Time, until: Time) -> Segment {
        let segment = self.run.segment(from, until.min(self.end));
        Segment { over: segment.over || until >= self.end, ..segment }
    }

    fn length(&self) -> Length {
        self.run.length()
    }
}
