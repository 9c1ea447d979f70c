//! Derives a system's availability, latency percentiles and cost from those of its components.

use crate::{Model, count, exactly, out, real};

/// Probability that at least `k` of `n` independent components are up, given availability `each`.
///
/// Source: arithmetic (the binomial distribution).
pub fn at_least(k: u32, n: u32, each: f64) -> f64 {
    crate::binomial::tails(f64::from(n), f64::from(k), each).0
}

/// The quantile of miss latency that corresponds to the overall quantile `q`, or `None` if `q` falls among the hits.
/// Assumes that every hit is faster than any miss.
///
/// Source: arithmetic.
pub fn quantile_of_misses(q: f64, hits: f64) -> Option<f64> {
    (q > hits).then(|| 1.0 - (1.0 - q) / (1.0 - hits))
}

/// Probability that `n` sequential exponential steps with mean 1 take longer than `time`.
///
/// Source: arithmetic (the Erlang distribution).
pub fn erlang_survival(n: u32, time: f64) -> f64 {
    let (mut term, mut sum) = (1.0, 1.0);
    for k in 1..n {
        term *= time / f64::from(k);
        sum += term;
    }
    (libm::exp(-time) * sum).min(1.0)
}

/// The `q` quantile of the total latency of `n` sequential exponential steps with mean 1.
///
/// # Errors
/// If the tail has no such quantile.
pub fn steps_quantile(n: u32, q: f64) -> Result<f64, String> {
    crate::tails::time_of(1.0 - q, |t| erlang_survival(n, t))
}

/// Monthly costs of internet egress and cross-zone traffic, from volumes in GB and prices. Cross-zone traffic is
/// charged at both ends.
///
/// Source: arithmetic.
pub fn transfer_cost(out: f64, out_price: f64, crossing: f64, end_price: f64) -> (f64, f64) {
    (out * out_price, crossing * end_price * 2.0)
}

/// `composition.shared`
pub static SHARED: Model = Model {
    id: "composition.shared",
    title: "How available are replicas with a shared dependency?",
    tex: r"A = s \, P(\text{at least } k \text{ of } n \text{ replicas are up}), \text{ each with availability } a",
    source: "arithmetic",
    inputs: &[
        count("copies", "n", "Replicas", (1.0, 3.0, 50.0)),
        count("needed", "k", "Replicas required", (1.0, 2.0, 50.0)),
        real(
            "each",
            "a",
            "Availability of each replica (independent failures)",
            "%",
            (0.0, 99.0, 100.0),
        ),
        real(
            "shared",
            "s",
            "Availability of the shared dependency",
            "%",
            (0.0, 99.95, 100.0),
        ),
    ],
    outputs: &[
        out("copies_up", "Probability that enough replicas are up", "%", 5),
        out("up", "System availability", "%", 5),
        out("minutes", "System downtime per 30-day month", "min", 2),
    ],
    run: |values| {
        let [n, k, each, shared] = exactly(values)?;
        if k > n {
            return Err(format!(
                "cannot require {k} of {n} replicas; reduce the number required"
            ));
        }
        // Sum unavailabilities instead of subtracting from 100%, to keep precision at many nines.
        let (replicas, too_few) = crate::binomial::tails(n, k, each / 100.0);
        let down = too_few * shared / 100.0 + (100.0 - shared) / 100.0;
        Ok(vec![replicas * 100.0, replicas * shared, down * 43_200.0])
    },
};

/// `composition.mixture`
pub static MIXTURE: Model = Model {
    id: "composition.mixture",
    title: "Which percentile of cache misses determines an overall latency percentile?",
    tex: r"T_q = t_0 + m \ln \frac{1}{1-q_{\text{miss}}}, \qquad q_{\text{miss}} \text{ from } q \text{ and } h",
    source: "arithmetic",
    inputs: &[
        real("hits", "h", "Hit rate", "%", (0.0, 80.0, 99.99)),
        real("whole", "q", "Percentile of all requests", "%", (1.0, 99.0, 99.999)),
        real(
            "hit_time",
            "t_0",
            "Hit latency (also paid by a miss)",
            "ms",
            (0.0, 4.0, 1e6),
        ),
        real(
            "miss_time",
            "m",
            "Mean extra latency of a miss (exponential)",
            "ms",
            (0.0, 30.0, 1e6),
        ),
    ],
    outputs: &[
        out("of_misses", "Corresponding percentile of the misses", "%", 2),
        out("time", "Overall latency at the chosen percentile", "ms", 1),
        out("of_a_miss", "Latency of misses alone at the chosen percentile", "ms", 1),
        out(
            "mean_of_both",
            "Weighted mean of the hit and miss percentiles (not a valid percentile)",
            "ms",
            1,
        ),
    ],
    run: |values| {
        let [hits, whole, hit, miss] = exactly(values)?;
        let (h, q) = (hits / 100.0, whole / 100.0);
        let of_misses = quantile_of_misses(q, h).unwrap_or(0.0);
        let alone = hit - miss * libm::log(1.0 - q);
        Ok(vec![
            of_misses * 100.0,
            hit - miss * libm::log(1.0 - of_misses),
            alone,
            h * hit + (1.0 - h) * alone,
        ])
    },
};

/// `composition.steps`
pub static STEPS: Model = Model {
    id: "composition.steps",
    title: "Can you add the percentiles of sequential steps?",
    tex: r"P(T \gt t) = e^{-t/m} \sum_{k=0}^{n-1} \frac{(t/m)^k}{k!}, \qquad T_q \le n\, m \ln \frac{1}{1-q}",
    source: "arithmetic",
    inputs: &[
        count("steps", "n", "Sequential steps", (1.0, 4.0, 100.0)),
        real(
            "mean",
            "m",
            "Mean latency per step (exponential)",
            "ms",
            (0.001, 10.0, 1e6),
        ),
        real("whole", "q", "Percentile", "%", (50.0, 99.0, 99.999)),
    ],
    outputs: &[
        out("time", "End-to-end latency at that percentile", "ms", 1),
        out("sum", "Sum of the per-step percentiles", "ms", 1),
        out("over", "Factor by which the sum overestimates", "×", 2),
    ],
    run: |values| {
        let [steps, mean, whole] = exactly(values)?;
        let q = whole / 100.0;
        let time = steps_quantile(steps as u32, q)? * mean;
        let sum = -steps * mean * libm::log(1.0 - q);
        Ok(vec![time, sum, sum / time])
    },
};

/// `composition.tasks`
pub static TASKS: Model = Model {
    id: "composition.tasks",
    title: "How many tasks are needed when each handles one round at a time?",
    tex: r"n = \frac{\lambda\, c}{1/r} = \lambda\, c\, r, \qquad N = \left\lceil \frac{n}{t} \right\rceil",
    source: "virji2018 section Multidatacenter",
    inputs: &[
        real("rate", r"\lambda", "Records", "per second", (0.0, 8_000.0, 1e9)),
        count("copies", "c", "Tasks that receive each record", (1.0, 2.0, 100.0)),
        real(
            "round",
            "r",
            "Duration of one round (one at a time per task)",
            "ms",
            (0.001, 40.0, 1e6),
        ),
        count("per_machine", "t", "Tasks per machine", (1.0, 100.0, 1e6)),
    ],
    outputs: &[
        out("each", "Rounds per task", "per second", 1),
        out("tasks", "Tasks", "", 0),
        out("machines", "Machines", "", 0),
    ],
    run: |values| {
        let [rate, replicas, round, per_machine] = exactly(values)?;
        let tasks = rate * replicas * round / 1e3;
        Ok(vec![1e3 / round, tasks, libm::ceil(tasks / per_machine - 1e-9)])
    },
};

/// `composition.kept`
pub static KEPT: Model = Model {
    id: "composition.kept",
    title: "How much storage does it take to retain a stream?",
    tex: r"V = \lambda\, b\, T\, c, \qquad N = \left\lceil \frac{V}{M} \right\rceil",
    source: "virji2018 section One machine",
    inputs: &[
        real("rate", r"\lambda", "Records", "per second", (0.0, 2_000.0, 1e9)),
        real("size", "b", "Record size", "bytes", (0.0, 500.0, 1e9)),
        real("time", "T", "Retention period", "days", (0.0, 30.0, 36_500.0)),
        count("copies", "c", "Replicas", (1.0, 3.0, 100.0)),
        real("machine", "M", "Capacity per machine", "GB", (0.001, 500.0, 1e9)),
    ],
    outputs: &[
        out("volume", "Total stored", "TB", 1),
        out("machines", "Machines needed", "", 0),
    ],
    run: |values| {
        let [rate, size, days, replicas, machine] = exactly(values)?;
        let bytes = rate * size * days * 86_400.0 * replicas;
        Ok(vec![bytes / 1e12, libm::ceil(bytes / (machine * 1e9) - 1e-9)])
    },
};

/// `composition.moved`
pub static MOVED: Model = Model {
    id: "composition.moved",
    title: "How does the cost of transferring data compare with storing it?",
    tex: r"P = V_{\text{out}}\, p_{\text{out}} + 2\, V_{\text{zones}}\, p_{\text{end}}, \qquad d = \frac{p_{\text{out}}}{c\, p_{\text{kept}}}\,30",
    source: "arithmetic",
    inputs: &[
        real(
            "out_gb",
            r"V_{\text{out}}",
            "Internet egress",
            "GB a month",
            (0.0, 50_000.0, 1e12),
        ),
        real(
            "out_price",
            r"p_{\text{out}}",
            "Internet egress price",
            "$ a GB",
            (0.0, 0.09, 100.0),
        ),
        real(
            "zones_gb",
            r"V_{\text{zones}}",
            "Cross-zone traffic",
            "GB a month",
            (0.0, 100_000.0, 1e12),
        ),
        real(
            "end_price",
            r"p_{\text{end}}",
            "Cross-zone price, charged at each end",
            "$ a GB",
            (0.0, 0.01, 100.0),
        ),
        count("copies", "c", "Replicas stored", (1.0, 3.0, 100.0)),
        real(
            "kept_price",
            r"p_{\text{kept}}",
            "Storage price",
            "$ a GB and month",
            (0.0001, 0.08, 100.0),
        ),
    ],
    outputs: &[
        out("out_bill", "Internet egress", "$ a month", 0),
        out("zones_bill", "Cross-zone traffic", "$ a month", 0),
        out(
            "days",
            "Days of storage for all replicas that cost as much as sending the data out once",
            "",
            1,
        ),
    ],
    run: |values| {
        let [out, out_price, zones, end, replicas, kept] = exactly(values)?;
        let (a, b) = transfer_cost(out, out_price, zones, end);
        Ok(vec![a, b, out_price / (replicas * kept) * 30.0])
    },
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_helpers::near;

    #[test]
    fn two_of_three_by_hand() {
        // Up unless two or three are down: 3 × 0.01² × 0.99 + 0.01³.
        near(1.0 - at_least(2, 3, 0.99), 2.98e-4, 1e-9);
        assert_eq!(at_least(0, 3, 0.5), 1.0);
        assert_eq!(at_least(4, 3, 0.5), 0.0);
        near(at_least(1, 2, 0.9), 0.99, 1e-12);
        near(at_least(3, 3, 0.9), 0.729, 1e-12);
        near(
            at_least(1, 3, 0.99),
            1.0 - crate::availability::parallel_down(0.01, 3),
            1e-12,
        );
    }

    #[test]
    fn shared_dependency_bounds_availability() {
        for replicas in 1..6 {
            let out = SHARED.call(&[f64::from(replicas), 1.0, 99.0, 99.9]).unwrap();
            assert!(out[1] <= 99.9 && out[0] >= out[1]);
        }
        assert!(SHARED.call(&[2.0, 3.0, 99.0, 100.0]).unwrap_err().contains("3 of 2"));
    }

    #[test]
    fn overall_p99_falls_among_the_misses() {
        near(quantile_of_misses(0.99, 0.9).unwrap(), 0.9, 1e-12);
        near(quantile_of_misses(0.99, 0.0).unwrap(), 0.99, 1e-12);
        assert_eq!(quantile_of_misses(0.99, 0.995), None);
        let out = MIXTURE.call(&[90.0, 99.0, 5.0, 10.0]).unwrap();
        near(out[1], 5.0 + 10.0 * libm::log(10.0), 1e-9);
        assert!(out[3] < out[1] && out[1] < out[2]);
    }

    #[test]
    fn one_step_is_exponential_and_many_are_less_than_the_sum() {
        near(steps_quantile(1, 0.99).unwrap(), libm::log(100.0), 1e-9);
        let mut before = 1.0 - 1e-9;
        for n in 1..=20 {
            let out = STEPS.call(&[f64::from(n), 10.0, 99.0]).unwrap();
            assert!(out[2] >= before, "{n}: {out:?}");
            before = out[2];
        }
        // Chi-squared with 8 degrees of freedom: its 99th percentile is 20.09, twice that of four steps.
        near(steps_quantile(4, 0.99).unwrap(), 10.045, 1e-3);
    }

    #[test]
    fn the_worked_example_of_the_site_reliability_workbook() {
        near(KEPT.call(&[5e5, 2e3, 1.0, 1.0, 64.0]).unwrap()[0], 86.4, 1e-12);
        assert_eq!(TASKS.call(&[1e4, 1.0, 25.0, 1.0]).unwrap()[..2], [40.0, 250.0]);
        let out = TASKS.call(&[5.1e5, 2.0, 25.0, 408.0]).unwrap();
        assert_eq!(out[1..], [25_500.0, 63.0]);
    }

    #[test]
    fn cross_zone_traffic_is_charged_at_both_ends() {
        let out = MOVED.call(&[100.0, 0.09, 100.0, 0.01, 3.0, 0.08]).unwrap();
        near(out[0], 9.0, 1e-12);
        near(out[1], 2.0, 1e-12);
        near(out[2], 11.25, 1e-12);
    }
}
