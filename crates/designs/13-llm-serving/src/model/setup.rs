//! The fleet's hardware, workload and faults.

use sim::parts::{Arrivals, Rate};
use sim::{Time, ns, secs, us};

/// The time that a step takes to read the model's weights.
pub const WEIGHTS_READ: Time = us(9_800);
/// The time that a step takes to read one token of one request's context.
pub const CONTEXT_READ: Time = ns(39);
/// The tokens of a prompt that follow the prefix. They are never reused.
pub const QUESTION_TOKENS: u64 = 1_200;
/// The mean length of a response. Lengths are uniform, from half of this to one and a half times this.
pub const OUTPUT_TOKENS: u64 = 1_000;
/// A request is on time if its first token comes within this time.
pub const TTFT_LIMIT: Time = secs(2);
/// The fraction of requests that must be on time.
pub const SLO: f64 = 0.9;
/// The price of a replica, in dollars per hour.
pub const REPLICA_PRICE: f64 = 4.0;
/// Traffic starts at half its rate for this long, so that the initially empty caches don't decide the result.
pub(crate) const RAMP_UP: Time = secs(60);

/// Conditions that the brief fixes, and that only the comparison with a real benchmark changes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Calibration {
    /// The duration of a step, before any context is read.
    pub(crate) min_step: Time,
    /// How far a response's length can be from [`OUTPUT_TOKENS`].
    pub(crate) output_spread: u64,
}

impl Calibration {
    pub(crate) const BRIEF: Calibration = Calibration { min_step: WEIGHTS_READ, output_spread: OUTPUT_TOKENS / 2 };
}

/// A fleet, and what happens to it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Setup {
    /// The number of replicas.
    pub replicas: usize,
    /// The size of each replica's KV cache, in tokens.
    pub kv_tokens: u64,
    /// The prompt tokens that a replica can process per second.
    pub prefill_rate: f64,
    /// The request rate, in requests/s.
    pub rate: f64,
    /// The number of tenants.
    pub tenants: usize,
    /// The length of each tenant's prefix, in tokens.
    pub prefix_tokens: u64,
    /// The fraction of requests that one tenant takes over after the warm-up. The total rate doesn't change.
    pub hot_share: f64,
    /// How many replicas crash after the warm-up. At least one always survives.
    pub crashed: usize,
    /// How long they take to return.
    pub cold_start: Time,
    /// The time before any fault.
    pub warm_up: Time,
    /// A separate request rate for the whole warm-up.
    pub warm_up_rate: Option<f64>,
    /// The time from the end of the warm-up to the measurement window.
    pub measure_after: Time,
    /// The length of the measurement window. Requests count if they arrive in it, whenever they finish.
    pub window: Time,
    /// How long requests keep arriving after the window.
    pub tail: Time,
}

impl Default for Setup {
    fn default() -> Setup {
        Setup {
            replicas: 8,
            kv_tokens: 307_000,
            prefill_rate: 16_000.0,
            rate: 8.0,
            tenants: 150,
            prefix_tokens: 6_000,
            hot_share: 0.0,
            crashed: 0,
            cold_start: secs(300),
            warm_up: secs(120),
            warm_up_rate: None,
            measure_after: Time::ZERO,
            window: secs(300),
            tail: Time::ZERO,
        }
    }
}

impl Setup {
    /// When requests stop arriving.
    pub fn end(&self) -> Time {
        self.warm_up + self.measure_after + self.window + self.tail
    }

    /// The fleet's cost in dollars per million output tokens, if it serves `rate` requests/s.
    pub fn cost_per_million(&self, rate: f64) -> f64 {
        1e6 * REPLICA_PRICE * self.replicas as f64 / (3_600.0 * rate * OUTPUT_TOKENS as f64)
    }

    pub(crate) fn has_fault(&self) -> bool {
        self.crashed > 0 || self.hot_share > 0.0
    }

    pub(crate) fn is_measured(&self, arrived: Time) -> bool {
        let from = self.warm_up + self.measure_after;
        (from..from + self.window).contains(&arrived)
    }

    /// The mean request rate at a time before the end.
    pub(crate) fn rate_at(&self, time: Time) -> f64 {
        let first = self.first_rate();
        if time < first.until { first.per_s } else { self.rate }
    }

    pub(crate) fn arrivals(&self) -> Arrivals {
        Arrivals::Varying(vec![self.first_rate(), Rate { per_s: self.rate, until: self.end() }])
    }

    fn first_rate(&self) -> Rate {
        match self.warm_up_rate {
            Some(per_s) => Rate { per_s, until: self.warm_up },
            None => Rate { per_s: self.rate / 2.0, until: RAMP_UP },
        }
    }
}
