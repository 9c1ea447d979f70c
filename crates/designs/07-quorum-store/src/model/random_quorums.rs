//! Samples how often a read misses recent writes when each quorum is chosen at random.

use sim::Stream;

/// The fraction of 100,000 reads that miss all of the last `versions` writes, with random quorums.
pub(crate) fn random_quorum_miss_rate(copies: u32, read: u32, write: u32, versions: u32) -> f64 {
    let mut rng = Stream::new(7, 1 << 32);
    let mut random_quorum = |of: u32| {
        let (mut mask, mut left) = (0_u32, of);
        while left > 0 {
            let bit = 1 << rng.below(0, u64::from(copies));
            if mask & bit == 0 {
                mask |= bit;
                left -= 1;
            }
        }
        mask
    };
    let samples = 100_000;
    let mut missed = 0;
    for _ in 0..samples {
        let reads = random_quorum(read);
        // Draw every write without short-circuiting, so that each read consumes the same random numbers.
        let overlapping = (0..versions).filter(|_| random_quorum(write) & reads != 0).count();
        missed += u32::from(overlapping == 0);
    }
    f64::from(missed) / f64::from(samples)
}
