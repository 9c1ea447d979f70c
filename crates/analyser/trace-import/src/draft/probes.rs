//! Recognises health checks and metrics scrapes, which traces record like users' requests.

use super::text::{counted, rounded};
use crate::model::Model;

/// The usual names of these endpoints, in lower case and without punctuation.
const ENDPOINTS: [&str; 16] = [
    "health",
    "healthz",
    "healthy",
    "healthcheck",
    "heartbeat",
    "alive",
    "live",
    "livez",
    "liveness",
    "ready",
    "readyz",
    "readiness",
    "ping",
    "up",
    "metrics",
    "prometheus",
];
/// Path segments that often come before them.
const PREFIXES: [&str; 11] = [
    "",
    "api",
    "v1",
    "v2",
    "actuator",
    "admin",
    "internal",
    "management",
    "q",
    "stats",
    "health",
];
const MAX_NAMED: usize = 5;

/// `names` are those of the model's routes.
pub(super) fn warning(model: &Model, names: &[String]) -> Option<String> {
    let routes = model.routes.iter().zip(names);
    let probes = routes.filter(|(route, _)| route.key.operation.as_deref().is_some_and(is_probe));
    let (weights, mut names): (Vec<f64>, Vec<String>) =
        probes.map(|(route, name)| (route.weight, format!("“{name}”"))).unzip();
    if names.is_empty() {
        return None;
    }
    let advice = if names.len() == model.routes.len() {
        "Import traces of your users' requests instead."
    } else {
        "They don't grow with user traffic, so at your peak `rate` the draft would understate the real routes' load. \
         Leave them out of the export, or give every route its own `rate` instead of a `share`."
    };
    if names.len() > MAX_NAMED {
        let others = names.split_off(MAX_NAMED);
        names.push(format!("and {}", counted(others.len(), "other route")));
    }
    let share = rounded(100.0 * weights.iter().sum::<f64>() / model.weight(), 3);
    Some(format!(
        "{share}% of the requests look like health checks or metrics scrapes: {}. {advice}",
        names.join(", ")
    ))
}

/// Matches `GET /actuator/health`, but not a resource such as `GET /patients/{id}/health`.
fn is_probe(operation: &str) -> bool {
    let operation = operation.to_lowercase();
    // A method may come before a path, but a name such as "sign up" is one phrase.
    let path = operation.split_once(" /").map_or(&*operation, |(_, path)| path);
    let mut segments = path
        .trim_end_matches('/')
        .rsplit('/')
        .map(|segment| segment.replace(['-', '_', ' '], ""));
    operation.contains("grpc.health.v1.health")
        || (segments.next().is_some_and(|last| ENDPOINTS.contains(&&*last))
            && segments.all(|segment| PREFIXES.contains(&&*segment)))
}
