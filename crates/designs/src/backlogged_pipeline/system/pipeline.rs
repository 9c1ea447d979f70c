//! The queue, and the workers that take from it what a policy says.

use super::measure::{A_WHILE, SLICE, Totals};
use super::{Message, Msg, System};
use crate::backlogged_pipeline::policy::{Next, Policy, Seen, Waiting};
use sim::parts::slice_at;
use sim::{Cx, Health, Id, Node, NodeView, Time};
use std::collections::VecDeque;

/// The pipeline is the second participant, and the shops the first.
pub(super) const PIPELINE: Id = 1;
const SHOPS: Id = 0;

/// The tag of the timer that ends the outage; those of work have a worker's number.
const BACK: u64 = u64::MAX;

/// The queue with its workers.
pub struct Pipeline {
    system: System,
    policy: Box<dyn Policy>,
    /// Messages that wait, the oldest first.
    queue: VecDeque<Message>,
    /// What each worker has in hand.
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

    fn stands_still(&self, now: Time) -> bool {
        (self.system.at..self.system.at + self.system.outage).contains(&now)
    }

    /// The message that the policy takes, and nothing when all were thrown away.
    fn take(&mut self, now: Time) -> Option<Message> {
        while let (Some(oldest), Some(newest)) = (self.queue.front(), self.queue.back()) {
            let seen = |m: &Message| Waiting { age: now - m.written, useful_until: self.system.useful_until(m) };
            let seen = Seen { oldest: seen(oldest), newest: seen(newest), waiting: self.queue.len() as u32 };
            match self.policy.next(&seen) {
                Next::Oldest => return self.queue.pop_front(),
                Next::Newest => return self.queue.pop_back(),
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
        let notice = message.filter(|m| !m.invoice && now - m.written + A_WHILE <= self.system.useful);
        if let Some(notice) = notice {
            slice_at(&mut self.totals.slices, SLICE, notice.written).thrown += 1;
        }
    }

    /// Every worker who has nothing to do takes a message.
    fn begin(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        while !self.queue.is_empty() && !self.stands_still(now) {
            let Some(free) = self.workers.iter().position(Option::is_none) else {
                break;
            };
            self.workers[free] = self.take(now);
            if self.workers[free].is_some() {
                // From half to one and a half of the mean, all equally likely.
                let work = self.system.work.scale(0.5 + cx.rng().unit());
                cx.set_timer(work, free as u64);
            }
        }
        slice_at(&mut self.totals.slices, SLICE, now).waiting = self.queue.len() as u64;
    }
}

impl Node for Pipeline {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        cx.set_timer(self.system.at + self.system.outage, BACK);
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        if let Msg::Write(message) = msg {
            self.queue.push_back(message);
            self.begin(cx);
        }
    }

    fn timer(&mut self, worker: u64, cx: &mut Cx<Msg>) {
        if worker != BACK {
            let done = self.workers[worker as usize]
                .take()
                .expect("a worker that is done had a message");
            cx.send(SHOPS, Msg::Sent(done));
        }
        self.begin(cx);
    }

    fn look(&self, now: Time) -> NodeView {
        let health = if self.stands_still(now) {
            Health::Silent
        } else {
            Health::Well
        };
        let busy = self.workers.iter().flatten().count();
        NodeView { busy, waiting: self.queue.len(), health, ..NodeView::of::<Pipeline>() }
    }
}
