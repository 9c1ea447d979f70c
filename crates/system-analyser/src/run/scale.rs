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
pub(crate) struct Scale {
    /// Real load divided by simulated load: at least 1.
    pub(crate) by: f64,
    pub(crate) sizes: Vec<Size>,
    /// Total calls per simulated second in steady state.
    pub(crate) calls_per_s: f64,
}

/// A component's simulated size.
#[derive(Serialize, Deserialize)]
pub(crate) struct Size {
    pub(crate) shards: usize,
    pub(crate) copies: usize,
    pub(crate) slots: usize,
    pub(crate) waiting: usize,
    /// Worker counts are rounded up. To compensate, a worker idles for this fraction of each request's duration.
    pub(crate) rest: f64,
    /// The mean time for which a request holds a worker in steady state.
    pub(crate) held: f64,
}

impl Scale {
    /// The largest scale at which a run of `seconds` stays within a budget of `calls`.
    pub(crate) fn of(system: &System, calls: f64, seconds: f64) -> Scale {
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
            // A simulated machine's capacity relative to a real one.
            let fraction = part.machines() / by / (shards * copies);
            let due = (part.slots * fraction).min(UNLIMITED);
            let slots = (due - 1e-9).ceil();
            let waiting = part.waiting
                * if matches!(part.kind, Kind::Queue(_)) {
                    by.recip()
                } else {
                    fraction
                };
            Size {
                shards: shards as usize,
                copies: copies as usize,
                slots: slots as usize,
                waiting: waiting.ceil() as usize,
                rest: (slots / due - 1.0).max(0.0),
                held: held[p],
            }
        };
        Scale { by, sizes: system.parts.iter().enumerate().map(size).collect(), calls_per_s: per_s / by }
    }

    pub(crate) fn machines(&self) -> f64 {
        self.sizes.iter().map(|size| (size.shards * size.copies) as f64).sum()
    }

    /// Components left with so few workers that their queueing delays are overstated.
    pub(crate) fn undersized<'a>(&'a self, system: &'a System) -> impl Iterator<Item = &'a str> {
        let both = system.parts.iter().zip(&self.sizes);
        let is_undersized =
            |slots: f64, size: &Size| size.rest > 1.0 || (size.slots < 8 && 2.0 * size.slots as f64 <= slots);
        both.filter(move |(part, size)| is_undersized(part.slots, size))
            .map(|(part, _)| part.name.as_str())
    }
}
