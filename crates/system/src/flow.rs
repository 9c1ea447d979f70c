//! What follows from a description by arithmetic: how often each part is asked, how busy it is at least, and the bill.

use crate::description::{Call, Copies, Kind, Part, System};
use crate::read::{Mistake, quantity::MONTH};
use crate::words;

/// Requests that one of a user's may turn into, on average.
pub(crate) const MOST_CALLS: f64 = 5_000.0;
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
fn visits_from(system: &System, passed_on: fn(&Part) -> f64) -> impl Fn(usize, &[f64]) -> f64 {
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
/// is sure to wait for its end; with `despite_time_outs` also where it may give up.
pub(crate) fn held(system: &System, despite_time_outs: bool) -> Vec<f64> {
    let own: Vec<f64> = system
        .parts
        .iter()
        .map(|part| part.takes.quantiles().mean().as_secs())
        .collect();
    let answers = settled(own.len(), |p, answers| {
        let waits = |c: &usize| {
            let call = &system.calls[*c];
            let is_whole = call.needs == 1.0 && call.copies != Copies::Most && call.hedge_after.is_infinite();
            let counts = is_whole && (despite_time_outs || call.time_out.is_infinite());
            if counts {
                call.share * call.times * answers[call.to].min(call.time_out)
            } else {
                0.0
            }
        };
        let part = &system.parts[p];
        let steps = part
            .steps
            .iter()
            .filter(|step| !step.any && !matches!(part.kind, Kind::Queue(_)));
        own[p]
            + passed_on(part)
                * steps
                    .map(|step| step.calls.iter().map(waits).fold(0.0, f64::max))
                    .sum::<f64>()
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

/// The share of each part's slots that are in use at the peak, at least.
pub(crate) fn busy(system: &System) -> Vec<f64> {
    let each = system.parts.iter().zip(visits(system)).zip(held(system, false));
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

/// Refuses what cannot be run, and a load that a part cannot carry.
pub(crate) fn check(system: &System) -> Result<(), Mistake> {
    check_ways(system)?;
    check_load(system)
}

pub(crate) fn check_ways(system: &System) -> Result<(), Mistake> {
    let wrong = |p: usize, what: String| Err(Mistake::new(system.parts[p].line, &what));
    let name = |p: usize| format!("“{}”", system.parts[p].name);
    let parts = 0..system.parts.len();
    if let Some(p) = parts.clone().find(|p| *p != 0 && way(system, 0, *p).is_none()) {
        let mend = "name it in `asks`, `in_front_of` or `feeds` of another part, or take it out";
        return wrong(
            p,
            format!(
                "no request reaches {}: users ask the first part, {}; {mend}",
                name(p),
                name(0)
            ),
        );
    }
    // A cache is no way out, since it can be empty.
    let next = visits_from(system, |_| 1.0);
    let most = settled(parts.len(), &next);
    // In a circle of several parts, each round adds to only one of them.
    let later = parts
        .clone()
        .fold(most.clone(), |now, _| parts.clone().map(|p| next(p, &now)).collect());
    let endless = |p: &usize| {
        let grows = later[*p] > most[*p] * (1.0 + 1e-6) || most[*p] >= 1e100;
        way(system, *p, *p).filter(|_| grows).map(|circle| (*p, circle))
    };
    let visits = visits(system);
    if let Some((p, circle)) = parts.clone().find_map(|p| endless(&p)) {
        let names: Vec<String> = circle.iter().map(|c| name(system.calls[*c].to)).collect();
        let mend = "take one of these calls out, or let a smaller `share` of the requests make it";
        return wrong(
            p,
            format!(
                "a request may never get out of the circle {} → {}; {mend}",
                name(p),
                names.join(" → ")
            ),
        );
    }
    if visits.iter().sum::<f64>() > MOST_CALLS {
        let p = greatest(&visits);
        let mend = format!(
            "at most {} are simulated for all parts together; describe fewer and larger shards",
            words::whole(MOST_CALLS)
        );
        return wrong(
            p,
            format!(
                "one request of a user turns into {} to {}, and {mend}",
                words::about(visits[p]),
                name(p)
            ),
        );
    }
    Ok(())
}

pub(crate) fn check_load(system: &System) -> Result<(), Mistake> {
    let busy = busy(system);
    let p = greatest(&busy);
    if busy[p] >= 1.0 {
        let part = &system.parts[p];
        let (has, gets) = (part.machines() * part.slots, system.load.per_s * visits(system)[p]);
        let guess = system
            .assumed
            .iter()
            .find(|(key, _)| *key == format!("part.{}.slots", part.name));
        let guess = guess.map_or(String::new(), |(_, slots)| format!(" ({slots} a machine are assumed)"));
        let why = format!(
            "it gets {}, and each holds a slot for {}",
            words::rate(words::rounded(gets, 2)),
            words::span(busy[p] * has / gets)
        );
        let needs = format!(
            "That takes {} slots, and it has {}{guess}",
            words::about(busy[p] * has),
            words::whole(has)
        );
        let what = format!(
            "“{}” cannot carry its load: {why}. {needs}. Give it more machines, or more `slots`",
            part.name
        );
        return Err(Mistake::new(part.line, &what));
    }
    Ok(())
}

/// The place of the greatest value.
pub(crate) fn greatest(values: &[f64]) -> usize {
    (0..values.len())
        .rev()
        .max_by(|a, b| values[*a].total_cmp(&values[*b]))
        .unwrap_or(0)
}

/// The fewest calls that lead from one part to another, or round to itself.
fn way(system: &System, from: usize, to: usize) -> Option<Vec<usize>> {
    let mut seen = vec![false; system.parts.len()];
    let mut open = std::collections::VecDeque::from([(from, Vec::new())]);
    while let Some((at, so_far)) = open.pop_front() {
        for c in system.parts[at].steps.iter().flat_map(|step| &step.calls) {
            let next = system.calls[*c].to;
            if !std::mem::replace(&mut seen[next], true) {
                let further = [&so_far[..], &[*c]].concat();
                if next == to {
                    return Some(further);
                }
                open.push_back((next, further));
            }
        }
    }
    None
}
