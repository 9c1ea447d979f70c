//! Replication and failover: majorities, failure detection, lost writes, write downtime and catch-up time.

use crate::{Model, count, exactly, out, real};

mod distance;
mod failover;
mod gossip;
mod members;

pub use distance::{DISTANCE, LIGHT, LIGHT_KM_PER_S, SERIAL_COMMITS, great_circle_km, round_trip, serial_commits};
pub use failover::{CATCH_UP, Failover, OUTAGE, RESTORE, Restore, STRANDED, catch_up, restore};
pub use gossip::{RUMOUR, gossip_rounds};
pub use members::{COPIES, PROBING, probe_probability};

/// The smallest number of nodes that is more than half of `nodes`: any two such groups share a node.
pub fn majority(nodes: u32) -> u32 {
    nodes / 2 + 1
}

/// Node failures that still leave a majority.
///
/// Source: arithmetic; published for 3 nodes (one) and 5 (two) in Orchestrator's documentation, `raft.md`.
pub fn tolerated(nodes: u32) -> u32 {
    nodes.saturating_sub(majority(nodes))
}

/// Probability of having no majority, if `nodes` fail independently with unavailability `down`.
///
/// Source: arithmetic, the tail of a binomial distribution.
pub fn no_majority(nodes: u32, down: f64) -> f64 {
    crate::binomial::tails(f64::from(nodes), f64::from(tolerated(nodes)) + 1.0, down).0
}

/// Seconds without a heartbeat until a φ accrual detector reaches threshold `phi`, for exponential heartbeat intervals
/// with mean `interval` seconds.
///
/// Source: Hayashibara et al., *The φ Accrual Failure Detector*, SRDS 2004: φ = −log₁₀ of the chance that the next
/// heartbeat comes still later. The exponential intervals are Cassandra's simplification.
pub fn phi_silence(phi: f64, interval: f64) -> f64 {
    phi * std::f64::consts::LN_10 * interval
}

/// `replication.majority`
pub static MAJORITY: Model = Model {
    id: "replication.majority",
    title: "How many node failures can a majority tolerate?",
    tex: r"m = \left\lfloor \frac{n}{2} \right\rfloor + 1, \qquad P(\text{no majority}) = \sum_{k=n-m+1}^{n} \binom{n}{k}\, d^{\,k} (1-d)^{n-k}",
    source: "arithmetic",
    inputs: &[
        count("nodes", "n", "Voting nodes", (1.0, 7.0, 101.0)),
        real(
            "down",
            "d",
            "Unavailability of each node (independent failures)",
            "%",
            (0.0, 2.0, 100.0),
        ),
    ],
    outputs: &[
        out("majority", "Majority size", "", 0),
        out("tolerated", "Node failures tolerated", "", 0),
        out("minutes", "Time without a majority", "min a year", 2),
    ],
    run: |values| {
        let [nodes, percent] = exactly(values)?;
        let n = nodes as u32;
        Ok(vec![
            f64::from(majority(n)),
            f64::from(tolerated(n)),
            no_majority(n, percent / 100.0) * 365.0 * 24.0 * 60.0,
        ])
    },
};

/// `replication.phi`
pub static PHI: Model = Model {
    id: "replication.phi",
    title: "How long must heartbeats be missing before a node is suspected?",
    tex: r"\varphi = -\log_{10} P(\text{heartbeat arrives later}), \qquad t = \varphi\, m \ln 10",
    source: "hayashibara2004",
    inputs: &[
        real("phi", r"\varphi", "Suspicion threshold", "", (0.1, 4.0, 16.0)),
        real(
            "interval",
            "m",
            "Mean time between heartbeats",
            "s",
            (0.001, 2.0, 3600.0),
        ),
    ],
    outputs: &[
        out(
            "silence",
            "Time without a heartbeat until the node is suspected",
            "s",
            2,
        ),
        out("mistaken", "False suspicions per million heartbeats", "", 3),
        out("between", "Mean time between false suspicions", "h", 1),
    ],
    run: |values| {
        let [phi, interval] = exactly(values)?;
        let mistaken = libm::exp10(-phi);
        Ok(vec![
            phi_silence(phi, interval),
            mistaken * 1e6,
            interval / mistaken / 3600.0,
        ])
    },
};

#[cfg(test)]
mod tests;
