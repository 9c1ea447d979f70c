//! Computes availability in closed form from outages, failure detection time, errors and overload.
//!
//! Calls are first treated as independent. That is wrong for a component with several callers and for shared
//! dependencies, so the result is corrected by conditioning on the state of each in turn. Interactions between two such
//! corrections are ignored.

use crate::description::{Call, Copies, Kind, System};
use crate::overload::Overload;
use crate::propagation::{behind, blocking_calls, call_failure, either, impact, propagate};
use models::quorum::quorum_probability;

/// The assumed length of one outage, in seconds. It turns a machine's downtime into a number of failovers.
pub(crate) const OUTAGE: f64 = 3_600.0;

pub(crate) struct Availability {
    /// The unavailability due to steady-state errors.
    pub(crate) errors: f64,
    /// The unavailability due to calling failed machines before the failure is detected.
    pub(crate) detection: f64,
    /// Optional dependencies that take their caller down when they hang.
    pub(crate) blocking: Vec<String>,
    pub(crate) up: f64,
    /// The availability gained if each component or shared dependency never failed, largest first.
    pub(crate) causes: Vec<(String, f64)>,
}

/// `in_use` is each component's number of busy workers at peak load.
pub(crate) fn of(system: &System, in_use: &[f64]) -> Availability {
    let model = Model::new(system, in_use);
    let up = model.availability(system);
    let gain = |fix: &dyn Fn(&mut System)| {
        let mut fixed = system.clone();
        fix(&mut fixed);
        model.availability(&fixed) - up
    };
    let parts = system.parts.iter().enumerate().map(|(p, part)| {
        (
            part.name.clone(),
            gain(&|system| (system.parts[p].up, system.parts[p].errors) = (1.0, 0.0)),
        )
    });
    let shared = system
        .shared
        .iter()
        .enumerate()
        .map(|(s, shared)| (shared.name.clone(), gain(&|system| system.shared[s].up = 1.0)));
    let mut causes: Vec<_> = parts.chain(shared).collect();
    causes.sort_by(|a, b| b.1.total_cmp(&a.1));
    let is_blocking = |p: &usize| {
        system
            .calls
            .iter()
            .zip(&model.blocking)
            .any(|(call, blocks)| call.to == *p && call.optional && *blocks)
    };
    Availability {
        errors: gain(&|system| system.parts.iter_mut().for_each(|part| part.errors = 0.0)),
        detection: gain(&|system| system.parts.iter_mut().for_each(|part| part.detection_time = 0.0)),
        blocking: (0..system.parts.len())
            .filter(is_blocking)
            .map(|p| system.parts[p].name.clone())
            .collect(),
        up,
        causes,
    }
}

/// Computes the availability without attributing the downtime to causes.
pub(crate) fn total(system: &System, in_use: &[f64]) -> f64 {
    Model::new(system, in_use).availability(system)
}

/// The inputs that do not depend on failure rates.
struct Model<'a> {
    in_use: &'a [f64],
    /// Per call: see [`blocking_calls`].
    blocking: Vec<bool>,
    /// Per component: see [`System::fails_fast`].
    fails_fast: Vec<bool>,
    /// The fraction of requests lost to overload with every machine up.
    overload: f64,
}

impl<'a> Model<'a> {
    fn new(system: &System, in_use: &'a [f64]) -> Model<'a> {
        let lost = |overload: &Overload| impact(system, overload.part, overload.loss(), !overload.is_shed).users;
        Model {
            in_use,
            blocking: blocking_calls(system),
            fails_fast: (0..system.parts.len()).map(|p| system.fails_fast(p)).collect(),
            overload: Overload::all(system).iter().map(lost).fold(0.0, f64::max),
        }
    }

    fn availability(&self, system: &System) -> f64 {
        let of_parts = self.given_loss(system, None);
        let of_shared = system.shared.iter().enumerate().map(|(s, shared)| {
            let at_least = |lost: usize| quorum_probability(shared.count as u32, lost as u32, 1.0 - shared.up);
            let chances = (1..=shared.count).map(|lost| (lost, at_least(lost) - at_least(lost + 1)));
            let cost = |(lost, chance): (usize, f64)| {
                chance * (1.0 - self.given_loss(system, Some((s, lost))) / of_parts).max(0.0)
            };
            1.0 - chances.filter(|(_, chance)| *chance > 1e-12).map(cost).sum::<f64>()
        });
        of_parts * of_shared.product::<f64>() * (1.0 - self.overload)
    }

    /// The availability during a `loss`: the index of a shared dependency, and how many of its instances are down.
    fn given_loss(&self, system: &System, loss: Option<(usize, usize)>) -> f64 {
        let of_call = |call: &Call| {
            let loss = loss.filter(|(s, _)| system.shared[*s].parts.contains(&call.to));
            let loss = loss.map_or((0, 1), |(s, lost)| (lost, system.shared[s].count));
            (
                down(system, call, self.in_use[call.to], loss),
                self.undetected(system, call, loss),
            )
        };
        let (down, undetected): (Vec<f64>, Vec<f64>) = system.calls.iter().map(of_call).unzip();
        up(system, &down, &|down| self.if_independent(system, down, &undetected))
    }

    /// The fraction of an outage of component `p` during which calls to the failed machines hang.
    fn hanging(&self, system: &System, p: usize, can_fail_over: bool) -> f64 {
        if can_fail_over || self.fails_fast[p] {
            (system.parts[p].detection_time / OUTAGE).min(1.0)
        } else {
            1.0
        }
    }

    /// The probability that a call fails on a dead machine that it would have avoided, had the failure been detected.
    fn undetected(&self, system: &System, call: &Call, (lost, count): (usize, usize)) -> f64 {
        let part = &system.parts[call.to];
        let dead = 1.0 - part.up * (1.0 - lost as f64 / count as f64);
        if matches!(part.kind, Kind::Cache { .. }) {
            return self.hanging(system, call.to, part.shards > 1.0 && lost < count) * call_failure(call, part, dead);
        }
        if part.copies == 1.0 || call.copies != Copies::Any {
            return 0.0;
        }
        // A retry or a hedged request goes to another replica, budget permitting. Only a timeout can trigger the retry.
        let retries = if call.time_out.is_finite() {
            call.tries - 1.0
        } else {
            0.0
        };
        let repeats = retries + f64::from(call.hedge_after < call.time_out);
        let dead_replicas = (dead * part.copies).max(1.0);
        let also_dead = libm::pow((dead_replicas - 1.0) / (part.copies - 1.0), repeats);
        let over_budget = 1.0 - call.budget * part.copies / dead_replicas;
        self.hanging(system, call.to, true) * call_failure(call, part, dead * also_dead.max(over_budget))
    }

    /// The success rate if calls failed independently. An outage defeats every retry, but an error affects only one
    /// attempt, so errors are added in a second pass.
    fn if_independent(&self, system: &System, down: &[f64], undetected: &[f64]) -> f64 {
        // Reads that cannot use the cache go to the store.
        let forwarded = |c: usize| match system.parts[system.calls[c].to].kind {
            Kind::Cache { hits, .. } => 1.0 - hits * (1.0 - down[c]),
            _ => 1.0,
        };
        let outage = |c: usize, downstream: f64| {
            let call = &system.calls[c];
            let own = match system.parts[call.to].kind {
                _ if !self.blocking[c] => return 0.0,
                Kind::Cache { .. } => 0.0,
                _ if call.optional => down[c] * self.hanging(system, call.to, false),
                _ => down[c],
            };
            either(either(own, undetected[c]), forwarded(c) * downstream)
        };
        let outages = propagate(system, &outage);
        if system.parts.iter().all(|part| part.errors == 0.0) {
            return 1.0 - outages.users;
        }
        let with_errors = |c: usize, downstream: f64| {
            let (call, out) = (&system.calls[c], behind(system, c, &outages.downstream));
            let part = &system.parts[call.to];
            let errors_behind = forwarded(c) * (downstream - out).max(0.0) / (1.0 - forwarded(c) * out).max(1e-12);
            let attempt = either(part.errors, errors_behind).min(1.0);
            let request = libm::pow(attempt, call.tries).max(attempt - call.budget.min(call.tries) * (1.0 - attempt));
            either(
                outage(c, out),
                if call.optional {
                    0.0
                } else {
                    call_failure(call, part, request)
                },
            )
        };
        1.0 - propagate(system, &with_errors).users
    }
}

/// Replaces the outage probabilities of the calls to one component.
fn given(system: &System, down: &[f64], part: usize, instead: impl Fn(f64) -> f64) -> Vec<f64> {
    let each = system.calls.iter().zip(down);
    each.map(|(call, down)| if call.to == part { instead(*down) } else { *down })
        .collect()
}

/// The success rate, given the probability that each call finds its callee down.
fn up(system: &System, down: &[f64], if_independent: &dyn Fn(&[f64]) -> f64) -> f64 {
    let apart = if_independent(down);
    if apart == 0.0 {
        return 0.0;
    }
    let correction = |p: usize| {
        // A component that is down for one call is also down for every call that needs more of its replicas.
        let mut levels: Vec<f64> = system
            .calls
            .iter()
            .zip(down)
            .filter(|(call, _)| call.to == p)
            .map(|(_, down)| *down)
            .collect();
        levels.extend([0.0, 1.0]);
        levels.sort_unstable_by(f64::total_cmp);
        levels.dedup();
        let state = |pair: &[f64]| {
            (pair[1] - pair[0]) * if_independent(&given(system, down, p, |own| f64::from(own > pair[0])))
        };
        levels.windows(2).map(state).sum::<f64>() / apart
    };
    (apart * (0..system.parts.len()).map(correction).product::<f64>()).min(1.0)
}

/// The probability that a call finds its callee down while `lost` of `count` zones (or other instances) are down.
fn down(system: &System, call: &Call, in_use: f64, (lost, count): (usize, usize)) -> f64 {
    let part = &system.parts[call.to];
    if matches!(part.kind, Kind::Cache { .. }) {
        return 1.0 - part.up * (1.0 - lost as f64 / count as f64);
    }
    // The surviving replicas must handle the peak load.
    let for_the_load = (in_use / part.slots / part.shards).ceil().clamp(1.0, part.copies);
    let needed = call.copies.needed(part.copies).max(for_the_load) as u32;
    // Every instance holds `each` replicas, and `fuller` of them hold one more.
    let (each, fuller) = (part.copies as usize / count, part.copies as usize % count);
    let mut chances = vec![1.0];
    for drawn in 0..lost {
        let mut next = vec![0.0; chances.len() + 1];
        for (more, chance) in chances.iter().enumerate() {
            let is_fuller = (fuller.saturating_sub(more) as f64 / (count - drawn) as f64).min(1.0);
            next[more] += chance * (1.0 - is_fuller);
            next[more + 1] += chance * is_fuller;
        }
        chances = next;
    }
    let enough = |(more, chance): (usize, &f64)| {
        let left = (part.copies as usize).saturating_sub(each * lost + more) as u32;
        if needed > left {
            0.0
        } else {
            chance * quorum_probability(left, needed, part.up)
        }
    };
    let shard = chances.iter().enumerate().map(enough).sum::<f64>().min(1.0);
    let (sent, needed) = call.width(part);
    let shards = sent.min(part.shards);
    1.0 - quorum_probability(shards as u32, (needed * shards / sent).ceil() as u32, shard)
}
