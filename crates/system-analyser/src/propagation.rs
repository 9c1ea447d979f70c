//! Propagates failure probabilities up the call graph, as in a reliability block diagram with independent blocks.

use crate::description::{Call, Copies, Kind, MAX_DURATION, Part, ServiceTime, Step, System};
use crate::flow;
use models::quorum::quorum_probability;

/// Failure probabilities throughout a system.
pub(crate) struct Failures {
    /// The probability that a user's request fails.
    pub(crate) users: f64,
    /// For each component, the probability that its downstream calls fail.
    pub(crate) downstream: Vec<f64>,
}

/// `fails(c, downstream)` is the probability that call `c` fails its caller, given the probability that the callee's
/// own calls fail. A queue acknowledges immediately, so its consumer's failures do not reach its callers.
pub(crate) fn propagate(system: &System, fails: &dyn Fn(usize, f64) -> f64) -> Failures {
    let fails = |c: usize, downstream: &[f64]| fails(c, behind(system, c, downstream));
    let step_works = |step: &Step, downstream: &[f64]| {
        let each = step
            .calls
            .iter()
            .map(|c| (system.calls[*c].share, fails(*c, downstream)));
        if !step.any {
            return each.map(|(share, fails)| 1.0 - share * fails).product();
        }
        // The step fails if it makes at least one call and none succeeds.
        let (unanswered, unmade) = each.fold((1.0, 1.0), |(a, b), (share, fails)| {
            (a * (1.0 - share + share * fails), b * (1.0 - share))
        });
        1.0 - (unanswered - unmade)
    };
    let downstream = flow::fixed_point(system.parts.len(), |p, downstream| {
        1.0 - system.parts[p]
            .steps
            .iter()
            .map(|step| step_works(step, downstream))
            .product::<f64>()
    });
    Failures { users: fails(0, &downstream), downstream }
}

/// The probability that the synchronous calls made by call `c`'s callee fail.
pub(crate) fn behind(system: &System, c: usize, downstream: &[f64]) -> f64 {
    let to = system.calls[c].to;
    if matches!(system.parts[to].kind, Kind::Queue(_)) {
        0.0
    } else {
        downstream[to]
    }
}

/// The effect of component `p` failing a fraction `loss` of its requests, either by hanging or by rejecting them.
pub(crate) fn impact(system: &System, p: usize, loss: f64, hangs: bool) -> Failures {
    let blocking = blocking_calls(system);
    propagate(system, &|c, downstream| match &system.calls[c] {
        call if call.optional && !(hangs && blocking[c]) => 0.0,
        call if call.to == p => loss,
        call => flow::forwarded_share(&system.parts[call.to]) * downstream,
    })
}

/// For each call, whether a hung callee takes the caller down. That is true even of an optional call if waiting for it
/// outlasts the timeout upstream, or uses up all the workers of a component.
pub(crate) fn blocking_calls(system: &System) -> Vec<bool> {
    let blocks = |(c, call): (usize, &Call)| {
        let wait = call.time_out * call.tries;
        let mut upstream = system
            .calls
            .iter()
            .filter(|other| other.from.is_none() || Some(other.to) == call.from);
        if !call.optional || upstream.any(|other| wait * call.times >= other.time_out) {
            return true;
        }
        let mut hung = system.clone();
        hung.parts.push(Part {
            takes: ServiceTime::Mean(MAX_DURATION),
            steps: Vec::new(),
            ..system.parts[call.to].clone()
        });
        hung.calls[c] = Call { to: system.parts.len(), time_out: wait, ..call.clone() };
        let mut utilisations = flow::busy(system, true).into_iter().zip(flow::busy(&hung, true));
        utilisations.any(|(before, after)| before < 1.0 && after >= 1.0)
    };
    system.calls.iter().enumerate().map(blocks).collect()
}

/// The probability that at least one of two independent events occurs.
pub(crate) fn either(a: f64, b: f64) -> f64 {
    a + b - a * b
}

/// The probability that a call fails if each request of its quorum, fan-out and sequence fails independently.
pub(crate) fn call_failure(call: &Call, to: &Part, request: f64) -> f64 {
    let too_few = |(sent, needed): (f64, f64), fails: f64| {
        if sent == 1.0 || fails == 0.0 {
            fails
        } else {
            1.0 - quorum_probability(sent as u32, needed as u32, 1.0 - fails).min(1.0)
        }
    };
    let shard = match call.copies {
        Copies::Any => request,
        quorum => too_few((to.copies, quorum.needed(to.copies)), request),
    };
    let round = too_few(call.width(to), shard);
    1.0 - libm::pow(1.0 - round, call.times.floor()) * (1.0 - call.times.fract() * round)
}
