//! The keys of each table, and the older names that are still accepted for keys and values.

/// The kind of table that a key is in. One old name can have several meanings: `copies` is `replicas` in a store, but
/// `quorum` in a call.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Scope {
    Top,
    Load,
    /// Any component except a store.
    Component,
    Store,
    Call,
    Shared,
    Fault,
    /// A table whose keys are the user's own names, or have never been renamed.
    Other,
}

pub const TOP_KEYS: [&str; 3] = ["name", "slo", "availability"];
pub(crate) const TABLES: [&str; 6] = ["load", "component", "call", "route", "shared", "fault"];
pub const LOAD_KEYS: [&str; 4] = ["rate", "peak_to_mean", "size", "price"];
pub const SHARED_KEYS: [&str; 3] = ["components", "count", "availability"];
pub const ROUTE_KEYS: [&str; 4] = ["share", "rate", "slo", "entry"];
pub(crate) const ROUTE_TABLES: [&str; 2] = ["component", "call"];
/// The keys of a component that a route can override.
pub(crate) const HANDLER_KEYS: [&str; 3] = ["latency", "error_rate", "calls"];
pub const AUTOSCALE_KEYS: [&str; 4] = ["metric", "target", "max", "delay"];
pub const BREAKER_KEYS: [&str; 4] = ["error_rate", "min_calls", "window", "open_for"];
pub const FAULT_KEYS: [&str; 10] = [
    "kind",
    "component",
    "shared",
    "route",
    "replicas",
    "duration",
    "factor",
    "rate",
    "latency",
    "slo",
];
pub(crate) const FAULT_KINDS: [&str; 8] = ["slow", "failing", "down", "frozen", "cold", "spike", "ramp", "overload"];

/// Each kind of component, with the keys that are specific to it.
pub const KINDS: [(&str, &[&str]); 5] = [
    (
        "service",
        &[
            "replicas",
            "load_balancing",
            "calls",
            "queue_timeout",
            "startup_time",
            "autoscale",
            "standbys",
            "failover_time",
        ],
    ),
    (
        "cache",
        &[
            "replicas",
            "backend",
            "hit_rate",
            "working_set",
            "miss_limit",
            "queue_timeout",
            "startup_time",
        ],
    ),
    ("queue", &["replicas", "consumer", "slo", "startup_time"]),
    (
        "store",
        &[
            "shards",
            "replicas",
            "load_balancing",
            "calls",
            "queue_timeout",
            "startup_time",
            "standbys",
            "failover_time",
        ],
    ),
    ("third party", &["queue_timeout"]),
];

const COMMON_COMPONENT_KEYS: [&str; 12] = [
    "kind",
    "latency",
    "concurrency",
    "queue_limit",
    "queue_order",
    "drop_expired",
    "rate_limit",
    "burst",
    "error_rate",
    "availability",
    "detection_time",
    "price",
];

pub fn component_keys(kind: &str) -> Vec<&'static str> {
    let own = KINDS.iter().filter(|(name, _)| *name == kind);
    own.flat_map(|(_, keys)| keys.iter().copied())
        .chain(COMMON_COMPONENT_KEYS)
        .collect()
}

/// The keys of a call that describe state shared by all routes, which a route therefore cannot override.
pub const CONNECTION_KEYS: [&str; 4] = ["retry_budget", "pool", "pool_timeout", "circuit_breaker"];

/// The valid keys of a call, given the kinds of its caller (`None` for users) and its callee.
pub fn call_keys(caller: Option<&str>, callee: &str) -> Vec<&'static str> {
    let mut keys = vec![
        "timeout",
        "attempts",
        "backoff",
        "retry_budget",
        "hedge_after",
        "count",
        "parallelism",
        "fan_out",
        "wait_for",
    ];
    if matches!(caller, Some("service" | "store")) {
        keys.extend(["share", "optional", "async"]);
    }
    if matches!(caller, Some("service" | "store" | "cache")) {
        keys.extend(["pool", "pool_timeout", "circuit_breaker"]);
    }
    keys.extend((callee == "store").then_some("quorum"));
    keys
}

/// The current and old name of each renamed key.
const RENAMED_KEYS: &[(&[Scope], &str, &str)] = {
    use Scope::{Call, Component, Fault, Load, Shared, Store, Top};
    &[
        (&[Top], "component", "part"),
        (&[Top, Component], "slo", "promise"),
        (&[Top, Component, Store, Shared], "availability", "up"),
        (&[Load], "rate", "requests"),
        (&[Component, Fault], "replicas", "machines"),
        (&[Store], "replicas", "copies"),
        (&[Component, Store], "concurrency", "slots"),
        (&[Component, Store, Fault], "latency", "takes"),
        (&[Component, Store], "calls", "asks"),
        (&[Component, Store], "error_rate", "errors"),
        (&[Component, Store], "queue_limit", "waiting"),
        (&[Component, Store], "drop_expired", "skips_late"),
        (&[Component, Store], "detection_time", "noticed_after"),
        (&[Component, Store], "load_balancing", "balance"),
        (&[Component], "backend", "in_front_of"),
        (&[Component], "hit_rate", "hits"),
        (&[Component], "working_set", "hot"),
        (&[Component], "miss_limit", "fetches"),
        (&[Component], "consumer", "feeds"),
        (&[Call], "timeout", "time_out"),
        (&[Call], "attempts", "tries"),
        (&[Call], "backoff", "pause"),
        (&[Call], "retry_budget", "budget"),
        (&[Call], "count", "times"),
        (&[Call], "fan_out", "at_once"),
        (&[Call], "wait_for", "needs"),
        (&[Call], "quorum", "copies"),
        (&[Shared], "components", "parts"),
        (&[Fault], "component", "part"),
        (&[Fault], "kind", "is"),
        (&[Fault], "duration", "lasts"),
        (&[Fault], "factor", "by"),
    ]
};

/// The key, current value and old value of each renamed value.
const RENAMED_VALUES: [(&str, &str, &str); 7] = [
    ("load_balancing", "random", "at random"),
    ("load_balancing", "round robin", "in turn"),
    ("load_balancing", "least connections", "least busy"),
    ("quorum", "one", "any"),
    ("quorum", "majority", "most"),
    ("kind", "down", "silent"),
    ("kind", "cold", "empty"),
];

impl Scope {
    pub(crate) fn of_component(kind: &str) -> Scope {
        if kind == "store" {
            Scope::Store
        } else {
            Scope::Component
        }
    }

    /// The current and old name of each key that was renamed in this scope.
    pub fn renamed(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let here = RENAMED_KEYS.iter().filter(move |(scopes, ..)| scopes.contains(&self));
        here.map(|(_, current, old)| (*current, *old))
    }

    pub(crate) fn current_name(self, key: &str) -> &str {
        self.renamed()
            .find(|(_, old)| *old == key)
            .map_or(key, |(current, _)| current)
    }

    pub(crate) fn old_name(self, key: &str) -> Option<&'static str> {
        self.renamed().find(|(current, _)| *current == key).map(|(_, old)| old)
    }
}

/// The current spelling of a value of `key`.
pub(crate) fn current_value<'a>(key: &str, value: &'a str) -> &'a str {
    let renamed = RENAMED_VALUES
        .iter()
        .find(|(of, _, old)| *of == key && *old == value.trim());
    renamed.map_or(value, |(_, current, _)| current)
}
