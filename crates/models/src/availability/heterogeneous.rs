//! Parallel availability of redundant components with different availabilities.

use crate::{Model, exactly, out, real};

/// Probability that all independent components are down, given the unavailability of each.
///
/// Source: arithmetic.
pub fn all_down(each: &[f64]) -> f64 {
    each.iter().product()
}

/// `availability.unlike`
pub static UNLIKE: Model = Model {
    id: "availability.unlike",
    title: "How often is at least one of several different components up?",
    tex: r"A = 1 - (1-a_1)(1-a_2)(1-a_3)(1-a_4)",
    source: "arithmetic",
    inputs: &[
        real(
            "first",
            "a_1",
            "Availability of the first component",
            "%",
            (0.0, 99.9, 100.0),
        ),
        real(
            "second",
            "a_2",
            "Availability of its fallback (independent failures)",
            "%",
            (0.0, 99.0, 100.0),
        ),
        real(
            "third",
            "a_3",
            "Availability of a third component (0 if none)",
            "%",
            (0.0, 0.0, 100.0),
        ),
        real(
            "fourth",
            "a_4",
            "Availability of a fourth component (0 if none)",
            "%",
            (0.0, 0.0, 100.0),
        ),
    ],
    outputs: &[
        out("up", "Combined availability", "%", 6),
        out("year", "Downtime per 365-day year", "s", 2),
    ],
    run: |values| {
        let parts: [f64; 4] = exactly(values)?;
        let down = all_down(&parts.map(|up| 1.0 - up / 100.0));
        Ok(vec![(1.0 - down) * 100.0, down * 365.0 * 24.0 * 3600.0])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identical_components_match_the_replica_formula() {
        for n in 1..=4 {
            let down = super::super::parallel_down(0.03, n as u32);
            assert!((all_down(&[0.03; 4][..n]) - down).abs() < 1e-15);
        }
    }
}
