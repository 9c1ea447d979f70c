//! Data loss under correlated failures, in terms of copysets: node groups that hold all replicas of some data.

use crate::binomial::choose;
use crate::{Model, count, exactly, out, real};

/// Probability that a given copyset is entirely among `lost` randomly chosen nodes.
///
/// Source: Cidon et al., *Copysets*, 2013, section 2: C(lost, replicas) ÷ C(nodes, replicas).
pub fn copyset_loss_probability(nodes: f64, replicas: f64, lost: f64) -> f64 {
    choose(lost, replicas) / choose(nodes, replicas)
}

/// `durability.copysets`
pub static COPYSETS: Model = Model {
    id: "durability.copysets",
    title: "Is any data lost when several nodes fail permanently?",
    tex: r"p = \frac{\binom{f}{R}}{\binom{N}{R}}, \qquad P = 1 - (1-p)^{S}",
    source: "cidon2013 section 2",
    inputs: &[
        count("nodes", "N", "Nodes", (1.0, 2_000.0, 1e6)),
        count("copies", "R", "Replicas", (1.0, 3.0, 20.0)),
        count("lost", "f", "Nodes lost permanently", (0.0, 20.0, 1e6)),
        real(
            "sets",
            "S",
            "Copysets (distinct node groups holding all replicas of some data)",
            "",
            (1.0, 4_000.0, 1e15),
        ),
    ],
    outputs: &[
        out("any", "Probability of any data loss", "%", 3),
        out("expected", "Expected copysets lost", "", 4),
        out("one", "Probability of losing a given copyset, per million", "", 4),
    ],
    run: |values| {
        let [nodes, replicas, lost, sets] = exactly(values)?;
        if replicas > nodes || lost > nodes {
            return Err(format!("there are only {nodes} nodes"));
        }
        let one = copyset_loss_probability(nodes, replicas, lost);
        Ok(vec![
            -100.0 * libm::expm1(sets * libm::log1p(-one)),
            sets * one,
            one * 1e6,
        ])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn single_copyset_is_lost_only_with_all_its_nodes() {
        assert_eq!(COPYSETS.call(&[3.0, 3.0, 3.0, 1.0]).unwrap()[0], 100.0);
        assert_eq!(COPYSETS.call(&[3.0, 3.0, 2.0, 1.0]).unwrap()[0], 0.0);
        // With one replica, it is the fraction of nodes lost.
        assert!((COPYSETS.call(&[100.0, 1.0, 7.0, 1.0]).unwrap()[0] - 7.0).abs() < 1e-12);
    }

    #[test]
    fn fewer_copysets_make_loss_less_likely() {
        let at = |sets: f64| COPYSETS.call(&[5_000.0, 3.0, 50.0, sets]).unwrap();
        let (few, many) = (at(5_000.0 / 3.0), at(1e7));
        assert!(few[0] < 0.2 && many[0] > 99.9);
        assert_eq!(few[2], many[2]);
    }
}
