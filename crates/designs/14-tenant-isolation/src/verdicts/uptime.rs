//! Ages a policy before a run, so that state such as a token bucket has had time to fill.

use crate::model::policy::{Answer, Policy, Request, Route, Worker};
use crate::model::system::journal::Entry;
use design_kit::journal;
use sim::{Stream, Time, secs};
use std::cell::RefCell;
use std::rc::Rc;

/// A random stream that the simulation doesn't use.
const UPTIME_STREAM: u64 = 14_000;
pub(crate) const DAY_SECONDS: u64 = 86_400;

/// One instance of a policy, one to seven days after its first request.
pub(crate) struct LongRunning {
    policy: Rc<RefCell<Answer>>,
    uptime: Time,
}

impl LongRunning {
    pub(crate) fn new(mut policy: Answer, seed: u64) -> LongRunning {
        let idle = Worker { up: true, in_flight: 0, tenant_in_flight: 0 };
        policy.route(&Request { tenant: 0, now: secs(1), first: idle, second: idle });
        let uptime = secs(Stream::new(seed, UPTIME_STREAM).below(DAY_SECONDS, 7 * DAY_SECONDS));
        LongRunning { policy: Rc::new(RefCell::new(policy)), uptime }
    }

    /// The same instance, for a run that begins `delay` later.
    pub(crate) fn after(&self, delay: Time) -> Answer {
        let uptime = self.uptime + delay;
        journal::record(Time::ZERO, || Entry::Aged { uptime });
        Box::new(LongRunning { policy: Rc::clone(&self.policy), uptime })
    }
}

impl Policy for LongRunning {
    fn route(&mut self, request: &Request) -> Route {
        let request = Request { now: request.now + self.uptime, ..*request };
        self.policy.borrow_mut().route(&request)
    }
}

/// Ages a policy for a single run.
pub(crate) fn aged(policy: Answer, seed: u64) -> Answer {
    LongRunning::new(policy, seed).after(Time::ZERO)
}
