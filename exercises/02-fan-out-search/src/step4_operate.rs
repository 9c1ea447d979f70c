//! Step 4 · operate: write the hedging policy.
//!
//! # Your task
//!
//! `decide` is called for each leaf request when that request is sent. Return one of:
//!
//! - `Action::Hedge`: send a hedged request to the other replica now. A request can be hedged only
//!   once.
//! - `Action::AskAgain(ms(5))`: call `decide` again in 5 ms if there is still no response. The
//!   minimum interval is 1 ms, and there are at most 50 calls per request.
//! - `Action::Wait`: wait for the original request, and never call `decide` for it again.
//!
//! # What your policy can see
//!
//! - `seen.waited`: how long this request has been outstanding. It is 0 ms on the first call.
//! - `seen.leaves`: the number of leaves that this query called.
//! - `seen.still_waiting`: how many of those leaves have not responded yet, including this one.
//! - `seen.requests_last_second`: the number of original requests that the root sent to all leaves
//!   in the last second. In steady state, this is about 20,000.
//! - `seen.hedges_last_second`: the number of hedged requests that it sent in the last second.
//!
//! # Scenarios to pass
//!
//! In every scenario, your policy may add at most 8% extra requests. It must also meet these SLOs:
//!
//! 1. Steady state: p99 latency is at most 90 ms.
//! 2. One machine is 10× slower: p99 latency is at most 130 ms.
//! 3. A storm, with every leaf 5× slower for 3 s: at least 55% of responses are complete.
//! 4. After that storm: p99 latency is at most 90 ms.
//! 5. Half the load, with every leaf 1.5× slower for 3 s: at least 75% of responses are complete.
//!
//! When your policy passes all five, fill in `claim` below.

use designs::fan_out_search::{Action, Answer, Claim, Expect, Limit, Observation, Policy, Quantity, ms, percent};

/// Your policy's state, kept between calls. You can add fields, but most policies need none.
#[derive(Default)]
pub struct Hedger {}

impl Policy for Hedger {
    fn decide(&mut self, seen: &Observation) -> Action {
        todo!("step 4: decide whether to hedge this request")
    }
}

/// Your claim: the reasoning behind your policy, in three parts that the checker tests by
/// simulation. See "Verdicts and claims" in "How to use this workbook".
///
/// `binding` names the bottleneck. Which of these, if relaxed by about 10%, would most reduce
/// median latency *during the storm*?
///
/// - `Limit::LeafTail`: the latency of a leaf's slowest 5% of responses.
/// - `Limit::Workers`: the number of workers per machine.
/// - `Limit::Network`: the network latency.
/// - `Limit::Deadline`: how long the root waits before it returns a partial response.
///
/// `expects` predicts two different metrics, each as a `(low, high)` interval. `high` may be at
/// most twice `low`. A p99 interval is rejected if it is so wide that the p99 latency of any
/// passing answer would fall inside it.
///
/// - `Expect::LatencyP99`: p99 latency in steady state, in `ms(…)`.
/// - `Expect::ExtraRequests`: extra requests in steady state, in `percent(…)`.
/// - `Expect::StormMedian`: median latency while every leaf is 5× slower, in `ms(…)`.
///
/// `reverses_when` gives the crossover point: a quantity, and the value (an `f64`) at which your
/// answer starts or stops beating the alternative described below. The checker compares the two at
/// 0.8× and 1.25× your value, and the winner must be different at those two points.
///
/// - `Quantity::StormFactor`: how many times slower every leaf runs in the storm.
/// - `Quantity::QueriesPerSecond`: the query rate, in a 5× storm.
///
/// The alternative is hedging after 20 ms with no limit, and the comparison is made during a storm.
/// The policy with more complete responses wins. If they are within one percentage point of each
/// other, the policy with the lower p99 latency wins.
///
/// This example shows the syntax only. Its values are deliberately wrong:
///
/// ```text
/// Claim {
///     binding: Limit::Network,
///     expects: [
///         Expect::LatencyP99(ms(500), ms(900)),
///         Expect::ExtraRequests(percent(20), percent(30)),
///     ],
///     reverses_when: (Quantity::QueriesPerSecond, 150.0),
/// }
/// ```
pub fn claim() -> Claim {
    todo!("step 4: the claim for your policy")
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Hedger::default())
}
