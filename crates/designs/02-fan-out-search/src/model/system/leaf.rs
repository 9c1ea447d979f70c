//! A leaf machine: a pool of workers with a bounded queue.

use super::journal::{Movement, Stage};
use super::{Job, Msg};
use design_kit::journal;
use sim::parts::{Capacity, Phases, Pool};
use sim::{Arrival, Cx, Discipline, Id, Node, Time};

/// A leaf machine: one replica of one shard.
pub struct Leaf {
    pool: Pool<(Id, Job)>,
    phases: Phases,
    /// Busy worker time in each phase.
    pub(super) busy_time: Vec<Time>,
    /// The number of requests that are waiting for a worker.
    pub(crate) queued: usize,
}

impl Leaf {
    pub(super) fn new(cell: &super::Cell) -> Leaf {
        Leaf {
            pool: Pool::new(Capacity { slots: cell.workers, queue: cell.queue, discipline: Discipline::Fifo }),
            phases: Phases(cell.phases.clone()),
            busy_time: vec![Time::ZERO; cell.phases.len()],
            queued: 0,
        }
    }

    fn begin(&mut self, job: (Id, Job), cx: &mut Cx<Msg>) {
        let time = cx.stretch(job.1.work);
        self.phases
            .split(cx.now(), time, |phase, time| self.busy_time[phase] += time);
        cx.set_timer(time, self.pool.serve(job));
    }

    fn dequeued(&mut self, job: Job, now: Time) {
        self.queued -= 1;
        journal::record(now, || Movement { key: job.key, stage: Stage::Dequeued });
    }
}

impl Node for Leaf {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        match msg {
            Msg::Request(job) => match self.pool.arrive((from, job)) {
                Arrival::Start(job) => self.begin(job, cx),
                Arrival::Queued => {
                    self.queued += 1;
                    journal::record(cx.now(), || Movement { key: job.key, stage: Stage::Queued });
                }
                Arrival::Rejected((from, job)) => {
                    journal::record(cx.now(), || Movement { key: job.key, stage: Stage::Rejected });
                    cx.send(from, Msg::Rejected(job.key));
                }
            },
            Msg::Cancel(key) => {
                if let Some((_, job)) = self.pool.withdraw(|(_, job)| job.key == key) {
                    self.dequeued(job, cx.now());
                }
            }
            Msg::Response(_) | Msg::Rejected(_) => {}
        }
    }

    fn timer(&mut self, slot: u64, cx: &mut Cx<Msg>) {
        let ((from, job), next) = self.pool.finish(slot);
        cx.send(from, Msg::Response(job.key));
        if let Some(next) = next {
            self.dequeued(next.1, cx.now());
            self.begin(next, cx);
        }
    }
}
