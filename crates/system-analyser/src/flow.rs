//! What follows from a description by arithmetic: how often each part is asked, how busy it is at least, and the bill.

use crate::description::{Call, Copies, Kind, MONTH, Part, Step, System};

/// Rounds after which what goes in circles has settled, or is taken not to.
const ROUNDS: usize = 1_000;

/// Works out each part's value from those of the others, again and again until none changes. A circle with a way out settles too.
pub(crate) fn settled(parts: usize, of: impl Fn(usize, &[f64]) -> f64) -> Vec<f64> {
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

/// The share of a part's requests that go on to others.
pub(crate) fn passed_on(part: &Part) -> f64 {
    match part.kind {
        Kind::Cache { hits, .. } => 1.0 - hits,
        _ => 1.0,
    }
}

/// Requests that a call sends for one of its caller's, without retries.
fn sent(system: &System, call: &Call) -> f64 {
    let to = &system.parts[call.to];
    call.share * call.times * call.width(to).0 * call.copies.asked(to.copies)
}

/// Requests to each part for one of a user's.
pub(crate) fn visits(system: &System) -> Vec<f64> {
    settled(system.parts.len(), visits_from(system, passed_on))
}

/// Those to one part, from those to all.
pub(crate) fn visits_from(system: &System, passed_on: fn(&Part) -> f64) -> impl Fn(usize, &[f64]) -> f64 {
    let mut into = vec![Vec::new(); system.parts.len()];
    for (from, part) in system.parts.iter().enumerate() {
        for call in part
            .steps
            .iter()
            .flat_map(|step| &step.calls)
            .map(|c| &system.calls[*c])
        {
            into[call.to].push((from, passed_on(part) * sent(system, call)));
        }
    }
    move |p, visits| {
        let of_users = if p == 0 { sent(system, &system.calls[0]) } else { 0.0 };
        (of_users + into[p].iter().map(|(from, each)| visits[*from] * each).sum::<f64>()).min(1e100)
    }
}

/// How long a request holds a slot of each part on average, at least: waits and retries come on top. A call counts only where its caller
/// is sure to wait for its end. With `is_a_guess` every call counts, as if one request of it were waited for: that is no bound, but nearer.
pub(crate) fn held(system: &System, is_a_guess: bool) -> Vec<f64> {
    let own: Vec<f64> = system
        .parts
        .iter()
        .map(|part| part.takes.quantiles().mean().as_secs())
        .collect();
    let answers = settled(own.len(), |p, answers| {
        let waits = |c: &usize| {
            let call = &system.calls[*c];
            let is_whole = call.needs == 1.0 && call.copies != Copies::Most && call.hedge_after.is_infinite();
            let counts = is_a_guess || (is_whole && call.time_out.is_infinite());
            if counts {
                call.share * call.times * answers[call.to].min(call.time_out)
            } else {
                0.0
            }
        };
        let part = &system.parts[p];
        let of_step = |step: &Step| match (step.any, is_a_guess) {
            (false, _) => step.calls.iter().map(waits).fold(0.0, f64::max),
            (true, true) => step.calls.iter().map(waits).fold(f64::INFINITY, f64::min),
            (true, false) => 0.0,
        };
        let steps = part.steps.iter().filter(|_| !matches!(part.kind, Kind::Queue(_)));
        own[p] + passed_on(part) * steps.map(of_step).sum::<f64>()
    });
    // A cache's slot is free while the store is asked.
    let slot = |p: usize| {
        if matches!(system.parts[p].kind, Kind::Cache { .. }) {
            own[p]
        } else {
            answers[p]
        }
    };
    (0..own.len()).map(slot).collect()
}

/// The share of each part's slots that are in use at the peak, with the times of [`held`].
pub(crate) fn busy(system: &System, is_a_guess: bool) -> Vec<f64> {
    let each = system.parts.iter().zip(visits(system)).zip(held(system, is_a_guess));
    each.map(|((part, visits), held)| {
        models::queueing::littles_law(system.load.per_s * visits, held) / (part.machines() * part.slots)
    })
    .collect()
}

/// What each part with a price costs in a month, and the traffic; the dearest first.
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

/// The place of the greatest value.
pub(crate) fn greatest(values: &[f64]) -> usize {
    (0..values.len())
        .rev()
        .max_by(|a, b| values[*a].total_cmp(&values[*b]))
        .unwrap_or(0)
}
