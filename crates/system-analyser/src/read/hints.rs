//! Suggests fixes for syntax errors and unknown keys.

/// Common names for our keys, as (names, key, advice). These take precedence over spelling suggestions, because the
/// closest spelling can mean something else: `median` is not `mean`.
const SYNONYMS: &[(&[&str], &str, &str)] = &[
    (&["median", "med"], "p50", ""),
    (&["avg", "average"], "mean", ""),
    (&["p99.9", "p99_9"], "p999", ""),
    (
        &["retries", "retry", "max_retries"],
        "tries",
        " It includes the first attempt, so tries = retries + 1",
    ),
    (&["attempts", "max_attempts"], "tries", ""),
    (&["timeout", "deadline"], "time_out", ""),
    (&["backoff"], "pause", ""),
    (&["retry_budget"], "budget", ""),
    (&["fanout", "fan_out"], "at_once", ""),
    (&["slo", "sla"], "promise", ""),
    (&["availability", "uptime"], "up", ""),
    (&["rps", "qps", "rate"], "requests", ""),
    (
        &["latency", "service_time"],
        "takes",
        " It excludes queueing and calls to other components",
    ),
    (
        &["workers", "threads", "concurrency"],
        "slots",
        " It is the number per machine",
    ),
    (
        &["replicas", "replication_factor"],
        "copies",
        " It includes the primary",
    ),
    (&["replicas", "instances", "nodes", "pods", "servers"], "machines", ""),
    (&["calls", "depends_on"], "asks", ""),
    (&["hit_rate", "hit_ratio"], "hits", ""),
];

/// Features outside the model, as (key prefixes, advice).
const NOT_MODELLED: &[(&[&str], &str)] = &[
    (
        &["autoscal", "auto_scal", "min_machines", "max_machines"],
        "autoscaling is not modelled; the nearest is `machines`, set to the number running when the peak arrives",
    ),
    (
        &["circuit", "breaker"],
        "circuit breakers are not modelled; the nearest is a short `time_out` and a retry `budget` on the call",
    ),
    (
        &["pool", "connection", "max_connections"],
        "connection pools are not modelled; the nearest is `slots` on the component being called",
    ),
    (
        &["rate_limit", "ratelimit"],
        "rate limits are not modelled; the nearest is `waiting`, which rejects requests when the queue is full",
    ),
];

/// Advice for a key that is not one of `known`.
pub(super) fn unknown_key(typed: &str, known: &[&str]) -> String {
    let name = typed.to_lowercase().replace('-', "_");
    let mut synonyms = SYNONYMS.iter().filter(|(names, ..)| names.contains(&name.as_str()));
    if let Some((_, key, advice)) = synonyms.find(|(_, key, _)| known.contains(key)) {
        return format!("did you mean “{key}”?{advice}");
    }
    if let Some((_, advice)) = NOT_MODELLED
        .iter()
        .find(|(prefixes, _)| prefixes.iter().any(|p| name.starts_with(p)))
    {
        return (*advice).into();
    }
    // `p98` is a different percentile, not a misspelling of `p90`.
    if name.ends_with(|c: char| c.is_ascii_digit()) && !known.contains(&name.as_str()) {
        return format!("expected one of: {}", known.join(", "));
    }
    closest(typed, known)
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
    if line.starts_with("```") {
        "this line is a Markdown code fence, so remove it".into()
    } else if key.starts_with('{') && !line.contains('=') {
        format!("this looks like JSON, {USE_TOML}")
    } else if line == "---" || key.contains(": ") || key.ends_with(':') {
        format!("this looks like YAML, {USE_TOML}")
    } else if line.contains(['“', '”', '„', '‘']) {
        format!("{message}; use straight quotation marks: \"")
    } else if line.contains('=') && !line.contains('"') {
        format!("{message}; put quotation marks around text and around numbers with units")
    } else {
        message.into()
    }
}
