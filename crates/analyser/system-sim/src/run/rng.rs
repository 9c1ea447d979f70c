//! Random numbers for one request.

/// A splittable random number generator. Each request has its own, so variants of a system see the same requests
/// (common random numbers).
///
/// It has two streams, because a retry, a hedged request or a redelivery is the same request: it has the same keys
/// and makes the same calls, but gets new service times, errors and replicas.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rng {
    request: u64,
    attempt: u64,
}

impl Rng {
    pub(super) fn new(seed: u64) -> Rng {
        Rng { request: seed, attempt: seed }
    }

    /// Derives the `n`th child.
    pub(super) fn of(self, n: usize) -> Rng {
        Rng { request: split(self.request, n), attempt: split(self.attempt, n) }
    }

    /// The same request, with the per-attempt stream of `other`.
    pub(super) fn with_attempt(self, other: Rng) -> Rng {
        Rng { attempt: other.attempt, ..self }
    }

    /// A generator whose draws are the same on every attempt.
    pub(super) fn per_request(self) -> Rng {
        Rng::new(self.request)
    }

    /// Identifies the request across its attempts.
    pub(super) fn request_id(self) -> u64 {
        self.request
    }

    /// Uniform in `[0, 1)`.
    pub(super) fn unit(self) -> f64 {
        (self.attempt >> 11) as f64 / (1_u64 << 53) as f64
    }

    pub(super) fn below(self, n: usize) -> usize {
        (((self.attempt >> 32) * n as u64) >> 32) as usize
    }
}

/// SplitMix64. A [`sim::Stream`] per request would dominate the run time.
fn split(state: u64, n: usize) -> u64 {
    let mut z = state.wrapping_add(0x9e37_79b9_7f4a_7c15_u64.wrapping_mul(n as u64 + 1));
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
