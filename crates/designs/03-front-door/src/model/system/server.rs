//! A server: a pool of workers with an unbounded queue, which may be faulty.

use super::{Msg, System};
use sim::parts::{Capacity, InFlight, Key, Pool};
use sim::{Arrival, Cx, Discipline, Health, Id, Node, NodeView, Time, ms};

#[derive(Clone, Copy, Debug)]
struct Job {
    from: Id,
    key: Key,
    work: Time,
}

/// One server.
pub struct Server {
    /// The system, with only this server's faults.
    system: System,
    number: u32,
    pool: Pool<Job>,
    /// The requests in the pool, whether queued or in service.
    pub(crate) held: u64,
    /// Errors that are waiting to be sent.
    failing: InFlight<(Id, Key)>,
    /// The total service time of the work that began in the measurement period.
    pub(super) busy_time: Time,
}

/// The timer kind for sending an error. The pool's timers have kind 0.
const FAILED: u16 = 1;

impl Server {
    pub(super) fn new(system: &System, number: u32) -> Server {
        let mut system = system.clone();
        system.faults.retain(|fault| fault.includes(number));
        Server {
            number,
            pool: Pool::new(Capacity { slots: system.workers, queue: usize::MAX, discipline: Discipline::Fifo }),
            held: 0,
            failing: InFlight::default(),
            busy_time: Time::ZERO,
            system,
        }
    }

    fn fail(&mut self, from: Id, key: Key, takes: Time, cx: &mut Cx<Msg>) {
        cx.set_timer(takes, self.failing.open((from, key)).tag(FAILED));
    }

    fn begin(&mut self, job: Job, cx: &mut Cx<Msg>) {
        let (from, to) = self.system.measured_period;
        if (from..to.min(self.system.end)).contains(&cx.now()) {
            self.busy_time += job.work;
        }
        cx.set_timer(job.work, self.pool.serve(job));
    }
}

impl Node for Server {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Request { key, mut work, failure_draw } = msg else {
            return;
        };
        let now = cx.now();
        // A draw below `errors` is a background error. Otherwise, rescale it to 0–1 and reuse it for the fault.
        if failure_draw < self.system.errors {
            return self.fail(from, key, ms(1), cx);
        }
        let failure_draw = (failure_draw - self.system.errors) / (1.0 - self.system.errors);
        for fault in &self.system.faults {
            if !fault.affects(self.number, now) {
                continue;
            }
            if failure_draw < fault.fails {
                let takes = fault.takes;
                if !fault.hangs {
                    self.fail(from, key, takes, cx);
                }
                return;
            }
            work = work.scale(fault.slowdown);
        }
        self.held += 1;
        match self.pool.arrive(Job { from, key, work }) {
            Arrival::Start(job) => self.begin(job, cx),
            Arrival::Queued => {}
            Arrival::Rejected(_) => unreachable!("the queue has no bound"),
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        if let (FAILED, reply) = Key::of(tag) {
            if let Some((from, key)) = self.failing.close(reply) {
                cx.send(from, Msg::Error(key));
            }
            return;
        }
        let (job, next) = self.pool.finish(tag);
        self.held -= 1;
        cx.send(job.from, Msg::Response(job.key));
        if let Some(next) = next {
            self.begin(next, cx);
        }
    }

    fn look(&self, now: Time) -> NodeView {
        let faults = self
            .system
            .faults
            .iter()
            .filter(|fault| fault.affects(self.number, now));
        let health = faults.map(|fault| match fault.fails {
            0.0 => Health::Slow,
            _ if fault.hangs => Health::Silent,
            _ => Health::Failing,
        });
        NodeView { health: health.max().unwrap_or_default(), ..NodeView::of::<Server>() }
    }
}
