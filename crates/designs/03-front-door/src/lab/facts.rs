//! The numbers that the design's pages quote by key.

use crate::lab::{LAB, system_with};
use crate::model::rules::AtRandom;
use crate::model::system::{SystemRun, Totals};
use design_kit::lab::{Fact, SEED, worksheet_answers};

/// The number of one-minute runs to pool. At 90% load, queues stay long for seconds, so one run is too noisy.
const MINUTES: u64 = 12;

/// The p99 latency with random selection at 90% load: for all runs pooled, and for the best and the worst run.
pub(crate) fn random_p99() -> [Fact; 3] {
    let (mut all, mut least, mut most) = (Totals::default(), f64::INFINITY, 0.0_f64);
    let system = system_with("run_lasts=60 fault=none load=90");
    let p99 = |minutes: &Totals| minutes.latencies.quantile(0.99).as_ms();
    for seed in SEED..SEED + MINUTES {
        let minute = SystemRun::new(&system, &mut || Box::new(AtRandom), seed)
            .finish()
            .totals();
        (least, most) = (least.min(p99(&minute)), most.max(p99(&minute)));
        all.merge(&minute);
    }
    let fact = |key, label, ms| Fact::new(key, label, ms, "ms", 0);
    let together = "p99 latency with random selection at 90% utilisation, over twelve minutes";
    let shortest = "Lowest p99 latency in any of those twelve minutes";
    let longest = "Highest p99 latency in any of those twelve minutes";
    [
        fact("random_p99", together, p99(&all)),
        fact("random_p99_least", shortest, least),
        fact("random_p99_most", longest, most),
    ]
}

/// All of the design's facts. The debrief quotes only the worksheet's answers.
pub fn all() -> Vec<Fact> {
    answers()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let mut out = worksheet_answers(&LAB);
    out.extend(random_p99());
    out
}
