//! Validates the call graph: rejects unreachable components, endless cycles and excessive fan-out.

use crate::description::{Component, System};
use crate::flow::{argmax, fixed_point, visits, visits_from};
use crate::format;
use serde::Serialize;

/// The limit on the mean number of calls per user request.
const MAX_CALLS: f64 = 5_000.0;

/// An error in a description, with advice on fixing it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DescriptionError {
    /// The line number, starting at 1.
    pub line: usize,
    /// One or two sentences.
    pub what: String,
    /// The full name of the offending key or table, such as `component.web.concurrency`. May be empty.
    pub key: String,
}

impl DescriptionError {
    pub(crate) fn new(line: usize, key: &str, what: &str) -> DescriptionError {
        DescriptionError { line, key: key.into(), what: what.replace(char::is_control, " ") }
    }

    pub(crate) fn of(component: &Component, what: &str) -> DescriptionError {
        DescriptionError::new(component.line, &format!("component.{}", component.name), what)
    }
}

impl std::fmt::Display for DescriptionError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "line {}: {}", self.line, self.what)
    }
}

impl std::error::Error for DescriptionError {}

pub(crate) fn call_graph(system: &System) -> Result<(), DescriptionError> {
    if system.routes.is_empty() {
        all_reachable(system, std::slice::from_ref(system))?;
        return bounded(system);
    }
    let per_route: Vec<System> = system.routes.iter().map(|route| system.only(route)).collect();
    all_reachable(system, &per_route)?;
    system.routes.iter().zip(&per_route).try_for_each(|(route, only)| {
        bounded(only).map_err(|error| {
            DescriptionError::new(
                error.line,
                &error.key,
                &format!("on route “{}”, {}", route.name, error.what),
            )
        })
    })
}

/// Whether users' requests reach component `p` in a system without routes.
pub(crate) fn is_reached(system: &System, p: usize) -> bool {
    p == system.entry() || path(system, system.entry(), p).is_some()
}

fn all_reachable(system: &System, per_route: &[System]) -> Result<(), DescriptionError> {
    let Some(p) = (0..system.components.len()).find(|p| !per_route.iter().any(|only| is_reached(only, *p))) else {
        return Ok(());
    };
    let origin = if system.routes.is_empty() {
        format!(
            "from the first component, “{}”, which users call",
            system.components[0].name
        )
    } else {
        "on any route".into()
    };
    let advice = "add it to another component's `calls`, `backend` or `consumer`, or remove it";
    let component = &system.components[p];
    Err(DescriptionError::of(
        component,
        &format!("no request reaches “{}” {origin}; {advice}", component.name),
    ))
}

/// Checks that a request to a system without routes ends, and makes no more calls than the simulator allows.
fn bounded(system: &System) -> Result<(), DescriptionError> {
    let wrong = |p: usize, what: String| Err(DescriptionError::of(&system.components[p], &what));
    let name = |p: usize| format!("“{}”", system.components[p].name);
    let components = 0..system.components.len();
    // A cache does not break a cycle, because it can be cold.
    let next = visits_from(system, |_| 1.0);
    let most = fixed_point(components.len(), &next);
    // In a cycle of several components, each iteration increases only one of them.
    let later = components.clone().fold(most.clone(), |now, _| {
        components.clone().map(|p| next(p, &now)).collect()
    });
    let endless = |p: &usize| {
        let grows = later[*p] > most[*p] * (1.0 + 1e-6) || most[*p] >= 1e100;
        path(system, *p, *p).filter(|_| grows).map(|cycle| (*p, cycle))
    };
    let visits = visits(system);
    if let Some((p, cycle)) = components.clone().find_map(|p| endless(&p)) {
        let names: Vec<String> = cycle.iter().map(|c| name(system.calls[*c].to)).collect();
        let advice = "remove one of these calls, or lower its `share` so that fewer requests make it";
        return wrong(
            p,
            format!(
                "a request could loop forever in the circular dependency {} → {}; {advice}",
                name(p),
                names.join(" → ")
            ),
        );
    }
    if visits.iter().sum::<f64>() > MAX_CALLS {
        let p = argmax(&visits);
        let advice = format!(
            "the simulator's limit is {} across all components; describe fewer, larger shards",
            format::integer(MAX_CALLS)
        );
        return wrong(
            p,
            format!(
                "each user request results in {} to {}, and {advice}",
                format::counted(&format::about(visits[p]), "call"),
                name(p)
            ),
        );
    }
    Ok(())
}

/// The shortest non-empty chain of calls between two components, by breadth-first search.
pub(crate) fn path(system: &System, from: usize, to: usize) -> Option<Vec<usize>> {
    let mut seen = vec![false; system.components.len()];
    let mut open = std::collections::VecDeque::from([(from, Vec::new())]);
    while let Some((at, so_far)) = open.pop_front() {
        for c in system.components[at].steps.iter().flat_map(|step| &step.calls) {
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
