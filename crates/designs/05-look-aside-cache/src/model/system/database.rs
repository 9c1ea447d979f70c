//! The database: a pool of workers with an unbounded queue.

use super::{Msg, System};
use sim::parts::{Capacity, Key, Pool};
use sim::{Arrival, Cx, Discipline, Health, Id, Node, NodeView, Time};

/// The database.
pub struct Database {
    pool: Pool<(Key, u32)>,
    work: Time,
    /// The period in which it returns only errors.
    outage: (Time, Time),
}

impl Database {
    pub(super) fn new(system: &System) -> Database {
        let capacity = Capacity { slots: system.concurrency, queue: usize::MAX, discipline: Discipline::Fifo };
        Database {
            pool: Pool::new(capacity),
            work: system.service_time,
            outage: (system.fault_start, system.fault_start + system.outage),
        }
    }

    fn is_down(&self, now: Time) -> bool {
        (self.outage.0..self.outage.1).contains(&now)
    }

    /// Starts a query. Service times are uniform between 0.5× and 1.5× the mean.
    fn begin(&mut self, query: (Key, u32), cx: &mut Cx<Msg>) {
        let work = self.work.scale(0.5 + cx.rng().unit());
        cx.set_timer(work, self.pool.serve(query));
    }
}

/// The database's node ID.
pub(super) const DATABASE: Id = 1;
const CACHES: Id = 0;

impl Node for Database {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Query(query, value) = msg else { return };
        if self.is_down(cx.now()) {
            return cx.send(from, Msg::Error(query));
        }
        match self.pool.arrive((query, value)) {
            Arrival::Start(query) => self.begin(query, cx),
            Arrival::Queued => {}
            Arrival::Rejected(_) => unreachable!("the queue is unbounded"),
        }
    }

    fn timer(&mut self, slot: u64, cx: &mut Cx<Msg>) {
        let ((query, value), next) = self.pool.finish(slot);
        let response = if self.is_down(cx.now()) {
            Msg::Error(query)
        } else {
            Msg::Response(query, value)
        };
        cx.send(CACHES, response);
        if let Some(next) = next {
            self.begin(next, cx);
        }
    }

    fn look(&self, now: Time) -> NodeView {
        let health = if self.is_down(now) {
            Health::Failing
        } else {
            Health::Well
        };
        NodeView { health, ..NodeView::of::<Database>() }
    }
}
