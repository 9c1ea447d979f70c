//! The share of requests that find the system working, composed from its parts and from what they share.
//!
//! It is first worked out as if every call failed independently. That is wrong for a part that several calls lead to, and for what parts share;
//! so the whole is worked out again for each state of each of these, one at a time. Only the overlap of two of them is left out.

use crate::description::{Call, Kind, Step, System};
use crate::flow;
use models::quorum::quorum_probability;

pub(crate) struct Availability {
    pub(crate) up: f64,
    /// Each part and shared thing, with how much higher `up` would be if it never failed; the worst first.
    pub(crate) causes: Vec<(String, f64)>,
}

/// `in_use`: the slots of each part that the peak takes.
pub(crate) fn of(system: &System, in_use: &[f64]) -> Availability {
    let up = whole(system, in_use);
    let gain = |name: &String, mend: &dyn Fn(&mut System)| {
        let mut mended = system.clone();
        mend(&mut mended);
        (name.clone(), whole(&mended, in_use) - up)
    };
    let parts = system
        .parts
        .iter()
        .enumerate()
        .map(|(p, part)| gain(&part.name, &|system| system.parts[p].up = 1.0));
    let shared = system
        .shared
        .iter()
        .enumerate()
        .map(|(s, shared)| gain(&shared.name, &|system| system.shared[s].up = 1.0));
    let mut causes: Vec<_> = parts.chain(shared).collect();
    causes.sort_by(|a, b| b.1.total_cmp(&a.1));
    Availability { up, causes }
}

pub(crate) fn whole(system: &System, in_use: &[f64]) -> f64 {
    // For each call, with so many of something shared gone.
    let down = |gone: Option<(usize, usize)>| -> Vec<f64> {
        let one = |call: &Call| {
            let shared = gone.map(|(s, lost)| (&system.shared[s], lost));
            let shared = shared.filter(|(shared, _)| shared.parts.contains(&call.to));
            down(
                system,
                call,
                in_use[call.to],
                shared.map_or((0, 1), |(shared, lost)| (lost, shared.count)),
            )
        };
        system.calls.iter().map(one).collect()
    };
    let of_parts = up(system, &down(None));
    let of_shared = system.shared.iter().enumerate().map(|(s, shared)| {
        let at_least = |lost: usize| quorum_probability(shared.count as u32, lost as u32, 1.0 - shared.up);
        let chances = (1..=shared.count).map(|lost| (lost, at_least(lost) - at_least(lost + 1)));
        let cost =
            |(lost, chance): (usize, f64)| chance * (1.0 - up(system, &down(Some((s, lost)))) / of_parts).max(0.0);
        1.0 - chances.filter(|(_, chance)| *chance > 1e-12).map(cost).sum::<f64>()
    });
    of_parts * of_shared.product::<f64>()
}

/// The chances of all calls, with others for those to one part.
fn given(system: &System, down: &[f64], part: usize, instead: impl Fn(f64) -> f64) -> Vec<f64> {
    let each = system.calls.iter().zip(down);
    each.map(|(call, down)| if call.to == part { instead(*down) } else { *down })
        .collect()
}

/// From the chance that each call finds its part down.
fn up(system: &System, down: &[f64]) -> f64 {
    let apart = if_independent(system, down);
    if apart == 0.0 {
        return 0.0;
    }
    let correction = |p: usize| {
        // A part that is down for a call is so for all that ask more of it.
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
            (pair[1] - pair[0]) * if_independent(system, &given(system, down, p, |own| f64::from(own > pair[0])))
        };
        levels.windows(2).map(state).sum::<f64>() / apart
    };
    (apart * (0..system.parts.len()).map(correction).product::<f64>()).min(1.0)
}

fn if_independent(system: &System, down: &[f64]) -> f64 {
    // `further`: for each part, the chance that what it asks of others fails.
    let fails = |c: usize, further: &[f64]| {
        let to = system.calls[c].to;
        match system.parts[to].kind {
            // Without the cache every read goes to the store.
            Kind::Cache { hits, .. } => (1.0 - hits * (1.0 - down[c])) * further[to],
            Kind::Queue(_) => down[c],
            _ => 1.0 - (1.0 - down[c]) * (1.0 - further[to]),
        }
    };
    let step_works = |step: &Step, further: &[f64]| {
        let each = step.calls.iter().map(|c| {
            let call = &system.calls[*c];
            (call.share, if call.optional { 0.0 } else { fails(*c, further) })
        });
        if !step.any {
            return each.map(|(share, fails)| 1.0 - share * fails).product();
        }
        // It fails when no call that is made is answered, and one is made.
        let (unanswered, unmade) = each.fold((1.0, 1.0), |(a, b), (share, fails)| {
            (a * (1.0 - share + share * fails), b * (1.0 - share))
        });
        1.0 - (unanswered - unmade)
    };
    let further = flow::settled(system.parts.len(), |p, further| {
        1.0 - system.parts[p]
            .steps
            .iter()
            .map(|step| step_works(step, further))
            .product::<f64>()
    });
    1.0 - fails(0, &further)
}

/// The chance that a call finds its part down, while `lost` are gone of the `count` things over which its machines are spread.
fn down(system: &System, call: &Call, in_use: f64, (lost, count): (usize, usize)) -> f64 {
    let part = &system.parts[call.to];
    if matches!(part.kind, Kind::Cache { .. }) {
        return 1.0 - part.up * (1.0 - lost as f64 / count as f64);
    }
    // Those that are left must carry the peak.
    let for_the_load = (in_use / part.slots / part.shards).ceil().clamp(1.0, part.copies);
    let needed = call.copies.needed(part.copies).max(for_the_load) as u32;
    // Each of these things has so many copies, and some have one more.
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
