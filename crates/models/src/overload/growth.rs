//! Growth of unlimited retries against a service that sheds excess load.

use crate::{Model, count, exactly, out, real};

/// Retries and total attempts per second after `rounds` rounds of overload, if every rejected attempt is retried in the
/// next round.
///
/// Each round adds the same excess, so retries grow linearly without bound.
///
/// Source: Beyer et al. (eds), *Site Reliability Engineering*, 2016, chapter 22 (10,100 per second for 10,000: 100,
/// 200, 300 …).
pub fn retry_growth(load: f64, capacity: f64, rounds: u32) -> (f64, f64) {
    let retries = (load - capacity).max(0.0) * f64::from(rounds);
    (retries, load + retries)
}

/// `overload.retry_growth`
pub static RETRY_GROWTH: Model = Model {
    id: "overload.retry_growth",
    title: "How fast do retries build up under a slight overload?",
    tex: r"R_k = k\,\max(0,\; \lambda - \mu), \qquad \lambda_k = \lambda + R_k",
    source: "beyer2016 ch. 22",
    inputs: &[
        real("load", r"\lambda", "Arrival rate", "per second", (0.0, 2100.0, 1e9)),
        real("capacity", r"\mu", "Capacity", "per second", (0.001, 2000.0, 1e9)),
        count("rounds", "k", "Rounds of retries", (0.0, 5.0, 1_000_000.0)),
    ],
    outputs: &[
        out("retries", "Retries in that round", "per second", 1),
        out("tries", "Total load, including retries", "per second", 1),
        out("refused", "Share of that load above capacity", "%", 1),
    ],
    run: |values| {
        let [load, capacity, rounds] = exactly(values)?;
        let (retries, attempts) = retry_growth(load, capacity, rounds as u32);
        let refused = if attempts > 0.0 {
            (attempts - capacity).max(0.0) / attempts
        } else {
            0.0
        };
        Ok(vec![retries, attempts, refused * 100.0])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retries_grow_as_published() {
        let retries: Vec<f64> = (1..=3).map(|k| retry_growth(10_100.0, 10_000.0, k).0).collect();
        assert_eq!(retries, [100.0, 200.0, 300.0]);
    }

    #[test]
    fn matches_round_by_round_simulation() {
        let (load, capacity) = (2350.0, 2000.0);
        let mut again: f64 = 0.0;
        for round in 1..200 {
            again = (load + again - capacity).max(0.0);
            assert_eq!(retry_growth(load, capacity, round), (again, load + again));
        }
    }

    #[test]
    fn no_retries_below_capacity() {
        assert_eq!(retry_growth(1999.0, 2000.0, 50), (0.0, 1999.0));
        assert_eq!(RETRY_GROWTH.call(&[2000.0, 2000.0, 9.0]).unwrap(), [0.0, 2000.0, 0.0]);
        assert_eq!(RETRY_GROWTH.call(&[0.0, 2000.0, 9.0]).unwrap(), [0.0, 0.0, 0.0]);
    }

    #[test]
    fn all_load_above_capacity_is_rejected() {
        let refused = |k: f64| RETRY_GROWTH.call(&[1100.0, 1000.0, k]).unwrap()[2];
        assert!((refused(0.0) - 100.0 / 11.0).abs() < 1e-9);
        assert!((refused(9.0) - 50.0).abs() < 1e-9);
    }
}
