//! Faults: which ones are tried, what users see of each, and whether the system comes back by itself.

use crate::course::Course;
use crate::description::{Fault, Ill, Kind, Struck, System};
use crate::run::{Count, Plan, Run, Scale};
use crate::{Effort, flow};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// Slices: those that show what is usual; the one with which a fault begins; those of a long fault; those after a fault.
const USUAL: Range<usize> = 3..9;
const BEGINS: usize = 10;
const LONG: usize = 20;
const AFTER: usize = 60;
/// Slices that are looked at together.
const WINDOW: usize = 5;
/// Users are well while the share that is answered in time is no more than this below the usual one, luck apart.
const NEAR: f64 = 0.05;
/// Where few users come, runs are repeated until there are so many users, or so many runs.
const USERS: f64 = 20_000.0;
const RUNS: f64 = 40.0;

/// The three kinds of the method.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Class {
    Partial,
    Correlated,
    Recovery,
}

/// Seconds in a slice: a system that answers slowly has longer faults.
fn slice(system: &System) -> f64 {
    system.promise.within.max(flow::held(system, true)[0]).ceil()
}

/// Every fault of each kind that this system can have.
pub(crate) fn candidates(system: &System) -> Vec<(Class, Fault)> {
    let long = slice(system) * LONG as f64;
    let mut all = Vec::new();
    let has_partners = !system.shared.is_empty() || system.parts.iter().any(|part| part.kind == Kind::ThirdParty);
    for (p, part) in system.parts.iter().enumerate() {
        let of =
            |count, is, lasts| Fault { name: String::new(), struck: Struck::Machines { part: p, count }, is, lasts };
        let every = part.machines();
        if part.kind == Kind::ThirdParty {
            all.push((Class::Correlated, of(every, Ill::Slow(10.0), long)));
        } else {
            all.push((Class::Partial, of(1.0, Ill::Slow(10.0), long)));
        }
        // Machines that share nothing else still run the same software.
        if !has_partners {
            all.push((Class::Correlated, of(every, Ill::Slow(3.0), long)));
        }
        let is_cache = matches!(part.kind, Kind::Cache { .. });
        all.push((
            Class::Recovery,
            if is_cache {
                of(every, Ill::Empty, 0.0)
            } else {
                of(every, Ill::Frozen, long / 2.0)
            },
        ));
    }
    let lost = |s| {
        (
            Class::Correlated,
            Fault { name: String::new(), struck: Struck::Shared(s), is: Ill::Silent, lasts: long },
        )
    };
    all.extend((0..system.shared.len()).map(lost));
    all
}

/// What happens once a fault is over.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Recovery {
    /// All is well after so many seconds.
    After(f64),
    /// Not yet at the end of the run, but at its present pace after so many seconds.
    Mending(f64),
    Never,
    /// Retries multiplied until the run had to be ended.
    Flooded,
}

impl Recovery {
    pub(crate) fn comes_back(self) -> bool {
        matches!(self, Recovery::After(_) | Recovery::Mending(_))
    }
}

/// What a fault did.
#[derive(Serialize, Deserialize)]
pub(crate) struct Struggle {
    pub(crate) fault: Fault,
    pub(crate) scale: Scale,
    pub(crate) recovery: Recovery,
    /// Users before the fault, and while it lasts; of one that takes no time, just after it.
    pub(crate) usual: Count,
    pub(crate) during: Count,
    /// The seconds in which those users came: whole slices.
    pub(crate) counted: f64,
    /// Their p50 and p99.
    pub(crate) waits: Option<(f64, f64)>,
    /// Seconds for which the run went on after the fault.
    pub(crate) watched: f64,
    /// The part whose requests grew most, and to how many times the usual.
    pub(crate) most_asked: (usize, f64),
    /// The queue whose oldest item got oldest, and its age in seconds.
    pub(crate) oldest: (usize, f64),
    pub(crate) course: Course,
    /// Seconds' worth of users whom the fault cost an answer in time.
    harm: f64,
}

impl Struggle {
    pub(crate) fn of(system: &System, fault: &Fault, effort: Effort) -> Struggle {
        let slice = slice(system).max(fault.lasts / LONG as f64);
        let ends = BEGINS + (fault.lasts / slice - 1e-9).ceil() as usize;
        let seconds = slice * (BEGINS + LONG + AFTER) as f64;
        let scale = Scale::of(system, effort.fault, seconds);
        let users = seconds * system.load.per_s / scale.by;
        let runs = (USERS / users)
            .min(effort.fault / (scale.calls_per_s * seconds + 10.0 * scale.machines()))
            .clamp(1.0, RUNS) as u64;
        let one = |n: u64| {
            let (measured, seed) = (
                USUAL.start..ends + AFTER,
                effort.seed.wrapping_mul(1_000).wrapping_add(n),
            );
            Plan { system, scale: &scale, slice, measured, fault: Some((fault, BEGINS)), seed }.run(2.0 * slice)
        };
        let mut run = one(0);
        (1..runs).for_each(|n| run.merge(one(n)));
        let during = BEGINS..ends.max(BEGINS + WINDOW * usize::from(fault.lasts == 0.0));
        let usual = Count::sum(&run.users[USUAL]);
        let all = Count::sum(&run.users[BEGINS..]);
        let grown = |p: usize| {
            let a_slice =
                |slices: Range<usize>| run.sum(p, slices.clone(), |level| level.requests) / slices.len() as f64;
            let most = (BEGINS..ends + AFTER - WINDOW)
                .map(|from| a_slice(from..from + WINDOW))
                .fold(0.0, f64::max);
            // Of a few requests, any multiple is luck.
            most / a_slice(USUAL).max(10.0)
        };
        let oldest = |p: usize| run.levels.iter().map(|slice| slice[p].oldest).fold(0.0, f64::max);
        let greatest = |of: &dyn Fn(usize) -> f64| {
            let values: Vec<f64> = (0..system.parts.len()).map(of).collect();
            (flow::greatest(&values), values[flow::greatest(&values)])
        };
        Struggle {
            fault: fault.clone(),
            recovery: recovery(system, &run, ends, slice),
            usual,
            counted: slice * during.len() as f64,
            during: Count::sum(&run.users[during.clone()]),
            waits: run.percentile(0.5, during.clone()).zip(run.percentile(0.99, during)),
            watched: slice * AFTER as f64,
            most_asked: greatest(&grown),
            oldest: greatest(&oldest),
            course: Course::of(&run, system, &scale, runs as f64, slice, USUAL.start, BEGINS),
            harm: (usual.share() - all.share()) * slice * (ends + AFTER - BEGINS) as f64,
            scale,
        }
    }

    /// The same with more of the system, where the fraction that was run left a part few slots.
    pub(crate) fn closer(&self, system: &System, effort: Effort) -> Option<Struggle> {
        self.scale.cramped(system).next()?;
        // A larger run may be too much for memory where a smaller one was not.
        Some(Struggle::of(system, &self.fault, effort.times(4.0))).filter(|closer| closer.recovery != Recovery::Flooded)
    }

    /// Is it worse than another? First by whether the system comes back; for a fault of recovery, by when; then by what users lost.
    pub(crate) fn is_worse(&self, other: &Struggle, class: Class) -> bool {
        let weight = |of: &Struggle| match of.recovery {
            Recovery::After(seconds) | Recovery::Mending(seconds) if class == Class::Recovery => (0, seconds, of.harm),
            Recovery::After(_) | Recovery::Mending(_) => (0, 0.0, of.harm),
            // A fault that is told is of more use than one that flooded its run.
            Recovery::Flooded => (1, 0.0, of.harm),
            Recovery::Never => (2, 0.0, of.harm),
        };
        weight(self) > weight(other)
    }
}

fn recovery(system: &System, run: &Run, ends: usize, slice: f64) -> Recovery {
    if run.is_flooded {
        return Recovery::Flooded;
    }
    let usual = Count::sum(&run.users[USUAL]);
    let is_behind = |p: usize, at: usize| matches!(system.parts[p].kind, Kind::Queue(promise) if run.levels[at - 1][p].oldest > promise.within);
    let parts = || 0..system.parts.len();
    let is_ill = |slices: Range<usize>| {
        let these = Count::sum(&run.users[slices.clone()]);
        let share = Count::sum([&usual, &these]).share();
        let luck = 3.0 * (share * (1.0 - share) * (1.0 / usual.asked.max(1.0) + 1.0 / these.asked.max(1.0))).sqrt();
        these.share() < usual.share() - NEAR.max(luck) || parts().any(|p| is_behind(p, slices.end))
    };
    let last = ends + AFTER;
    let level = |p: usize, at: usize| run.levels[at - 1][p];
    // A few that wait are no backlog, and their number goes up and down by luck.
    let has_backlog = |p: usize, slices: f64| {
        let a_slice = run.sum(p, USUAL, |level| level.requests) / USUAL.len() as f64;
        level(p, last).waiting > (slices * a_slice).max(10.0)
    };
    // It breaks every promise in the end, also one that is longer than the run.
    if parts().any(|p| has_backlog(p, WINDOW as f64) && level(p, last).waiting > 1.1 * level(p, last - LONG).waiting) {
        return Recovery::Never;
    }
    let Some(window) = (ends..=last - WINDOW).rfind(|from| is_ill(*from..from + WINDOW)) else {
        return Recovery::After(0.0);
    };
    if window < last - WINDOW {
        let ill = (window..window + WINDOW)
            .rfind(|at| is_ill(*at..at + 1))
            .unwrap_or(window);
        return Recovery::After(slice * (ill + 1 - ends) as f64);
    }
    let behind: Vec<usize> = parts()
        .filter(|p| has_backlog(*p, 1.0) || is_behind(*p, last))
        .collect();
    let owed = |at: usize| match &behind[..] {
        [] => parts().map(|p| level(p, at).lacks).sum::<f64>(),
        _ => behind.iter().map(|p| level(*p, at).waiting).sum(),
    };
    let (before, now) = (owed(last - LONG), owed(last));
    if now < 0.97 * before {
        Recovery::Mending(slice * (AFTER as f64 + LONG as f64 * now / (before - now)))
    } else {
        Recovery::Never
    }
}

/// A word that the system lacks, given to all that can have it.
pub(crate) struct Remedy {
    pub(crate) words: &'static str,
    /// The design that teaches it.
    pub(crate) design: &'static str,
    pub(crate) give: fn(&mut System),
}

pub(crate) const REMEDIES: [Remedy; 4] = [
    Remedy {
        words: "`budget = \"10%\"` on every call that is retried or hedged",
        design: "04",
        give: |system| {
            let repeated = system
                .calls
                .iter_mut()
                .filter(|call| call.tries > 1.0 || call.hedge_after.is_finite());
            repeated.for_each(|call| call.budget = call.budget.min(0.1));
        },
    },
    Remedy {
        words: "each component's queue limit (`waiting`) to no more than its `slots`",
        design: "04",
        give: |system| {
            let own = system
                .parts
                .iter_mut()
                .filter(|part| !matches!(part.kind, Kind::ThirdParty | Kind::Queue(_)));
            own.for_each(|part| part.waiting = part.waiting.min(part.slots));
        },
    },
    Remedy {
        words: "`skips_late = true` on all of your own components, to drop expired requests",
        design: "06",
        give: |system| {
            system
                .parts
                .iter_mut()
                .filter(|part| part.kind != Kind::ThirdParty)
                .for_each(|part| part.skips_late = true)
        },
    },
    Remedy {
        words: "each cache's limit on in-flight misses (`fetches`) to the total `slots` of its backing store",
        design: "05",
        give: |system| {
            for call in &system.calls {
                let slots = system.parts[call.to].machines() * system.parts[call.to].slots;
                if let Some(Kind::Cache { fetches, .. }) = call.from.map(|from| &mut system.parts[from].kind) {
                    *fetches = fetches.min(slots);
                }
            }
        },
    },
];
