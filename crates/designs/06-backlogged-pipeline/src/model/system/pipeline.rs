//! The queue, and the workers that take messages from it in the order that a policy chooses.

use super::journal::{Entry, Step};
use super::measure::{EARLY_DISCARD, SLICE, Totals};
use super::{Message, Msg, System};
use crate::model::policy::{Next, Observation, Policy, Waiting};
use design_kit::journal;
use sim::parts::slice_at;
use sim::{Cx, Health, Id, Node, NodeView, Time};
use std::collections::VecDeque;

/// The pipeline's node ID.
pub(super) const PIPELINE: Id = 1;
const SHOPS: Id = 0;

/// The tag of the timer that ends the outage. Every other timer is tagged with a worker's index.
const OUTAGE_END: u64 = u64::MAX;

pub(crate) fn has_expired(message: Waiting) -> bool {
    message.age > message.useful_until
}

/// The queue with its workers.
pub struct Pipeline {
    system: System,
    policy: Box<dyn Policy>,
    /// The queued messages, from oldest to newest.
    queue: VecDeque<Message>,
    /// The message that each worker is sending.
    workers: Vec<Option<Message>>,
    pub(super) totals: Totals,
}

impl Pipeline {
    pub(super) fn new(system: &System, policy: Box<dyn Policy>) -> Pipeline {
        Pipeline {
            policy,
            queue: VecDeque::new(),
            workers: vec![None; system.workers],
            totals: Totals::default(),
            system: system.clone(),
        }
    }

    fn is_down(&self, now: Time) -> bool {
        (self.system.fault_start..self.system.fault_start + self.system.outage).contains(&now)
    }

    /// Takes the message that the policy chooses, or returns `None` if it discards them all.
    fn take(&mut self, now: Time) -> Option<Message> {
        while let (Some(oldest), Some(newest)) = (self.queue.front(), self.queue.back()) {
            let waiting = |m: &Message| Waiting { age: now - m.enqueued_at, useful_until: self.system.ttl_of(m) };
            let observation =
                Observation { oldest: waiting(oldest), newest: waiting(newest), waiting: self.queue.len() as u32 };
            let next = self.policy.next(&observation);
            journal::record(now, || {
                let message = match next {
                    Next::Oldest | Next::DiscardOldest => *oldest,
                    Next::Newest | Next::DiscardNewest => *newest,
                };
                Entry { message, step: Step::Chosen(observation, next) }
            });
            match next {
                Next::Oldest => {
                    slice_at(&mut self.totals.slices, SLICE, now).expired_oldest +=
                        u64::from(has_expired(observation.oldest));
                    return self.queue.pop_front();
                }
                Next::Newest => {
                    slice_at(&mut self.totals.slices, SLICE, now).expired_newest +=
                        u64::from(has_expired(observation.newest));
                    return self.queue.pop_back();
                }
                Next::DiscardOldest => {
                    let message = self.queue.pop_front();
                    self.discard(message, now);
                }
                Next::DiscardNewest => {
                    let message = self.queue.pop_back();
                    self.discard(message, now);
                }
            }
        }
        None
    }

    fn discard(&mut self, message: Option<Message>, now: Time) {
        let Some(message) = message else { return };
        let (age, ttl) = (now - message.enqueued_at, self.system.ttl_of(&message));
        if message.is_invoice && age < ttl {
            self.totals.record_lost_invoice(now, age, self.queue.len() + 1);
        } else if age + EARLY_DISCARD <= ttl {
            slice_at(&mut self.totals.slices, SLICE, message.enqueued_at).discarded_early += 1;
        }
    }

    /// Gives a message to every idle worker.
    fn dispatch(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        while !self.queue.is_empty() && !self.is_down(now) {
            let Some(free) = self.workers.iter().position(Option::is_none) else {
                break;
            };
            self.workers[free] = self.take(now);
            if self.workers[free].is_some() {
                // Processing times are uniform between 0.5× and 1.5× the mean.
                let work = self.system.processing_time.scale(0.5 + cx.rng().unit());
                cx.set_timer(work, free as u64);
            }
        }
        slice_at(&mut self.totals.slices, SLICE, now).queue_length = self.queue.len() as u64;
    }
}

impl Node for Pipeline {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        cx.set_timer(self.system.fault_start + self.system.outage, OUTAGE_END);
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        if let Msg::Enqueue(message) = msg {
            journal::record(cx.now(), || Entry {
                message,
                step: Step::Enqueued { behind: self.queue.len() },
            });
            self.queue.push_back(message);
            self.dispatch(cx);
        }
    }

    fn timer(&mut self, worker: u64, cx: &mut Cx<Msg>) {
        if worker != OUTAGE_END {
            let done = self.workers[worker as usize]
                .take()
                .expect("a worker that is done had a message");
            cx.send(SHOPS, Msg::Sent(done));
        }
        self.dispatch(cx);
    }

    fn look(&self, now: Time) -> NodeView {
        let health = if self.is_down(now) {
            Health::Silent
        } else {
            Health::Well
        };
        let busy = self.workers.iter().flatten().count();
        NodeView { busy, waiting: self.queue.len(), health, ..NodeView::of::<Pipeline>() }
    }
}
