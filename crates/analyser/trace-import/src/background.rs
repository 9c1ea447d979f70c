//! Tells the calls that a caller waits for from those that it leaves running.

use crate::request::{CLOCK_RESOLUTION, Component, Visit};
use crate::span::Interval;
use std::collections::BTreeMap;

/// A call is asynchronous if at least this fraction of its callers did not wait. The rest may just have been slower.
const ASYNC_THRESHOLD: f64 = 0.9;

/// The visits that made a call, and how many of those never waited for it.
#[derive(Default)]
struct Evidence {
    callers: f64,
    unawaited: f64,
}

/// The evidence on one route, by caller and callee.
#[derive(Default)]
pub(crate) struct BackgroundCalls(BTreeMap<(Component, Component), Evidence>);

impl BackgroundCalls {
    pub(crate) fn record(&mut self, caller: &Visit) {
        let mut callees: BTreeMap<Component, bool> = BTreeMap::new();
        for call in &caller.calls {
            if let Some(is_unawaited) = is_unawaited(call, caller) {
                *callees.entry(call.component).or_insert(true) &= is_unawaited;
            }
        }
        for (callee, is_unawaited) in callees {
            let evidence = self.0.entry((caller.component, callee)).or_default();
            evidence.callers += 1.0;
            evidence.unawaited += f64::from(is_unawaited);
        }
    }

    pub(crate) fn is_async(&self, caller: Component, callee: Component) -> bool {
        let is_clear = |evidence: &Evidence| evidence.unawaited >= ASYNC_THRESHOLD * evidence.callers;
        matches!(callee, Component::Background(_)) || self.0.get(&(caller, callee)).is_some_and(is_clear)
    }

    /// A description's calls between two components are all awaited or all asynchronous. Where a service makes both,
    /// this moves the asynchronous ones behind a component of their own, so that the callee still gets their load.
    pub(crate) fn separate(&self, visit: &mut Visit) {
        visit.calls.iter_mut().for_each(|call| self.separate(call));
        let (Component::Named(service) | Component::Callback(service)) = visit.component else {
            return;
        };
        let (late, others): (Vec<Visit>, _) = std::mem::take(&mut visit.calls).into_iter().partition(|call| {
            is_unawaited(call, visit) == Some(true) && !self.is_async(visit.component, call.component)
        });
        visit.calls = others;
        let Some(end) = late.iter().map(|call| call.call.end).max() else {
            return;
        };
        let time = Interval { start: late[0].call.start, end };
        visit.calls.push(Visit {
            component: Component::Background(service),
            operation: visit.operation,
            call: time,
            work: time,
            is_error: late.last().is_some_and(Visit::has_failed),
            is_timeout: false,
            is_detached: true,
            is_traced: true,
            calls: late,
        });
    }
}

/// `None` if the caller failed during the call, because it may have abandoned a call that it would otherwise wait for.
fn is_unawaited(call: &Visit, caller: &Visit) -> Option<bool> {
    if call.is_detached || call.call.start >= caller.work.end + CLOCK_RESOLUTION {
        return Some(true);
    }
    // Allows for rounded timestamps and a little clock skew.
    let outlasts = call.call.end > caller.work.end + CLOCK_RESOLUTION + call.call.length() / 10;
    let may_be_abandoned = outlasts && caller.is_error && call.call.start < caller.work.end;
    (!may_be_abandoned).then_some(outlasts)
}
