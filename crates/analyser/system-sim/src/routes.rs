//! A borrowed view of a system as one route sees it, so that the closed-form analyses treat all systems alike.

use crate::description::{Route, ServiceTime, Step, System};

/// One kind of request: a route, or every request of a system that has no routes.
pub struct RouteView<'a> {
    pub system: &'a System,
    pub route: Option<&'a Route>,
    /// The fraction of the load.
    pub share: f64,
    /// The users' call.
    pub entry: usize,
    /// By component: whether these requests can reach it.
    pub reaches: Vec<bool>,
}

impl<'a> RouteView<'a> {
    /// One view per route, or a single view if there are none.
    pub fn all(system: &'a System) -> Vec<RouteView<'a>> {
        if system.routes.is_empty() {
            return vec![RouteView::unrouted(system)];
        }
        let of = |route: &'a Route| {
            let mut view =
                RouteView { route: Some(route), share: route.share, entry: route.entry, ..RouteView::unrouted(system) };
            view.reaches = view.downstream_of(view.entry_component());
            view
        };
        system.routes.iter().map(of).collect()
    }

    /// The view that ignores routes and uses the components' own calls.
    pub(crate) fn unrouted(system: &'a System) -> RouteView<'a> {
        let reaches = vec![true; system.components.len()];
        RouteView { system, route: None, share: 1.0, entry: 0, reaches }
    }

    /// The component that users call.
    pub fn entry_component(&self) -> usize {
        self.system.calls[self.entry].to
    }

    /// The steps of component `p`: none if these requests never reach it.
    pub fn steps(&self, p: usize) -> &'a [Step] {
        match self.route {
            _ if !self.reaches[p] => &[],
            Some(route) => &route.handlers[p].steps,
            None => &self.system.components[p].steps,
        }
    }

    pub fn service_time(&self, p: usize) -> &'a ServiceTime {
        self.route.map_or(&self.system.components[p].service_time, |route| {
            &route.handlers[p].service_time
        })
    }

    pub fn error_rate(&self, p: usize) -> f64 {
        self.route.map_or(self.system.components[p].error_rate, |route| {
            route.handlers[p].error_rate
        })
    }

    /// The calls that component `p` makes.
    pub(crate) fn calls_from(&self, p: usize) -> impl Iterator<Item = usize> + use<'a> {
        self.steps(p).iter().flat_map(|step| &step.calls).copied()
    }

    /// Every call that these requests can make, starting with the users'.
    pub fn calls(&self) -> impl Iterator<Item = usize> {
        std::iter::once(self.entry).chain((0..self.reaches.len()).flat_map(|p| self.calls_from(p)))
    }

    /// By component: whether it is `from`, or `from` calls it directly or indirectly.
    pub fn downstream_of(&self, from: usize) -> Vec<bool> {
        let mut seen = vec![false; self.reaches.len()];
        let mut open = vec![from];
        while let Some(p) = open.pop() {
            if !std::mem::replace(&mut seen[p], true) {
                open.extend(self.calls_from(p).map(|c| self.system.calls[c].to));
            }
        }
        seen
    }
}
