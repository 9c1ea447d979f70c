//! Checks a policy on made-up traffic, which covers more time than the runs can.

mod containment;
mod forgiveness;

use crate::policy::{Answer, Request, Route, Worker};
use design_kit::invariants::Violation;
use sim::{Stream, Time, secs};

const DAY: Time = secs(86_400);
const FLOOD_RATE: u64 = 400;
const FLOOD_SECONDS: u64 = 60;

/// Returns the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Violation> {
    containment::check(answer).or_else(|| forgiveness::check(answer))
}

/// Shows the policy a flood from one tenant, and returns when it ended.
fn flood(policy: &mut Answer, tenant: usize) -> Time {
    let worker = Worker { up: true, in_flight: 40, tenant_in_flight: 40 };
    for nth in 0..FLOOD_RATE * FLOOD_SECONDS {
        policy.route(&Request { tenant, now: DAY + secs(nth) / FLOOD_RATE, first: worker, second: worker });
    }
    DAY + secs(FLOOD_SECONDS)
}

/// A worker that may be down, idle or overloaded.
fn in_any_state(rng: &mut Stream) -> Worker {
    let up = rng.chance(0.8);
    let longest = if rng.chance(0.5) { 20 } else { 150 };
    let in_flight = if up { rng.below(0, longest) } else { 0 };
    let own = if rng.chance(0.7) {
        0
    } else {
        rng.below(0, in_flight + 1)
    };
    Worker { up, in_flight: in_flight as u32, tenant_in_flight: own as u32 }
}

fn is_served_in_shard(policy: &mut Answer, request: &Request) -> bool {
    match policy.route(request) {
        Route::First => request.first.up,
        Route::Second => request.second.up,
        Route::Elsewhere | Route::Reject => false,
    }
}
