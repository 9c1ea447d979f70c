//! Compares elastic, pay-per-hour capacity with provisioning for peak load.

use crate::{Model, exactly, out, real};

/// `cost.elastic`
pub static ELASTIC: Model = Model {
    id: "cost.elastic",
    title: "How much more can a machine-hour cost if you pay only for the hours you use?",
    tex: r"f = \frac{N_{\text{peak}}}{N_{\text{mean}}}",
    source: "armbrust2009",
    inputs: &[
        real("peak", r"N_{\text{peak}}", "Machines at peak", "", (0.0, 800.0, 1e9)),
        real(
            "mean",
            r"N_{\text{mean}}",
            "Machines on average",
            "",
            (0.001, 250.0, 1e9),
        ),
    ],
    outputs: &[
        out("there", "Machine-hours per day if provisioned for peak", "", 0),
        out("used", "Machine-hours per day actually used", "", 0),
        out("factor", "Break-even price multiplier", "×", 2),
    ],
    run: |values| {
        let [peak, mean] = exactly(values)?;
        if mean > peak {
            return Err("the average number of machines must not exceed the peak".into());
        }
        Ok(vec![peak * 24.0, mean * 24.0, peak / mean])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn constant_load_justifies_no_premium() {
        assert_eq!(ELASTIC.call(&[300.0, 300.0]).unwrap(), [7_200.0, 7_200.0, 1.0]);
        assert!(ELASTIC.call(&[1.0, 2.0]).is_err());
    }
}
