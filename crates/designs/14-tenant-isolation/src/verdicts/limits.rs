//! Finds a policy's per-tenant limits by calling it with made-up requests, so that feedback can refer to them.

use crate::model::policy::{Answer, Request, Route, Worker};
use sim::secs;

/// The rate of the made-up flood, in requests per second.
const OFFERED: u64 = 400;
/// A queue this long takes the whole timeout to drain.
const FULL_QUEUE: u32 = 100;
/// Regular tenants sometimes have this many requests at one worker.
const NORMAL_BURST: u32 = 2;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TenantLimits {
    /// The requests per second that it admits from one tenant, even to idle workers.
    pub(crate) rate: Option<u64>,
    /// The number in flight on each worker at which it rejects a tenant, while it would still admit another.
    pub(crate) in_flight: Option<u32>,
    /// If regular tenants can reach that limit, the fewest in flight on both workers together at which it applies. A
    /// policy may count one worker or both, and this number is true either way.
    pub(crate) tight_cap: Option<u32>,
}

impl TenantLimits {
    pub(crate) fn of(answer: &dyn Fn() -> Answer) -> TenantLimits {
        let admits = |policy: &mut Answer, nth, in_flight, own: [u32; 2]| {
            let [first, second] = own.map(|tenant_in_flight| Worker { up: true, in_flight, tenant_in_flight });
            let now = secs(3_600) + secs(nth) / OFFERED;
            policy.route(&Request { tenant: 0, now, first, second }) != Route::Reject
        };
        // Count only the fifth second, by which time a burst allowance is spent.
        let mut policy = answer();
        let admitted = (0..5 * OFFERED).filter(|&nth| admits(&mut policy, nth, 0, [0, 0]) && nth >= 4 * OFFERED);
        let rate = Some(admitted.count() as u64).filter(|rate| (1..OFFERED).contains(rate));

        let is_capped = |first: u32, second: u32| {
            let queue = first.max(second);
            !admits(&mut answer(), 0, queue, [first, second]) && admits(&mut answer(), 0, queue, [0, 0])
        };
        let in_flight = (1..FULL_QUEUE).find(|&each| is_capped(each, each));
        let fewest = |each: u32| (1..=2 * each).find(|&total| (0..=total).any(|first| is_capped(first, total - first)));
        TenantLimits {
            rate,
            in_flight,
            tight_cap: in_flight.filter(|each| *each <= NORMAL_BURST).and_then(fewest),
        }
    }

    pub(crate) fn exist(self) -> bool {
        self.rate.is_some() || self.in_flight.is_some()
    }
}
