//! Amortises hardware cost with interest, using the annuity formula.

use super::ownership_cost;
use crate::{Model, exactly, out, real};

/// The end-of-month payment that repays `price` over `months` at an annual `interest` rate.
///
/// Source: the formula of an annuity; Hamilton, *Cost of Power in Large-Scale Data Centers*, 2008, takes 5% a year
/// over 3 years.
pub fn payment(price: f64, months: f64, interest: f64) -> f64 {
    let month = interest / 12.0;
    if month == 0.0 {
        return price / months;
    }
    // Computing 1 − (1 + r)^−m directly would lose precision for small rates.
    price * month / -libm::expm1(-months * libm::log1p(month))
}

/// `cost.interest`
pub static INTEREST: Model = Model {
    id: "cost.interest",
    title: "What does a machine cost per month, including interest?",
    tex: r"r = \frac{i}{12}, \qquad k = \frac{P\,r}{1 - (1 + r)^{-m}}, \qquad e = E\,p",
    source: "hamilton2008",
    inputs: &[
        real("price", "P", "Price", "$", (0.0, 12_000.0, 1e12)),
        real("life", "m", "Service life", "months", (0.1, 48.0, 1200.0)),
        real("interest", "i", "Annual interest rate", "%", (0.0, 5.0, 1_000.0)),
        real(
            "energy",
            "E",
            "Energy use, including cooling",
            "kWh a month",
            (0.0, 260.0, 1e12),
        ),
        real("energy_price", "p", "Energy price", "$ a kWh", (0.0, 0.2, 1000.0)),
    ],
    outputs: &[
        out("capital", "Amortised hardware cost, including interest", "$ a month", 0),
        out("for_interest", "Interest portion", "$ a month", 0),
        out("power", "Energy cost", "$ a month", 0),
        out("share", "Energy as a share of total cost", "%", 1),
    ],
    run: |values| {
        let [price, months, interest, energy, energy_price] = exactly(values)?;
        let (without, power) = ownership_cost(price, months, energy, energy_price);
        let capital = payment(price, months, interest / 100.0);
        let all = capital + power;
        let share = if all > 0.0 { power / all * 100.0 } else { 0.0 };
        Ok(vec![capital, capital - without, power, share])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn payments_repay_the_balance() {
        for (months, interest) in [(36, 0.05), (120, 0.12), (1, 0.3), (48, 1e-9)] {
            let paid = payment(2_000.0, f64::from(months), interest);
            let left = (0..months).fold(2_000.0, |owed, _| owed * (1.0 + interest / 12.0) - paid);
            assert!(left.abs() < 1e-6, "{months} months at {interest}: {left}");
        }
    }

    #[test]
    fn without_interest_it_is_the_price_over_its_life() {
        let with = INTEREST.call(&[278_000.0, 36.0, 0.0, 10_000.0, 0.15]).unwrap();
        let ownership_cost = super::super::OWNING.call(&[278_000.0, 36.0, 10_000.0, 0.15]).unwrap();
        assert_eq!([with[0], with[2], with[3]], ownership_cost[..]);
        assert_eq!(with[1], 0.0);
    }
}
