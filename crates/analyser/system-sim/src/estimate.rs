//! Confidence intervals for a proportion measured in a queueing simulation, from independent runs or batch means.
//!
//! Late requests come in bursts, so neither the binomial error nor a symmetric interval is safe: a run that happens to
//! miss the bursts underestimates both the proportion and its variance. The interval is therefore computed on the logit
//! scale, and is never narrower than the Wilson interval for independent requests.

use serde::{Deserialize, Serialize};

/// The number of batches in a run.
pub const BATCHES: usize = 20;
/// Standard errors on each side of the estimate. Student's t for 99% confidence and 19 degrees of freedom is 2.86.
const CRITICAL: f64 = 3.0;
/// Student's t for 99% confidence and 7 degrees of freedom, used with fewer than [`BATCHES`] batches.
pub const CRITICAL_FOR_FEW: f64 = 3.5;

/// A proportion and its confidence interval.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Estimate {
    pub share: f64,
    pub low: f64,
    pub high: f64,
}

impl Estimate {
    /// Estimates from the `(successes, trials)` of at least two independent batches or runs.
    pub fn of_batches(batches: &[(f64, f64)]) -> Estimate {
        let (successes, trials) = sum(batches);
        if trials == 0.0 {
            return Estimate { share: 1.0, low: 0.0, high: 1.0 };
        }
        let share = successes / trials;
        let variance = share * (1.0 - share);
        let k = CRITICAL * CRITICAL / trials;
        let wilson = |sign: f64| (share + k / 2.0 + sign * (k * variance + k * k / 4.0).sqrt()) / (1.0 + k);

        let residuals = batches.iter().map(|(good, all)| (good - all * share) / trials);
        let n = batches.len() as f64;
        let std_err = (residuals.map(|r| r * r).sum::<f64>() * n / (n - 1.0)).sqrt();
        let critical = if batches.len() < BATCHES {
            CRITICAL_FOR_FEW
        } else {
            CRITICAL
        };
        let spread = if variance > 0.0 {
            critical * std_err / variance
        } else {
            0.0
        };
        let logit = |sign: f64| share / (share + (1.0 - share) * libm::exp(-sign * spread));
        Estimate {
            share,
            low: wilson(-1.0).min(logit(-1.0)).max(0.0),
            high: wilson(1.0).max(logit(1.0)).min(1.0),
        }
    }

    /// Applies an upper bound that is known from theory.
    pub fn at_most(self, limit: f64) -> Estimate {
        Estimate { share: self.share.min(limit), low: self.low.min(limit), high: self.high.min(limit) }
    }

    /// Whether this many trials could not show that `target` is reached, even if all of them succeeded.
    pub fn are_too_few(trials: f64, target: f64) -> bool {
        trials / (trials + CRITICAL * CRITICAL) < target
    }

    /// Whether the proportion reaches `target`, or `None` if the interval contains the target.
    pub fn reaches(self, target: f64) -> Option<bool> {
        (self.low >= target || self.high < target).then_some(self.low >= target)
    }

    /// Whether `target` is so near the interval that a longer run should confirm the verdict.
    pub fn is_close_to(self, target: f64) -> bool {
        (2.0 * self.low - self.share..=2.0 * self.high - self.share).contains(&target)
    }
}

fn sum(counts: &[(f64, f64)]) -> (f64, f64) {
    counts
        .iter()
        .fold((0.0, 0.0), |sum, one| (sum.0 + one.0, sum.1 + one.1))
}

/// A percentile of `times`, which this reorders.
pub fn percentile(times: &mut [f32], share: f64) -> Option<f64> {
    let at = (times.len().checked_sub(1)? as f64 * share).round() as usize;
    Some(f64::from(*times.select_nth_unstable_by(at, f32::total_cmp).1))
}

/// Whether every target is reached. `None` if none is clearly missed and at least one is undecided.
pub fn all_reached(results: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    let mut is_decided = true;
    for result in results {
        match result {
            Some(false) => return Some(false),
            Some(true) => {}
            None => is_decided = false,
        }
    }
    is_decided.then_some(true)
}
