//! Tests the warning about health checks and metrics scrapes.

use super::{import, import_trace, span};

#[test]
fn names_the_probes_and_their_share_of_the_load() {
    let warning = import(include_str!("../traces/probes-become-routes.json"))
        .probe_warning
        .unwrap();
    let expected = "75% of the requests look like health checks or metrics scrapes: “get /healthz”, “get /metrics”.";
    assert!(warning.starts_with(expected), "{warning}");
}

#[test]
fn tells_probes_from_routes_with_similar_names() {
    let warning = |name: &str| import_trace(&[span(1, 0, &format!("web SERVER {name}"), 0, 5)]).probe_warning;
    for probe in [
        "http get /actuator/prometheus",
        "GET /actuator/health/liveness",
        "/-/ready",
        "HEAD /api/health_check/",
        "grpc.health.v1.Health/Check",
    ] {
        assert!(
            warning(probe)
                .expect(probe)
                .ends_with("Import traces of your users' requests instead.")
        );
    }
    for route in [
        "GET /",
        "GET /patients/123/health",
        "GET /health/articles",
        "GET /streams/live",
        "sign up",
    ] {
        assert_eq!(warning(route), None);
    }
}
