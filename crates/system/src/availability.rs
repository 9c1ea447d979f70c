//! The share of requests that find the system working, composed from its parts and from what they share.
//!
//! Machines fail independently, but for what they share. Of three parts that are down at once, and of two things that are shared, the
//! overlap is left out.

use crate::description::{Kind, Part, System};
use crate::flow;
use models::quorum::answered;

pub(crate) struct Availability {
    pub(crate) up: f64,
    /// Each cause, with the share of requests that it costs; the worst first.
    pub(crate) causes: Vec<(String, f64)>,
}

/// `in_use`: the slots of each part that the peak takes.
pub(crate) fn of(system: &System, in_use: &[f64]) -> Availability {
    let parts = &system.parts;
    let harm = Harm::of(system);
    // With so many of something shared gone.
    let down = |gone: Option<(usize, usize)>| -> Vec<f64> {
        let one = |p: usize| {
            let shared = gone
                .map(|(s, lost)| (&system.shared[s], lost))
                .filter(|(shared, _)| shared.parts.contains(&p));
            let (lost, count) = shared.map_or((0, 1), |(shared, lost)| (lost, shared.count));
            down(system, p, in_use[p], |machines| {
                machines - machines / count * lost - (machines % count).min(lost)
            })
        };
        (0..parts.len()).map(one).collect()
    };
    let mut causes = harm.causes(system, &down(None));
    let usual = up(&causes);
    for (s, shared) in system.shared.iter().enumerate() {
        let at_least = |lost: usize| answered(shared.count as u32, lost as u32, 1.0 - shared.up);
        let mut cost = 0.0;
        for lost in (1..=shared.count).take_while(|lost| at_least(*lost) > 1e-12) {
            let chance = at_least(lost) - if lost < shared.count { at_least(lost + 1) } else { 0.0 };
            if chance > 1e-12 {
                cost += chance * (1.0 - up(&harm.causes(system, &down(Some((s, lost))))) / usual).max(0.0);
            }
        }
        causes.push((shared.name.clone(), cost));
    }
    causes.sort_by(|a, b| b.1.total_cmp(&a.1));
    Availability { up: up(&causes), causes }
}

fn up(causes: &[(String, f64)]) -> f64 {
    causes.iter().map(|(_, cost)| 1.0 - cost).product()
}

/// The chance that a part fails a call. `left` says how many of so many machines are not lost for another reason.
fn down(system: &System, p: usize, in_use: f64, left: impl Fn(usize) -> usize) -> f64 {
    let part = &system.parts[p];
    let enough = |of: f64, needed: f64, each: f64| {
        let there = left(of as usize) as u32;
        if needed as u32 > there {
            0.0
        } else {
            answered(there, needed as u32, each)
        }
    };
    if matches!(part.kind, Kind::Cache { .. }) {
        return 1.0 - part.up * left(part.shards as usize) as f64 / part.shards;
    }
    // Those that are left must carry the peak.
    let for_the_load = (in_use / part.slots / part.shards).ceil().clamp(1.0, part.copies);
    let fails = system.calls.iter().filter(|call| call.to == p).map(|call| {
        let shard = enough(part.copies, call.copies.needed(part.copies).max(for_the_load), part.up);
        let (sent, needed) = call.width(part);
        let shards = sent.min(part.shards);
        1.0 - answered(shards as u32, (needed * shards / sent).ceil() as u32, shard)
    });
    fails.fold(0.0, f64::max)
}

/// The share of users' requests that fail while one part is down, and the further share while two are.
struct Harm {
    alone: Vec<f64>,
    together: Vec<(usize, usize, f64)>,
}

impl Harm {
    fn of(system: &System) -> Harm {
        let count = system.parts.len();
        let alone: Vec<f64> = (0..count).map(|p| failing(system, [p, p])).collect();
        let pairs = (0..count)
            .flat_map(|p| (0..p).map(move |q| (q, p)))
            .filter(|(p, q)| alone[*p] < 1.0 && alone[*q] < 1.0);
        let further = |(p, q): (usize, usize)| {
            (
                p,
                q,
                1.0 - (1.0 - failing(system, [p, q])) / ((1.0 - alone[p]) * (1.0 - alone[q])),
            )
        };
        let together = pairs.map(further).filter(|(.., harm)| *harm > 1e-9).collect();
        Harm { alone, together }
    }

    fn causes(&self, system: &System, down: &[f64]) -> Vec<(String, f64)> {
        let name = |p: usize| &system.parts[p].name;
        let alone = self
            .alone
            .iter()
            .enumerate()
            .map(|(p, harm)| (name(p).clone(), harm * down[p]));
        let both = |&(p, q, harm): &(usize, usize, f64)| {
            (
                format!("{} together with {}", name(p), name(q)),
                harm * down[p] * down[q],
            )
        };
        alone.chain(self.together.iter().map(both)).collect()
    }
}

/// The share of users' requests that fail while these parts are down.
fn failing(system: &System, down: [usize; 2]) -> f64 {
    let further = |part: &Part, fails: &[f64]| {
        let step_fails = |step: &crate::description::Step| {
            let calls = step.calls.iter().map(|c| &system.calls[*c]);
            let each = calls.map(|call| {
                if call.optional {
                    0.0
                } else {
                    call.share * fails[call.to]
                }
            });
            if step.any {
                each.product()
            } else {
                1.0 - each.map(|fails| 1.0 - fails).product::<f64>()
            }
        };
        1.0 - part.steps.iter().map(|step| 1.0 - step_fails(step)).product::<f64>()
    };
    let fails = flow::settled(system.parts.len(), |p, fails| {
        let part = &system.parts[p];
        match (part.kind, down.contains(&p)) {
            // Without the cache every read goes to the store.
            (Kind::Cache { .. }, true) => further(part, fails),
            (_, true) => 1.0,
            (Kind::Queue(_), false) => 0.0,
            (_, false) => flow::passed_on(part) * further(part, fails),
        }
    });
    fails[0]
}
