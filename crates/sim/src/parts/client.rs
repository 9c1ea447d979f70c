//! A client with timeouts, exponential backoff, a token-bucket retry budget and hedged requests.

use super::{InFlight, Key};
use crate::{Cx, Time, TimerId};
use serde::{Deserialize, Serialize};

/// A client's timeout, retry and hedging settings.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct RetryPolicy {
    /// Timeout per attempt.
    pub time_out: Time,
    /// Maximum attempts per request, including the first.
    pub tries: u32,
    /// Base delay for exponential backoff with full jitter: the maximum before the first retry, doubled for each later
    /// one.
    pub pause: Time,
    /// Retry tokens earned per request. Each retry or hedged request costs one, and the bucket holds ten.
    pub budget: f64,
    /// The delay before sending a hedged request. The first response wins.
    pub hedge_after: Option<Time>,
}

/// Capacity of the token bucket. It starts full, because the first requests may fail too.
const MAX_TOKENS: f64 = 10.0;

impl RetryPolicy {
    /// A single attempt, without retries or hedging.
    pub const fn once(time_out: Time) -> RetryPolicy {
        RetryPolicy { time_out, tries: 1, pause: Time::ZERO, budget: 0.0, hedge_after: None }
    }
}

/// The action that the client's owner must take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use = "the owner must send the attempt"]
pub enum Next<R> {
    /// Send the request with this key.
    Send(Key),
    /// Do nothing: the request is complete, in flight or backing off.
    Wait,
    /// The request has failed permanently.
    GiveUp(R),
}

/// Timer kinds. Tags below `1 << 63` remain free for the owner.
const TIMEOUT: u16 = 1 << 15;
const RETRY: u16 = TIMEOUT + 1;
const HEDGE: u16 = TIMEOUT + 2;

#[derive(Clone, Debug)]
struct Call<R> {
    request: R,
    attempts: u32,
    timeout: Option<TimerId>,
    hedge: Option<TimerId>,
}

/// Tracks a caller's requests and applies its [`RetryPolicy`].
///
/// The client decides when to send. Its owner does the sending, and forwards every timer whose tag is at least
/// `1 << 63`.
///
/// Here 5% of responses take 50 ms and the rest 1 ms. Hedging after 5 ms reduces p99 latency to 6 ms:
///
/// ```
/// use sim::parts::{Client, Key, Next, RetryPolicy};
/// use sim::{Cx, Dist, Id, Latencies, Node, Sim, Time, ms, secs};
///
/// /// Makes sequential requests to itself; each message doubles as its own response.
/// struct Caller { client: Client<Time>, left: u32, times: Latencies }
///
/// impl Node for Caller {
///     type Msg = Key;
///     fn start(&mut self, cx: &mut Cx<'_, Key>) {
///         let key = self.client.begin(cx.now(), cx);
///         cx.send(cx.me(), key);
///     }
///     fn message(&mut self, _: Id, key: Key, cx: &mut Cx<'_, Key>) {
///         let Some(began) = self.client.answered(key, cx) else { return }; // the other attempt won
///         self.times.record(cx.now() - began);
///         self.left -= 1;
///         if self.left > 0 { self.start(cx) }
///     }
///     fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Key>) {
///         if let Next::Send(key) = self.client.timer(tag, cx) { cx.send(cx.me(), key) }
///     }
/// }
///
/// let p99 = |hedge_after| {
///     let [fast, slow] = [ms(1), ms(50)].map(|t| Box::new(Dist::Constant(t)));
///     let mut sim = Sim::new(1, Dist::Mixture { share: 0.95, first: fast, second: slow });
///     let policy = RetryPolicy { budget: 0.1, hedge_after, ..RetryPolicy::once(secs(1)) };
///     sim.add(Caller { client: Client::new(policy), left: 10_000, times: Latencies::new() });
///     sim.run_until(Time::MAX);
///     sim.node(0).times.quantile(0.99).as_ms().round()
/// };
/// assert_eq!((p99(None), p99(Some(ms(5)))), (50.0, 6.0));
/// ```
#[derive(Clone, Debug)]
pub struct Client<R> {
    policy: RetryPolicy,
    tokens: f64,
    calls: InFlight<Call<R>>,
}

impl<R> Client<R> {
    /// Creates an idle client.
    pub fn new(policy: RetryPolicy) -> Client<R> {
        Client { policy, tokens: MAX_TOKENS, calls: InFlight::default() }
    }

    /// Number of requests in flight.
    pub fn waiting(&self) -> usize {
        self.calls.len()
    }

    /// Starts a request. The owner must send it with the returned key.
    pub fn begin<M>(&mut self, request: R, cx: &mut Cx<'_, M>) -> Key {
        self.tokens = MAX_TOKENS.min(self.tokens + self.policy.budget);
        let key = self
            .calls
            .open(Call { request, attempts: 0, timeout: None, hedge: None });
        self.sent(key, cx);
        key
    }

    /// Handles a response. Returns the request, unless it was already complete or this attempt timed out.
    pub fn answered<M>(&mut self, key: Key, cx: &mut Cx<'_, M>) -> Option<R> {
        let mut call = self.calls.close(key)?;
        call.cancel_timers(cx);
        Some(call.request)
    }

    /// Handles an error response in the same way as a timeout.
    pub fn failed<M>(&mut self, key: Key, cx: &mut Cx<'_, M>) -> Next<R> {
        let Some(call) = self.calls.get_mut(key) else {
            return Next::Wait;
        };
        call.cancel_timers(cx);
        let attempts = call.attempts;
        if attempts >= self.policy.tries || !self.spend() {
            return self
                .calls
                .close(key)
                .map_or(Next::Wait, |call| Next::GiveUp(call.request));
        }
        let max_backoff = self.policy.pause * (1 << (attempts - 1).min(30));
        let backoff = max_backoff.scale(cx.rng().unit());
        cx.set_timer(backoff, self.calls.renew(key).tag(RETRY));
        Next::Wait
    }

    /// Handles one of the client's timers.
    pub fn timer<M>(&mut self, tag: u64, cx: &mut Cx<'_, M>) -> Next<R> {
        match Key::of(tag) {
            (TIMEOUT, key) => self.failed(key, cx),
            (RETRY, key) => {
                self.sent(key, cx);
                Next::Send(key)
            }
            (_, key) if self.spend() => Next::Send(key),
            _ => Next::Wait,
        }
    }

    fn sent<M>(&mut self, key: Key, cx: &mut Cx<'_, M>) {
        let call = &mut self.calls[key];
        call.attempts += 1;
        call.timeout = Some(cx.set_timer(self.policy.time_out, key.tag(TIMEOUT)));
        call.hedge = self.policy.hedge_after.map(|after| cx.set_timer(after, key.tag(HEDGE)));
    }

    /// Takes a retry token if one is available.
    fn spend(&mut self) -> bool {
        let can = self.tokens >= 1.0;
        self.tokens -= f64::from(can);
        can
    }
}

impl<R> Call<R> {
    fn cancel_timers<M>(&mut self, cx: &mut Cx<'_, M>) {
        [self.timeout.take(), self.hedge.take()]
            .into_iter()
            .flatten()
            .for_each(|timer| cx.cancel(timer));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Dist, Id, Node, Sim, ms, secs};

    /// Makes one request per second, with a latency of 20 ms.
    struct Caller {
        client: Client<u32>,
        requests: u32,
        sent: u32,
        answered: Vec<u32>,
        failed: Vec<u32>,
    }

    impl Caller {
        fn does(&mut self, next: Next<u32>, cx: &mut Cx<'_, Key>) {
            match next {
                Next::Send(key) => {
                    self.sent += 1;
                    cx.send(cx.me(), key);
                }
                Next::Wait => {}
                Next::GiveUp(request) => self.failed.push(request),
            }
        }
    }

    impl Node for Caller {
        type Msg = Key;

        fn start(&mut self, cx: &mut Cx<'_, Key>) {
            let key = self.client.begin(self.requests, cx);
            self.requests += 1;
            self.does(Next::Send(key), cx);
            cx.set_timer(secs(1), 0);
        }

        fn message(&mut self, _: Id, key: Key, cx: &mut Cx<'_, Key>) {
            self.answered.extend(self.client.answered(key, cx));
        }

        fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Key>) {
            if tag == 0 {
                return self.start(cx);
            }
            let next = self.client.timer(tag, cx);
            self.does(next, cx);
        }
    }

    /// Twenty requests.
    fn run(policy: RetryPolicy) -> Sim<Caller> {
        let mut sim = Sim::new(1, Dist::Constant(ms(20)));
        let client = Client::new(policy);
        sim.add(Caller { client, requests: 0, sent: 0, answered: Vec::new(), failed: Vec::new() });
        sim.run_until(ms(19_900));
        sim
    }

    #[test]
    fn response_after_the_timeout_is_ignored() {
        let policy = RetryPolicy { tries: 3, pause: ms(10), budget: 2.0, ..RetryPolicy::once(ms(15)) };
        let run = run(policy);
        let caller = run.node(0);
        assert_eq!((caller.sent, caller.answered.len(), caller.failed.len()), (60, 0, 20));
    }

    #[test]
    fn retries_stop_when_the_budget_is_exhausted() {
        // The bucket starts with ten tokens and earns two more. The first request's deposit overflows.
        let policy = RetryPolicy { tries: 9, budget: 0.125, ..RetryPolicy::once(ms(15)) };
        assert_eq!(run(policy).node(0).sent, 20 + 12);
    }

    #[test]
    fn first_response_to_a_hedged_request_wins() {
        let policy = RetryPolicy { budget: 1.0, hedge_after: Some(ms(5)), ..RetryPolicy::once(ms(50)) };
        let run = run(policy);
        let caller = run.node(0);
        assert_eq!((caller.sent, caller.failed.len()), (40, 0));
        assert_eq!(caller.answered, (0..20).collect::<Vec<u32>>());
    }
}
