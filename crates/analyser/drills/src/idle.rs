//! Finds the mechanisms that a repair set, but that never acted in a run.

use drill_kit::Change;
use system_analyser::System;
use system_analyser::description::{Call, CircuitBreaker, Kind, USERS};
use system_analyser::format::{exact_share, given, share_beside};
use system_analyser::run::{Activity, Control, Site};

/// A mechanism that never acted.
pub(crate) struct Idle {
    /// Such as "circuit breaker on calls from `app` to `events`".
    pub(crate) name: String,
    /// What it never did, and why.
    pub(crate) finding: String,
}

/// `system` has the `changes` applied, so a mechanism that one of them turns off is left out.
pub(crate) fn find(system: &System, changes: &[&Change], activity: &Activity) -> Vec<Idle> {
    let mut idle = Vec::new();
    let is_idle = |control, site, path: &[&str]| {
        !activity.has_acted(control, site) && changes.iter().any(|change| sets(change, path, wording(control).0))
    };
    let found = |control, place: &str, detail: &str| {
        let (_, noun, finding) = wording(control);
        Idle { name: format!("{noun} {place}"), finding: format!("{finding}{detail}") }
    };
    let name = |index: usize| system.components[index].name.as_str();
    for call in &system.calls {
        let (from, to, site) = (call.from.map_or(USERS, name), name(call.to), Site::call(call));
        let (path, place) = match call.route.map(|route| system.routes[route].name.as_str()) {
            Some(route) => (
                vec!["route", route, "call", from, to],
                format!("on `{route}` calls from `{from}` to `{to}`"),
            ),
            None => (vec!["call", from, to], format!("on calls from `{from}` to `{to}`")),
        };
        if let Some(breaker) = call.breaker.filter(|_| is_idle(Control::Breaker, site, &path)) {
            idle.push(found(Control::Breaker, &place, &why_closed(call, breaker, activity)));
        }
        for (control, is_on) in [
            (Control::Timeout, call.timeout.is_finite()),
            (Control::Pool, call.pool.is_some()),
            (Control::Hedge, call.hedge_after.is_finite()),
            (Control::Retry, call.attempts > 1.0),
            (Control::RetryBudget, call.retry_budget.is_finite()),
        ] {
            if is_on && is_idle(control, site, &path) {
                idle.push(found(control, &place, ""));
            }
        }
    }
    for (index, component) in system.components.iter().enumerate() {
        let limits_misses = matches!(component.kind, Kind::Cache { miss_limit, .. } if miss_limit.is_finite());
        for (control, is_on) in [
            (Control::RateLimit, component.rate_limit.is_some()),
            (Control::QueueLimit, component.queue_limit.is_finite()),
            (Control::QueueTimeout, component.queue_timeout.is_finite()),
            (Control::MissLimit, limits_misses),
        ] {
            if is_on && is_idle(control, Site::component(index), &["component", name(index)]) {
                idle.push(found(control, &format!("at `{}`", name(index)), ""));
            }
        }
    }
    idle
}

fn sets(change: &Change, path: &[&str], key: &str) -> bool {
    let table = path
        .iter()
        .try_fold(&change.set, |table, name| table.get(*name)?.as_table());
    table.is_some_and(|table| table.contains_key(key))
}

/// A control's key in a system description, its name, and what it never did.
fn wording(control: Control) -> (&'static str, &'static str, &'static str) {
    match control {
        Control::Breaker => ("circuit_breaker", "circuit breaker", "never opened"),
        Control::Timeout => ("timeout", "timeout", "never fired, because no call lasted that long"),
        Control::Pool => ("pool", "pool", "never ran out of connections"),
        Control::Hedge => ("hedge_after", "hedging", "never sent a hedged request"),
        Control::Retry => ("attempts", "retry policy", "never retried a call"),
        Control::RetryBudget => ("retry_budget", "retry budget", "never stopped a retry"),
        Control::RateLimit => (
            "rate_limit",
            "rate limit",
            "never rejected a request, because the load stayed within it",
        ),
        Control::QueueLimit => ("queue_limit", "queue limit", "never rejected a request"),
        Control::QueueTimeout => ("queue_timeout", "queue timeout", "never shed a request"),
        Control::MissLimit => ("miss_limit", "limit on concurrent misses", "never rejected a request"),
    }
}

fn why_closed(call: &Call, breaker: CircuitBreaker, activity: &Activity) -> String {
    let CircuitBreaker { error_rate, min_calls, window, .. } = breaker;
    let Some(peak) = activity.peak_error_rate(Site::call(call)) else {
        return format!(
            ". It needs the results of {min_calls} calls from one replica within {}, and never had that many",
            given(window)
        );
    };
    let mut text = format!(
        ". It opens when {} of a replica's calls fail within {} (out of at least {min_calls}), and the most that it saw was {}",
        exact_share(error_rate),
        given(window),
        share_beside(peak, error_rate)
    );
    if call.timeout.is_finite() {
        text += &format!(
            ". A slow call doesn't count as a failure until it times out, after {}",
            given(call.timeout)
        );
    }
    text
}
