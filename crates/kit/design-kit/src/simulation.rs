//! A simulation that can be run in batches of events and animated.

use crate::playback::{Length, Playable, Segment, Tracker};
use sim::parts::Merge;
use sim::{Node, Sim, Time};

/// The batch size for a run that nobody is watching.
pub(crate) const BATCH_EVENTS: u64 = 1 << 20;

/// A simulation in progress. Each design wraps it in a type that builds the system and collects its measurements.
pub struct Simulation<N: Node> {
    /// The engine, with the design's nodes.
    pub sim: Sim<N>,
    finished: bool,
    tracker: Tracker,
}

impl<N: Node> Simulation<N> {
    /// Wraps an engine that is ready to run.
    pub fn new(sim: Sim<N>) -> Self {
        Simulation { sim, finished: false, tracker: Tracker::default() }
    }

    /// Processes up to `events` events. Returns false once the run has finished.
    pub fn advance(&mut self, events: u64) -> bool {
        self.finished = self.finished || !self.sim.run_events(events);
        !self.finished
    }

    /// Processes all remaining events.
    pub fn run_to_end(&mut self) {
        while self.advance(BATCH_EVENTS) {}
    }

    /// Whether [`Simulation::advance`] has reached the end of the run.
    pub fn is_finished(&self) -> bool {
        self.finished
    }

    /// The simulated time so far.
    pub fn now(&self) -> Time {
        self.sim.now()
    }

    /// The number of events processed so far.
    pub fn events(&self) -> u64 {
        self.sim.events()
    }
}

impl<N: Node> Playable for Simulation<N> {
    fn advance(&mut self, events: u64) -> bool {
        Simulation::advance(self, events)
    }

    fn segment(&mut self, from: Time, until: Time) -> Segment {
        self.tracker.segment(&mut self.sim, from, until)
    }

    fn length(&self) -> Length {
        let fault_times = self.sim.scheduled_faults().iter().map(|fault| fault.from.as_secs());
        Length { end: self.now().as_secs(), fault_start: fault_times.min_by(f64::total_cmp) }
    }
}

/// Pools the measurements of several runs.
pub fn merge_runs<T: Merge + Default>(runs: impl IntoIterator<Item = T>) -> T {
    let mut pooled = T::default();
    for run in runs {
        pooled.merge(&run);
    }
    pooled
}
