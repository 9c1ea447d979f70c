//! Adapts `design_kit` for the designs that have not moved to their own crates yet.

use crate::playback::{Length, Playable, Segment};
use design_kit::Simulation;
use sim::{Node, Sim, Time};
use std::ops::{Deref, DerefMut};

/// A simulation and its configuration.
pub struct Run<N: Node, S> {
    simulation: Simulation<N>,
    pub(crate) setup: S,
}

impl<N: Node, S> Run<N, S> {
    pub(crate) fn of(sim: Sim<N>, setup: S) -> Self {
        Run { simulation: Simulation::new(sim), setup }
    }

    /// Runs to the end.
    pub fn finish(mut self) -> Self {
        self.run_to_end();
        self
    }
}

impl<N: Node, S> Deref for Run<N, S> {
    type Target = Simulation<N>;

    fn deref(&self) -> &Simulation<N> {
        &self.simulation
    }
}

impl<N: Node, S> DerefMut for Run<N, S> {
    fn deref_mut(&mut self) -> &mut Simulation<N> {
        &mut self.simulation
    }
}

impl<N: Node, S> Playable for Run<N, S> {
    fn advance(&mut self, events: u64) -> bool {
        self.simulation.advance(events)
    }

    fn segment(&mut self, from: Time, until: Time) -> Segment {
        self.simulation.segment(from, until)
    }

    fn length(&self) -> Length {
        self.simulation.length()
    }
}
