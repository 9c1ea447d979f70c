//! A worker, and the messages that it exchanges with the router.

use sim::{Cx, Health, Id, Node, NodeView, Time};
use std::collections::VecDeque;

const ROUTER: Id = 0;
const FINISHED: u64 = 0;
const HARDWARE_FAILURE: u64 = 1;

#[derive(Clone, Copy)]
pub(crate) struct Job {
    pub(super) tenant: usize,
    pub(super) arrived: Time,
    pub(super) work: Time,
}

#[derive(Clone, Copy)]
pub(crate) enum Message {
    Request(Job),
    Poison,
    Response(Job),
    ConnectionReset,
}

pub(crate) struct Server {
    /// The job at the front is running.
    queue: VecDeque<Job>,
    up: bool,
    fails_at: Option<Time>,
}

impl Server {
    pub(super) fn new(fails_at: Option<Time>) -> Server {
        Server { queue: VecDeque::new(), up: true, fails_at }
    }

    fn go_down(&mut self, cx: &mut Cx<'_, Message>) {
        self.up = false;
        self.queue.clear();
        cx.send(ROUTER, Message::ConnectionReset);
    }
}

impl Node for Server {
    type Msg = Message;

    fn start(&mut self, cx: &mut Cx<'_, Message>) {
        if let Some(time) = self.fails_at {
            cx.set_timer(time, HARDWARE_FAILURE);
        }
    }

    fn message(&mut self, _: Id, message: Message, cx: &mut Cx<'_, Message>) {
        match message {
            Message::Poison if self.up => self.go_down(cx),
            Message::Request(job) if self.up => {
                if self.queue.is_empty() {
                    cx.set_timer(job.work, FINISHED);
                }
                self.queue.push_back(job);
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Message>) {
        if tag == HARDWARE_FAILURE {
            self.go_down(cx);
        } else if let Some(job) = self.queue.pop_front() {
            cx.send(ROUTER, Message::Response(job));
            if let Some(next) = self.queue.front() {
                cx.set_timer(next.work, FINISHED);
            }
        }
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView {
            kind: "worker",
            busy: self.queue.len().min(1),
            waiting: self.queue.len().saturating_sub(1),
            health: if self.up { Health::default() } else { Health::Silent },
            ..NodeView::of::<Server>()
        }
    }
}
