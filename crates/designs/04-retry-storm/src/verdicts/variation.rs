//! Varies what the brief leaves open, so that a policy can't rely on when a fault starts or which shard is down.

use crate::model::policy::Answer;
use crate::model::system::{Slowdown, System, SystemRun, Totals};
use sim::{Stream, secs};

/// A random stream that the simulation doesn't use.
const STREAM: u64 = 1 << 31;
/// The longest that a fault is postponed, in seconds.
const MAX_DELAY: u64 = 30;

/// One seed's version of a scenario.
pub struct Variation {
    /// The scenario with this seed's faults.
    pub system: System,
    /// By how many seconds the fault and the measurement period were postponed.
    delay: u64,
}

impl Variation {
    /// Varies a scenario for one seed.
    pub fn of(scenario: &System, seed: u64) -> Variation {
        let mut random = Stream::new(seed, STREAM);
        let dead_shard_number = random.below(0, scenario.shards.into()) as u32;
        let delay = scenario.fault_end().map_or(0, |_| random.below(0, MAX_DELAY + 1));
        let postpone = |(from, to)| (from + secs(delay), to + secs(delay));
        let system = System {
            dead_shard_number,
            slowdown: scenario
                .slowdown
                .map(|fault| Slowdown { from: fault.from + secs(delay), ..fault }),
            error_burst: scenario.error_burst.map(postpone),
            measured_period: postpone(scenario.measured_period),
            end: scenario.end + secs(delay),
            ..scenario.clone()
        };
        Variation { system, delay }
    }

    /// Runs a policy. The results are on the scenario's own timeline, so that runs can be pooled second by second.
    pub fn run(&self, policy: &dyn Fn() -> Answer, seed: u64) -> Totals {
        let mut totals = SystemRun::new(&self.system, &mut || policy(), seed).finish().totals();
        totals.slices.drain(..self.delay as usize);
        totals
    }
}
