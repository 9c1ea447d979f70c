//! The calls of all routes merged into one graph, which the diagrams draw.

use crate::description::{Kind, System};
use crate::flow;

/// The calls from one component, or from the users, to another.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Edge {
    /// `None` for the users.
    pub(crate) from: Option<usize>,
    pub(crate) to: usize,
    /// The step number, from 1, if the caller has several steps and every route makes the call in the same one.
    pub(crate) step: Option<usize>,
    /// The routes that make the call. Empty if every route that reaches the caller does.
    pub(crate) routes: Vec<usize>,
    /// Whether the caller never waits for it.
    pub(crate) is_async: bool,
    /// The fraction of the caller's requests that make the call, unless that differs between its routes.
    pub(crate) share: Option<f64>,
    pub(crate) is_optional: bool,
}

impl Edge {
    /// Whether every request to the caller makes this call and waits for it. Diagrams dash the others.
    pub(crate) fn is_unconditional(&self) -> bool {
        self.routes.is_empty() && !self.is_async && self.share == Some(1.0)
    }
}

/// One edge for each caller and callee, in the order in which the routes first use them.
pub(crate) fn edges(system: &System) -> Vec<Edge> {
    if system.routes.is_empty() {
        return reachable_edges(system);
    }
    let by_route: Vec<_> = system
        .routes
        .iter()
        .map(|route| reachable_edges(&system.only(route)))
        .collect();
    let mut merged = Vec::new();
    for (route, edges) in by_route.iter().enumerate() {
        for edge in edges {
            merge(&mut merged, Edge { routes: vec![route], ..edge.clone() });
        }
    }
    for edge in &mut merged {
        let reaches_caller = |edges: &&Vec<Edge>| edge.from.is_none_or(|from| edges.iter().any(|to| to.to == from));
        if by_route.iter().filter(reaches_caller).count() == edge.routes.len() {
            edge.routes.clear();
        }
    }
    merged
}

/// The edges of a system without routes, breadth first from the users.
pub(crate) fn reachable_edges(system: &System) -> Vec<Edge> {
    let edge = |c: usize, step, forwarded_share: f64, is_delivery: bool| {
        let call = &system.calls[c];
        Edge {
            from: call.from,
            to: call.to,
            step,
            routes: Vec::new(),
            is_async: call.is_async || is_delivery,
            share: Some(call.share * forwarded_share),
            is_optional: call.optional,
        }
    };
    let mut edges = vec![edge(0, None, 1.0, false)];
    let mut reached = vec![system.entry()];
    let mut next = 0;
    while let Some(component) = reached.get(next).map(|p| &system.components[*p]) {
        next += 1;
        for (i, step) in component.steps.iter().enumerate() {
            for &c in &step.calls {
                let number = (component.steps.len() > 1).then_some(i + 1);
                let edge = edge(
                    c,
                    number,
                    flow::forwarded_share(component),
                    matches!(component.kind, Kind::Queue(_)),
                );
                if !reached.contains(&edge.to) {
                    reached.push(edge.to);
                }
                merge(&mut edges, edge);
            }
        }
    }
    edges
}

/// Adds an edge, or keeps what it has in common with an existing one between the same components.
fn merge(edges: &mut Vec<Edge>, new: Edge) {
    let Some(edge) = edges.iter_mut().find(|edge| (edge.from, edge.to) == (new.from, new.to)) else {
        return edges.push(new);
    };
    edge.routes.extend(new.routes);
    edge.step = edge.step.filter(|step| new.step == Some(*step));
    edge.share = edge.share.filter(|share| new.share == Some(*share));
    edge.is_async &= new.is_async;
    edge.is_optional &= new.is_optional;
}
