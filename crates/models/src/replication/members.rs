//! Cluster membership: SWIM failure detection time, and replica counts for fault tolerance.

use crate::{Model, count, exactly, out, real};

/// Probability that a failed member is probed in one period, if every other member probes one random peer.
///
/// Source: Das, Gupta & Motivala, *SWIM*, 2002, section 3: 1 − (1 − 1/(n − 1))^(n − 1), which nears 1 − 1/e.
pub fn probe_probability(members: f64) -> f64 {
    let others = members - 1.0;
    -libm::expm1(others * libm::log1p(-1.0 / others))
}

/// `replication.probing`
pub static PROBING: Model = Model {
    id: "replication.probing",
    title: "How soon does the first member detect a failure?",
    tex: r"p = 1 - \left(1 - \frac{1}{n-1}\right)^{n-1}, \qquad T = \frac{P}{p} \;\to\; \frac{e}{e-1}\,P",
    source: "das2002 section 3",
    inputs: &[
        count("members", "n", "Members", (2.0, 200.0, 1e9)),
        real(
            "period",
            "P",
            "Probe period (each member probes one peer)",
            "s",
            (0.001, 2.0, 1e6),
        ),
    ],
    outputs: &[
        out("periods", "Mean periods until the first probe", "", 3),
        out("time", "Mean time", "s", 2),
        out("each", "Probability of a probe in each period", "%", 1),
    ],
    run: |values| {
        let [members, period] = exactly(values)?;
        let each = probe_probability(members);
        Ok(vec![1.0 / each, period / each, 100.0 * each])
    },
};

/// `replication.copies`
pub static COPIES: Model = Model {
    id: "replication.copies",
    title: "How many replicas are needed to tolerate a given number of failures?",
    tex: r"n_{\text{majority}} = 2f + 1, \qquad n_{\text{all in sync}} = f + 1",
    source: "kafka",
    inputs: &[count(
        "failures",
        "f",
        "Replica failures tolerated",
        (0.0, 3.0, 1_000.0),
    )],
    outputs: &[
        out("majority", "Replicas if a write waits for a majority", "", 0),
        out("in_step", "Replicas if a write waits for all in-sync replicas", "", 0),
    ],
    run: |values| {
        let [failures] = exactly(values)?;
        Ok(vec![2.0 * failures + 1.0, failures + 1.0])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detection_time_matches_the_limits_for_small_and_large_clusters() {
        assert_eq!(PROBING.call(&[2.0, 1.0]).unwrap()[0], 1.0);
        let e = std::f64::consts::E;
        assert!((PROBING.call(&[1e9, 1.0]).unwrap()[0] - e / (e - 1.0)).abs() < 1e-6);
        let mut before = 1.1;
        for members in 2..300 {
            let now = probe_probability(f64::from(members));
            assert!(now < before && now > 1.0 - 1.0 / e, "{members}");
            before = now;
        }
    }

    #[test]
    fn replica_count_tolerates_the_requested_failures() {
        for failures in 0..20 {
            let copies = COPIES.call(&[f64::from(failures)]).unwrap()[0];
            assert_eq!(super::super::tolerated(copies as u32), failures);
        }
    }
}
