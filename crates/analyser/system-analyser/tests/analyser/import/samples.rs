//! Checks against public sample traces, which are not part of the project. See `docs/testing.md`.
//!
//! | Sample | Repository | Original |
//! |---|---|---|
//! | `zipkin-NAME.json` | openzipkin/zipkin | `zipkin-lens/testdata/NAME.json` |
//! | `otlp-hotrod-NAME.json` | jaegertracing/jaeger | `n_plus_one_full_NAME.json`, in pull request 9263 |
//! | `FORMAT-perses-authenticate.json` | perses/plugins | `authenticate_error_FORMAT.json` |
//! | `jaeger-perses-async.json` | perses/plugins | `async_jaeger.json` |
//! | `tempo-kiali-bookinfo.json` | kiali/kiali | `tracing/tracingtest/responseTrace.json` |
//! | `otlp-otel-demo-collector.jsonl` | ymtdzzz/otel-tui | `test_data.json` |

use super::{draft, system};
use crate::{near, steady};
use std::path::Path;
use system_analyser::import::SelfCheck;
use system_analyser::{Effort, Report};

/// The samples that are a single request-response tree, and the duration of their root span in seconds.
const SINGLE_REQUESTS: [(&str, f64); 11] = [
    ("otlp-hotrod-concurrent.json", 0.694),
    ("otlp-hotrod-serial.json", 1.117),
    ("jaeger-perses-authenticate.json", 0.732_5),
    ("otlp-perses-authenticate.json", 0.732_5),
    ("zipkin-yelp.json", 0.131_8),
    ("zipkin-skew.json", 0.099_4),
    ("tempo-kiali-bookinfo.json", 0.011_9),
    ("zipkin-ascend.json", 0.038_8),
    ("zipkin-messaging.json", 0.002_8),
    ("zipkin-messaging2.json", 0.029_1),
    ("zipkin-simple-db-p6.json", 0.252),
];
const OTHERS: [&str; 5] = [
    "jaeger-perses-async.json",
    "zipkin-smartthings-mobile-web-install.json",
    "otlp-otel-demo-collector.jsonl",
    "zipkin-messaging-kafka.json",
    "zipkin-smartthings-oauth-authorization.json",
];

/// The routes whose drafts are wrong.
const MISMATCHES: [(&str, &str); 2] = [
    // Each request calls one of two failing services, but some of the draft's call neither.
    ("otlp-otel-demo-collector.jsonl", "“HTTP POST”"),
    // Three calls of very different lengths share one latency, and partly overlap.
    ("zipkin-smartthings-mobile-web-install.json", "“post”"),
];

fn sample(name: &str) -> trace_import::Draft {
    let folder = std::env::var("DSR_TRACE_SAMPLES").expect("DSR_TRACE_SAMPLES names the samples' folder");
    draft(&std::fs::read(Path::new(&folder).join(name)).unwrap()).unwrap()
}

#[test]
#[ignore = "needs the samples in the folder DSR_TRACE_SAMPLES"]
fn nightly_samples_get_a_warning_only_where_their_draft_is_wrong() {
    for name in SINGLE_REQUESTS.map(|(name, _)| name).into_iter().chain(OTHERS) {
        let warnings = SelfCheck::of(&sample(name)).warnings;
        match MISMATCHES.iter().find(|(file, _)| *file == name) {
            Some((_, route)) => assert!(warnings.len() == 1 && warnings[0].contains(route), "{warnings:?}"),
            None => assert!(warnings.is_empty(), "{name}: {warnings:?}"),
        }
    }
}

#[test]
#[ignore = "needs the samples in the folder DSR_TRACE_SAMPLES"]
fn nightly_samples_import_and_predict_their_latency() {
    let text = |name: &str| sample(name).text;
    let check = |name: &str, text: &str, traced: f64, tolerance: f64| {
        let median = steady(&system(text)).percentile(0.5).unwrap();
        println!(
            "{name}: {median:.4} s simulated, {traced} s traced ({:+.1}%)",
            100.0 * (median / traced - 1.0)
        );
        near(median, traced, tolerance);
    };
    for name in OTHERS {
        let system = system(&text(name));
        // These have no single latency to compare, but evaluating them must not panic.
        Report::of(&system, Effort::of(&system, 1).times(0.02)).sections();
    }
    for (name, traced) in SINGLE_REQUESTS {
        check(name, &text(name), traced, 0.15);
    }
    let [(concurrent, _), (_, serial), ..] = SINGLE_REQUESTS;
    let one_at_a_time = text(concurrent).replace("parallelism = 3", "parallelism = 1");
    check("HotROD with parallelism = 1", &one_at_a_time, serial, 0.2);
}
