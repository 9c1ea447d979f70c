//! Selects and edits calls by caller and callee, across all routes.

use super::{Call, Kind, System};

impl System {
    /// The selected calls that a component waits for, one for each caller and callee.
    pub fn awaited_calls(&self, is_selected: &dyn Fn(&Call) -> bool) -> Vec<&Call> {
        // Users and queues can have no pool or circuit breaker, and hold no worker.
        let has_clients = |from: usize| !matches!(self.components[from].kind, Kind::Queue(_));
        self.distinct_calls(&|call| call.from.is_some_and(has_clients) && !call.is_async && is_selected(call))
    }

    /// The selected calls, one for each caller and callee.
    pub fn distinct_calls(&self, is_selected: &dyn Fn(&Call) -> bool) -> Vec<&Call> {
        let mut calls: Vec<&Call> = self.calls.iter().filter(|call| is_selected(call)).collect();
        calls.sort_by_key(|call| (call.from, call.to));
        calls.dedup_by_key(|call| (call.from, call.to));
        calls
    }

    /// A copy in which `edit` has been applied to every route's version of these calls.
    pub fn with_calls(&self, calls: &[&Call], edit: &dyn Fn(&mut Call)) -> System {
        let mut changed = self.clone();
        let is_selected = |one: &&mut Call| calls.iter().any(|call| (call.from, call.to) == (one.from, one.to));
        changed.calls.iter_mut().filter(is_selected).for_each(edit);
        changed
    }
}
