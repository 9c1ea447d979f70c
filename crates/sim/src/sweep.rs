//! An order-preserving parallel map for sweeps over seeds, settings and fault schedules.

use std::panic::resume_unwind;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// Runs `work` for each case on all cores. Results are in input order, regardless of the number of cores.
///
/// ```
/// use sim::fault::{Generator, FaultTemplate, Schedule};
/// use sim::{Dist, secs};
/// let storm = Generator {
///     nodes: (0..5).collect(),
///     kinds: vec![FaultTemplate::Crash],
///     incidents: 3,
///     from: secs(0),
///     until: secs(60),
///     lasting: Dist::Exponential { mean: secs(5) },
/// };
/// let seeds: Vec<u64> = (1..=200).collect();
/// // Here a simulation would run under each schedule.
/// let ends = sim::sweep(&seeds, |seed| Schedule::generate(*seed, &storm).end());
/// assert_eq!(ends.len(), 200);
/// assert_eq!(ends[4], Schedule::generate(5, &storm).end());
/// ```
///
/// # Panics
/// If `work` panics.
pub fn sweep<C: Sync, R: Send>(cases: &[C], work: impl Fn(&C) -> R + Sync) -> Vec<R> {
    sweep_on(
        thread::available_parallelism().map_or(1, usize::from),
        cases,
        work,
        |_| {},
    )
}

/// Like [`sweep`], with at most `threads` threads. Calls `progress` with the number of completed cases after each one.
///
/// # Panics
/// If `work` or `progress` panics.
pub fn sweep_on<C: Sync, R: Send>(
    threads: usize,
    cases: &[C],
    work: impl Fn(&C) -> R + Sync,
    progress: impl Fn(usize) + Sync,
) -> Vec<R> {
    let (next, done) = (AtomicUsize::new(0), AtomicUsize::new(0));
    // Cases vary in cost, so threads claim them one at a time.
    let some = || {
        let mut results = Vec::new();
        while let Some((place, case)) = take(cases, &next) {
            results.push((place, work(case)));
            progress(done.fetch_add(1, Ordering::Relaxed) + 1);
        }
        results
    };
    let mut all: Vec<(usize, R)> = thread::scope(|scope| {
        let threads: Vec<_> = (0..threads.clamp(1, cases.len().max(1)))
            .map(|_| scope.spawn(some))
            .collect();
        let results = threads
            .into_iter()
            .map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic)));
        results.flatten().collect()
    });
    all.sort_unstable_by_key(|(place, _)| *place);
    all.into_iter().map(|(_, result)| result).collect()
}

/// Claims the next case.
fn take<'a, C>(cases: &'a [C], next: &AtomicUsize) -> Option<(usize, &'a C)> {
    let place = next.fetch_add(1, Ordering::Relaxed);
    Some((place, cases.get(place)?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::selfcheck::trace_hash;
    use std::sync::Mutex;

    #[test]
    fn results_do_not_depend_on_the_number_of_threads() {
        let seeds: Vec<u64> = (0..23).collect();
        let alone: Vec<u64> = seeds.iter().map(|seed| trace_hash(*seed)).collect();
        for threads in [0, 1, 2, 7, 100] {
            let reported = Mutex::new(Vec::new());
            let hashes = sweep_on(
                threads,
                &seeds,
                |seed| trace_hash(*seed),
                |done| reported.lock().unwrap().push(done),
            );
            assert_eq!(hashes, alone, "{threads} threads");
            let mut reported = reported.into_inner().unwrap();
            reported.sort_unstable();
            assert!(reported.into_iter().eq(1..=23));
        }
        assert_eq!(sweep(&seeds, |seed| trace_hash(*seed)), alone);
        assert!(sweep(&[], |seed: &u64| *seed).is_empty());
    }

    #[test]
    #[should_panic(expected = "case 3 went wrong")]
    fn panics_propagate() {
        sweep(&[1, 2, 3, 4], |case| assert_ne!(*case, 3, "case 3 went wrong"));
    }
}
