//! Engine state that node handlers can mutate: the queue, timers, network, clocks and trace.

use crate::network::{Delivery, Network};
use crate::queue::{Pending, Queue};
use crate::timers::{TimerId, Timers};
use crate::trace::{Kind, Trace};
use crate::{Clock, DeliveryFailure, Dist, Id, Stream, Time, occupancy};

/// The engine's bookkeeping for one node.
#[derive(Clone, Debug)]
pub(crate) struct NodeState<M> {
    pub(crate) rng: Stream,
    /// Product of the active slowdown factors; exactly 1 if there are none.
    pub(crate) slowdown: f64,
    /// Down or paused, so no events are delivered.
    pub(crate) halted: bool,
    /// Incoming messages are dropped. A node that is only paused has them held instead.
    pub(crate) down: bool,
    pub(crate) started: bool,
    /// Crashed and not yet restarted.
    pub(crate) crashed: bool,
    /// Events deferred while the node is halted, in order.
    pub(crate) held: Vec<Pending<M>>,
}

/// A node's clock and the offsets that faults have added.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ClockState {
    pub(crate) clock: Clock,
    pub(crate) ahead: Time,
    pub(crate) behind: Time,
}

/// All state except the nodes, split out so that it can be borrowed alongside a node.
#[derive(Clone, Debug)]
pub(crate) struct Core<M> {
    pub(crate) now: Time,
    pub(crate) queue: Queue<M>,
    pub(crate) timers: Timers,
    pub(crate) node_states: Vec<NodeState<M>>,
    seed: u64,
    pub(crate) network: Network,
    /// Indexed by node. Nodes without an entry read true time.
    clocks: Vec<ClockState>,
    pub(crate) stopped: bool,
    pub(crate) trace: Option<Trace>,
}

impl<M> Core<M> {
    pub(crate) fn new(seed: u64, latency: Dist) -> Self {
        Core {
            now: Time::ZERO,
            queue: Queue::new(),
            timers: Timers::default(),
            node_states: Vec::new(),
            seed,
            network: Network::new(seed, latency),
            clocks: Vec::new(),
            stopped: false,
            trace: None,
        }
    }

    /// Adds the state and random stream for a new node.
    pub(crate) fn add_node(&mut self, id: Id) {
        self.node_states.push(NodeState {
            rng: Stream::new(self.seed, id.into()),
            slowdown: 1.0,
            halted: false,
            down: false,
            started: false,
            crashed: false,
            held: Vec::new(),
        });
    }

    #[inline]
    pub(crate) fn record(&mut self, node: Id, kind: Kind, value: u64) {
        if let Some(trace) = &mut self.trace {
            trace.push(self.now, node, kind, value);
        }
    }

    #[inline]
    pub(crate) fn record_message(&mut self, node: Id, kind: Kind, other: Id, number: u64) {
        if let Some(trace) = &mut self.trace {
            trace.message(self.now, node, kind, other, number);
        }
    }

    /// Traces the station changes made by the handler that just ran.
    #[inline]
    pub(crate) fn record_occupancy(&mut self, node: Id) {
        if let Some(trace) = &mut self.trace {
            occupancy::take(self.now, node, &mut trace.occupancy);
        }
    }

    /// If tracing, clears the late flag and returns the arriving message's record index and whether it is an error.
    #[inline]
    pub(crate) fn begin_delivery(&self, is_error: impl Fn() -> bool) -> Option<(usize, bool)> {
        let record = self.trace.as_ref()?.len() - 1;
        occupancy::take_late();
        Some((record, is_error()))
    }

    /// Records whether the message just handled was late or an error.
    #[cold]
    pub(crate) fn end_delivery(&mut self, record: usize, error: bool) {
        let late = occupancy::take_late();
        if let Some(trace) = self.trace.as_mut().filter(|_| error || late) {
            trace.delivery_failures.push((
                record,
                if late {
                    DeliveryFailure::Late
                } else {
                    DeliveryFailure::Error
                },
            ));
        }
    }

    /// Holds a message for a paused node, or drops it if the node is down.
    #[cold]
    pub(crate) fn hold_or_drop(&mut self, message: Pending<M>) {
        let state = &mut self.node_states[message.to as usize];
        if state.down {
            self.record_message(message.to, Kind::Vanished, message.word, message.seq);
        } else {
            state.held.push(message);
        }
    }

    /// Requeues a node's held events at the current time, in order.
    pub(crate) fn release(&mut self, id: Id) {
        for held in std::mem::take(&mut self.node_states[id as usize].held) {
            let is_message = held.msg.is_some();
            let number = self.queue.push(self.now, id, held.word, held.msg);
            if let Some(trace) = self.trace.as_mut().filter(|_| is_message) {
                trace.renumber(number, held.seq);
            }
        }
    }

    /// Discards a node's held events.
    pub(crate) fn drop_held(&mut self, id: Id) {
        for held in std::mem::take(&mut self.node_states[id as usize].held) {
            if held.msg.is_some() {
                self.record_message(id, Kind::Vanished, held.word, held.seq);
            } else {
                self.timers.take(held.word);
            }
        }
    }

    #[inline]
    pub(crate) fn set_timer(&mut self, node: Id, due: Time, tag: u64) -> TimerId {
        let id = self.timers.set(tag);
        self.queue.push(due, node, id.slot(), None);
        id
    }

    /// Reads a node's local clock.
    #[inline]
    pub(crate) fn reading(&self, node: Id) -> Time {
        match self.clocks.get(node as usize) {
            Some(clock_state) => clock_state.clock.read(self.now) + clock_state.ahead - clock_state.behind,
            None => self.now,
        }
    }

    #[inline]
    pub(crate) fn clock(&self, node: Id) -> Clock {
        self.clocks
            .get(node as usize)
            .map_or_else(Clock::default, |clock_state| clock_state.clock)
    }

    /// The forward and backward clock offsets caused by faults.
    pub(crate) fn steps(&self, node: Id) -> (Time, Time) {
        let clock_state = self.clocks.get(node as usize);
        clock_state.map_or_else(Default::default, |clock_state| (clock_state.ahead, clock_state.behind))
    }

    /// Returns a node's clock state, creating it if necessary.
    pub(crate) fn clock_state(&mut self, node: Id) -> &mut ClockState {
        let clocks = &mut self.clocks;
        clocks.resize(clocks.len().max(node as usize + 1), ClockState::default());
        &mut clocks[node as usize]
    }
}

impl<M: Clone> Core<M> {
    /// Sends a message after `wait`, applying link overrides and network faults.
    #[inline(never)]
    pub(crate) fn send_slow_path(&mut self, from: Id, to: Id, msg: M, wait: Time) {
        let Delivery { latency, lost, duplicate } = self.network.delivery(from, to);
        let departure = self.now + wait;
        if lost {
            let number = self.queue.number();
            self.record_message(from, Kind::Sent, to, number);
            self.record_message(from, Kind::Lost, to, number);
            return;
        }
        let copy = duplicate.map(|latency| (latency, msg.clone()));
        let number = self.queue.push(departure + latency, to, from, Some(msg));
        self.record_message(from, Kind::Sent, to, number);
        if let Some((latency, msg)) = copy {
            let number = self.queue.push(departure + latency, to, from, Some(msg));
            self.record_message(from, Kind::Doubled, to, number);
        }
    }
}
