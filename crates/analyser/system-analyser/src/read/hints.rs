//! Suggests fixes for syntax errors and unknown keys.

use super::vocabulary::{KINDS, Scope, call_keys, component_keys};
use crate::migrate;

/// Common names for our keys, as (names, key, advice). These take precedence over spelling suggestions, because the
/// closest spelling can mean something else: `median` is not `mean`.
const SYNONYMS: &[(&[&str], &str, &str)] = &[
    (&["median", "med"], "p50", ""),
    (&["avg", "average"], "mean", ""),
    (&["p99.9", "p99_9"], "p999", ""),
    (
        &["retries", "retry", "max_retries", "num_retries"],
        "attempts",
        " It includes the first attempt, so attempts = retries + 1",
    ),
    (&["max_attempts"], "attempts", ""),
    (
        &["deadline", "request_timeout", "read_timeout", "timeout_ms"],
        "timeout",
        " It applies to each attempt",
    ),
    (
        &["retry_delay", "retry_backoff", "jitter"],
        "backoff",
        " It doubles with each retry, and has full jitter",
    ),
    (&["fanout"], "fan_out", ""),
    (
        &["parallel", "concurrency", "max_parallel", "max_in_flight"],
        "parallelism",
        " It is how many of the `count` calls are in flight at a time",
    ),
    (
        &[
            "max_connections",
            "connections",
            "connection_pool",
            "pool_size",
            "bulkhead",
        ],
        "pool",
        " It is the number of connections per replica of the caller",
    ),
    (&["breaker"], "circuit_breaker", ""),
    (&["hedge", "hedging"], "hedge_after", ""),
    (&["consistency", "acks"], "quorum", ""),
    (&["probability", "weight", "percent"], "share", ""),
    (&["sla", "objective"], "slo", ""),
    (&["uptime"], "availability", ""),
    (&["rps", "qps", "throughput", "traffic"], "rate", ""),
    (
        &["service", "services", "components", "database", "databases"],
        "component",
        " Start each one with a line like [component.web]",
    ),
    (
        &["routes", "endpoint", "endpoints"],
        "route",
        " Start each one with a line like [route.browse]",
    ),
    (
        &["zone", "zones", "region", "regions"],
        "shared",
        " For example, [shared.zone] with count = 3",
    ),
    (&["type"], "kind", ""),
    (
        &["service_time", "response_time"],
        "latency",
        " It excludes queueing and calls to other components",
    ),
    (
        &["workers", "threads", "max_concurrency", "max_connections"],
        "concurrency",
        " It is the number of requests that one replica serves at a time",
    ),
    (
        &[
            "replication_factor",
            "copies",
            "machines",
            "instances",
            "nodes",
            "pods",
            "servers",
            "count",
            "min_replicas",
        ],
        "replicas",
        " For a store, it is the number per shard, including the primary",
    ),
    (&["partitions"], "shards", ""),
    (&["depends_on", "dependencies"], "calls", ""),
    (&["consumers", "subscriber", "subscribers"], "consumer", ""),
    (&["origin", "source", "upstream"], "backend", ""),
    (&["hit_ratio"], "hit_rate", ""),
    (
        &["queue_size", "queue_depth", "max_queue", "backlog"],
        "queue_limit",
        "",
    ),
    (
        &["load_shedding", "shed_after"],
        "queue_timeout",
        " It rejects requests that have waited this long for a worker",
    ),
    (&["load_balancer", "lb"], "load_balancing", ""),
    (&["max_fails", "outlier_detection", "ejection"], "eject_after", ""),
    (&["fail_timeout"], "eject_for", ""),
    (&["cancel", "abortonclose"], "cancel_on_disconnect", ""),
    (&["visibility_timeout"], "redelivery_delay", ""),
    (
        &["autoscaling", "hpa", "max_replicas"],
        "autoscale",
        " For example: autoscale = { target = \"60%\", max = 30 }",
    ),
    (&["max_replicas"], "max", ""),
    (&["warmup", "warm_up", "boot_time", "cold_start"], "startup_time", ""),
    (&["failover", "rto"], "failover_time", ""),
    (&["failure_rate", "threshold"], "error_rate", ""),
    (&["cost"], "price", ""),
    (
        &["responses", "action", "actions", "mitigation", "mitigations"],
        "response",
        " Start each action with a line like [[fault.NAME.response.rollback]]",
    ),
    (
        &["after", "time", "when"],
        "at",
        " It counts from the start of the fault",
    ),
    (&["rollback", "roll_back", "end", "fix"], "end_fault", ""),
    (&["revert", "lift"], "undo", ""),
];

/// What to write for a key of another kind of component, as (keys, kinds, advice).
const COUNTERPARTS: &[(&[&str], &[&str], &str)] = &[
    (
        &["calls", "backend"],
        &["queue"],
        "name the component that processes a queue's items with `consumer`",
    ),
    (
        &["calls", "consumer"],
        &["cache"],
        "name the component that a cache calls on a miss with `backend`",
    ),
    (
        &["backend", "consumer"],
        &["service", "store"],
        "either set `kind`, or list what this component calls in `calls`",
    ),
    (
        &["calls", "backend", "consumer"],
        &["third party"],
        "include a third party's own calls in its `latency`",
    ),
    (
        &["shards", "standbys", "autoscale"],
        &["cache"],
        "a cache spreads its keys across its `replicas`",
    ),
    (
        &["autoscale", "load_balancing", "shards"],
        &["queue"],
        "a queue's throughput depends on its `consumer`, so size that component",
    ),
    (
        &["standbys", "failover_time"],
        &["queue"],
        "a queue fails over between its `replicas` after its `detection_time`",
    ),
    (
        &["shards"],
        &["service"],
        "either set `kind`, or give the number of instances as `replicas`",
    ),
    (
        &["replicas", "shards", "standbys", "autoscale"],
        &["third party"],
        "describe a third party by its `concurrency`, `rate_limit` and `availability`",
    ),
    (
        &["slo"],
        &["service", "store", "cache", "third party"],
        "put the system's `slo` above the first table, or a route's under [route.NAME]",
    ),
    (
        &["hit_rate", "working_set", "miss_limit"],
        &["service"],
        "set `kind`, which is “service” by default",
    ),
];

/// Settings that have no key, as (names, advice).
const NOT_MODELLED: &[(&[&str], &str)] = &[
    (
        &["ttl", "expiry", "eviction"],
        "expiry is not modelled; include its effect in the cache's `hit_rate`",
    ),
    (
        &["cpu", "cores", "memory"],
        "CPU and memory are not modelled; the nearest is `concurrency`, the number of requests that one replica serves at a time",
    ),
    (
        &["min", "min_replicas"],
        "the minimum number of replicas is the component's `replicas`",
    ),
    (
        &["priority"],
        "request priorities are not modelled; the nearest is a separate component for each class of request",
    ),
];

/// Explains why a key that is not one of `known` is invalid in a table of this scope.
pub(super) fn invalid_key(typed: &str, scope: Scope, known: &[&str]) -> String {
    let name = typed.to_lowercase().replace('-', "_");
    let mut synonyms = SYNONYMS.iter().filter(|(names, ..)| names.contains(&name.as_str()));
    if let Some((_, key, advice)) = synonyms.find(|(_, key, _)| known.contains(key)) {
        return format!("unknown key; did you mean “{key}”?{advice}");
    }
    if let Some(advice) = misplaced_key(typed, scope, known) {
        return advice;
    }
    // A common name for another kind's key, such as `depends_on` on a queue.
    let mut synonyms = SYNONYMS.iter().filter(|(names, ..)| names.contains(&name.as_str()));
    if let Some(advice) = synonyms.find_map(|(_, key, _)| counterpart(key, known)) {
        return format!("unknown key; {advice}");
    }
    if let Some((_, advice)) = NOT_MODELLED.iter().find(|(names, _)| names.contains(&name.as_str())) {
        return format!("unknown key; {advice}");
    }
    // `p98` is a different percentile, not a misspelling of `p90`.
    if name.ends_with(|c: char| c.is_ascii_digit()) && !known.contains(&name.as_str()) {
        return format!("unknown key; expected one of: {}", known.join(", "));
    }
    let meant = migrate::misspelt_key(scope, &name, known).unwrap_or(typed);
    format!("unknown key; {}", closest(meant, known))
}

/// Says where a key belongs, if it is valid in another table or for another kind of component.
fn misplaced_key(key: &str, scope: Scope, known: &[&str]) -> Option<String> {
    let kinds = KINDS.iter().map(|(kind, _)| *kind);
    let kinds: Vec<&str> = kinds.filter(|kind| component_keys(kind).contains(&key)).collect();
    let is_call_key = |key: &str| call_keys(Some("service"), "store").contains(&key);
    let means_call_key = |(names, meant, _): &(&[&str], &str, &str)| names.contains(&key) && is_call_key(meant);
    Some(match scope {
        Scope::Component | Scope::Store if !kinds.is_empty() && known.contains(&"kind") => {
            let advice = counterpart(key, known).map_or(String::new(), |advice| format!("; {advice}"));
            format!("this key applies only to a component whose `kind` is “{}”{advice}", kinds.join("” or “"))
        }
        Scope::Component | Scope::Store if !kinds.is_empty() => {
            format!("a route can override only these keys of this component: {}", known.join(", "))
        }
        Scope::Component | Scope::Store if is_call_key(key) || SYNONYMS.iter().any(means_call_key) => {
            "this is a setting of a call; put it under [call.CALLER.CALLEE], or under [call.users.CALLEE] for the users' requests".into()
        }
        Scope::Call if key == "quorum" => "only a call to a store has a quorum".into(),
        Scope::Call if ["share", "optional", "async"].contains(&key) => {
            "this key applies only to calls made by a service or a store".into()
        }
        Scope::Call if is_call_key(key) => "this key applies only to calls made by a service, a store or a cache".into(),
        Scope::Call if !kinds.is_empty() => "this is a setting of a component; put it under [component.NAME]".into(),
        _ => return None,
    })
}

/// What to write instead of `key`, in a component whose valid keys are `known`.
fn counterpart(key: &str, known: &[&str]) -> Option<&'static str> {
    let is_own = |kind: &&str| component_keys(kind) == known;
    let found = COUNTERPARTS
        .iter()
        .find(|(keys, kinds, _)| keys.contains(&key) && kinds.iter().any(is_own));
    found.map(|(.., advice)| *advice)
}

/// Common names for our values, as (names, value).
const VALUE_SYNONYMS: &[(&[&str], &str)] = &[
    (&["database", "db", "storage"], "store"),
    (&["external", "api", "saas"], "third party"),
    (&["topic", "stream", "log"], "queue"),
    (&["server", "worker", "load balancer", "gateway"], "service"),
    (&["crash", "outage", "unreachable"], "down"),
    (&["hang", "hung", "pause", "stall"], "frozen"),
    (&["errors", "error"], "failing"),
    (&["flush", "restart"], "cold"),
    (&["cpu", "utilization"], "utilisation"),
    (&["rps", "requests"], "rate"),
    (&["queue", "queue depth", "lag"], "backlog"),
    (&["quorum"], "majority"),
];

/// Advice for a value that is not one of `known`.
pub(super) fn invalid_value(typed: &str, known: &[&str]) -> String {
    let name = typed.trim().to_lowercase();
    let mut synonyms = VALUE_SYNONYMS.iter().filter(|(_, value)| known.contains(value));
    let meant = synonyms.find(|(names, _)| names.contains(&name.as_str()));
    closest(meant.map_or(typed, |(_, value)| value), known)
}

/// Suggests the closest name by edit distance, or lists them all if none is close.
pub(super) fn closest(typed: &str, known: &[&str]) -> String {
    let distance = |word: &&&str| strsim::damerau_levenshtein(&typed.to_lowercase(), &word.to_lowercase());
    match known.iter().min_by_key(distance) {
        Some(near) if distance(&near) <= typed.chars().count() / 3 => format!("did you mean “{near}”?"),
        Some(_) => format!("expected one of: {}", known.join(", ")),
        None => "remove it".into(),
    }
}

/// Explains a TOML syntax error, given the offending line and the parser's message.
pub(super) fn syntax_error(line: &str, message: &str) -> String {
    const USE_TOML: &str = "but a description must be TOML: write `key = \"value\"`, under headings such as [load]";
    let line = line.trim();
    let key = line.split(['=', '#']).next().unwrap_or_default();
    let values = values(line);
    if let Some(problem) = judge::text::code_fence_problem(line) {
        problem.into()
    } else if key.starts_with('{') && !line.contains('=') {
        format!("this looks like JSON, {USE_TOML}")
    } else if line == "---" || key.contains(": ") || key.ends_with(':') {
        format!("this looks like YAML, {USE_TOML}")
    } else if line.contains(['“', '”', '„', '‘']) {
        format!("{message}; use straight quotation marks: \"")
    } else if let Some(advice) = values.iter().find_map(|value| quantity::commas::in_number(value)) {
        format!("a number without quotation marks cannot contain a comma; {advice}")
    } else if (line.contains('=') && !line.contains('"')) || values.iter().any(|value| is_bare_text(value)) {
        format!("{message}; put quotation marks around text and around numbers with units")
    } else {
        message.into()
    }
}

/// What follows each `=` on a line. Quoted text is emptied first, because it may contain `=`, `#` or a comma.
fn values(line: &str) -> Vec<String> {
    let emptied = line.split('"').step_by(2).collect::<Vec<_>>().join("\"\"");
    let code = emptied.split('#').next().unwrap_or_default();
    let in_key = |c: char| c.is_alphanumeric() || "_-.".contains(c);
    let values = code.split_inclusive('=').skip(1).filter_map(|piece| {
        // In an inline table, the next key or the closing brace follows the value.
        let with_key = piece.strip_suffix('=').map(str::trim_end);
        let value = with_key.map_or(piece, |text| text.trim_end_matches(in_key));
        value.split('}').next()
    });
    values.map(|value| value.trim().trim_end_matches(',').into()).collect()
}

/// Whether a value, such as `5 ms`, is valid only in quotation marks.
fn is_bare_text(value: &str) -> bool {
    value.starts_with(char::is_alphanumeric) && value.parse::<toml_edit::Value>().is_err()
}
