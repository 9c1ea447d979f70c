//! Step 3 · operate: write the router.
//!
//! # Your task
//!
//! `route` is called once for each request. Return one of:
//!
//! - `Action::Send(replica.id)`: send the request to that replica, which must be in the list.
//! - `Action::Reject`: fail the request immediately. It is not retried.
//!
//! # What your policy can see
//!
//! `tenant` is the sender's id, a number below 10,000. `replicas` lists the live replicas, and is
//! never empty. Each has these fields:
//!
//! - `id`: its number, from 0 to 7. While replicas are down, this can differ from its position.
//! - `in_flight`: its unfinished requests, whether running or queued.
//! - `queued`: how many of those are waiting, either for memory or for the current step to end.
//! - `has_prefix`: whether this tenant's prefix is in its KV cache.
//!
//! To search the list, start with `let mut best = replicas[0];`, loop with
//! `for replica in replicas { … }`, and keep a replica with `best = *replica;`.
//!
//! # Scenarios to pass
//!
//! An admitted request is *on time* if its first token comes within 2 s, and *late* otherwise.
//! Both are percentages of all requests, including rejected ones. The *miss rate* counts completed
//! requests only. A tenant is *starved* if it sends at least ten requests and fewer than 10% of
//! them are on time. Limits apply to the average over several runs. The load is 12 requests/s,
//! unless stated otherwise. A rejection is *early* if no request is waiting on any replica.
//!
//! 1. The fleet is healthy, and starts with empty caches:
//!    - at least 95% of requests are on time
//!    - the miss rate is at most 15%
//!    - at most 0.5 tenants are starved
//!    - at most 1% of requests are rejected early
//! 2. One tenant takes over 40% of the traffic: the limits of scenario 1.
//! 3. Prefixes have only 250 tokens, and the load is 30 requests/s:
//!    - at least 90% of requests are on time
//!    - at most 0.5 tenants are starved
//! 4. Three replicas crash. During the five minutes for which they are down:
//!    - at least 60% of requests are on time
//!    - at most 8% are late
//!    - at most 2 tenants are starved
//!    - at most 2% of requests are rejected early
//! 5. From one minute after those replicas return: the limits of scenario 1.
//! 6. The fleet is healthy, and the load surges to 20 requests/s:
//!    - at least 60% of requests are on time
//!    - at most 8% are late
//!    - at most 2 tenants are starved
//! 7. A *soak test*: one instance of your policy handles 18 incidents in a row. Each changes one
//!    thing: 1 to 7 replicas crash, a hot tenant sends 20% to 70% of the traffic, there are 10 to
//!    1,000 tenants, prefixes have 1,000 to 12,000 tokens, or the load is 4 to 30 requests/s.
//!    - if the fleet has the capacity, at least 90% of requests are on time
//!    - if it is overloaded, the share on time is at most 12 percentage points below that of the
//!      checker's reference policy
//!
//! The hot tenant, the replicas that crash and the time of the fault vary from run to run.
//!
//! The soak test also calls your policy on made-up fleets of one to eight replicas with almost equal
//! loads, and with every tenant id. It must admit a request if each replica has at most three in
//! flight and none queued. At higher loads, it must not always admit one id and always reject
//! another.

use designs::llm_serving::{Action, Answer, Policy, Replica};

/// Your policy's state, kept between calls. You can add fields, such as `count: u64`.
#[derive(Default)]
pub struct Router {}

impl Policy for Router {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        todo!("step 3: pick a replica, or reject the request")
    }
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Router::default())
}
