//! Tests of a step's two optional customers, which these tests add to design 02.

use crate::fixture::{Fixture, OPERATE, Stub, copy, save, tests_of};
use crate::prices::{below_headline, declare, priced};
use crate::scorecards::{STEP, report};
use judge::customers::{CONFLICT, QUESTION};
use judge::report::Direction;
use judge::score::Score;
use serde_json::Value;
use std::fs;
use workbook::workspace::source_root;

const TESTS: &str = "
/// Search: people give up.
#[test]
#[ignore]
fn customer_search() {}

/// Finance: hedges cost money.
#[test]
#[ignore]
fn customer_finance() {}
";
const VIEW: &str = "Our view: We would serve Search.";
const WIN: &str = "You now satisfy Finance: cost went from 9 to 2. Search pays for it: delay went from 3 to 20.";

fn add_tests(fixture: &Fixture, tests: &str) {
    let file = format!("tests/{STEP}.rs");
    save(fixture, &file, &(fixture.read(&file) + tests));
}

/// A passing answer that satisfies only Search.
fn with_customers() -> Fixture {
    let fixture = priced();
    declare(&fixture, "customers = { view = 'We would serve Search.' }");
    add_tests(&fixture, TESTS);
    serve(&fixture, 3.0, 9.0);
    fixture
}

fn on_customers(fixture: &Fixture, then: Vec<Stub>) {
    fixture.stub("program", &[Stub::IfArgument("--include-ignored".into(), then)]);
}

/// Makes the customers' tests measure these values, against limits of 7.
fn serve(fixture: &Fixture, delay: f64, cost: f64) {
    let verdict = |(test, objective, value): (&str, &str, f64)| {
        let (direction, text, met) = (Direction::AtMost, value.to_string(), value <= 7.0);
        let score = Score { test: test.into(), objective: objective.into(), direction, value, error: 0.0, text, met };
        Stub::Verdict(format!("{test}.json"), report(test, &[&score]).to_string())
    };
    let verdicts = [("customer_search", "delay", delay), ("customer_finance", "cost", cost)].map(verdict);
    on_customers(fixture, verdicts.into_iter().chain([Stub::Exit(101)]).collect());
}

#[track_caller]
fn shown(fixture: &Fixture, arguments: &[&str]) -> String {
    let result = fixture.learn(arguments);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    result.out
}

#[test]
fn a_pass_asks_for_the_missed_customer_and_a_win_shows_what_the_other_lost() {
    let fixture = with_customers();
    let out = shown(&fixture, &["check", "02/operate"]);
    assert_eq!(below_headline(&out)[0], "You get 50ms for 4%.");
    for part in [
        CONFLICT,
        "optional, and earn no points",
        "✓ Search: people",
        "✗ Finance: hedges",
        "Try for Finance",
    ] {
        assert!(out.contains(part), "{part}\n{out}");
    }
    assert!(!out.contains(QUESTION), "{out}");
    let points = shown(&fixture, &["report"]);

    // An edit that falls short is not the answer to compare with.
    serve(&fixture, 5.0, 8.0);
    assert!(shown(&fixture, &["customers"]).contains("Try for Finance"));
    serve(&fixture, 20.0, 2.0);
    for command in ["check", "customers"] {
        let out = shown(&fixture, &[command, "02/operate"]);
        for part in [WIN, QUESTION, "cargo learn customers 02/operate --view"] {
            assert!(out.contains(part), "{part}\n{out}");
        }
        assert!(!out.contains("Try for") && !out.contains(VIEW), "{out}");
    }
    serve(&fixture, 4.0, 10.0);
    let out = shown(&fixture, &["customers"]);
    assert!(
        out.contains("You now satisfy Search: delay went from 20 to 4."),
        "{out}"
    );
    serve(&fixture, 20.0, 2.0);
    assert_eq!(shown(&fixture, &["report"]), points);

    fixture.learn(&["reset", "02/operate"]);
    assert!(shown(&fixture, &["customers", "02"]).contains("Try for Search"));
}

/// Release 0.18.0's `learn` wrote these records, from the stubbed scores: a first pass, and then [`WIN`].
#[test]
fn the_records_of_release_0_18_0_keep_the_short_version_the_passing_answer_and_the_scores() {
    let fixture = with_customers();
    let records = source_root().join("crates/terminal/learn/tests/commands/before/learn-0.18.0");
    copy(&records, &fixture.path(".learn"));
    shown(&fixture, &["debrief", "02"]);
    shown(&fixture, &["restore", "02/operate"]);
    assert_eq!(fixture.read(OPERATE), "// \"written\" in 0.18.0\nfn answer() {}\n");
    for (delay, cost, outcome) in [(4.0, 10.0, "Search: delay went from 20 to 4."), (20.0, 2.0, WIN)] {
        serve(&fixture, delay, cost);
        let out = shown(&fixture, &["customers"]);
        assert!(out.contains(outcome), "{out}");
    }
}

#[test]
fn a_note_on_the_pass_does_not_come_between_the_price_and_the_customers() {
    let fixture = with_customers();
    let mut noted = report("noted", &[]);
    noted["observed"] = "The search covers one row.".into();
    fs::write(fixture.path("fake/verdicts/noted.json"), noted.to_string()).unwrap();
    let output = fixture.path("fake/output");
    fs::write(&output, fs::read_to_string(&output).unwrap() + "test noted ... ok\n").unwrap();
    let out = shown(&fixture, &["check", "02/operate"]);
    assert!(out.find("Try for").unwrap() < out.find("one row").unwrap(), "{out}");
}

#[test]
fn our_view_needs_no_pass_and_no_build() {
    let fixture = with_customers();
    let out = shown(&fixture, &["customers", "02/operate", "--view"]);
    assert!(out.find(QUESTION).unwrap() < out.find(VIEW).unwrap(), "{out}");
    assert_eq!((fixture.calls(), fixture.progress()), (0, String::new()));
}

#[test]
fn a_step_without_customers_is_pointed_to_one_that_has_them() {
    let fixture = with_customers();
    for arguments in [&["customers"][..], &["customers", "02/choose", "--view"]] {
        let result = fixture.learn(arguments);
        assert!(
            result.code == 2 && result.err.contains(": 02/operate"),
            "{}",
            result.err
        );
    }
}

#[test]
fn customers_run_only_after_a_pass_that_a_person_reads() {
    let fixture = with_customers();
    let ran = fixture.path("fake/customers-ran");
    on_customers(&fixture, vec![Stub::Write(ran.clone(), "yes".into()), Stub::Exit(101)]);
    save(&fixture, OPERATE, "// solved");
    save(&fixture, "Cargo.toml", "");
    fixture.build_every_exercise();
    for flags in [&["--all"][..], &["--format", "json"], &["--format", "junit"]] {
        shown(&fixture, &[&["check", "02/operate"], flags].concat());
        assert!(!ran.exists(), "{flags:?}");
    }
    // They gave no result here, which doesn't affect the verdict.
    assert!(shown(&fixture, &["check", "02/operate"]).contains("customers' tests gave no result"));
    fs::remove_file(&ran).unwrap();
    crate::fixture::fail(&fixture, STEP, 0, "too slow");
    assert_eq!((fixture.learn(&["customers", "02"]).code, ran.exists()), (1, false));
}

#[test]
fn a_customer_without_its_ignore_counts_only_where_none_is_declared() {
    let fixture = priced();
    let own = tests_of(&fixture, STEP).len();
    add_tests(&fixture, &TESTS.replace("#[ignore]\n", ""));
    save(&fixture, OPERATE, "// solved");
    save(&fixture, "Cargo.toml", "");
    fixture.build_every_exercise();
    let tests = tests_of(&fixture, STEP);
    let output = crate::fixture::results(&tests, &[&"customer_finance".into()]);
    fixture.stub_tests(&output, 101, &[]);
    let out = fixture.learn(&["check", "02/operate"]).out;
    assert!(
        out.contains("✗ 02/operate") && out.contains("customer_finance"),
        "{out}"
    );

    declare(&fixture, "customers = { view = 'Either.' }");
    shown(&fixture, &["check", "02/operate"]);
    shown(&fixture, &["check", "02/operate", "--all"]);
    let replay = fixture
        .learn(&["replay", "02/operate", "--anyway", "--test", "zzz"])
        .err;
    assert!(
        replay.contains("its tests are") && !replay.contains("customer_"),
        "{replay}"
    );

    crate::fixture::fail(&fixture, STEP, 0, "too slow");
    let json = fixture.learn(&["check", "02/operate", "--format", "json"]).out;
    assert_eq!(serde_json::from_str::<Value>(&json).unwrap()["steps"][0]["tests"], own);
}

#[cfg(unix)]
#[test]
fn the_screen_shows_the_price_while_the_customers_run_and_n_does_not_wait() {
    let fixture = with_customers();
    on_customers(&fixture, vec![Stub::Hang]);
    let mut t = crate::screen::watch(&fixture, &["watch", "02/operate"]);
    t.until(&["✓ 02/operate", "You get 50ms", "running the customers' tests"]);
    t.press_each(&[("n", "○ 02/attack")]);
}

#[cfg(unix)]
#[test]
fn watch_mode_follows_a_change_of_sides() {
    for (terminal_type, rows, way) in [("xterm-256color", 35, "press r"), ("dumb", 200, "02/operate --view")] {
        let fixture = with_customers();
        let arguments = ["watch", "02/operate"];
        let mut t = crate::pty::Terminal::start(&fixture, (100, rows), &arguments, &[("TERM", terminal_type)]);
        t.until(&["✗ Finance", "Try for Finance"]);
        if terminal_type == "dumb" {
            t.until(&["next: "]);
        }
        serve(&fixture, 20.0, 2.0);
        save(&fixture, OPERATE, "// cheaper");
        t.until(&[WIN, QUESTION, way]);
        if terminal_type != "dumb" {
            t.press_each(&[("r", VIEW), ("\x1b", WIN)]);
        }
    }
}
