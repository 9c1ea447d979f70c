//! Checks a policy on a series of storms, for state that builds up from one storm to the next.
//!
//! A policy that counts what it declines needs every late request, so a coarser model would save few calls. The series
//! runs in the simulator instead, but only once, and its limits allow for the noise of a single run.

mod story;

use crate::model::policy::Policy;
use crate::model::system::{Cell, CellRun, Totals};
use design_kit::invariants::Counterexample;
use judge::pool;
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule};
use sim::{Time, ms, secs};
use std::ops::Range;

/// How many times slower every leaf is in each storm. The ramp covers milder slowdowns. A policy that keeps to the
/// limit declines to hedge about 600,000 late requests in all.
const FACTORS: [f64; 7] = [5.0, 3.5, 5.0, 4.0, 5.0, 4.5, 5.0];
const WARM_UP: Time = secs(1);
/// The length of the brief's storm.
const STORM: Time = secs(5);
/// Long enough for a policy to see that a storm has ended.
const GAP: Time = ms(2_500);
/// The test of one shorter storm allows 1.5 s. After one of these, a sound delay that follows a latency percentile can
/// need 3 s.
const RECOVERY: Time = secs(5);
const MEASURED: Time = secs(2);

/// The task's limit is 8%, which a policy may meet only on average.
const MAX_EXTRA: f64 = 0.1;
/// The task's limit on p99 latency.
const SLOW: Time = ms(90);
/// That limit allows 1% of queries to be slow, but only 400 are measured. With no hedging, over 40% are slow.
const MAX_SLOW_SHARE: f64 = 0.1;

/// One storm of the series.
struct Storm {
    /// The number of storms before it.
    earlier: usize,
    factor: f64,
    period: Range<Time>,
}

fn storm(earlier: usize) -> Storm {
    let start = WARM_UP + (STORM + GAP) * earlier as u64;
    Storm { earlier, factor: FACTORS[earlier], period: start..start + STORM }
}

fn storms() -> impl Iterator<Item = Storm> {
    (0..FACTORS.len()).map(storm)
}

fn last_storm() -> Storm {
    storm(FACTORS.len() - 1)
}

/// When latency must be back to normal.
fn afterwards() -> Range<Time> {
    let start = last_storm().period.end + RECOVERY;
    start..start + MEASURED
}

/// A run of the series, in which each storm and the period afterwards are phases.
struct Series {
    cell: Cell,
    run: CellRun,
}

impl Series {
    fn new(policy: Box<dyn Policy>) -> Series {
        let periods = storms().map(|storm| storm.period).chain([afterwards()]);
        let phases = periods.flat_map(|period| [period.start, period.end]).collect();
        let cell = Cell { phases, ..Cell::default() };
        let seed = pool::seeds(1).next().expect("a pool has seeds");
        let mut run = CellRun::new(&cell, policy, seed);
        let slowdown = |Storm { factor, period, .. }| Fault {
            who: FaultTarget::All,
            what: FaultKind::Slow { factor },
            from: period.start,
            lasting: STORM,
        };
        run.sim.faults(Schedule(storms().map(slowdown).collect()));
        Series { cell, run }
    }

    /// Runs until every query that arrived in a phase has ended, and returns that phase's measurements.
    fn measure(&mut self, phase: &Range<Time>) -> Totals {
        self.run.sim.run_until(phase.end + self.cell.deadline);
        let index = self.cell.phases.partition_point(|end| *end < phase.end);
        self.run.totals().swap_remove(index)
    }
}

/// Fails a policy that hedges too much in any storm, or doesn't return to normal after the last.
pub(super) fn first_violation(answer: &dyn Fn() -> Box<dyn Policy>) -> Option<Counterexample> {
    let mut series = Series::new(answer());
    for storm in storms() {
        let during = series.measure(&storm.period);
        if during.extra() > MAX_EXTRA {
            return Some(story::too_many_hedges(answer(), &storm, &during));
        }
    }
    let after = series.measure(&afterwards());
    (after.latencies.share_above(SLOW) > MAX_SLOW_SHARE).then(|| story::still_slow(answer(), &after))
}
