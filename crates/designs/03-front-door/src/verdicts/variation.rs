//! Varies what the brief leaves open, so that weights can't rely on which servers fail, or when.

use crate::model::policy::Policy;
use crate::model::system::{Fault, System, SystemRun, Totals};
use sim::{Stream, Time, ms, secs};

/// A random stream that the simulation doesn't use.
const STREAM: u64 = 1 << 31;
/// The longest that the faults are postponed, in whole seconds.
const MAX_DELAY: u64 = 10;

/// One seed's version of a scenario.
pub struct Variation {
    /// The scenario with this seed's faults.
    pub system: System,
    /// The server that plays the part of each of the scenario's servers.
    placement: Vec<u32>,
    /// By how many seconds the faults and the measurement period were postponed.
    delay: u64,
}

impl Variation {
    /// Varies a scenario for one seed.
    pub fn of(scenario: &System, seed: u64) -> Variation {
        let mut random = Stream::new(seed, STREAM);
        let mut placement: Vec<u32> = (0..scenario.servers).collect();
        for i in (1..placement.len()).rev() {
            placement.swap(i, random.below(0, i as u64 + 1) as usize);
        }
        // If a fault is there from the start, the schedule stays as it is.
        let can_move = !scenario.faults.is_empty() && scenario.faults.iter().all(|fault| fault.from > Time::ZERO);
        let (delay, phase) = if can_move {
            (random.below(0, MAX_DELAY + 1), ms(random.below(0, 1_000)))
        } else {
            (0, Time::ZERO)
        };
        let mut faults = Vec::new();
        for fault in &scenario.faults {
            // The phase is the fault's position between two weight updates.
            let from = secs(fault.from.as_secs() as u64 + delay) + phase;
            let servers = placement.iter().skip(fault.first as usize).take(fault.servers as usize);
            faults.extend(servers.map(|&first| Fault { first, servers: 1, from, ..*fault }));
        }
        let measured_period = (
            scenario.measured_period.0 + secs(delay),
            scenario.measured_period.1 + secs(delay),
        );
        let system = System { faults, measured_period, end: scenario.end + secs(delay), ..scenario.clone() };
        Variation { system, placement, delay }
    }

    /// Runs a policy. The results use the scenario's own timeline and server numbers, so that runs can be pooled.
    pub fn run(&self, policy: &mut dyn FnMut() -> Box<dyn Policy>, seed: u64) -> Totals {
        let mut totals = SystemRun::new(&self.system, policy, seed).finish().totals();
        totals.slices.drain(..self.delay as usize);
        for counts in [&mut totals.sent, &mut totals.failures] {
            *counts = self.placement.iter().map(|&server| counts[server as usize]).collect();
        }
        totals
    }
}
