//! Latency histograms, backed by HdrHistogram.

use crate::{Time, us};
use hdrhistogram::Histogram;

/// The largest recordable value in microseconds: one hour.
const MAX_US: u64 = 3_600_000_000;

/// A latency histogram with three significant digits and microsecond resolution. Values are clamped to one hour.
///
/// ```
/// use sim::{ms, Latencies};
/// let mut l = Latencies::new();
/// for i in 1..=100 {
///     l.record(ms(i));
/// }
/// assert!((l.quantile(0.5).as_ms() - 50.0).abs() < 0.05);
/// assert_eq!(l.share_above(ms(90)), 0.1);
/// ```
#[derive(Clone, Debug)]
pub struct Latencies {
    histogram: Histogram<u64>,
    /// The exact sum in nanoseconds, so that bucketing does not affect the mean.
    sum: u128,
    /// Exact extremes, in microseconds.
    min_us: u64,
    max_us: u64,
}

impl Default for Latencies {
    fn default() -> Self {
        Latencies::new()
    }
}

impl Latencies {
    /// Creates an empty histogram.
    pub fn new() -> Self {
        // It grows with the largest value: 16 kB for a few milliseconds, 200 kB for an hour.
        let histogram = Histogram::new(3).expect("three digits are within the histogram's limits");
        Latencies { histogram, sum: 0, min_us: u64::MAX, max_us: 0 }
    }

    /// Records one latency.
    #[inline]
    pub fn record(&mut self, span: Time) {
        let us = ((span.as_ns().saturating_add(500)) / 1_000).min(MAX_US);
        self.histogram.record(us).expect("the histogram grows up to one hour");
        self.sum += u128::from(span.as_ns());
        self.min_us = self.min_us.min(us);
        self.max_us = self.max_us.max(us);
    }

    /// Returns the `q` quantile (0.99 for p99), or zero if empty. It is a bucket's upper edge, so up to 0.1% too high.
    pub fn quantile(&self, q: f64) -> Time {
        // The bucket's upper edge can exceed the largest recorded value.
        us(self.histogram.value_at_quantile(q).min(self.max_us))
    }

    /// Number of samples.
    pub fn len(&self) -> u64 {
        self.histogram.len()
    }

    /// Whether there are no samples.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The exact mean, rounded down to a nanosecond; zero when nothing was recorded.
    pub fn mean(&self) -> Time {
        let mean = self.sum.checked_div(u128::from(self.len())).unwrap_or(0);
        Time::from_ns_u128(mean)
    }

    /// Adds all samples from another histogram.
    pub fn merge(&mut self, other: &Latencies) {
        self.histogram
            .add(&other.histogram)
            .expect("the histogram grows up to one hour");
        self.sum += other.sum;
        self.min_us = self.min_us.min(other.min_us);
        self.max_us = self.max_us.max(other.max_us);
    }

    /// The fraction of samples above `span`, at bucket resolution; 0 if empty.
    pub fn share_above(&self, span: Time) -> f64 {
        share(self.count_above(span), self.len())
    }

    fn count_above(&self, span: Time) -> u64 {
        let cut = self.histogram.highest_equivalent(span.as_us().min(MAX_US));
        self.cells()
            .rev()
            .take_while(|(edge, _)| *edge > cut)
            .map(|(_, n)| n)
            .sum()
    }

    /// Returns up to `points` (latency, cumulative fraction) pairs, log-spaced from the minimum to the maximum. The
    /// last fraction is 1. An empty histogram gives no points.
    pub fn cdf(&self, points: usize) -> Vec<(Time, f64)> {
        if self.is_empty() || points == 0 {
            return Vec::new();
        }
        let (low, high) = (
            libm::log(self.min_us.max(1) as f64),
            libm::log(self.max_us.max(1) as f64),
        );
        let mut cells = self.cells().peekable();
        let (mut below, mut last, mut out) = (0, None, Vec::with_capacity(points));
        for i in 1..=points {
            let at = if i == points {
                self.max_us
            } else {
                libm::exp(low + (high - low) * i as f64 / points as f64) as u64
            };
            if last == Some(at) {
                continue;
            }
            last = Some(at);
            let cut = self.histogram.highest_equivalent(at);
            while let Some((_, n)) = cells.next_if(|(edge, _)| *edge <= cut) {
                below += n;
            }
            out.push((us(at), share(below, self.len())));
        }
        out
    }

    /// The non-empty buckets as (upper edge, count), in ascending order.
    pub fn buckets(&self) -> impl Iterator<Item = (Time, u64)> + '_ {
        self.cells().map(|(edge, n)| (us(edge), n))
    }

    /// The non-empty buckets as (upper edge in microseconds, count).
    fn cells(&self) -> impl DoubleEndedIterator<Item = (u64, u64)> + '_ {
        let cells: Vec<(u64, u64)> = self
            .histogram
            .iter_recorded()
            .map(|c| {
                (
                    self.histogram.highest_equivalent(c.value_iterated_to()),
                    c.count_at_value(),
                )
            })
            .collect();
        cells.into_iter()
    }
}

fn share(part: u64, whole: u64) -> f64 {
    if whole == 0 { 0.0 } else { part as f64 / whole as f64 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Dist, Stream, ms, ns, secs};

    fn exponential(seed: u64, n: u64) -> (Latencies, Vec<Time>) {
        let (mut l, mut s) = (Latencies::new(), Stream::new(seed, 0));
        let d = Dist::Exponential { mean: ms(10) };
        let mut all: Vec<Time> = (0..n).map(|_| d.sample(&mut s)).collect();
        all.iter().for_each(|t| l.record(*t));
        all.sort_unstable();
        (l, all)
    }

    #[test]
    fn quantiles_match_a_sorted_list() {
        let (l, sorted) = exponential(1, 100_000);
        for q in [0.01, 0.1, 0.5, 0.9, 0.99, 0.999, 1.0] {
            let exact = sorted[((q * 1e5) as usize).clamp(1, 100_000) - 1];
            let error = l.quantile(q).as_ms() / exact.as_ms() - 1.0;
            assert!(
                error.abs() < 0.001 + 0.001 / exact.as_ms(),
                "{q}: {} {exact}",
                l.quantile(q)
            );
        }
        let mean = sorted.iter().map(|t| t.as_ns()).sum::<u64>() / 100_000;
        assert_eq!(l.mean(), ns(mean));
        assert_eq!(l.len(), 100_000);
    }

    #[test]
    fn shares_match_a_sorted_list() {
        let (l, sorted) = exponential(2, 50_000);
        for t in [ms(1), ms(10), ms(30), ms(70)] {
            let exact = sorted.iter().filter(|x| **x > t).count() as f64 / 5e4;
            assert!(
                (l.share_above(t) - exact).abs() < 0.001,
                "{t}: {} {exact}",
                l.share_above(t)
            );
        }
        assert_eq!(l.share_above(secs(10)), 0.0);
        let total: u64 = l.buckets().map(|(_, n)| n).sum();
        assert_eq!(total, 50_000);
    }

    #[test]
    fn merge_equals_recording_both_sets() {
        let ((mut a, mut all), (b, more)) = (exponential(3, 1_000), exponential(4, 2_000));
        a.merge(&b);
        all.extend(more);
        let mut both = Latencies::new();
        all.iter().for_each(|t| both.record(*t));
        assert!(a.buckets().eq(both.buckets()));
        assert_eq!(
            (a.len(), a.mean(), a.quantile(1.0)),
            (3_000, both.mean(), both.quantile(1.0))
        );
    }

    #[test]
    fn the_distribution_function_rises_to_one() {
        let (l, _) = exponential(5, 20_000);
        let cdf = l.cdf(80);
        assert!(cdf.len() > 60 && cdf.is_sorted(), "{}", cdf.len());
        assert_eq!(cdf.last(), Some(&(l.quantile(1.0), 1.0)));
        for (t, share) in cdf {
            assert!((share - (1.0 - l.share_above(t))).abs() < 1e-12, "{t}");
        }
    }

    #[test]
    fn empty_histogram() {
        let l = Latencies::default();
        assert!(l.is_empty() && l.cdf(10).is_empty());
        assert_eq!(
            (l.quantile(0.99), l.mean(), l.share_above(ms(1))),
            (Time::ZERO, Time::ZERO, 0.0)
        );
    }

    #[test]
    fn extreme_values_are_clamped() {
        let mut l = Latencies::new();
        l.record(Time::ZERO);
        l.record(Time::MAX);
        assert_eq!(
            (l.len(), l.quantile(0.5), l.quantile(1.0)),
            (2, Time::ZERO, secs(3_600))
        );
        assert_eq!(l.cdf(3).last(), Some(&(secs(3_600), 1.0)));
        let mut one = Latencies::new();
        one.record(ms(5));
        assert_eq!(one.cdf(10), [(ms(5), 1.0)]);
    }
}
