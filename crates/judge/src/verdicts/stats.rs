//! Decides whether a result differs significantly from a limit, using jackknife standard errors and Student's t.

/// One-sided critical values of Student's t at p = 0.001, by number of runs. Between rows, the larger value applies.
const T_CRITICAL: [(usize, f64); 13] = [
    (2, 318.3),
    (3, 22.33),
    (4, 10.22),
    (5, 7.18),
    (6, 5.90),
    (7, 5.21),
    (8, 4.79),
    (9, 4.51),
    (10, 4.30),
    (12, 4.03),
    (16, 3.74),
    (24, 3.49),
    (48, 3.28),
];

/// The jackknife standard error, from the leave-one-out estimates. It applies to percentiles as well as ratios of sums.
pub fn jackknife_se(leave_one_out: &[f64]) -> f64 {
    let runs = leave_one_out.len() as f64;
    let mean = leave_one_out.iter().sum::<f64>() / runs;
    let squares: f64 = leave_one_out.iter().map(|x| (x - mean).powi(2)).sum();
    ((runs - 1.0) / runs * squares).sqrt()
}

/// The smallest significant distance from a limit. With fewer than two runs it is 0, so the value is taken as measured.
pub fn margin_of_error(leave_one_out: &[f64]) -> f64 {
    let row = T_CRITICAL.iter().rfind(|(runs, _)| *runs <= leave_one_out.len());
    row.map_or(0.0, |(_, errors)| errors * jackknife_se(leave_one_out))
        .min(f64::MAX)
}

/// Once no more runs can be added, a value passes if it misses its limit by at most this many standard errors.
const TOLERANCE: f64 = 1.5;

/// How far a value may miss its limit. This is at most the limit itself: one bad run raises the standard error as much
/// as the mean, so it would otherwise be excused however bad it was.
pub(crate) fn tolerance(limit: f64, standard_error: f64) -> f64 {
    (TOLERANCE * standard_error).min(limit.abs())
}

/// Whether a value is close enough to its limit to get the benefit of the doubt.
pub fn within_tolerance(value: f64, limit: f64, leave_one_out: &[f64]) -> bool {
    let error = jackknife_se(leave_one_out);
    leave_one_out.len() > 1 && error.is_finite() && (value - limit).abs() <= tolerance(limit, error)
}

/// The number of identical runs needed to trust a variance of zero. Twelve runs have a 3% chance of missing an event
/// that occurs in 25% of runs.
const MIN_IDENTICAL_RUNS: usize = 12;

/// Whether other seeds would leave the value on the same side of its limit.
pub fn is_clear(value: f64, limit: f64, leave_one_out: &[f64]) -> bool {
    if (2..MIN_IDENTICAL_RUNS).contains(&leave_one_out.len()) && leave_one_out.iter().all(|x| *x == value) {
        return false;
    }
    let margin = margin_of_error(leave_one_out);
    // The negation makes infinite and NaN values count as clear.
    !(margin > 0.0 && (value - limit).abs() <= margin)
}

/// The number on which relative margins are measured: the failure rate for a success rate in percent, and otherwise the
/// value itself.
pub fn margin_scale(value: f64, is_success_rate: bool) -> f64 {
    if is_success_rate { 100.0 - value } else { value }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn jackknife_matches_the_standard_error_of_the_mean() {
        let runs = [3.0, 5.0, 4.0, 8.0];
        let sum: f64 = runs.iter().sum();
        let without: Vec<f64> = runs.iter().map(|x| (sum - x) / 3.0).collect();
        // The sample variance is 14/3, and the variance of the mean is a quarter of that.
        assert!((jackknife_se(&without) - (14.0_f64 / 12.0).sqrt()).abs() < 1e-12);
    }

    #[test]
    fn fewer_runs_need_a_wider_margin() {
        let without = |runs: usize| -> Vec<f64> { (0..runs).map(|i| 10.0 + 0.1 * (i % 2) as f64).collect() };
        assert!(!is_clear(10.05, 11.0, &without(3)));
        assert!(is_clear(10.05, 11.0, &without(6)));
        assert!(!is_clear(10.05, 10.06, &without(100)));
    }

    #[test]
    fn tolerance_is_one_and_a_half_standard_errors() {
        // The mean of 9 and 11 is 10, and its error 1.
        let without = [11.0, 9.0];
        assert!(within_tolerance(10.0, 8.6, &without) && !within_tolerance(10.0, 8.4, &without));
        assert!(!within_tolerance(10.0, 9.9, &[10.0]) && !within_tolerance(10.0, 9.9, &[]));
    }

    #[test]
    fn one_disastrous_run_is_not_noise() {
        // Runs of 0, 0 and 60 have a mean and a standard error of 20.
        let without = [30.0, 30.0, 0.0];
        assert!(within_tolerance(20.0, 10.0, &without));
        assert!(!within_tolerance(20.0, 9.0, &without) && !within_tolerance(20.0, 0.0, &without));
    }

    #[test]
    fn a_few_identical_runs_are_inconclusive() {
        assert!(!is_clear(0.0, 5_000.0, &[0.0; 5]) && !is_clear(0.0, 5_000.0, &[0.0; 11]));
        assert!(is_clear(0.0, 5_000.0, &[0.0; 12]));
    }

    #[test]
    fn deterministic_results_need_no_margin() {
        assert!(is_clear(9.999, 10.0, &[9.999; 12]));
        assert!(is_clear(10.0, 10.0, &[10.0; 12]));
        assert!(is_clear(1.0, 2.0, &[]) && is_clear(1.0, 2.0, &[5.0]));
        assert!(is_clear(f64::INFINITY, 2.0, &[f64::INFINITY; 12]) && is_clear(f64::NAN, 2.0, &[f64::NAN; 3]));
    }
}
