//! Quorums: overlap, probabilistically bounded staleness, order statistics of latency, and zone failures.

use crate::binomial::{choose, tails};
use crate::{Model, count, exactly, out, real};

/// Probability that a random read quorum of size `read` includes none of the `written` replicas.
///
/// Source: Bailis et al., *Probabilistically Bounded Staleness*, 2012, section 2: C(N − W, R) ÷ C(N, R).
pub fn misses(replicas: u32, read: u32, written: u32) -> f64 {
    let ways = |n: u32| choose(f64::from(n), f64::from(read));
    ways(replicas.saturating_sub(written)) / ways(replicas)
}

/// Probability that a read misses the last `versions` versions, each stored on `write` random replicas.
///
/// Source: Bailis et al., 2012, section 3.1: [`misses`] to the power of k. Continued write propagation reduces it.
pub fn k_stale(replicas: u32, read: u32, write: u32, versions: u32) -> f64 {
    libm::pow(misses(replicas, read, write), f64::from(versions))
}

/// Probability that at least `needed` of `replicas` respond, if each does so independently with probability `each`.
///
/// Source: arithmetic, the tail of a binomial distribution.
pub fn quorum_probability(replicas: u32, needed: u32, each: f64) -> f64 {
    tails(f64::from(replicas), f64::from(needed), each).0
}

/// Mean time until `needed` of `replicas` have responded, in units of one exponential response's mean.
///
/// Source: Rényi's formula for exponential order statistics: the sum of 1 ÷ i from replicas − needed + 1 to replicas.
pub fn mean_of_kth(replicas: u32, needed: u32) -> f64 {
    (replicas - needed + 1..=replicas).map(|i| 1.0 / f64::from(i)).sum()
}

/// Worst-case zone failures tolerated while `needed` replicas remain, with replicas spread as evenly as possible.
pub fn zones_to_lose(replicas: u32, needed: u32, zones: u32) -> u32 {
    let in_zone = |z: u32| replicas / zones + u32::from(z < replicas % zones);
    let mut left = replicas;
    let mut lost = 0;
    while lost < zones {
        left -= in_zone(lost);
        if left < needed {
            break;
        }
        lost += 1;
    }
    lost
}

fn within(replicas: f64, needed: &[f64]) -> Result<(), String> {
    if needed.iter().any(|n| *n > replicas) {
        return Err("a quorum cannot be larger than the number of replicas".into());
    }
    Ok(())
}

const COPIES: crate::Input = count("copies", "N", "Replicas", (1.0, 5.0, 15.0));
const READ: crate::Input = count("read", "R", "Read quorum", (1.0, 2.0, 15.0));
const WRITE: crate::Input = count("write", "W", "Write quorum", (1.0, 2.0, 15.0));

/// `quorum.overlap`
pub static OVERLAP: Model = Model {
    id: "quorum.overlap",
    title: "Do reads overlap the latest write?",
    tex: r"P(\text{no overlap}) = \frac{\binom{N-W}{R}}{\binom{N}{R}}, \qquad R + W \gt N \;\Rightarrow\; 0",
    source: "bailis2012 section 2",
    inputs: &[COPIES, READ, WRITE],
    outputs: &[
        out("missed", "Reads that miss every replica with the write", "%", 2),
        out("shared", "Minimum overlap in replicas", "", 0),
    ],
    run: |values| {
        let [replicas, read, write] = exactly(values)?;
        within(replicas, &[read, write])?;
        let missed = misses(replicas as u32, read as u32, write as u32);
        Ok(vec![100.0 * missed, (read + write - replicas).max(0.0)])
    },
};

/// `quorum.k_stale`
pub static K_STALE: Model = Model {
    id: "quorum.k_stale",
    title: "How many versions stale can a read be?",
    tex: r"P(\text{older than the last } k) = \left( \frac{\binom{N-W}{R}}{\binom{N}{R}} \right)^{k}",
    source: "bailis2012 section 3.1",
    inputs: &[
        COPIES,
        READ,
        WRITE,
        count("versions", "k", "Versions (k)", (1.0, 4.0, 100.0)),
    ],
    outputs: &[
        out("stale", "Reads older than the last k versions", "%", 2),
        out("fresh", "Reads that return one of the last k versions", "%", 2),
    ],
    run: |values| {
        let [replicas, read, write, versions] = exactly(values)?;
        within(replicas, &[read, write])?;
        let stale = k_stale(replicas as u32, read as u32, write as u32, versions as u32);
        Ok(vec![100.0 * stale, 100.0 * (1.0 - stale)])
    },
};

/// `quorum.kth_answer`
pub static KTH_ANSWER: Model = Model {
    id: "quorum.kth_answer",
    title: "When does the k-th response arrive?",
    tex: r"P(T_k \le t) = \sum_{i=k}^{N} \binom{N}{i} F^{\,i} (1-F)^{N-i}, \qquad \frac{E(T_k)}{m} = \sum_{i=N-k+1}^{N} \frac{1}{i}",
    source: "arithmetic",
    inputs: &[
        COPIES,
        count("needed", "k", "Responses required", (1.0, 3.0, 15.0)),
        real(
            "each",
            "F",
            "Probability that one response meets the deadline",
            "%",
            (0.0, 95.0, 100.0),
        ),
        real("mean", "m", "Mean latency of one response", "ms", (0.001, 8.0, 1e6)),
    ],
    outputs: &[
        out("there", "Operations that meet the deadline", "%", 3),
        out(
            "mean_kth",
            "Mean operation latency (exponential response times)",
            "ms",
            2,
        ),
    ],
    run: |values| {
        let [replicas, needed, each, mean] = exactly(values)?;
        within(replicas, &[needed])?;
        let (replicas, needed) = (replicas as u32, needed as u32);
        Ok(vec![
            100.0 * quorum_probability(replicas, needed, each / 100.0),
            mean * mean_of_kth(replicas, needed),
        ])
    },
};

/// `quorum.zones`
pub static ZONES: Model = Model {
    id: "quorum.zones",
    title: "How many zone failures can a quorum tolerate?",
    tex: r"\text{the largest } z \text{ with } N - \sum_{j=1}^{z} n_j \ge k, \qquad n_j = \left\lceil \frac{N - j + 1}{Z} \right\rceil",
    source: "arithmetic",
    inputs: &[
        COPIES,
        count("needed", "k", "Responses required", (1.0, 2.0, 15.0)),
        count("zones", "Z", "Zones", (1.0, 3.0, 15.0)),
    ],
    outputs: &[
        out("zones_lost", "Zone failures tolerated in the worst case", "", 0),
        out("copies_lost", "Replica failures tolerated", "", 0),
    ],
    run: |values| {
        let [replicas, needed, zones] = exactly(values)?;
        within(replicas, &[needed])?;
        let lost = zones_to_lose(replicas as u32, needed as u32, zones as u32);
        Ok(vec![f64::from(lost), replicas - needed])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overlapping_quorums_miss_nothing() {
        for (n, r, w) in [(3, 2, 2), (3, 1, 3), (5, 3, 3), (1, 1, 1)] {
            assert_eq!(misses(n, r, w), 0.0, "{n} {r} {w}");
        }
        assert!((misses(3, 1, 1) - 2.0 / 3.0).abs() < 1e-12);
        assert!((misses(3, 2, 1) - 1.0 / 3.0).abs() < 1e-12);
        assert!((misses(5, 2, 2) - 0.3).abs() < 1e-12);
    }

    #[test]
    fn matches_published_k_staleness() {
        assert!((1.0 - k_stale(3, 1, 1, 2) - 0.5556).abs() < 1e-4);
        assert!((1.0 - k_stale(3, 1, 1, 3) - 0.7037).abs() < 1e-4);
        assert!((1.0 - k_stale(3, 1, 2, 2) - 0.8889).abs() < 1e-4);
    }

    #[test]
    fn first_and_last_response_match_closed_forms() {
        assert!((quorum_probability(3, 1, 0.9) - 0.999).abs() < 1e-12);
        assert!((quorum_probability(3, 3, 0.9) - 0.729).abs() < 1e-12);
        assert!((quorum_probability(3, 2, 0.9) - 0.972).abs() < 1e-12);
        assert!((mean_of_kth(3, 1) - 1.0 / 3.0).abs() < 1e-12);
        assert!((mean_of_kth(3, 3) - 11.0 / 6.0).abs() < 1e-12);
    }

    #[test]
    fn zone_failures_tolerated() {
        assert_eq!(zones_to_lose(3, 2, 3), 1);
        assert_eq!(zones_to_lose(3, 3, 3), 0);
        assert_eq!(zones_to_lose(3, 1, 3), 2);
        assert_eq!(zones_to_lose(5, 3, 3), 1);
        assert_eq!(zones_to_lose(5, 2, 3), 1);
        assert_eq!(zones_to_lose(3, 1, 2), 1);
        assert_eq!(zones_to_lose(3, 1, 1), 0);
    }

    #[test]
    fn displayed_formula_spreads_replicas_evenly() {
        for (replicas, zones) in [(5_u32, 3_u32), (7, 3), (3, 2), (4, 4), (2, 5)] {
            for j in 1..=zones {
                let by_formula = (replicas + 1).saturating_sub(j).div_ceil(zones);
                let even = replicas / zones + u32::from(j - 1 < replicas % zones);
                assert_eq!(by_formula, even, "{replicas} {zones} {j}");
            }
        }
    }
}
