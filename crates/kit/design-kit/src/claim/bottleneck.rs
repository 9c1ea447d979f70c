//! Checks a claimed bottleneck by relaxing each limit in turn and measuring the improvement.

use super::with_confirmation;
use judge::claim::{self, Miss};
use std::fmt::Debug;

/// The candidates for the bottleneck of a system `S`.
pub trait Bottleneck<S>: Copy + Debug + PartialEq + 'static {
    /// Every candidate.
    const ALL: &'static [Self];

    /// Returns the system with this limit relaxed by about 10%. If the limit can be either too high or too low, returns
    /// one system for each direction.
    fn relax(self, system: &S) -> Vec<S>;
}

/// Checks that relaxing the `claimed` limit helps most.
///
/// `measure` returns a number for which lower is better, and `baseline` is its value for the unchanged system. Every
/// variant runs on the same seeds, so that only the limit's effect shows.
///
/// # Errors
/// Another limit helps more.
pub fn check_bottleneck<B: Bottleneck<S>, S>(
    claimed: B,
    baseline: f64,
    system: &S,
    mut measure: impl FnMut(&S) -> f64,
) -> Result<(), Miss> {
    with_confirmation(|is_first_sample| {
        let baseline = if is_first_sample { baseline } else { measure(system) };
        let mut gain = |limit: B| {
            let variants = limit.relax(system);
            let best = variants.iter().map(&mut measure).fold(f64::INFINITY, f64::min);
            if baseline > 0.0 {
                (baseline - best) / baseline
            } else {
                0.0
            }
        };
        let gains: Vec<(B, f64)> = B::ALL.iter().map(|limit| (*limit, gain(*limit))).collect();
        claim::binding(claimed, &gains)
    })
}
