//! The model agrees with the brief, closed forms and published numbers.

use designs::tenant_isolation::internal::{
    Rules, arrived, covered, max_utilisation, mean_latency, rules_with, system_with,
};
use designs::tenant_isolation::lab::LAB;
use designs::tenant_isolation::layout::WORKERS;
use designs::tenant_isolation::system::{SERVICE_TIME, SystemRun, TENANTS, TIMEOUT, Totals};
use designs::tenant_isolation::{DESIGN, combinations};

fn run(settings: &str) -> Totals {
    SystemRun::new(&system_with(settings), rules_with(settings).build(), 1).finish()
}

#[track_caller]
fn assert_near(actual: f64, expected: f64, tolerance: f64) {
    assert!((actual - expected).abs() <= tolerance, "{actual} instead of {expected}");
}

#[test]
fn the_defaults_match_the_brief() {
    let manifest = DESIGN.manifest().unwrap();
    let default = |knob| LAB.knobs.find(knob).unwrap().default;
    for (key, value) in [
        ("workers", WORKERS as f64),
        ("tenants", TENANTS as f64),
        ("service", SERVICE_TIME.as_ms()),
        ("timeout", TIMEOUT.as_secs()),
        ("typical", default("utilisation")),
        ("flood", default("flood")),
    ] {
        assert_eq!(
            manifest.given.iter().find(|given| given.key == key).unwrap().value,
            value,
            "{key}"
        );
    }
    assert_eq!(rules_with(""), Rules::BRIEF);
}

#[test]
fn a_healthy_worker_is_an_mm1_queue() {
    for layout in ["shared", "fixed", "shuffled", "cells"] {
        let totals = run(&format!("layout={layout} fault=none utilisation=50"));
        assert_near(mean_latency(&totals).as_ms(), 20.0, 1.5);
    }
}

#[test]
fn with_headroom_a_poison_tenant_takes_down_one_shard() {
    for (layout, shards) in [("shared", 1.0), ("fixed", 4.0), ("cells", 12.0), ("shuffled", 28.0)] {
        let totals = run(&format!("layout={layout} utilisation=40"));
        assert_near(totals.regular.success_rate().0, 100.0 - 100.0 / shards, 2.5);
        assert_eq!(totals.regular.timeout_rate().0, 0.0);
    }
}

#[test]
fn the_survivors_load_matches_the_formula() {
    for count in 1..=3 {
        let totals = run(&format!("count={count} utilisation=40"));
        assert_near(
            totals.survivor_utilisation().0,
            40.0 / max_utilisation(8, 2, 2 * count),
            3.0,
        );
    }
}

#[test]
fn a_rate_limit_caps_a_flood_but_not_poison() {
    assert_near(run("fault=flood admission=rate").new_goodput(), 20.0, 0.5);
    assert_eq!(run("admission=rate reassign=yes").crashed_workers(), 8.0);
}

#[test]
fn a_generous_rate_limit_contains_one_flood_but_not_three() {
    let [one, three] = [1, 3].map(|count| {
        run(&format!(
            "fault=flood count={count} admission=rate rate_limit=100 least_loaded=yes"
        ))
    });
    assert_near(one.missing_slo().0, 0.0, 1.0);
    assert_near(three.missing_slo().0, 100.0, 5.0);
}

#[test]
fn layouts_and_policies_see_the_same_requests() {
    let [a, b] = ["layout=shared", "admission=both"].map(run);
    assert_eq!(
        (arrived(&a.regular), arrived(&a.new)),
        (arrived(&b.regular), arrived(&b.new))
    );
}

#[test]
fn coverage_matches_the_kubernetes_table() {
    for (tenants, published) in [(1, 2.259_292e-10), (4, 4.886_697e-4), (16, 0.359_351_1)] {
        assert!((covered(64, 8, tenants) / published - 1.0).abs() < 1e-6);
    }
}

#[test]
fn pairs_of_eight_saturate_at_seven_ninths() {
    assert_eq!([combinations(8, 2), combinations(1, 2)], [28.0, 0.0]);
    assert!((max_utilisation(8, 2, 2) - 7.0 / 9.0).abs() < 1e-12);
}
