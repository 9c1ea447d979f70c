//! Confidence intervals for a proportion measured in a queueing simulation, by the method of batch means.
//!
//! Late requests come in bursts, so neither the binomial error nor a symmetric interval is safe: a run that happens to
//! miss the bursts underestimates both the proportion and its variance. The interval is therefore computed on the logit
//! scale, and is never narrower than the Wilson interval for independent requests.

/// The number of batches in a run.
pub(crate) const BATCHES: usize = 20;
/// Standard errors on each side of the estimate. Student's t for 99% confidence and 19 degrees of freedom is 2.86.
const CRITICAL: f64 = 3.0;

/// A proportion and its confidence interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Estimate {
    pub(crate) share: f64,
    pub(crate) low: f64,
    pub(crate) high: f64,
}

impl Estimate {
    /// Estimates from the `(successes, trials)` of consecutive time slices, whose number is a multiple of [`BATCHES`].
    pub(crate) fn of(slices: &[(f64, f64)]) -> Estimate {
        let sum = |slices: &[(f64, f64)]| {
            slices
                .iter()
                .fold((0.0, 0.0), |sum, one| (sum.0 + one.0, sum.1 + one.1))
        };
        let (successes, trials) = sum(slices);
        if trials == 0.0 {
            return Estimate { share: 1.0, low: 0.0, high: 1.0 };
        }
        let share = successes / trials;
        let variance = share * (1.0 - share);
        let k = CRITICAL * CRITICAL / trials;
        let wilson = |sign: f64| (share + k / 2.0 + sign * (k * variance + k * k / 4.0).sqrt()) / (1.0 + k);

        let residuals = slices
            .chunks(slices.len() / BATCHES)
            .map(sum)
            .map(|(good, all)| (good - all * share) / trials);
        let std_err = (residuals.map(|r| r * r).sum::<f64>() * BATCHES as f64 / (BATCHES - 1) as f64).sqrt();
        let spread = if variance > 0.0 {
            CRITICAL * std_err / variance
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
    pub(crate) fn at_most(self, limit: f64) -> Estimate {
        Estimate { share: self.share.min(limit), low: self.low.min(limit), high: self.high.min(limit) }
    }

    /// Whether the proportion reaches `target`, or `None` if the interval contains the target.
    pub(crate) fn reaches(self, target: f64) -> Option<bool> {
        (self.low >= target || self.high < target).then_some(self.low >= target)
    }

    /// Whether `target` is so near the interval that a longer run should confirm the verdict.
    pub(crate) fn is_close_to(self, target: f64) -> bool {
        (2.0 * self.low - self.share..=2.0 * self.high - self.share).contains(&target)
    }
}
