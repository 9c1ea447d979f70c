//! One simulated run of a system: what is asked for, and what it showed.

mod calls;
mod injection;
mod machines;
mod scale;
mod world;

use crate::description::{Fault, System, time};
pub(crate) use scale::Scale;
use serde::{Deserialize, Serialize};
use sim::{Dist, Sim, Time};
use std::ops::Range;

/// Timers beyond this many seconds (over a century) never fire, which keeps the nanosecond clock from overflowing.
pub(crate) const HORIZON: f64 = 4e9;

/// What is to be run. Time is cut into slices of one length, and a user's request belongs to the slice in which it came.
pub(crate) struct Plan<'a> {
    pub(crate) system: &'a System,
    pub(crate) scale: &'a Scale,
    pub(crate) slice: f64,
    /// The slices that are measured. Those before them fill the system.
    pub(crate) measured: Range<usize>,
    /// And the slice with which it begins.
    pub(crate) fault: Option<(&'a Fault, usize)>,
    pub(crate) seed: u64,
}

/// The longest stretch of a request's way.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Stop {
    pub(crate) part: u16,
    /// For a slot, and not for the work.
    pub(crate) is_a_wait: bool,
    pub(crate) seconds: f32,
}

impl Stop {
    fn or(self, other: Stop) -> Stop {
        if other.seconds > self.seconds { other } else { self }
    }
}

/// A user's request that was answered.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Served {
    pub(crate) slice: u32,
    pub(crate) seconds: f32,
    pub(crate) stop: Stop,
}

/// Requests, or a queue's items; and those that kept their promise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Count {
    pub(crate) asked: f64,
    pub(crate) in_time: f64,
    /// No answer, or an error.
    pub(crate) failed: f64,
}

impl Count {
    pub(crate) fn sum<'a>(all: impl IntoIterator<Item = &'a Count>) -> Count {
        all.into_iter().fold(Count::default(), |sum, one| Count {
            asked: sum.asked + one.asked,
            in_time: sum.in_time + one.in_time,
            failed: sum.failed + one.failed,
        })
    }

    pub(crate) fn share(self) -> f64 {
        if self.asked > 0.0 {
            self.in_time / self.asked
        } else {
            1.0
        }
    }
}

/// One part in one slice.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Level {
    pub(crate) requests: f64,
    /// Seconds for which slots were held.
    pub(crate) held: f64,
    /// At the slice's end: requests and items that wait, answers that a cache lacks, and the age of a queue's oldest item in seconds.
    pub(crate) waiting: f64,
    pub(crate) lacks: f64,
    pub(crate) oldest: f64,
    /// A queue's items that were done.
    pub(crate) items: Count,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Run {
    /// By slice.
    pub(crate) users: Vec<Count>,
    /// By slice and part.
    pub(crate) levels: Vec<Vec<Level>>,
    pub(crate) served: Vec<Served>,
    /// Retries multiplied so far that the run was ended. The slices that it did not reach are empty.
    pub(crate) is_flooded: bool,
    /// The component whose failed machines were the last to be taken out of service, if any were.
    pub(crate) detected: Option<usize>,
}

impl Plan<'_> {
    /// Runs it. The load goes on after the last slice, for as long as `wait` seconds, or until all who came before have their answer.
    pub(crate) fn run(&self, wait: f64) -> Run {
        let mut sim = Sim::new(self.seed, Dist::Constant(Time::ZERO));
        sim.add(world::World::new(self, wait));
        sim.run_until(time(self.slice * self.measured.end as f64 + wait));
        sim.node_mut(0).finish()
    }
}

impl Run {
    /// The time that a share of the answered requests of some slices do not exceed.
    pub(crate) fn percentile(&self, share: f64, slices: Range<usize>) -> Option<f64> {
        let of_slices = self.served.iter().filter(|one| slices.contains(&(one.slice as usize)));
        let mut times: Vec<f32> = of_slices.map(|one| one.seconds).collect();
        let at = (times.len().checked_sub(1)? as f64 * share).round() as usize;
        Some(f64::from(*times.select_nth_unstable_by(at, f32::total_cmp).1))
    }

    /// The sum of one of a part's levels over some slices.
    pub(crate) fn sum(&self, part: usize, slices: Range<usize>, of: impl Fn(&Level) -> f64) -> f64 {
        self.levels[slices].iter().map(|slice| of(&slice[part])).sum()
    }

    /// Adds another run of the same plan.
    pub(crate) fn merge(&mut self, other: Run) {
        self.users
            .iter_mut()
            .zip(&other.users)
            .for_each(|(sum, one)| *sum = Count::sum([&*sum, one]));
        for (sum, one) in self.levels.iter_mut().flatten().zip(other.levels.iter().flatten()) {
            *sum = Level {
                requests: sum.requests + one.requests,
                held: sum.held + one.held,
                waiting: sum.waiting + one.waiting,
                lacks: sum.lacks + one.lacks,
                oldest: sum.oldest.max(one.oldest),
                items: Count::sum([&sum.items, &one.items]),
            };
        }
        self.served.extend(other.served);
        self.is_flooded |= other.is_flooded;
    }
}
