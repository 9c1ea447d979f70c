//! Allocates disjoint ranges of seeds for the runs that a verdict pools.

use std::cell::Cell;

/// The distance between the first seeds of consecutive pools.
const POOL_STRIDE: u64 = 10_000;
/// The seeds reserved for each independent sample; see [`other`].
const SAMPLE_STRIDE: u64 = 1_000;

thread_local! {
    static SAMPLE: Cell<u64> = const { Cell::new(0) };
}

/// Returns `size` seeds. A larger pool extends a smaller one. Authors can set `DSR_POOL` to select another pool and
/// check that verdicts do not depend on the seeds.
pub fn seeds(size: u64) -> impl Iterator<Item = u64> {
    let pool = std::env::var("DSR_POOL")
        .ok()
        .and_then(|t| t.parse::<u64>().ok())
        .unwrap_or(0);
    let first = pool * POOL_STRIDE + SAMPLE.get() * SAMPLE_STRIDE;
    (1..=size).map(move |i| first + i)
}

/// Runs `work` with the pool's `nth` independent sample of seeds, to confirm a result. `nth` is at most 9.
pub fn other<T>(nth: u64, work: impl FnOnce() -> T) -> T {
    let before = SAMPLE.replace(nth);
    let done = work();
    SAMPLE.set(before);
    done
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_are_consecutive() {
        let seeds: Vec<u64> = seeds(3).collect();
        assert_eq!(seeds.len(), 3);
        assert!(seeds.windows(2).all(|w| w[1] == w[0] + 1));
    }

    #[test]
    fn samples_are_disjoint_and_scoped() {
        let of = |nth| other(nth, || seeds(1_000).collect::<Vec<_>>());
        let all: std::collections::BTreeSet<u64> = (0..10).flat_map(of).collect();
        assert_eq!((all.len(), all.first(), all.last()), (10_000, Some(&1), Some(&10_000)));
        assert_eq!(seeds(1).next(), Some(1));
    }
}
