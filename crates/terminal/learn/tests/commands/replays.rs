//! Tests of `replay`.

use crate::fixture::{DESIGN, Fixture, execute, results, tests_of, verdict};
use std::fs;

const STEP: &str = "step4_operate";
/// The index of the test that is replayed after a pass.
const FEATURED: usize = 2;

fn table(caption: &str) -> serde_json::Value {
    serde_json::json!({ "caption": caption, "head": ["", "wait for all", "your policy"], "rows": [["users' <p99>", "1 ms", "2 ms"]] })
}

/// A replay file as the judge would write it.
fn run(knobs: Option<&str>) -> serde_json::Value {
    let figure = |events: bool| {
        serde_json::json!({
            "caption": "What was said.", "wide": "<svg id=\"w\"><title>wide</title></svg>", "narrow": "<svg id=\"n\"></svg>",
            "table": { "caption": "What was said.", "head": figures::SpaceTime::HEAD, "rows": [["1.5", "East", "stops & rests"]] },
            "events": events,
        })
    };
    serde_json::json!({
        "seed": 5, "pool": [1, 2, 3], "fault": null,
        "lab": { "knobs": knobs, "otherwise": "It runs a built-in rule." },
        "shown": {
            "sides": ["wait for all", "your policy"], "summary": "Your policy was slower.",
            "figures": [figure(true)], "facts": table("The facts of both runs"), "table": table("What was counted"),
            "least": {
                "wrong": "2.0 promotions a run", "before": ["a cut of 9 s", "a cut of 3 s"], "after": ["a cut of 7 s"],
                "runs": 21, "figure": figure(false),
            },
        },
    })
}

/// A fixture in which the `failed` tests fail and the `drawn` tests write a replay.
fn fixture(failed: &[usize], drawn: &[usize], run: &serde_json::Value) -> (Fixture, Vec<String>) {
    let fixture = Fixture::new();
    let tests = tests_of(&fixture, STEP);
    let unkept: Vec<&String> = failed.iter().map(|i| &tests[*i]).collect();
    let mut verdicts: Vec<(String, String)> = Vec::new();
    for test in &tests {
        let (name, text) = verdict(STEP, test, "extra 38 %");
        let passed = !unkept.contains(&test);
        let text = text.replace("\"passed\":false", &format!("\"passed\":{passed}"));
        verdicts.push((
            name,
            text.replace(
                "belief\",\"belief",
                if passed { "pass\",\"belief" } else { "belief\",\"belief" },
            ),
        ));
    }
    let verdicts: Vec<(&str, String)> = verdicts.iter().map(|(n, t)| (n.as_str(), t.clone())).collect();
    fixture.stub_tests(
        &results(&tests, &unkept),
        if failed.is_empty() { 0 } else { 101 },
        &verdicts,
    );
    fs::create_dir_all(fixture.path("fake/runs")).unwrap();
    for i in drawn {
        fs::write(
            fixture.path(&format!("fake/runs/{STEP}.{}.json", tests[*i])),
            run.to_string(),
        )
        .unwrap();
    }
    (fixture, tests)
}

fn page(fixture: &Fixture, test: &str, seed: u64) -> String {
    let path = fixture.path(&format!(".learn/replays/02-operate-{test}-{seed}.html"));
    fs::read_to_string(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()))
}

#[test]
fn replays_the_first_failing_test() {
    let (fixture, tests) = fixture(&[1, 2], &[0, 1, 2], &run(Some("storm_factor=5")));
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    let name = format!(".learn/replays/02-operate-{}-5.html", tests[1]);
    let address = format!("designs/{DESIGN}/evaluate.html#lab=02&seed=5&storm_factor=5");
    for says in [
        &name,
        &address,
        "cargo learn lab 02 storm_factor=5 --seed 5",
        "It runs a built-in rule.",
        "was slower",
    ] {
        assert!(result.out.contains(says), "{says}: {}", result.out);
    }
    let page = page(&fixture, &tests[1], 5);
    for holds in [
        "extra 38 %",
        "your policy acts as if",
        "slowness is one leaf&#39;s own",
        "every leaf was slow",
        "what then?",
        "“wait for all” and “your policy”",
        "<title>wide</title>",
        "<svg id=\"n\">",
        "<b>1.5 s</b> East: stops &amp; rests",
        "is enough to reproduce the failure: 2.0 promotions a run",
        "<li>a cut of 7 s</li>",
        "<table class=\"told\">",
        "users&#39; &lt;p99&gt;</th>",
        "light-dark(",
        "seeds 1 to 3; this run is not one of them",
        "cargo learn lab 02 storm_factor=5 --seed 5",
        &format!("cargo learn replay 02/operate --test {} --seed 5", tests[1]),
    ] {
        assert!(page.contains(holds), "{holds}");
    }
    let outside = page.replace("http://127.0.0.1:3000/", "");
    for asks in ["http://", "https://", "url(", "<script", "src="] {
        assert!(!outside.contains(asks), "the page asks for something: {asks}");
    }
    assert_eq!(
        fs::read_to_string(fixture.path("fake/replayed")).unwrap(),
        format!("seed : {} --exact --color never\n", tests[1])
    );
    assert_eq!(fixture.progress(), "", "to look is no try");
}

#[test]
fn after_a_pass_replays_a_test_that_the_naive_answer_fails() {
    let (fixture, _) = fixture(&[], &[0, 1, 2], &run(None));
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    let expected = "02-operate-keeps_extra_work_within_the_limit_in_a_storm-5.html";
    assert!(result.out.contains(expected), "{}", result.out);
}

#[test]
fn a_single_run_is_shown_alone_with_its_animation_last() {
    let mut run = run(None);
    let shown = &mut run["shown"];
    let table = serde_json::json!({ "caption": "Totals", "head": ["", "your policy"], "rows": [["p99", "2 ms"]] });
    shown["only"] = 1.into();
    shown["table"] = table.clone();
    shown["facts"] = table;
    shown["watched"] = serde_json::json!([{
        "from": 0, "until": 1, "over": true, "places": [], "full": [], "changes": [], "ways": [], "each": 1,
    }]);
    let (fixture, tests) = fixture(&[0], &[0], &run);
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    let page = page(&fixture, &tests[0], 5);
    assert!(!page.contains("wait for all") && !page.contains("Two runs"));
    let positions =
        ["<title>wide</title>", "<h2>Results</h2>", "id=\"watch\""].map(|part| page.find(part).expect(part));
    assert!(positions.is_sorted(), "{positions:?}");
}

#[test]
fn test_and_seed_can_be_named() {
    let (fixture, tests) = fixture(&[], &[0, 1, 2], &run(None));
    let result = fixture.learn(&["replay", "02/4", "--anyway", "--test", &tests[2], "--seed", "5"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    assert!(
        result.out.contains("The lab cannot run this scenario"),
        "{}",
        result.out
    );
    assert!(page(&fixture, &tests[2], 5).contains("✓ Passes"));
    assert_eq!(
        fs::read_to_string(fixture.path("fake/replayed")).unwrap(),
        format!("seed 5: {} --exact --color never\n", tests[2])
    );
    let result = fixture.learn(&["replay", "02/operate", "--anyway", "--test", "nope"]);
    assert_eq!(result.code, 2);
    assert!(tests.iter().all(|t| result.err.contains(t.as_str())), "{}", result.err);
}

#[test]
fn a_failure_without_a_run_gets_no_replay_of_another_test() {
    let claim = tests_of(&Fixture::new(), STEP).len() - 1;
    let (fixture, tests) = fixture(&[claim], &[0], &run(None));
    let result = fixture.learn(&["replay", "02/operate", "--anyway", "--test", &tests[claim]]);
    assert_eq!(result.code, 2, "{}", result.out);
    assert!(
        result.err.contains("no single run to replay") && result.err.contains(&tests[0]),
        "{}",
        result.err
    );
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 2, "{}", result.out);
    assert!(result.err.contains("no single run to replay"), "{}", result.err);
}

#[test]
fn a_test_can_be_chosen_by_name() {
    let (fixture, tests) = fixture(&[], &[0], &run(None));
    let result = fixture.learn(&["replay", "02/operate", "--anyway", "--test", &tests[0]]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    assert!(page(&fixture, &tests[0], 5).contains("✓ Passes"));
}

#[test]
fn steps_without_a_run_say_so_and_what_to_do() {
    let fixture = Fixture::new();
    for (step, says) in [
        ("predict", "cargo learn lab 02"),
        ("calculate", "cargo learn check 02/calculate"),
    ] {
        let result = fixture.learn(&["replay", &format!("02/{step}"), "--anyway"]);
        assert_eq!((result.code, result.err.lines().count()), (2, 1), "{}", result.err);
        assert!(result.err.contains(says), "{}", result.err);
    }
    assert_eq!(fixture.calls(), 0);
}

#[test]
fn code_that_gives_no_run_still_gets_a_page_with_its_verdict() {
    let tests = tests_of(&Fixture::new(), STEP);
    let (_, text) = verdict(STEP, &tests[FEATURED], "your code panicked: no");
    let fault: serde_json::Value =
        serde_json::from_str(&text.replace("\"belief\",\"belief\"", "\"crash\",\"belief\"")).unwrap();
    let mut none = run(None);
    (none["shown"], none["fault"]) = (serde_json::Value::Null, fault);
    // The answer passes on the usual seeds but panics on the requested one.
    let (fixture, tests) = fixture(&[], &[FEATURED], &none);
    let result = fixture.learn(&["replay", "02/operate", "--anyway", "--seed", "5"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    assert!(
        result.out.contains("✗") && result.out.contains("your code panicked: no"),
        "{}",
        result.out
    );
    let page = page(&fixture, &tests[FEATURED], 5);
    assert!(page.contains("your code panicked: no") && page.contains("There is no run to show"));

    // A crashed process writes neither a replay nor a verdict.
    fixture.stub_tests("", 134, &[]);
    fs::remove_dir_all(fixture.path("fake/runs")).unwrap();
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    assert!(result.out.contains("There is no run to show"), "{}", result.out);
}

#[test]
fn unwritten_or_uncompilable_steps_have_no_replay() {
    let (fixture, tests) = fixture(&[0], &[], &run(None));
    let (name, text) = verdict(STEP, &tests[0], "not yet implemented: the policy");
    let text = text
        .replace("\"belief\",\"belief\"", "\"todo\",\"belief\"")
        .replace("\"kind\":\"belief\"", "\"kind\":\"todo\"");
    fixture.stub_tests(&results(&tests, &[&tests[0]]), 101, &[(&name, text)]);
    fs::create_dir_all(fixture.path("fake/runs")).unwrap();
    let mut none = run(None);
    none["shown"] = serde_json::Value::Null;
    fs::write(
        fixture.path(&format!("fake/runs/{STEP}.{}.json", tests[0])),
        none.to_string(),
    )
    .unwrap();
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 1, "{}{}", result.out, result.err);
    assert!(result.out.contains("not written yet"), "{}", result.out);
    fs::write(fixture.path("fake/compile-error"), "").unwrap();
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 1);
    assert!(
        result.out.contains("does not compile: see the compiler errors above"),
        "{}",
        result.out
    );
    assert!(!fixture.path(".learn/replays").exists());
}

#[test]
fn falls_back_to_the_temporary_folder() {
    let (fixture, _) = fixture(&[], &[FEATURED], &run(None));
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    fs::write(fixture.path(".learn/replays"), "").unwrap();
    let done = execute(
        fixture
            .command(fixture.folder.path(), &["replay", "02/operate", "--anyway"])
            .env(cli_support::files::TEMPORARY_VARIABLE, fixture.path("fake")),
    );
    assert_eq!(done.code, 0, "{}{}", done.out, done.err);
    assert!(done.out.contains("a temporary folder instead"), "{}", done.out);
    let line = done.out.lines().find_map(|l| l.strip_prefix("  page   ")).unwrap();
    assert!(fs::read_to_string(fixture.path(line)).unwrap().contains("</html>"));
}

#[test]
fn a_file_that_is_not_ours_is_left_alone() {
    let (fixture, tests) = fixture(&[], &[FEATURED], &run(None));
    let path = fixture.path(&format!(".learn/replays/02-operate-{}-5.html", tests[FEATURED]));
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, "mine").unwrap();
    let result = fixture.learn(&["replay", "02/operate", "--anyway"]);
    assert_eq!(result.code, 2, "{}", result.out);
    assert!(result.err.contains("move it elsewhere"), "{}", result.err);
    assert_eq!(fs::read_to_string(&path).unwrap(), "mine");
    fs::remove_file(&path).unwrap();
    for _ in 0..2 {
        assert_eq!(
            fixture.learn(&["replay", "02/operate", "--anyway"]).code,
            0,
            "our own page is regenerated"
        );
    }
}
