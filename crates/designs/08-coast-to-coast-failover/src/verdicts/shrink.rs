//! Shrinks a failing fault schedule to a minimal one.
//!
//! A generated scenario can have many faults, of which only one matters. The verdict names what is left after
//! shrinking.

use crate::lab::format::seconds;
use crate::model::system::{FAULT_START, Setup, SiteFault, SiteFaultKind, Way};
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule, shrink};
use sim::secs;
use std::cell::Cell;

/// Returns the setup with the fewest and shortest partitions that still fails, and the number of runs that the search
/// took, up to `max_runs`. The original setup must fail.
pub(crate) fn minimise(setup: &Setup, max_runs: u32, fails: impl Fn(&Setup) -> bool) -> (Setup, u32) {
    // Represent each partition as a single fault, so that both directions shrink together. Times are relative to
    // `FAULT_START`.
    let as_fault = |partition: &SiteFault| {
        let (from, lasting) = (partition.from - FAULT_START, partition.lasting);
        Fault { who: FaultTarget::One(0), what: FaultKind::Down, from, lasting }
    };
    let setup_with = |schedule: &Schedule| {
        // Ignore partitions that are shorter than a tick.
        let long = schedule.0.iter().filter(|f| f.lasting >= secs(1));
        let partitions = long.map(|f| SiteFault {
            kind: SiteFaultKind::Partition(Way::Both),
            from: FAULT_START + f.from,
            lasting: f.lasting,
        });
        Setup { faults: partitions.collect(), ..setup.clone() }
    };
    let runs = Cell::new(0);
    let minimal = shrink(&Schedule(setup.faults.iter().map(as_fault).collect()), |candidate| {
        runs.set(runs.get() + 1);
        runs.get() <= max_runs && fails(&setup_with(candidate))
    });
    (setup_with(&minimal), runs.get().min(max_runs))
}

/// Describes each partition.
pub(crate) fn describe(faults: &[SiteFault]) -> Vec<String> {
    let describe_one = |t: &SiteFault| format!("a {} partition starting at {}", seconds(t.lasting), seconds(t.from));
    faults.iter().map(describe_one).collect()
}
