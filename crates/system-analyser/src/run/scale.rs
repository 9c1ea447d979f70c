//! A system that is too large to be simulated whole is simulated in part: a fraction of the load on that fraction of each part.

use crate::description::{Kind, Part, System};
use crate::flow;
use serde::{Deserialize, Serialize};

/// Machines that a part keeps if it has them, so that one can fail, or a half, or a third.
const FEWEST: f64 = 6.0;
/// Machines of all parts: each takes time, also when it is idle.
const MOST: f64 = 5_000.0;
/// Slots of a part that has no limit.
const ENDLESS: f64 = 1e9;

#[derive(Serialize, Deserialize)]
pub(crate) struct Scale {
    /// The real load, over the simulated one: 1 or more.
    pub(crate) by: f64,
    pub(crate) sizes: Vec<Size>,
    /// Requests to all parts in a simulated second, on an ordinary day.
    pub(crate) calls_per_s: f64,
}

/// What is simulated of a part.
#[derive(Serialize, Deserialize)]
pub(crate) struct Size {
    pub(crate) shards: usize,
    pub(crate) copies: usize,
    pub(crate) slots: usize,
    pub(crate) waiting: usize,
    /// Whole slots are more than the part's share. So each rests after a request, for this fraction of the time that it was held.
    pub(crate) rest: f64,
    /// The mean time for which a request holds a worker in steady state.
    pub(crate) held: f64,
}

impl Scale {
    /// The largest fraction at which parts get no more than so many requests in so many seconds.
    pub(crate) fn of(system: &System, calls: f64, seconds: f64) -> Scale {
        let per_s = system.load.per_s * flow::visits(system).iter().sum::<f64>();
        let machines: f64 = system.parts.iter().map(Part::machines).sum();
        let by = (per_s * seconds / calls).max(machines / MOST).ceil().max(1.0);
        let held = flow::held(system, true);
        let fewer = |real: f64| real.min(FEWEST * (real / by / FEWEST).ceil());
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
            // What a simulated machine has of a real one.
            let fraction = part.machines() / by / (shards * copies);
            let due = (part.slots * fraction).min(ENDLESS);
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

    /// Parts whose simulated machines have so few of their slots that waits look longer than they are.
    pub(crate) fn cramped<'a>(&'a self, system: &'a System) -> impl Iterator<Item = &'a str> {
        let both = system.parts.iter().zip(&self.sizes);
        let is_cramped =
            |slots: f64, size: &Size| size.rest > 1.0 || (size.slots < 8 && 2.0 * size.slots as f64 <= slots);
        both.filter(move |(part, size)| is_cramped(part.slots, size))
            .map(|(part, _)| part.name.as_str())
    }
}
