//! SLO error budgets and burn rates.

use crate::{Model, exactly, out, real};

/// The burn rate that consumes a fraction `spent` of the error budget within `window`. `period` is in the same unit.
///
/// Source: Beyer et al. (eds), *The Site Reliability Workbook*, 2018, chapter 5 (14.4 for 2% in one hour of 30 days).
pub fn burn_rate(spent: f64, window: f64, period: f64) -> f64 {
    spent * period / window
}

/// `availability.burn_rate`
pub static BURN_RATE: Model = Model {
    id: "availability.burn_rate",
    title: "How fast is the error budget burning?",
    tex: r"r = \frac{b\,P}{w}, \qquad e = r\,(1 - A), \qquad t = e\,w",
    source: "beyer2018 ch. 5",
    inputs: &[
        real("target", "A", "Target success rate", "%", (0.0, 99.8, 100.0)),
        real("period", "P", "SLO period", "days", (0.01, 28.0, 36_500.0)),
        real(
            "spent",
            "b",
            "Share of the error budget consumed",
            "%",
            (0.0, 3.0, 100.0),
        ),
        real("window", "w", "Alert window", "h", (0.01, 2.0, 876_000.0)),
    ],
    outputs: &[
        out("rate", "Burn rate", "×", 2),
        out("errors", "Error rate at this burn rate", "%", 3),
        out("outage", "Time for a total outage to consume that share", "min", 2),
        out("budget", "Total outage allowed by the whole budget", "min", 1),
    ],
    run: |values| {
        let [target, days, spent, window] = exactly(values)?;
        let (hours, allowed) = (days * 24.0, 1.0 - target / 100.0);
        if window > hours {
            return Err("the alert window must not be longer than the SLO period".into());
        }
        let rate = burn_rate(spent / 100.0, window, hours);
        Ok(vec![
            rate,
            (rate * allowed * 100.0).min(100.0),
            spent / 100.0 * allowed * hours * 60.0,
            allowed * hours * 60.0,
        ])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_published_burn_rates() {
        let at = |spent, window| BURN_RATE.call(&[99.9, 30.0, spent, window]).unwrap();
        for (spent, window, rate) in [(2.0, 1.0, 14.4), (5.0, 6.0, 6.0), (10.0, 72.0, 1.0)] {
            assert!((at(spent, window)[0] - rate).abs() < 1e-12, "{spent} % in {window} h");
        }
        assert!((at(2.0, 1.0)[1] - 1.44).abs() < 1e-9);
        assert!((at(2.0, 1.0)[3] - 43.2).abs() < 1e-9);
    }

    #[test]
    fn spending_the_budget_over_the_full_period_is_burn_rate_one() {
        let out = BURN_RATE.call(&[99.5, 7.0, 100.0, 168.0]).unwrap();
        assert!((out[0] - 1.0).abs() < 1e-12 && (out[1] - 0.5).abs() < 1e-9);
        assert!((out[2] - out[3]).abs() < 1e-9);
        assert!(BURN_RATE.call(&[99.5, 1.0, 10.0, 25.0]).is_err());
    }
}
