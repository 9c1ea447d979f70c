//! Computes p99.9 values from the delay distributions, because they are too rare to count in a run.
//!
//! A run of 20,000 pairs has only 20 reads beyond its p99.9, so the result would depend on the seed. Instead, this
//! module samples only the other messages, and takes the probability that a write arrives later from the fitted
//! distribution's tail. The error is below 0.5% with [`DRAWS`] samples, where counting would need millions of pairs.

use crate::model::system::Delays;
use sim::{Stream, Time, ns};

/// The number of samples of the other messages' delays.
pub const DRAWS: u32 = 20_000;

/// Milliseconds after a write succeeds until the fraction `share` of reads see it, with R = 1 and W < N.
///
/// Every replica is equally likely to reply first, regardless of the writes. It is stale if the write's delay exceeds
/// the write latency plus the gap plus the read request's delay. Such a late write can't be part of the write quorum.
pub fn visible_after(delays: &Delays, copies: u32, write: u32, share: f64, seed: u64) -> f64 {
    debug_assert!(
        0 < write && write < copies && delays.cross_zone == Time::ZERO,
        "the replicas must be identical, and the write quorum must leave one out"
    );
    let mut rng = Stream::new(seed, 1 << 33);
    let mut head_starts: Vec<Time> = Vec::with_capacity(DRAWS as usize);
    for _ in 0..DRAWS {
        // The write quorum is made up of the other replicas.
        let mut acks: Vec<Time> = (1..copies)
            .map(|_| delays.write.sample(&mut rng) + delays.ack.sample(&mut rng))
            .collect();
        acks.sort_unstable();
        let replies = (0..copies).map(|_| {
            let request = delays.read.sample(&mut rng);
            (request + delays.reply.sample(&mut rng), request)
        });
        let request = replies.min().map_or(Time::ZERO, |(_, request)| request);
        head_starts.push(acks[write as usize - 1] + request);
    }
    let late = |gap: Time| mean(head_starts.iter().map(|t| delays.write.survival(*t + gap)));
    exceeded_by(1.0 - share, late)
}

/// Milliseconds within which a single replica acknowledges the fraction `share` of writes.
pub fn alone(delays: &Delays, share: f64, seed: u64) -> f64 {
    let mut rng = Stream::new(seed, 1 << 34);
    let acks: Vec<Time> = (0..DRAWS).map(|_| delays.ack.sample(&mut rng)).collect();
    let late = |span: Time| mean(acks.iter().map(|ack| delays.write.survival(span - (*ack).min(span))));
    exceeded_by(1.0 - share, late)
}

/// The mean of one value per sample.
fn mean(samples: impl Iterator<Item = f64>) -> f64 {
    samples.sum::<f64>() / f64::from(DRAWS)
}

/// Bisects for the duration, in milliseconds, that is exceeded with probability `share`.
fn exceeded_by(share: f64, exceeds: impl Fn(Time) -> f64) -> f64 {
    let (mut low, mut high) = (Time::ZERO, sim::secs(100));
    while high - low > ns(10_000) {
        let middle = low + (high - low) / 2;
        if exceeds(middle) > share {
            low = middle;
        } else {
            high = middle;
        }
    }
    high.as_ms()
}
