//! Boundary tests: what just passes, what just fails, and the resulting messages.

use judge::formula::Formula;
use judge::verdict::{Kind, TestId, Verdict};
use judge::worksheet::{Axis, Interval, Mechanism, Outcome, Question, Scale, Sheet, Side};
use judge::{calibration, guard, predict};
use std::hint::black_box;
use std::time::Duration;

fn place(test: &str) -> TestId {
    TestId { step: "step4_operate".into(), test: test.into() }
}

#[test]
fn intervals_are_inclusive() {
    let answer = Interval { low: 2.0, high: 4.0 };
    assert_eq!([2.0, 4.0].map(|truth| answer.side(truth)), [Side::Inside; 2]);
    assert_eq!([1.9, 4.1].map(|truth| answer.side(truth)), [Side::Below, Side::Above]);
    assert_eq!(Interval { low: 3.0, high: 3.0 }.check(Scale::Ratio), Ok(()));
    assert_eq!(Interval { low: 60.0, high: 100.0 }.check(Scale::Share), Ok(()));
}

#[test]
#[should_panic(expected = "your result, 2 s, is too small")]
fn a_wrong_formula_fails_its_test() {
    Formula::new("99-x", " s", "?")
        .expect("one case", || 2.0, 3.0, 0.1, &[])
        .assert_passes();
}

#[test]
fn guard_allows_slow_and_deeply_recursive_answers() {
    let slow = || {
        std::thread::sleep(Duration::from_millis(450));
        1
    };
    assert_eq!(guard::run(slow), Ok(1));
    fn deep(left: u64) -> u64 {
        let frame = black_box([left; 128]);
        if left == 0 { 0 } else { deep(left - 1) + frame[1].min(1) }
    }
    assert_eq!(guard::run(|| deep(3_000)), Ok(3_000), "three million bytes of stack");
}

#[test]
fn verdict_wraps_at_the_line_width() {
    let shown = |observed: String| {
        let verdict = Verdict { observed, ..Verdict::fail("99-x", &place("t"), Kind::Trade) };
        verdict.to_string()
    };
    // 23 columns for labels and 77 for text.
    let (fits, too_long) = (
        "x".repeat(38) + " " + &"y".repeat(38),
        "x".repeat(38) + " " + &"y".repeat(39),
    );
    assert!(shown(fits.clone()).contains(&fits));
    assert!(!shown(too_long.clone()).contains(&too_long));
    // An overlong word stays beside its label, and deeply indented text keeps half the width.
    let word = "z".repeat(90);
    assert!(shown(word.clone()).contains(&format!("observed               {word}")));
    let far = " ".repeat(60) + "half of the columns are left for this";
    assert!(shown(far).contains("half of the columns are left for this"));
}

#[test]
fn a_calibrated_person_misses_some() {
    assert_eq!((calibration::expected(6), calibration::expected(0)), (4..=6, 0..=0));
}

fn question(id: &str) -> Question {
    let mechanism = |key: &str| Mechanism { key: key.into(), text: key.into(), right: key == "b" };
    Question {
        id: id.into(),
        axis: Axis::Failure,
        text: "?".into(),
        unit: "ms".into(),
        scale: Scale::Ratio,
        fact: id.into(),
        mechanisms: ["a", "b", "c", "d"].map(mechanism).into(),
    }
}

#[test]
fn a_question_has_four_mechanisms_and_one_is_right() {
    assert_eq!(question("q").check(), Ok(()));
    let few = Question { mechanisms: question("q").mechanisms[..3].into(), ..question("q") };
    assert!(
        few.check()
            .unwrap_err()
            .contains("3 mechanisms; it needs at least four")
    );
    let mut both = question("q");
    both.mechanisms[0].right = true;
    assert!(both.check().unwrap_err().contains("2 mechanisms are marked right"));
    let axes = [Axis::Cost, Axis::Performance, Axis::Failure].map(Axis::words);
    assert_eq!(axes, ["Cost", "Performance", "Behaviour under failure"]);
}

const HEAD: &str = "design = \"99-x\"\nschema = 1\n";

fn read(body: &str) -> Result<Sheet, String> {
    Sheet::parse(&format!("{HEAD}{body}"), "99-x", &["p", "q", "r"].map(question))
}

/// `tests/unit/intervals.test.mjs` runs the same table against the Predict page.
#[test]
fn worksheet_cases_shared_with_the_browser() {
    let cases: Vec<serde_json::Value> = serde_json::from_str(include_str!("../worksheet-cases.json")).unwrap();
    for case in cases {
        let scale = serde_json::from_value(case["scale"].clone()).unwrap();
        let questions = [Question { scale, ..question("q") }];
        let (first, mechanism) = (&case["first"], &case["mechanism"]);
        let answer = case.get("later").unwrap_or(first);
        let text = format!("{HEAD}[answers.q]\nanswer = {answer}\nfirst = {first}\nmechanism = {mechanism}\n");
        let sheet = Sheet::parse(&text, "99-x", &questions).unwrap();
        let outcome = Outcome::of(&sheet, &questions, &[case["value"].as_f64().unwrap()]);
        let side = format!("{:?}", outcome.sides[0].1).to_lowercase();
        let passes = sheet.refusals(&questions).is_empty() && outcome.passes();
        assert_eq!(case["side"], side, "{case}");
        assert_eq!(case["passes"], passes, "{case}");
        if let Some(digits) = case["digits"].as_u64() {
            let shown = sheet.answers[0]
                .first
                .unwrap()
                .shown(case["value"].as_f64().unwrap(), digits as usize);
            assert_eq!(case["shown"].as_f64(), Some(shown), "{case}");
        }
    }
}

#[test]
fn counts_answered_questions() {
    let sheet = read("[answers.p]\nanswer = [0x10, 2.5e1]\n[answers.r]\nfirst = [1, 2]\n").unwrap();
    assert_eq!(sheet.answered(), 2);
    assert_eq!(sheet.answers[0].answer, Some(Interval { low: 16.0, high: 25.0 }));
    let sheet = read("[answers.p]\nanswer = [1, 20000000000000000000]\n").unwrap();
    assert_eq!(sheet.answers[0].answer, Some(Interval { low: 1.0, high: 2e19 }));
    let sheet = read("[verdict]\nstrongest = \"cheap\"\nreverses_when = \"it grows\"\n").unwrap();
    assert_eq!(
        (sheet.verdict.strongest.as_str(), sheet.verdict.reverses_when.as_str()),
        ("cheap", "it grows")
    );
}

/// The error for an invalid worksheet.
fn refused(text: &str) -> String {
    Sheet::parse(text, "99-x", &[question("p")]).unwrap_err()
}

#[test]
fn missing_header_lines_are_named() {
    assert_eq!(
        refused("design = \"99-x\"\n"),
        "missing line `schema = 1`; add it above the first question"
    );
    assert_eq!(
        refused("schema = 1\n"),
        "missing line `design = \"99-x\"`; add it above the first question"
    );
    // The invalid line might be the missing one, so only the syntax error is reported.
    let slip = refused("design = \"99-x\"\nschema = one\n");
    assert_eq!(
        slip,
        "line 2: `schema = one`: the schema version must be a plain number: `schema = 1`"
    );
    let slip = refused("design = 99-x\nschema = 1\n");
    assert!(
        slip.starts_with("line 1: `design = 99-x`: put the text in quotation marks"),
        "{slip}"
    );
}

#[test]
fn diagnostics_use_worksheet_terms() {
    let said = |body: &str| refused(&format!("{HEAD}{body}"));
    for (line, says) in [
        ("reason = \"C:\\new\\users\"", "a backslash in a string must be doubled"),
        ("answer = [1, 2 3]", "`2 3` is not a number: write a plain number"),
        ("answer = [1 2] # a, b", "a comma is missing between the two numbers"),
        ("= 3", "this line is not `key = value`"),
        ("two words = 3", "this line is not `key = value`"),
    ] {
        let why = said(&format!("[answers.p]\n{line}\n"));
        assert!(why.starts_with("line 4: ") && why.contains(says), "{line}: {why}");
    }
    assert!(said("[verdict]\nswap = 3\n").starts_with("line 4: [verdict] swap is not a string"));
    assert!(said("[answers.p]\nreason = 3\n").starts_with("line 4: [answers.p] reason is not a string"));
    // A multi-line list is one statement, regardless of other errors.
    let one = said("[answers.p]\nanswer = [\n  1,\n  2,\n]\nreason = \"open\n");
    assert!(one.starts_with("line 8: ") && one.lines().count() == 1, "{one}");
    // An error in a header does not hide one on the next line.
    let both = said("[answers.p\nanswer = [1 2]\n");
    assert_eq!(both.lines().count(), 2, "{both}");
}

#[test]
fn counts_explained_misses() {
    let judged = |name: &str, mechanisms: [&str; 3]| -> Verdict {
        let rows = ["p", "q", "r"].iter().zip(mechanisms);
        let rows = rows.map(|(id, m)| format!("[answers.{id}]\nfirst = [1, 9]\nmechanism = \"{m}\"\n"));
        let file = std::env::temp_dir().join(format!("judge-edges-{}-{name}.toml", std::process::id()));
        std::fs::write(&file, format!("{HEAD}{}", rows.collect::<String>())).unwrap();
        let verdict = predict::worksheet("99-x", &place("t"), &file, &["p", "q", "r"].map(question), || {
            vec![20.0, 5.0, 20.0]
        });
        std::fs::remove_file(&file).unwrap();
        verdict
    };
    for (name, mechanisms, assumes, instead) in [
        (
            "none",
            ["", "", ""],
            "0 of 2 misses",
            "Under [answers.p], set `mechanism`",
        ),
        (
            "one",
            ["b", "", ""],
            "1 of 2 misses",
            "Under [answers.r], set `mechanism`",
        ),
        ("astray", ["b", "", "c"], "1 of 2 misses", "`c` is not the explanation"),
        ("both", ["a", "", "c"], "0 of 2 misses", "`a` is not the explanation"),
        ("mixed", ["a", "", ""], "0 of 2 misses", "`a` is not the explanation"),
    ] {
        let verdict = judged(name, mechanisms);
        assert_eq!((verdict.kind, verdict.assumes.as_str()), (Kind::Unexplained, assumes));
        assert!(verdict.instead.contains(instead), "{}", verdict.instead);
        assert!(
            verdict
                .observed
                .starts_with("1 of 3 intervals contained the simulated value\n"),
            "{}",
            verdict.observed
        );
        assert!(verdict.to_string().contains("explained so far"));
    }
    let right = judged("right", ["b", "", "b"]);
    assert!(
        right.passed && right.observed == "1 of 3 intervals contained the simulated value",
        "{right}"
    );
}

#[test]
fn zero_does_not_beat_zero() {
    let served = judge::verdict::Measured {
        value: 0.0,
        limit: 1.0,
        at_most: false,
        success_share: false,
        objective: String::new(),
    };
    assert!(!served.beats(0.0));
}
