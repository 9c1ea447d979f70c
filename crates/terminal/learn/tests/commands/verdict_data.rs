//! Tests that the terminal, JSON, JUnit and the replay page render a verdict's data.

use crate::fixture::{DESIGN, Fixture, results, tests_of};
use judge::replay::Lab;
use judge::trial::{Evidence, Objective, One, Pooled, Trial};
use judge::verdict::TestId;
use judge::worksheet::Axis;
use judge::{at_least, at_most};
use serde_json::{Value, json};
use std::fs;

const STEP: &str = "step4_operate";

struct Latency(f64);

impl Evidence for Latency {
    const FOLDER: &'static str = DESIGN;
    const POOL: u64 = 2;
    fn words(&self) -> &str {
        "in a <storm>"
    }
    fn scenario_key(&self) -> Option<&str> {
        Some("storm")
    }
    fn lab(&self) -> Lab {
        Lab { knobs: Some("storm_factor=5".into()), ..Lab::default() }
    }
    fn did(&self) -> String {
        "every leaf was slow".into()
    }
}

static LATENCY: Objective = Objective {
    key: "latency",
    axis: Axis::Performance,
    name: "latency",
    success_share: false,
    ask: "why?",
};

/// A fixture whose first test measures 90 ms and 110 ms, which meets one limit and misses the other.
fn fixture() -> (Fixture, String) {
    let fixture = Fixture::new();
    let tests = tests_of(&fixture, STEP);
    let test = &tests[0];
    let run = |seed, alone, others| One { seed, alone: Latency(alone), others: Latency(others) };
    let pooled = Pooled { together: Latency(100.0), runs: vec![run(1, 90.0, 110.0), run(2, 110.0, 90.0)] };
    let mut trial = Trial::of(TestId { step: STEP.into(), test: test.clone() }, &[], Ok(pooled));
    for bound in [at_least(10.0), at_most(50.0)] {
        trial = trial
            .look(&LATENCY, bound, |e| e.0, |x| x, |x| format!("{x} ms"), "latency")
            .in_unit("ms");
    }
    let report = serde_json::to_string(&trial.report()).unwrap();
    fixture.stub_tests(
        &results(&tests, &[test]),
        101,
        &[(&format!("{STEP}.{test}.json"), report)],
    );
    (fixture, test.clone())
}

#[test]
fn the_terminal_names_the_scenario_and_lists_the_objectives() {
    let (fixture, test) = fixture();
    let out = fixture.learn(&["check", "02/operate"]).out;
    assert!(
        out.contains(&format!("✗ 02/operate  {test} fails in a <storm>")),
        "{out}"
    );
    let list = "\n\n\
        \x20 objectives              ✓ latency: 100 ms ± 10 ms (required: at least 10 ms)\n\
        \x20                         ✗ latency: 100 ms ± 10 ms (required: at most 50 ms)\n\
        \x20                         pooled over 2 runs; ± is one standard error\n";
    assert!(out.contains(list), "{out}");
}

#[test]
fn json_has_the_data_beside_the_sentences() {
    let (fixture, _) = fixture();
    let out = fixture.learn(&["check", "02/operate", "--format", "json"]).out;
    let document: Value = serde_json::from_str(&out).unwrap();
    let verdict = &document["steps"][0]["verdict"];
    for (pointer, expected) in [
        ("/observed", json!("100 ms latency in a <storm> (limit 50 ms)")),
        ("/scenario/key", json!("storm")),
        ("/scenario/lab/knobs", json!("storm_factor=5")),
        ("/runs", json!(2)),
        ("/objectives/0/met", json!(true)),
        ("/objectives/1/direction", json!("at_most")),
        ("/objectives/1/value", json!(100.0)),
        ("/objectives/1/uncertainty/standard_error", json!(10.0)),
        ("/evidence/failing_seeds", json!([1, 2])),
    ] {
        assert_eq!(verdict.pointer(pointer), Some(&expected), "{pointer}");
    }
}

#[test]
fn junit_has_the_data_as_properties() {
    let (fixture, _) = fixture();
    let out = fixture.learn(&["check", "02/operate", "--format", "junit"]).out;
    for (name, value) in [
        ("scenario.description", "in a &lt;storm&gt;"),
        ("objectives.1.limit", "50.0"),
        ("objectives.1.met", "false"),
        ("evidence.seeds", "1 2"),
    ] {
        let property = format!("<property name=\"{name}\" value=\"{value}\"/>");
        assert!(out.contains(&property), "{property}\n{out}");
    }
    assert!(!out.contains("name=\"belief\""), "{out}");
}

#[test]
fn the_replay_page_tabulates_the_objectives() {
    let (fixture, test) = fixture();
    fs::create_dir_all(fixture.path("fake/runs")).unwrap();
    let run = json!({ "seed": 1, "pool": [1, 2], "lab": Lab::default(), "shown": null, "fault": null });
    fs::write(fixture.path(&format!("fake/runs/{STEP}.{test}.json")), run.to_string()).unwrap();
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    let page = fs::read_to_string(fixture.path(&format!(".learn/replays/02-operate-{test}-1.html")))
        .unwrap_or_else(|e| panic!("{e}\n{}{}", result.out, result.err))
        .replace('\u{a0}', " ");
    for part in [
        "<h1>In a &lt;storm&gt;</h1>",
        "<caption>Objectives, pooled over 2 runs; ± is one standard error</caption>",
        "<td>100 ms ± 10 ms</td><td>at most 50 ms</td><td>✗ not met</td>",
    ] {
        assert!(page.contains(part), "{part}");
    }
}
