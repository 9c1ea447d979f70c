//! What cannot be run is refused: a part that nobody asks, a circle without a way out, a load that a part cannot carry.

use crate::description::{Part, System};
use crate::flow::{greatest, settled, visits, visits_from};
use crate::words;
use serde::Serialize;

/// Requests that one of a user's may turn into, on average.
const MOST_CALLS: f64 = 5_000.0;

/// What is wrong with a description, and what to do about it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mistake {
    /// Counted from 1.
    pub line: usize,
    /// One or two sentences.
    pub what: String,
    /// The word or table that it is about, by its whole name: `part.web.slots`. Empty where it is about none.
    pub key: String,
}

impl Mistake {
    pub(crate) fn new(line: usize, key: &str, what: &str) -> Mistake {
        Mistake { line, key: key.into(), what: what.replace(char::is_control, " ") }
    }

    pub(crate) fn of(part: &Part, what: &str) -> Mistake {
        Mistake::new(part.line, &format!("part.{}", part.name), what)
    }
}

impl std::fmt::Display for Mistake {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "line {}: {}", self.line, self.what)
    }
}

impl std::error::Error for Mistake {}

pub(crate) fn ways(system: &System) -> Result<(), Mistake> {
    let wrong = |p: usize, what: String| Err(Mistake::of(&system.parts[p], &what));
    let name = |p: usize| format!("“{}”", system.parts[p].name);
    let parts = 0..system.parts.len();
    if let Some(p) = parts.clone().find(|p| *p != 0 && way(system, 0, *p).is_none()) {
        let mend = "add it to another component's `asks`, `in_front_of` or `feeds`, or remove it";
        return wrong(
            p,
            format!(
                "no request reaches {} from the first component, {}, which users call; {mend}",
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
        let mend = "remove one of these calls, or lower its `share` so that fewer requests make it";
        return wrong(
            p,
            format!(
                "a request could loop forever in the circular dependency {} → {}; {mend}",
                name(p),
                names.join(" → ")
            ),
        );
    }
    if visits.iter().sum::<f64>() > MOST_CALLS {
        let p = greatest(&visits);
        let mend = format!(
            "the simulator's limit is {} across all components; describe fewer, larger shards",
            words::whole(MOST_CALLS)
        );
        return wrong(
            p,
            format!(
                "each user request results in {} to {}, and {mend}",
                words::counted(&words::about(visits[p]), "call"),
                name(p)
            ),
        );
    }
    Ok(())
}

/// The fewest calls that lead from one part to another, or round to itself.
pub(crate) fn way(system: &System, from: usize, to: usize) -> Option<Vec<usize>> {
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
