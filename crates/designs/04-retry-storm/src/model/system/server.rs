//! One of the dependency's servers: a pool of workers with a queue.

use super::journal::{Entry, Movement, Stage};
use super::{Msg, Slowdown, System};
use crate::model::policy::Failure;
use design_kit::journal;
use sim::parts::{Capacity, Key, Pool, slice_at};
use sim::{Arrival, Cx, Discipline, Health, Id, Node, NodeView, Time, secs};

/// An attempt, as a server sees it.
#[derive(Clone, Copy, Debug)]
struct Job {
    from: Id,
    key: Key,
    work: Time,
    arrived: Time,
}

/// The whole dependency, or one shard if each has its own queue.
pub struct Server {
    pool: Pool<Job>,
    slowdown: Option<Slowdown>,
    /// The counters for each second.
    pub(super) seconds: Vec<Second>,
}

/// A server's counters for one second.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Second {
    /// Attempts completed.
    pub(super) completed: u32,
    /// Attempts that arrived in this second and have since been started.
    pub(super) started: u32,
    /// Their total queueing delay.
    pub(super) waits: Time,
}

impl Server {
    /// Creates a server with an equal share of the system's workers and queue.
    pub(super) fn new(system: &System) -> Server {
        let servers = system.servers() as usize;
        let discipline = if system.is_lifo {
            Discipline::Lifo
        } else {
            Discipline::Fifo
        };
        // A share of an unbounded queue is still too large to fill.
        let (workers, queue) = ((system.workers / servers).max(1), system.queue / servers);
        Server {
            pool: Pool::new(Capacity { slots: workers, queue, discipline }),
            slowdown: system.slowdown,
            seconds: Vec::new(),
        }
    }

    fn second(&mut self, at: Time) -> &mut Second {
        slice_at(&mut self.seconds, secs(1), at)
    }

    fn begin(&mut self, job: Job, cx: &mut Cx<Msg>) {
        let now = cx.now();
        journal::record(now, || Movement { key: job.key, stage: Stage::Started });
        let end = self
            .slowdown
            .map_or(now + job.work, |t| t.completion_time(now, job.work));
        let second = self.second(job.arrived);
        second.started += 1;
        second.waits += now - job.arrived;
        cx.set_timer(end - now, self.pool.serve(job));
    }
}

impl Node for Server {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        match msg {
            Msg::Request { key, work: None } => cx.send(from, Msg::Response(key, Some(Failure::Failed))),
            Msg::Request { key, work: Some(work) } => {
                match self.pool.arrive(Job { from, key, work, arrived: cx.now() }) {
                    Arrival::Start(job) => self.begin(job, cx),
                    Arrival::Queued => journal::record(cx.now(), || Entry::Queued),
                    Arrival::Rejected(job) => {
                        journal::record(cx.now(), || Movement { key, stage: Stage::Rejected });
                        cx.send(from, Msg::Response(job.key, Some(Failure::Refused)));
                    }
                }
            }
            Msg::Cancel(key) => {
                if self.pool.withdraw(|job| job.key == key).is_some() {
                    journal::record(cx.now(), || Entry::Dequeued);
                    journal::record(cx.now(), || Movement { key, stage: Stage::Dropped });
                }
            }
            Msg::Response(..) => {}
        }
    }

    fn timer(&mut self, slot: u64, cx: &mut Cx<Msg>) {
        let (job, next) = self.pool.finish(slot);
        journal::record(cx.now(), || Movement { key: job.key, stage: Stage::Finished });
        self.second(cx.now()).completed += 1;
        cx.send(job.from, Msg::Response(job.key, None));
        if let Some(next) = next {
            journal::record(cx.now(), || Entry::Dequeued);
            self.begin(next, cx);
        }
    }

    fn look(&self, now: Time) -> NodeView {
        let health = match self.slowdown {
            Some(t) if (t.from..t.end()).contains(&now) && t.speed == 0.0 => Health::Silent,
            Some(t) if (t.from..t.end()).contains(&now) => Health::Slow,
            _ => Health::Well,
        };
        NodeView { health, ..NodeView::of::<Server>() }
    }
}
