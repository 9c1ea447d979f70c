//! A server of the dependency: slots, a queue, and trouble.

use super::{Msg, System, Trouble};
use crate::retry_storm::policy::Failure;
use sim::parts::{Capacity, Key, Pool, slice_at};
use sim::{Arrival, Cx, Discipline, Health, Id, Node, NodeView, Time, secs};

/// A try as a server sees it.
#[derive(Clone, Copy, Debug)]
struct Job {
    from: Id,
    key: Key,
    work: Time,
    arrived: Time,
}

/// A server: the whole dependency, or one of its shards where each has a queue of its own.
pub struct Server {
    pool: Pool<Job>,
    trouble: Option<Trouble>,
    /// What it did, second by second.
    pub(super) seconds: Vec<Second>,
}

/// What a server did in one second.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Second {
    /// Tries on which work ended in this second.
    pub(super) served: u32,
    /// Of the tries that arrived in this second: those on which work has begun …
    pub(super) begun: u32,
    /// … and how long they waited for that, in all.
    pub(super) waits: Time,
}

impl Server {
    /// One of the system's servers; each has the same part of its slots and of its queue.
    pub(super) fn new(system: &System) -> Server {
        let servers = system.servers() as usize;
        let discipline = match system.newest_first {
            true => Discipline::Lifo,
            false => Discipline::Fifo,
        };
        // No bound, shared out, is still more than ever wait.
        let (slots, queue) = ((system.slots / servers).max(1), system.queue / servers);
        Server {
            pool: Pool::new(Capacity { slots, queue, discipline }),
            trouble: system.trouble,
            seconds: Vec::new(),
        }
    }

    fn second(&mut self, at: Time) -> &mut Second {
        slice_at(&mut self.seconds, secs(1), at)
    }

    fn begin(&mut self, job: Job, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let done = self.trouble.map_or(now + job.work, |t| t.done(now, job.work));
        let second = self.second(job.arrived);
        second.begun += 1;
        second.waits += now - job.arrived;
        cx.set_timer(done - now, self.pool.serve(job));
    }
}

impl Node for Server {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        match msg {
            Msg::Ask { key, work: None } => cx.send(from, Msg::Back(key, Some(Failure::Failed))),
            Msg::Ask { key, work: Some(work) } => match self.pool.arrive(Job { from, key, work, arrived: cx.now() }) {
                Arrival::Start(job) => self.begin(job, cx),
                Arrival::Queued => {}
                Arrival::Rejected(job) => cx.send(from, Msg::Back(job.key, Some(Failure::Refused))),
            },
            Msg::Withdraw(key) => {
                self.pool.withdraw(|job| job.key == key);
            }
            Msg::Back(..) => {}
        }
    }

    fn timer(&mut self, slot: u64, cx: &mut Cx<Msg>) {
        let (job, next) = self.pool.finish(slot);
        self.second(cx.now()).served += 1;
        cx.send(job.from, Msg::Back(job.key, None));
        if let Some(next) = next {
            self.begin(next, cx);
        }
    }

    fn look(&self, now: Time) -> NodeView {
        let health = match self.trouble {
            Some(t) if (t.from..t.end()).contains(&now) && t.speed == 0.0 => Health::Silent,
            Some(t) if (t.from..t.end()).contains(&now) => Health::Slow,
            _ => Health::Well,
        };
        NodeView { health, ..NodeView::of::<Server>() }
    }
}
