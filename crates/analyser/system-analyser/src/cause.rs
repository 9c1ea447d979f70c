//! What keeps a system down. A cause is named only if a run without it is healthy.

use crate::call_graph::{self, Edge};
use crate::description::{Kind, System};
use crate::retries::Retries;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Cause {
    Retries(Retries),
    /// Every worker in a cycle of calls is waiting for another. The call between these components closes the cycle.
    Deadlock {
        from: usize,
        to: usize,
    },
}

impl Cause {
    /// The suspected retries, or else a cycle of calls, if the system is healthy without that.
    pub(crate) fn confirm(
        system: &System,
        suspect: Option<Retries>,
        is_healthy: impl Fn(&System) -> bool,
    ) -> Option<Cause> {
        if let Some(retries) = suspect.and_then(|suspect| suspect.confirm(system, &is_healthy)) {
            return Some(Cause::Retries(retries));
        }
        let edges = call_graph::edges(system);
        let deadlock = |edge: &Edge| {
            let from = edge.from.filter(|_| !edge.is_async)?;
            let holds_worker = matches!(system.components[from].kind, Kind::Service | Kind::Store);
            (holds_worker && waiting_path(&edges, edge.to, from).is_some())
                .then_some(Cause::Deadlock { from, to: edge.to })
        };
        // The call that closes a cycle is the furthest from the users.
        edges
            .iter()
            .rev()
            .filter_map(deadlock)
            .find(|cause| is_healthy(&cause.removed_from(system)))
    }

    pub(crate) fn removed_from(self, system: &System) -> System {
        match self {
            Cause::Retries(retries) => retries.removed_from(system),
            Cause::Deadlock { from, to } => {
                // The load stays the same, but no worker waits for the call.
                let mut changed = system.clone();
                let closing = changed
                    .calls
                    .iter_mut()
                    .filter(|call| (call.from, call.to) == (Some(from), to));
                closing.for_each(|call| call.is_async = true);
                changed
            }
        }
    }

    /// A plural, such as "retries from web to db".
    pub(crate) fn describe(self, system: &System) -> String {
        match self {
            Cause::Retries(retries) => retries.describe(system),
            Cause::Deadlock { from, to } => {
                let path = waiting_path(&call_graph::edges(system), to, from).unwrap_or_default();
                let names: Vec<&str> = path.iter().chain([&to]).map(|p| &*system.components[*p].name).collect();
                format!("deadlocked calls in the cycle {}", names.join(" → "))
            }
        }
    }

    /// The name of the failure.
    pub(crate) fn failure(self) -> &'static str {
        match self {
            Cause::Retries(_) => "retry storm",
            Cause::Deadlock { .. } => "deadlock",
        }
    }
}

/// The components on the shortest chain of synchronous calls from `start` to `end`, including both.
fn waiting_path(edges: &[Edge], start: usize, end: usize) -> Option<Vec<usize>> {
    let (mut seen, mut open) = (vec![start], VecDeque::from([vec![start]]));
    while let Some(path) = open.pop_front() {
        let last = path.last().copied();
        if last == Some(end) {
            return Some(path);
        }
        for edge in edges.iter().filter(|edge| edge.from == last && !edge.is_async) {
            if !seen.contains(&edge.to) {
                seen.push(edge.to);
                open.push_back([&path[..], &[edge.to]].concat());
            }
        }
    }
    None
}
