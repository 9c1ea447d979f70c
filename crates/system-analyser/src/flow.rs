//! Operational analysis: visit ratios, utilisation by Little's law, and monthly cost.

use crate::description::{Call, Copies, Kind, MONTH, Part, Step, System, time};
use sim::Quantiles;

/// The iteration limit for call graphs with cycles.
const ROUNDS: usize = 1_000;

/// Solves for one value per component by fixed-point iteration, which also handles cycles that terminate.
pub(crate) fn fixed_point(parts: usize, of: impl Fn(usize, &[f64]) -> f64) -> Vec<f64> {
    let mut values = vec![0.0; parts];
    for _ in 0..ROUNDS {
        let next: Vec<f64> = (0..parts).map(|p| of(p, &values)).collect();
        let is_still = next
            .iter()
            .zip(&values)
            .all(|(now, before)| (now - before).abs() <= 1e-9 * now);
        values = next;
        if is_still {
            break;
        }
    }
    values
}

/// The fraction of a component's requests that make downstream calls.
pub(crate) fn forwarded_share(part: &Part) -> f64 {
    match part.kind {
        Kind::Cache { hits, .. } => 1.0 - hits,
        _ => 1.0,
    }
}

/// Requests that a call sends per request to its caller, excluding retries.
fn sent(system: &System, call: &Call) -> f64 {
    let to = &system.parts[call.to];
    call.share * call.times * call.width(to).0 * call.copies.called(to.copies)
}

/// Requests to each component per user request.
pub(crate) fn visits(system: &System) -> Vec<f64> {
    fixed_point(system.parts.len(), visits_from(system, forwarded_share))
}

/// The traffic equation: one component's visit ratio in terms of all the others.
pub(crate) fn visits_from(system: &System, forwarded_share: fn(&Part) -> f64) -> impl Fn(usize, &[f64]) -> f64 {
    let mut into = vec![Vec::new(); system.parts.len()];
    for (from, part) in system.parts.iter().enumerate() {
        for call in part
            .steps
            .iter()
            .flat_map(|step| &step.calls)
            .map(|c| &system.calls[*c])
        {
            into[call.to].push((from, forwarded_share(part) * sent(system, call)));
        }
    }
    move |p, visits| {
        let of_users = if p == 0 { sent(system, &system.calls[0]) } else { 0.0 };
        (of_users + into[p].iter().map(|(from, each)| visits[*from] * each).sum::<f64>()).min(1e100)
    }
}

/// A lower bound on the mean time for which a request holds a worker, excluding queueing and retries.
///
/// A call counts only as far as its caller is certain to wait for it. With `is_estimate`, every call counts as a wait
/// for one request, which is more accurate but no longer a bound.
pub(crate) fn held(system: &System, is_estimate: bool) -> Vec<f64> {
    let service_times: Vec<_> = system.parts.iter().map(|part| part.takes.quantiles()).collect();
    let own: Vec<f64> = service_times.iter().map(|times| times.mean().as_secs()).collect();
    let answers = fixed_point(own.len(), |p, answers| {
        let waits = |c: &usize| {
            let call = &system.calls[*c];
            let is_whole = call.needs == 1.0 && call.copies != Copies::Most && call.hedge_after.is_infinite();
            let counts = is_estimate || (is_whole && call.time_out.is_infinite());
            if counts {
                call.share * call.times * answers[call.to].min(call.time_out)
            } else if is_whole && system.parts[call.to].waiting.is_infinite() {
                // A timeout can cut short the callee's own calls and the rest of a sequence, so neither counts.
                call.share * call.times.min(1.0) * capped_mean(&service_times[call.to], call.time_out)
            } else {
                0.0
            }
        };
        let part = &system.parts[p];
        let of_step = |step: &Step| match (step.any, is_estimate) {
            (false, _) => step.calls.iter().map(waits).fold(0.0, f64::max),
            (true, true) => step.calls.iter().map(waits).fold(f64::INFINITY, f64::min),
            (true, false) => 0.0,
        };
        let steps = part.steps.iter().filter(|_| !matches!(part.kind, Kind::Queue(_)));
        own[p] + forwarded_share(part) * steps.map(of_step).sum::<f64>()
    });
    // A cache releases its worker during a fetch.
    let slot = |p: usize| {
        if matches!(system.parts[p].kind, Kind::Cache { .. }) {
            own[p]
        } else {
            answers[p]
        }
    };
    (0..own.len()).map(slot).collect()
}

/// A lower bound on the mean of `times` when each is cut off at `cap` seconds.
fn capped_mean(times: &Quantiles, cap: f64) -> f64 {
    let longest = times.at(1.0).as_secs();
    let cap = cap.min(longest);
    let beyond = times.survival(time(cap));
    (times.mean().as_secs() - beyond * (longest - cap)).max(beyond * cap)
}

/// Each component's peak utilisation, based on [`held`].
pub(crate) fn busy(system: &System, is_estimate: bool) -> Vec<f64> {
    let each = system.parts.iter().zip(visits(system)).zip(held(system, is_estimate));
    each.map(|((part, visits), held)| {
        models::queueing::littles_law(system.load.per_s * visits, held) / (part.machines() * part.slots)
    })
    .collect()
}

/// The monthly cost of traffic and of each priced component, most expensive first.
pub(crate) fn bill(system: &System) -> Vec<(&str, f64)> {
    let requests = requests_a_month(system);
    let of_parts = system.parts.iter().zip(visits(system)).filter_map(|(part, visits)| {
        let count = if part.kind == Kind::ThirdParty {
            requests * visits
        } else {
            part.machines()
        };
        Some((part.name.as_str(), part.price? * count))
    });
    let traffic = ("traffic", requests * system.load.bytes * system.load.price);
    let mut lines: Vec<_> = of_parts.chain([traffic]).filter(|(_, cost)| *cost > 0.0).collect();
    lines.sort_by(|a, b| b.1.total_cmp(&a.1));
    lines
}

pub(crate) fn monthly(system: &System) -> f64 {
    bill(system).iter().map(|(_, cost)| cost).sum()
}

pub(crate) fn requests_a_month(system: &System) -> f64 {
    MONTH * system.load.per_s / system.load.peak_to_mean
}

/// The index of the first maximum.
pub(crate) fn argmax(values: &[f64]) -> usize {
    (0..values.len())
        .rev()
        .max_by(|a, b| values[*a].total_cmp(&values[*b]))
        .unwrap_or(0)
}
