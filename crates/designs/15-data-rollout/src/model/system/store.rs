//! The store that machines load their data from when they start: a pool of workers with an unbounded queue.
//!
//! A load stays in the queue and is processed even if its machine has timed out.

use super::{FLEET, Load, System};
use sim::parts::{Capacity, Pool};
use sim::{Arrival, Cx, Discipline, Id, Node, Time};

/// The store.
pub struct Store {
    pool: Pool<Load>,
    mean_load_time: Time,
}

impl Store {
    pub(super) fn new(system: &System) -> Store {
        let capacity = Capacity { slots: system.store_concurrency, queue: usize::MAX, discipline: Discipline::Fifo };
        Store { pool: Pool::new(capacity), mean_load_time: system.mean_load_time }
    }

    fn begin(&mut self, load: Load, cx: &mut Cx<Load>) {
        let work = cx.rng().exponential(self.mean_load_time);
        cx.set_timer(work, self.pool.serve(load));
    }
}

impl Node for Store {
    type Msg = Load;

    fn message(&mut self, _: Id, load: Load, cx: &mut Cx<Load>) {
        match self.pool.arrive(load) {
            Arrival::Start(load) => self.begin(load, cx),
            Arrival::Queued => {}
            Arrival::Rejected(_) => unreachable!("the queue has no bound"),
        }
    }

    fn timer(&mut self, slot: u64, cx: &mut Cx<Load>) {
        let (load, next) = self.pool.finish(slot);
        cx.send(FLEET, load);
        if let Some(next) = next {
            self.begin(next, cx);
        }
    }
}
