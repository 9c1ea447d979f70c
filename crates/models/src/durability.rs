//! Durability: disk failure rates and the probability of data loss under replication and erasure coding.
//!
//! Everything here assumes that failures are independent of each other, unless a function says otherwise.

mod chain;
mod codes;
mod copysets;

pub use chain::{CHAIN, Chain};
pub use codes::{LOCAL_CODE, LocalCode};
pub use copysets::{COPYSETS, copyset_loss_probability};

use crate::binomial::tails;
use crate::{Model, count, exactly, out, real};

const HOURS_A_YEAR: f64 = 8_760.0;
const TRILLION: f64 = 1e12;

/// Probability of losing an object per period and per year. It is lost if more than `may_fail` of its `parts` shards
/// fail in one period. Each shard has annual failure rate `failures`, and failed shards are replaced at the end of each
/// of the year's `periods`.
///
/// Source: Backblaze, *erasure-coding-durability*, 2018 (7.354 × 10⁻¹² for 17 + 3 parts).
pub fn lost_in_periods(parts: u32, may_fail: u32, failures: f64, periods: f64) -> (f64, f64) {
    let fails = -libm::expm1(-failures / periods);
    let (period, _) = tails(f64::from(parts), f64::from(may_fail) + 1.0, fails);
    (period, -libm::expm1(periods * libm::log1p(-period)))
}

/// `durability.periods`
pub static PERIODS: Model = Model {
    id: "durability.periods",
    title: "How many nines of durability does an erasure-coded object have?",
    tex: r"f = 1 - e^{-\lambda\,\tau}, \quad p = \sum_{i=m+1}^{k+m} \binom{k+m}{i} f^{\,i}(1-f)^{k+m-i}, \quad P = 1 - (1-p)^{1/\tau}",
    source: "backblaze2018",
    inputs: &[
        count(
            "data",
            "k",
            "Data shards (enough to read the object)",
            (1.0, 6.0, 100.0),
        ),
        count("spare", "m", "Parity shards", (0.0, 3.0, 30.0)),
        real(
            "failures",
            r"\lambda",
            "Annual shard failure rate",
            "%",
            (0.0001, 2.0, 1_000.0),
        ),
        real(
            "replaced",
            r"\tau",
            "Time to replace a shard",
            "days",
            (0.001, 3.0, 365.0),
        ),
    ],
    outputs: &[
        out("period", "Objects lost per replacement period, per 10¹²", "", 3),
        out("year", "Objects lost per year, per 10¹²", "", 3),
        out("nines", "Nines of durability", "", 0),
    ],
    run: |values| {
        let [data, spare, failures, days] = exactly(values)?;
        let (period, year) = lost_in_periods((data + spare) as u32, spare as u32, failures / 100.0, 365.0 / days);
        if year <= 0.0 {
            return Err("the probability of loss is too small to represent".into());
        }
        let nines = libm::floor(-libm::log10(year) + 1e-9);
        Ok(vec![period * TRILLION, year * TRILLION, nines.max(0.0)])
    },
};

/// `durability.mean_life`
pub static MEAN_LIFE: Model = Model {
    id: "durability.mean_life",
    title: "What annual failure rate does a mean time to failure imply?",
    tex: r"\lambda = \frac{8760}{M}, \qquad F = 1 - e^{-\lambda}, \qquad X = n\,\lambda",
    source: "schroeder2007 section 2",
    inputs: &[
        real("mean", "M", "Mean time to failure", "h", (1.0, 800_000.0, 1e12)),
        count("disks", "n", "Disks", (1.0, 1_000.0, 1e9)),
    ],
    outputs: &[
        out("rate", "Annual failure rate", "%", 3),
        out("failed", "Disks that fail within their first year", "%", 3),
        out("replaced", "Disks replaced", "a year", 1),
        out("years", "Mean time to failure in years", "years", 1),
    ],
    run: |values| {
        let [mean, disks] = exactly(values)?;
        let rate = HOURS_A_YEAR / mean;
        Ok(vec![
            100.0 * rate,
            -100.0 * libm::expm1(-rate),
            disks * rate,
            1.0 / rate,
        ])
    },
};

/// `durability.objects`
pub static OBJECTS: Model = Model {
    id: "durability.objects",
    title: "How many objects are lost at a given durability?",
    tex: r"L = n\,(1 - D), \qquad T = \frac{1}{L}",
    source: "arithmetic",
    inputs: &[
        real(
            "kept",
            "D",
            "Annual durability per object",
            "%",
            (0.0, 99.999_999, 99.999_999_999_999),
        ),
        count("objects", "n", "Objects", (1.0, 5_000_000.0, 1e15)),
    ],
    outputs: &[
        out("lost", "Objects lost", "a year", 6),
        out("years", "Mean years between losses", "years", 1),
    ],
    run: |values| {
        let [kept, objects] = exactly(values)?;
        let lost = objects * (100.0 - kept) / 100.0;
        Ok(vec![lost, 1.0 / lost])
    },
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_helpers::near;

    #[test]
    fn matches_the_published_table() {
        let (period, year) = lost_in_periods(20, 3, 0.004_05, 365.0 / 6.5);
        near(period, 1.310e-13, 5e-4);
        near(year, 7.354e-12, 5e-4);
        assert_eq!(PERIODS.call(&[17.0, 3.0, 0.405, 6.5]).unwrap()[2], 11.0);
    }

    #[test]
    fn one_shard_without_parity_matches_a_single_disk() {
        let (_, year) = lost_in_periods(1, 0, 0.02, 100.0);
        near(year, -libm::expm1(-0.02), 1e-9);
        near(MEAN_LIFE.call(&[438_000.0, 1.0]).unwrap()[1] / 100.0, year, 1e-9);
    }

    #[test]
    fn more_parity_and_faster_repair_reduce_loss() {
        let mut before = 1.0;
        for spare in 0..8 {
            let (_, now) = lost_in_periods(10 + spare, spare, 0.05, 73.0);
            assert!(now < before, "{spare}");
            before = now;
        }
        assert!(lost_in_periods(12, 2, 0.05, 365.0).1 < lost_in_periods(12, 2, 0.05, 73.0).1);
    }

    #[test]
    fn eleven_nines_of_ten_million_are_ten_thousand_years() {
        near(OBJECTS.call(&[99.999_999_999, 1e7]).unwrap()[1], 10_000.0, 1e-4);
    }
}
