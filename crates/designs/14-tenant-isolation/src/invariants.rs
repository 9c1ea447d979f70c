//! Checks a policy on made-up traffic, which covers more time and more tenants than the runs can.

mod containment;
mod light_load;
mod symmetry;

use crate::policy::{Answer, Request, Route, TENANT_IDS, Worker};
use sim::{Stream, Time, ms, secs};
use std::iter::successors;

const DAY: Time = secs(86_400);
const FLOOD_RATE: u64 = 400;
const FLOOD_SECONDS: u64 = 60;

/// A rule that a policy breaks.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Violation {
    pub(crate) observed: String,
    pub(crate) rule: &'static str,
    pub(crate) ask: &'static str,
}

/// Returns the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Violation> {
    light_load::check(answer)
        .or_else(|| symmetry::check(answer))
        .or_else(|| containment::check(answer))
}

/// A day of requests, 3 s apart on average, with a sender that cycles through every ID.
fn day_of_requests(worker: fn(&mut Stream) -> Worker) -> impl Iterator<Item = Request> {
    let (mut gaps, mut loads) = (Stream::new(0, 0), Stream::new(0, 1));
    successors(Some(secs(1)), move |now| Some(*now + ms(gaps.below(1_000, 5_000))))
        .take_while(|now| *now <= DAY)
        .zip((0..TENANT_IDS).cycle())
        .map(move |(now, tenant)| Request { tenant, now, first: worker(&mut loads), second: worker(&mut loads) })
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::Policy;
    use crate::rules::{Admission, Rules};

    struct RejectsIf(fn(&Request) -> bool);

    impl Policy for RejectsIf {
        fn route(&mut self, request: &Request) -> Route {
            if self.0(request) { Route::Reject } else { Route::First }
        }
    }

    fn violation(rejects: fn(&Request) -> bool) -> Option<String> {
        first_violation(&|| Box::new(RejectsIf(rejects))).map(|violation| violation.observed)
    }

    #[test]
    fn token_buckets_and_random_shedding_are_allowed() {
        let rate_limit = Rules { admission: Admission::RateLimit, ..Rules::BRIEF };
        assert_eq!(first_violation(&|| rate_limit.build()), None);
        let at_random =
            |r: &Request| u64::from(r.first.in_flight) > Stream::new(r.now.as_ns(), r.tenant as u64).below(10, 80);
        assert_eq!(violation(at_random), None);
    }

    #[test]
    fn choosing_a_worker_by_tenant_id_is_allowed() {
        struct ByParity;
        impl Policy for ByParity {
            fn route(&mut self, request: &Request) -> Route {
                [Route::First, Route::Second][request.tenant % 2]
            }
        }
        assert_eq!(first_violation(&|| Box::new(ByParity)), None);
    }

    #[test]
    fn the_message_names_the_time_or_the_tenant() {
        let by_time = violation(|r| r.first.in_flight > 5 && (secs(7_200)..secs(7_800)).contains(&r.now)).unwrap();
        assert!(by_time.contains("from 7200 s"), "{by_time}");
        let by_id = violation(|r| r.first.in_flight > 5 && r.tenant == 7).unwrap();
        assert!(by_id.contains("tenants 7 and 44"), "{by_id}");
        let rarely = violation(|r| r.first.in_flight.min(r.second.in_flight) > 50 && r.tenant == 7);
        assert!(rarely.is_some_and(|observed| observed.contains("never tenant 7")));
    }
}
