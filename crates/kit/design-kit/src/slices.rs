//! Groups request latencies into time slices, for charts of a percentile over time.

use sim::{Time, ms};

/// Length of a [`Slice`].
pub const SLICE: Time = ms(500);

/// The requests that arrived within one time slice.
#[derive(Clone, Debug, Default)]
pub struct Slice {
    /// Their latencies in microseconds, in order of completion.
    pub times_us: Vec<u32>,
}

impl Slice {
    /// Records one request's latency.
    pub fn record(&mut self, time: Time) {
        self.times_us
            .push((time.as_ns() / 1_000).min(u64::from(u32::MAX)) as u32);
    }

    /// The latency at quantile `q` in milliseconds, or `None` if the slice is empty.
    pub fn quantile_ms(&self, q: f64) -> Option<f64> {
        let mut times = self.times_us.clone();
        let rank = libm::ceil(times.len() as f64 * q).max(1.0) as usize - 1;
        if rank >= times.len() {
            return None;
        }
        let (_, at, _) = times.select_nth_unstable(rank);
        Some(f64::from(*at) / 1e3)
    }
}

/// Returns a point for each slice: its midpoint in seconds, and its latency at the quantile `share` in milliseconds.
pub fn over_time(slices: &[Slice], share: f64) -> Vec<(f64, f64)> {
    let slices = slices.iter().enumerate();
    let point = |(i, slice): (usize, &Slice)| Some(((i as f64 + 0.5) * SLICE.as_secs(), slice.quantile_ms(share)?));
    slices.filter_map(point).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slice_has_its_quantiles() {
        let slice = Slice { times_us: vec![4_000, 1_000, 3_000, 2_000] };
        assert_eq!(
            (slice.quantile_ms(0.5), slice.quantile_ms(0.99)),
            (Some(2.0), Some(4.0))
        );
        assert_eq!(Slice::default().quantile_ms(0.5), None);
    }
}
