//! Faults: which ones are tried, what users see of each, and whether the system comes back by itself.

use crate::course::Course;
use crate::description::{Fault, Ill, Kind, Struck, System};
use crate::recovery::{Aftermath, Recovery};
use crate::run::{Count, Plan, Scale};
use crate::{Effort, flow};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// Slices: those that show what is usual; the one with which a fault begins; those of a long fault; those after a fault.
pub(crate) const USUAL: Range<usize> = 3..9;
const BEGINS: usize = 10;
const LONG: usize = 20;
const AFTER: usize = 60;
/// Slices that are looked at together.
pub(crate) const WINDOW: usize = 5;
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
        if matches!(part.kind, Kind::Cache { .. }) {
            all.push((Class::Recovery, of(every, Ill::Empty, 0.0)));
        }
        all.push((Class::Recovery, of(every, Ill::Frozen, long / 2.0)));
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
    /// The component whose failed machines were the last to be taken out of service, if any were.
    pub(crate) detected: Option<usize>,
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
        let observe = |after: usize| {
            let one = |n: u64| {
                let (measured, seed) = (
                    USUAL.start..ends + after,
                    effort.seed.wrapping_mul(1_000).wrapping_add(n),
                );
                Plan { system, scale: &scale, slice, measured, fault: Some((fault, BEGINS)), seed }.run(2.0 * slice)
            };
            let mut run = one(0);
            (1..runs).for_each(|n| run.merge(one(n)));
            let aftermath = Aftermath { system, run: &run, slices: ends..ends + after, slice };
            (aftermath.recovery(after == AFTER), run)
        };
        let (mut recovery, mut run) = observe(AFTER);
        for after in [4 * AFTER, 16 * AFTER] {
            if recovery != Recovery::Inconclusive || after > effort.max_extension * AFTER {
                break;
            }
            match observe(after) {
                // Running out of memory in a longer run is no evidence of a retry storm.
                (Recovery::Flooded, _) => break,
                longer => (recovery, run) = longer,
            }
        }
        let during = BEGINS..ends.max(BEGINS + WINDOW * usize::from(fault.lasts == 0.0));
        let usual = Count::sum(&run.users[USUAL]);
        let all = Count::sum(&run.users[BEGINS..ends + AFTER]);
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
        let (queue, _) = greatest(&|p| match system.parts[p].kind {
            Kind::Queue(promise) => oldest(p) / promise.within,
            _ => 0.0,
        });
        Struggle {
            fault: fault.clone(),
            recovery,
            detected: run.detected,
            usual,
            counted: slice * during.len() as f64,
            during: Count::sum(&run.users[during.clone()]),
            waits: run.percentile(0.5, during.clone()).zip(run.percentile(0.99, during)),
            watched: slice * (run.users.len() - ends) as f64,
            most_asked: greatest(&grown),
            oldest: (queue, oldest(queue)),
            course: Course::of(&run, system, &scale, runs as f64, slice, USUAL.start, BEGINS),
            harm: (usual.share() - all.share()) * slice * (ends + AFTER - BEGINS) as f64,
            scale,
        }
    }

    /// The same with more of the system, where the fraction that was run left a part few slots.
    pub(crate) fn closer(&self, system: &System, effort: Effort) -> Option<Struggle> {
        if self.scale.cramped(system).next().is_none() {
            return (self.recovery == Recovery::Inconclusive).then(|| Struggle::of(system, &self.fault, effort));
        }
        // A larger run may be too much for memory where a smaller one was not.
        Some(Struggle::of(system, &self.fault, effort.times(4.0))).filter(|closer| closer.recovery != Recovery::Flooded)
    }

    /// The component that this fault freezes, unless it is the entry point.
    pub(crate) fn hung_dependency(&self) -> Option<usize> {
        match (self.fault.is, self.fault.struck) {
            (Ill::Frozen, Struck::Machines { part: part @ 1.., .. }) => Some(part),
            _ => None,
        }
    }

    /// Is it worse than another? First by whether the system comes back; for a fault of recovery, by when; then by what users lost.
    pub(crate) fn is_worse(&self, other: &Struggle, class: Class) -> bool {
        let weight = |of: &Struggle| {
            let (severity, seconds) = match of.recovery {
                Recovery::After(seconds) | Recovery::Mending(seconds) if class == Class::Recovery => (0, seconds),
                Recovery::After(_) | Recovery::Mending(_) => (0, 0.0),
                Recovery::Inconclusive => (1, 0.0),
                // A complete run is more informative than one that was stopped.
                Recovery::Flooded => (2, 0.0),
                Recovery::Never => (3, 0.0),
            };
            // Freezing the entry point obviously stops everything, so it has to be clearly worse to be reported.
            let is_obvious = of.fault.is == Ill::Frozen && of.hung_dependency().is_none();
            (
                severity,
                if is_obvious {
                    seconds / 2.0 - of.fault.lasts
                } else {
                    seconds
                },
                !is_obvious,
                of.harm,
            )
        };
        weight(self) > weight(other)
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
