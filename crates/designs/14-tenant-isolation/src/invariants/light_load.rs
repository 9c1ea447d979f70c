//! A lightly loaded shard must serve every tenant.

use super::{Violation, day_of_requests, flood, is_served_in_shard};
use crate::policy::{Answer, Request, Worker};
use sim::{Stream, Time, secs};

/// The most requests in flight at a lightly loaded worker.
const LIGHT_LOAD: u64 = 2;
/// Long enough for a token bucket to refill.
const GRACE_PERIOD: Time = secs(10);

pub(super) fn check(answer: &dyn Fn() -> Answer) -> Option<Violation> {
    let observed = unserved_during_a_day(answer()).or_else(|| unserved_after_a_flood(answer()))?;
    Some(Violation {
        observed,
        rule: "the task requires a lightly loaded shard to serve a tenant that has nothing in flight there",
        ask: "who would this request have harmed?",
    })
}

fn lightly_loaded(rng: &mut Stream) -> Worker {
    Worker { up: true, in_flight: rng.below(0, LIGHT_LOAD + 1) as u32, tenant_in_flight: 0 }
}

fn unserved_during_a_day(mut policy: Answer) -> Option<String> {
    let Request { tenant, now, first, second } =
        day_of_requests(lightly_loaded).find(|request| !is_served_in_shard(&mut policy, request))?;
    Some(format!(
        "at {:.0} s, your policy sent a request from tenant {tenant} to neither of its healthy workers, which had {} \
         and {} requests in flight",
        now.as_secs(),
        first.in_flight,
        second.in_flight
    ))
}

fn unserved_after_a_flood(mut policy: Answer) -> Option<String> {
    let request = |now, worker| Request { tenant: 0, now, first: worker, second: worker };
    let (ended, mut loads) = (flood(&mut policy, 0), Stream::new(0, 0));
    let elapsed = (1..=360)
        .map(|nth| GRACE_PERIOD * nth)
        .find(|elapsed| !is_served_in_shard(&mut policy, &request(ended + *elapsed, lightly_loaded(&mut loads))))?;
    Some(format!(
        "{:.0} s after a tenant's flood had ended, your policy sent its request to neither of its lightly loaded \
         workers",
        elapsed.as_secs()
    ))
}
