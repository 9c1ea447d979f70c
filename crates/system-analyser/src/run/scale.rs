//! Scales a large system down to the simulation budget, dividing load and capacity by the same factor.

use crate::description::{Kind, Part, System};
use crate::flow;
use serde::{Deserialize, Serialize};

/// Components shrink to a multiple of this many machines, so that a half or a third can fail.
const MIN_MACHINES: f64 = 6.0;
/// The target for the total machine count, since even idle machines cost time.
const MAX_MACHINES: f64 = 5_000.0;
/// The worker count that represents no limit.
const UNLIMITED: f64 = 1e9;

#[derive(Serialize, Deserialize)]
pub struct Scale {
    /// Real load divided by simulated load: at least 1.
    pub by: f64,
    pub(crate) sizes: Vec<Size>,
    /// Total calls per simulated second in steady state.
    pub calls_per_s: f64,
}

/// A component's simulated size.
#[derive(Serialize, Deserialize)]
pub(crate) struct Size {
    pub(crate) shards: usize,
    pub(crate) copies: usize,
    pub(crate) slots: usize,
    pub(crate) waiting: usize,
    /// A simulated machine's load and capacity relative to a real one's.
    pub(crate) fraction: f64,
    /// Worker counts are rounded up. To compensate, a worker idles for this fraction of each request's duration.
    pub(crate) rest: f64,
    /// The mean time for which a request holds a worker in steady state.
    pub(crate) held: f64,
}

/// Rounds up a number of workers or connections, and returns it with the idle fraction that compensates.
pub(super) fn workers(due: f64) -> (usize, f64) {
    let due = due.min(UNLIMITED);
    let whole = (due - 1e-9).ceil();
    (whole as usize, (whole / due - 1.0).max(0.0))
}

impl Scale {
    /// The largest scale at which a run of `seconds` stays within a budget of `calls`.
    pub fn of(system: &System, calls: f64, seconds: f64) -> Scale {
        let per_s = system.load.per_s * flow::visits(system).iter().sum::<f64>();
        let machines: f64 = system.parts.iter().map(Part::machines).sum();
        let by = (per_s * seconds / calls).max(machines / MAX_MACHINES).ceil().max(1.0);
        let held = flow::held(system, true);
        let fewer = |real: f64| real.min(MIN_MACHINES * (real / by / MIN_MACHINES).ceil());
        let size = |(p, part): (usize, &Part)| {
            let is_asked_whole = system.calls.iter().any(|call| call.to == p && call.at_once.is_none());
            let shards = if is_asked_whole {
                part.shards
            } else {
                fewer(part.shards)
            };
            let copies = if part.kind == Kind::Store {
                part.copies
            } else {
                fewer(part.copies)
            };
            let fraction = part.machines() / by / (shards * copies);
            let (slots, rest) = workers(part.slots * fraction);
            let waiting = part.waiting
                * if matches!(part.kind, Kind::Queue(_)) {
                    by.recip()
                } else {
                    fraction
                };
            Size {
                shards: shards as usize,
                copies: copies as usize,
                slots,
                fraction,
                waiting: waiting.ceil() as usize,
                rest,
                held: held[p],
            }
        };
        Scale { by, sizes: system.parts.iter().enumerate().map(size).collect(), calls_per_s: per_s / by }
    }

    pub(crate) fn machines(&self) -> f64 {
        self.sizes.iter().map(|size| (size.shards * size.copies) as f64).sum()
    }

    /// Components left with so few workers, or connections in a pool, that their queueing delays are overstated.
    pub(crate) fn undersized<'a>(&'a self, system: &'a System) -> impl Iterator<Item = &'a str> {
        let is_undersized = |p: &usize| {
            let is_too_few = |real: f64| {
                let (simulated, rest) = workers(real * self.sizes[*p].fraction);
                rest > 1.0 || (simulated < 8 && 2.0 * simulated as f64 <= real)
            };
            let mut calls = system.calls.iter().filter(|call| call.from == Some(*p));
            is_too_few(system.parts[*p].slots) || calls.any(|call| call.pool.is_some_and(|pool| is_too_few(pool.size)))
        };
        (0..self.sizes.len())
            .filter(is_undersized)
            .map(|p| system.parts[p].name.as_str())
    }
}
