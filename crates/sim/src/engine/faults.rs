//! Fault injection: applies the start and end of each fault to nodes and the network.

use super::Sim;
use crate::fault::FaultKind;
use crate::node::{Cx, Node};
use crate::queue::Edge;
use crate::trace::Kind;
use crate::{Id, Time};

impl<N: Node> Sim<N> {
    /// Handles a fault starting or ending, or a node resuming afterwards.
    #[cold]
    pub(super) fn edge(&mut self, seq: u64, word: u32) {
        if !Edge::Wakes.is(seq) {
            self.fault_edge(word);
        } else if !self.core.node_states[word as usize].halted {
            self.core.release(word);
            self.wake(word);
        }
    }

    /// Starts a fault, or ends it if it is active.
    fn fault_edge(&mut self, index: u32) {
        let ended = self.active.iter().position(|i| *i == index);
        match ended {
            Some(place) => {
                self.active.remove(place);
            }
            None => {
                self.active.push(index);
                // A fault scheduled entirely in the past ends immediately.
                let end = self.faults[index as usize].end().max(self.core.now);
                self.core.queue.push_edge(end, Edge::Ends, index);
            }
        }
        if self.faults[index as usize].what.is_network_fault() {
            let active = self.active.iter().map(|i| &self.faults[*i as usize]);
            let network_faults = active.filter(|fault| fault.what.is_network_fault()).cloned();
            self.core.network.set_faults(network_faults.collect());
            return;
        }
        let crash = ended.is_none() && self.faults[index as usize].what.crashes();
        let disks = ended.is_none() && self.faults[index as usize].what == FaultKind::DiskLoss;
        for id in 0..self.nodes.len() as Id {
            if self.faults[index as usize].who.includes(id) {
                self.refresh(id);
                if crash {
                    self.crash(id);
                }
                if disks && self.core.node_states[id as usize].started {
                    self.core.record(id, Kind::DiskLost, 0);
                    self.nodes[id as usize].lose_disk();
                }
            }
        }
        if crash {
            // Crashes are rare, so scanning the queue is cheaper than tagging every event with an incarnation number.
            let who = &self.faults[index as usize].who;
            self.core.queue.disarm(&mut self.core.timers, |id| who.includes(id));
        }
    }

    /// Crashes a node, unless it has already crashed or never started.
    fn crash(&mut self, id: Id) {
        let state = &mut self.core.node_states[id as usize];
        if !state.started || state.crashed {
            return;
        }
        state.crashed = true;
        self.core.drop_held(id);
        self.core.record(id, Kind::Crashed, 0);
        self.nodes[id as usize].crash();
    }

    /// Recomputes a node's state from the active faults, and schedules its resumption if it is no longer halted.
    pub(super) fn refresh(&mut self, id: Id) {
        let (mut down, mut paused, mut slowdown) = (false, false, 1.0);
        let (mut ahead, mut behind) = (Time::ZERO, Time::ZERO);
        for index in &self.active {
            let fault = &self.faults[*index as usize];
            if fault.who.includes(id) {
                match fault.what {
                    FaultKind::Slow { factor } => slowdown *= factor,
                    FaultKind::Down | FaultKind::Crash | FaultKind::DiskLoss => down = true,
                    FaultKind::Pause => paused = true,
                    FaultKind::ClockAhead { by } => ahead += by,
                    FaultKind::ClockBehind { by } => behind += by,
                    // Handled by the network.
                    FaultKind::Cut { .. }
                    | FaultKind::Loss { .. }
                    | FaultKind::Duplicate { .. }
                    | FaultKind::Delay { .. } => {}
                }
            }
        }
        self.step_clock(id, ahead, behind);
        let state = &mut self.core.node_states[id as usize];
        let (was_down, was_halted, was_slow) = (state.down, state.halted, state.slowdown);
        (state.down, state.halted, state.slowdown) = (down, down || paused, slowdown);
        if slowdown != was_slow {
            self.core.record(id, Kind::Slow, slowdown.to_bits());
        }
        if down != was_down {
            self.core.record(id, if down { Kind::Down } else { Kind::Up }, 0);
        }
        let (was_paused, paused) = (was_halted && !was_down, paused && !down);
        if paused != was_paused {
            self.core
                .record(id, if paused { Kind::Paused } else { Kind::Resumed }, 0);
        }
        if was_halted && !self.core.node_states[id as usize].halted {
            self.core.queue.push_edge(self.core.now, Edge::Wakes, id);
        }
    }

    /// Sets the clock offsets caused by faults.
    fn step_clock(&mut self, id: Id, ahead: Time, behind: Time) {
        // Avoid allocating clock state for nodes that never have a clock fault.
        if self.core.steps(id) != (ahead, behind) {
            let clock_state = self.core.clock_state(id);
            (clock_state.ahead, clock_state.behind) = (ahead, behind);
            let reading = self.core.reading(id);
            self.core.record(id, Kind::Clock, reading.as_ns());
        }
    }

    /// Starts a new node or restarts a crashed one, unless it is halted.
    pub(super) fn wake(&mut self, id: Id) {
        let state = &mut self.core.node_states[id as usize];
        if !self.started || state.halted {
            return;
        }
        let (starts, restarts) = (!state.started, state.crashed);
        (state.started, state.crashed) = (true, false);
        let (node, mut cx) = (&mut self.nodes[id as usize], Cx { core: &mut self.core, me: id });
        if starts {
            node.start(&mut cx);
        } else if restarts {
            node.restart(&mut cx);
        }
        self.core.record_occupancy(id);
    }
}
