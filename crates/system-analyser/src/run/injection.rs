//! Fault injection: selects the faulty machines, then starts, detects and ends the fault.

use super::Plan;
use super::world::{Cx, DETECT, World, after};
use crate::description::{FaultKind, FaultTarget, Kind, time};
use sim::Time;
use sim::parts::Key;

/// The machines of one component that a fault affects.
///
/// In a scaled-down run, one simulated machine represents many real ones, so failing it would exaggerate the fault.
/// Instead it gets a faulty twin, which only a fraction of the requests see (thinning). The other requests use the
/// healthy original and leave a filler job on the twin, so that the twin's queue grows as the real machine's would.
pub(super) struct Target {
    /// The fraction of requests that see the faulty machines. If it is 1, there are no twins.
    pub(super) exposure: f64,
    faulty: Vec<usize>,
    /// For each original machine, the machine that an exposed request reaches: itself or its twin.
    exposed: Vec<usize>,
}

impl Target {
    pub(super) fn of(plan: &Plan<'_>, p: usize) -> Target {
        let (part, size) = (&plan.system.parts[p], &plan.scale.sizes[p]);
        let all = size.shards * size.copies;
        let (mut faulty, real_share): (Vec<usize>, f64) = match plan.fault.map(|(fault, _)| fault.target) {
            Some(FaultTarget::Machines { part: target, count }) if target == p => {
                let share = (count / part.machines()).min(1.0);
                let mut simulated = (share * all as f64 - 1e-9).ceil() as usize;
                // A shard must lose as many replicas as it really does, or its quorum would survive.
                if part.kind == Kind::Store && (all as f64) < part.machines() {
                    simulated = simulated.next_multiple_of(size.copies).min(count as usize);
                }
                ((0..simulated).collect(), share)
            }
            Some(FaultTarget::Shared(s)) if plan.system.shared[s].parts.contains(&p) => {
                // Each shard's replicas are spread across the instances. Without replicas, the shards are.
                let count = plan.system.shared[s].count;
                let (spread, real) = if size.copies > 1 {
                    (size.copies, part.copies)
                } else {
                    (all, part.shards)
                };
                (
                    (0..all).filter(|m| (m % spread).is_multiple_of(count)).collect(),
                    (real / count as f64).ceil() / real,
                )
            }
            _ => (Vec::new(), 1.0),
        };
        let mut exposed: Vec<usize> = (0..all).collect();
        let exposure = real_share * all as f64 / faulty.len().max(1) as f64;
        if exposure > 1.0 - 1e-9 {
            return Target { exposure: 1.0, faulty, exposed };
        }
        for (twin, machine) in (all..).zip(&mut faulty) {
            exposed[*machine] = twin;
            *machine = twin;
        }
        Target { exposure, faulty, exposed }
    }

    /// The number of machines, excluding twins.
    pub(super) fn originals(&self) -> usize {
        self.exposed.len()
    }

    /// The number of machines, including twins.
    pub(super) fn machines(&self) -> usize {
        self.originals() + if self.exposure < 1.0 { self.faulty.len() } else { 0 }
    }

    /// The machine that a request for `original` reaches.
    pub(super) fn resolve(&self, original: usize, is_exposed: bool) -> usize {
        if is_exposed { self.exposed[original] } else { original }
    }

    /// The fraction of the real component that each faulty machine represents.
    fn share_per_machine(&self) -> f64 {
        self.exposure / self.originals() as f64
    }
}

impl World<'_> {
    pub(super) fn inject(&mut self, cx: &mut Cx<'_>) {
        let Some((fault, _)) = self.plan.fault else { return };
        for (state, part) in self.states.iter_mut().zip(&self.system.parts) {
            state
                .target
                .faulty
                .iter()
                .for_each(|m| state.machines[*m].fault = Some(fault.kind));
            if fault.kind == FaultKind::Silent && !state.target.faulty.is_empty() {
                after(part.detection_time, DETECT, Key::NONE, cx);
            }
        }
    }

    /// Takes failed machines out of service once their component's detection time has passed.
    pub(super) fn detect(&mut self, now: Time) {
        let Some((_, slice)) = self.plan.fault else { return };
        let since = now - time(self.plan.slice * slice as f64);
        for (p, (state, part)) in self.states.iter_mut().zip(&self.system.parts).enumerate() {
            if part.detection_time.is_infinite() || since < time(part.detection_time) {
                continue;
            }
            let each = state.cache.hot * state.target.share_per_machine();
            let interchangeable = if state.is_cache {
                state.target.originals()
            } else {
                state.copies
            };
            let fails_fast = self.system.fails_fast(p);
            for group in state.target.exposed.chunks(interchangeable) {
                if !fails_fast && group.iter().all(|m| state.machines[*m].fault.is_some()) {
                    continue;
                }
                for m in group {
                    let machine = &mut state.machines[*m];
                    if machine.fault == Some(FaultKind::Silent) && !std::mem::replace(&mut machine.is_ejected, true) {
                        state.cache.lacks = (state.cache.lacks + each).min(state.cache.hot);
                        self.run.detected = Some(p);
                    }
                }
            }
        }
    }

    pub(super) fn heal(&mut self, cx: &mut Cx<'_>) {
        let mut held = Vec::new();
        for state in &mut self.states {
            let each = state.cache.hot * state.target.share_per_machine();
            for machine in &mut state.machines {
                let fault = machine.fault.take();
                if matches!(fault, Some(FaultKind::Silent | FaultKind::Empty)) {
                    state.cache.lacks = (state.cache.lacks + each).min(state.cache.hot);
                }
                machine.is_ejected = false;
                held.extend(machine.held.drain(..).map(|key| (key, fault)));
            }
        }
        for (key, fault) in held {
            match (fault, self.jobs[key].slot) {
                // The crash reset the connection.
                (Some(FaultKind::Silent), _) => self.respond(key, false, cx),
                (_, Some(_)) => self.worked(key, cx),
                (_, None) => self.arrive(key, cx),
            }
        }
    }
}
