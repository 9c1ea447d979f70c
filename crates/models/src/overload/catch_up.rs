//! The consumer throughput needed to clear an outage's backlog by a deadline.

use crate::{Model, exactly, out, real};

/// Messages per second needed to clear the backlog from an `outage` within `time` (in the same unit), while `arrivals`
/// per second continue.
///
/// Source: arithmetic; Yanacek, *Avoiding insurmountable queue backlogs*, 2019 (twice the rate for an hour in an hour).
pub fn catch_up_rate(arrivals: f64, outage: f64, time: f64) -> f64 {
    arrivals * (1.0 + outage / time)
}

/// `overload.catch_up_rate`
pub static CATCH_UP_RATE: Model = Model {
    id: "overload.catch_up_rate",
    title: "How much capacity does it take to catch up by a deadline?",
    tex: r"\mu = \lambda \left(1 + \frac{A}{T}\right)",
    source: "yanacek2019",
    inputs: &[
        real(
            "arrivals",
            r"\lambda",
            "Message arrival rate",
            "per second",
            (0.0, 800.0, 1e12),
        ),
        real("outage", "A", "Outage duration", "min", (0.0, 45.0, 1e6)),
        real(
            "time",
            "T",
            "Time allowed to catch up after the outage",
            "min",
            (0.01, 90.0, 1e6),
        ),
    ],
    outputs: &[
        out("rate", "Required processing rate", "per second", 0),
        out("factor", "Required rate relative to the arrival rate", "×", 2),
        out("backlog", "Backlog at the end of the outage", "", 0),
    ],
    run: |values| {
        let [arrivals, outage, time] = exactly(values)?;
        Ok(vec![
            catch_up_rate(arrivals, outage, time),
            catch_up_rate(1.0, outage, time),
            arrivals * outage * 60.0,
        ])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agrees_with_drain_time() {
        let rate = catch_up_rate(1_000.0, 30.0, 60.0);
        assert_eq!(rate, 1_500.0);
        assert_eq!(
            super::super::drain_time(1_000.0 * 1_800.0, rate, 1_000.0, 1.0),
            Ok(3_600.0)
        );
        assert_eq!(catch_up_rate(1_000.0, 0.0, 60.0), 1_000.0);
    }
}
