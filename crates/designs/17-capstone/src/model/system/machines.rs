//! The store or view machines, which queue operations and run several concurrently.

use super::{CROSS_ZONE_LATENCY, HIT_LATENCY, Job, Partition};
use crate::model::sizing::WORKERS;
use sim::{Arrival, Cx};

impl Partition {
    pub(super) fn submit(&mut self, machine: usize, job: Job, cx: &mut Cx<()>) {
        match self.machines[machine].arrive(job) {
            Arrival::Start(job) => self.start_operation(job, machine, cx),
            Arrival::Queued => {}
            // A rejected write may still reach the other two replicas, and a view's replica catches up by itself.
            Arrival::Rejected(Job::Read { arrived, .. }) => self.fail(arrived),
            Arrival::Rejected(_) => {}
        }
    }

    fn start_operation(&mut self, job: Job, machine: usize, cx: &mut Cx<()>) {
        let mean = self.scenario.world.operation_time;
        let time = mean.scale(0.3 + 1.4 * cx.rng().unit());
        self.totals(cx.now()).worker_time_used += time;
        let slot = self.machines[machine].serve(job);
        cx.set_timer(time, (machine * WORKERS) as u64 + slot);
    }

    pub(super) fn finish_operation(&mut self, slot: usize, cx: &mut Cx<()>) {
        let machine = slot / WORKERS;
        let (done, next) = self.machines[machine].finish((slot % WORKERS) as u64);
        if let Some(next) = next {
            self.start_operation(next, machine, cx);
        }
        let now = cx.now();
        // A failed machine loses its operations in flight.
        if !self.is_up(machine, now) {
            if let Job::Read { arrived, .. } = done {
                self.fail(arrived);
            }
            return;
        }
        match done {
            Job::Read { arrived, region, cold } => {
                self.totals(arrived).misses.record(now - arrived + HIT_LATENCY);
                if let Some(home) = cold {
                    self.caches[region][home].fill();
                }
            }
            Job::Write { scan } => {
                self.pending[scan].written += 1;
                if self.pending[scan].written == 2 {
                    let at = now + CROSS_ZONE_LATENCY;
                    self.acknowledged(self.pending[scan].arrived, at);
                    // The leader has the scan and invalidates the cache entry.
                    self.record_visible(at, CROSS_ZONE_LATENCY);
                }
            }
            Job::Applied => {}
        }
    }
}
