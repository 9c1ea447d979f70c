//! The arrows and notes of the page's diagram, from a system or, while the description has an error, from its draft.

use super::draft::{Draft, distinct};
use crate::call_graph::{self, Edge};
use crate::description::{System, USERS};
use crate::format::{rounded, share};

struct Arrow {
    from: String,
    to: String,
    step: Option<usize>,
    /// Whether the call is asynchronous, or only some requests or routes make it.
    is_dashed: bool,
}

pub(super) struct Outline {
    arrows: Vec<Arrow>,
    /// Lines below the diagram: what each route reaches, and which calls are asynchronous.
    pub(super) notes: Vec<String>,
}

impl Outline {
    pub(super) fn of_system(system: &System) -> Outline {
        let name = |component: Option<usize>| component.map_or(USERS, |p| &system.components[p].name).to_owned();
        let arrow = |edge: &Edge| Arrow {
            from: name(edge.from),
            to: name(Some(edge.to)),
            step: edge.step,
            is_dashed: !edge.is_unconditional(),
        };
        let edges = call_graph::edges(system);
        let mut notes = Vec::new();
        for route in &system.routes {
            let edges = call_graph::reachable_edges(&system.only(route));
            let reached = distinct(edges.iter().map(|edge| name(Some(edge.to)))).join(", ");
            notes.push(format!(
                "{} ({}): {reached}",
                route.name,
                share(rounded(route.share, 3))
            ));
        }
        for Arrow { from, to, .. } in edges.iter().filter(|edge| edge.is_async).map(arrow) {
            notes.push(format!("{from} → {to} is asynchronous"));
        }
        Outline { arrows: edges.iter().map(arrow).collect(), notes }
    }

    pub(super) fn of_draft(draft: &Draft) -> Outline {
        let (components, routes) = (draft.names(&["component"]), draft.names(&["route"]));
        let entries = match &routes[..] {
            [] => components.iter().take(1).map(|name| (*name).to_owned()).collect(),
            routes => distinct(routes.iter().filter_map(|route| draft.entry(route)).map(String::from)),
        };
        let is_dashed = entries.len() > 1;
        let entry = |to| Arrow { from: USERS.into(), to, step: None, is_dashed };
        let mut arrows: Vec<Arrow> = entries.into_iter().map(entry).collect();
        for from in components.into_iter().filter(|name| *name != USERS) {
            let steps = draft.steps(from);
            for to in draft.callees(from) {
                let step = steps.iter().position(|step| step.names.contains(&to));
                let setting = |key| draft.field(&["call", from, &to, key]);
                let is_dashed = step.is_none()
                    || matches!(draft.kind(from), "cache" | "queue")
                    || setting("async") == "true"
                    || !matches!(setting("share").trim_end_matches(['%', ' ']), "" | "100");
                let step = step.filter(|_| steps.len() > 1).map(|step| step + 1);
                arrows.push(Arrow { from: from.into(), to, step, is_dashed });
            }
        }
        Outline { arrows, notes: Vec::new() }
    }

    pub(super) fn callees(&self, from: &str) -> Vec<String> {
        let arrows = self.arrows.iter().filter(|arrow| arrow.from == from);
        arrows.map(|arrow| arrow.to.clone()).collect()
    }

    /// An arrow's step number, if it has one.
    pub(super) fn step(&self, from: &str, to: &str) -> String {
        let step = self.arrow(from, to).and_then(|arrow| arrow.step);
        step.map_or(String::new(), |step| step.to_string())
    }

    /// An arrow's CSS class.
    pub(super) fn class(&self, from: &str, to: &str) -> &'static str {
        match self.arrow(from, to) {
            Some(Arrow { is_dashed: true, .. }) => "f-dashed",
            _ => "",
        }
    }

    fn arrow(&self, from: &str, to: &str) -> Option<&Arrow> {
        self.arrows.iter().find(|arrow| arrow.from == from && arrow.to == to)
    }
}
