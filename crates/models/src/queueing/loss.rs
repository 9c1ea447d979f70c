//! The Erlang B loss system: requests are rejected when every worker is busy.

use super::erlang_b;
use crate::{Model, count, exactly, out, real};

/// `queueing.erlang_b`
pub static ERLANG_B: Model = Model {
    id: "queueing.erlang_b",
    title: "How many requests are rejected when there is no queue?",
    tex: r"a = \lambda S, \quad B_0 = 1, \quad B_k = \frac{a B_{k-1}}{k + a B_{k-1}}, \quad \rho = \frac{a\,(1 - B_c)}{c}",
    source: "marzolla",
    inputs: &[
        real("rate", r"\lambda", "Arrival rate", "per second", (0.0, 280.0, 1e8)),
        real("service", "S", "Mean service time", "ms", (0.0, 10.0, 1e13)),
        count("slots", "c", "Workers (no queue)", (1.0, 4.0, 100_000.0)),
    ],
    outputs: &[
        out(
            "offered",
            "Offered load in erlangs (busy workers if there were no limit)",
            "",
            2,
        ),
        out("refused", "Requests rejected because every worker is busy", "%", 2),
        out("refused_rate", "Rejected requests", "per second", 1),
        out("busy", "Utilisation", "%", 1),
    ],
    run: |values| {
        let [rate, ms, slots] = exactly(values)?;
        let offered = rate * ms / 1e3;
        let refused = erlang_b(slots as u32, offered);
        Ok(vec![
            offered,
            100.0 * refused,
            rate * refused,
            100.0 * offered * (1.0 - refused) / slots,
        ])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recurrence_matches_the_textbook_sum() {
        for (slots, offered) in [(1_u32, 0.5), (4, 2.8), (30, 25.0), (60, 90.0)] {
            // (a^c / c!) ÷ Σ a^k / k!
            let mut term = 1.0;
            let mut sum = 1.0;
            for k in 1..=slots {
                term *= offered / f64::from(k);
                sum += term;
            }
            let refused = ERLANG_B.call(&[offered, 1_000.0, f64::from(slots)]).unwrap()[1];
            assert!((refused - 100.0 * term / sum).abs() < 1e-9, "{slots} {offered}");
        }
    }

    #[test]
    fn thirty_lines_for_twenty_five_erlangs_lose_one_call_in_twenty() {
        let refused = ERLANG_B.call(&[25.0, 1_000.0, 30.0]).unwrap()[1];
        assert!((refused - 5.0).abs() < 0.3, "{refused}");
    }
}
