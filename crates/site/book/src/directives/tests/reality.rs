//! Tests the reality-check directives.

use super::*;
use crate::content::reality::Report;

const REPORT: &str = r#"{
    "check": "R1", "date": "2026-12-19T18:08:15Z", "machine": { "system": "linux", "cores": 2 },
    "versions": { "etcd": "3.4.23" }, "trial": "loss of the leader", "assumes": ["clocks <run>"], "silent": "Nothing about disks.",
    "setting": { "trials": 3 }, "samples": { "gaps": [300, 410, 500] },
    "answers": [
        { "question": "mean", "text": "time without a leader", "unit": "ms", "digits": 0, "judged": true, "machine": 403.3, "values": "gaps",
          "models": [{ "model": "ticks: etcd's own", "low": 380, "high": 450 }, { "model": "textbook: uniform", "low": 300, "high": 400 }] },
        { "question": "lost", "text": "writes lost", "unit": "writes", "digits": 0, "judged": false, "machine": 0, "values": "",
          "models": [{ "model": "log: none", "low": 0, "high": 0 }] }
    ]
}"#;

fn reality(text: &str) -> Result<String, String> {
    with_report(serde_json::from_str(REPORT).unwrap(), text)
}

fn with_report(report: Report, text: &str) -> Result<String, String> {
    let mut catalogue = catalogue();
    catalogue.reality = vec![report];
    book_of(
        &catalogue,
        &[("reality/r1.md", text), (README, "# R\n\n{{givens 02}}\n")],
    )
}

#[test]
fn content_after_a_guess_is_collapsed() {
    let out = reality("# T\n\nBefore.\n\n{{guess R1}}\n\n{{reality R1}}\n\nAfter.\n").unwrap();
    let place = |text: &str| out.find(text).unwrap_or_else(|| panic!("no {text} in\n{out}"));
    let order = [
        "Before.",
        "<table class=\"guess\">",
        "<details class=\"gate\">",
        "<table class=\"reality\">",
        "After.",
        "</details>",
    ];
    assert!(order.windows(2).all(|two| place(two[0]) < place(two[1])), "{out}");
    assert!(!out[..place("<details")].contains("403"), "{out}");
    // Search and print must not reveal the answer.
    assert!(out.starts_with("<div class=\"not-in-print\">"), "{out}");
}

#[test]
fn the_table_shows_which_interval_contains_the_measurement() {
    let out = reality("{{guess R1}}\n\n{{reality R1}}\n").unwrap();
    assert!(
        out.contains("R1, run on 19 December 2026: 3 trials (loss of the leader); etcd 3.4.23, 2 cores, linux"),
        "{out}"
    );
    assert!(
        out.contains("aria-label=\"matched\">✓</span> 380 to 450\u{202f}ms"),
        "{out}"
    );
    assert!(
        out.contains("aria-label=\"missed\">✗</span> 300 to 400\u{202f}ms"),
        "{out}"
    );
    assert!(out.contains("individual values: 300, 410, 500"), "{out}");
    assert!(
        out.contains("clocks &lt;run&gt;") && out.contains("exploratory: does not affect whether the check passes"),
        "{out}"
    );
}

#[test]
fn one_number_is_drawn_unless_it_touches_zero() {
    let out = reality("{{guess R1}}\n\n{{reality R1.mean The *mean*.}}\n").unwrap();
    assert!(
        out.contains("inside the interval predicted by “ticks” and outside the interval predicted by “textbook”"),
        "{out}"
    );
    assert!(out.contains("<figcaption>The <em>mean</em>."), "{out}");
    assert!(
        out.contains("<th scope=\"row\">textbook</th><td>300\u{202f}ms</td><td>400\u{202f}ms</td><td>above</td>"),
        "{out}"
    );
    let error = reality("{{guess R1}}\n\n{{reality R1.lost None.}}\n").unwrap_err();
    assert!(
        error.starts_with("src/reality/r1.md:3: r1-lost: an interval that includes zero cannot be drawn"),
        "{error}"
    );
}

#[test]
fn an_answer_without_a_guess_and_unknown_names_are_reported() {
    let e = |text: &str| reality(text).unwrap_err();
    assert!(e("# T\n\n{{reality R1}}\n").starts_with("src/reality/r1.md:3: measurements must come after"));
    assert!(e("{{guess R7}}\n").contains("has no report for “R7”; available: R1"));
    assert!(e("{{guess R1}}\n\n{{reality R1.men X.}}\n").contains("R1 has no question “men”; available: mean, lost"));
}

#[test]
fn a_summary_needs_no_guess_and_shows_misses() {
    let page = "# T\n\n{{reality R1 summary}}\n";
    assert!(reality(page).unwrap_err().contains("different models"));
    let mut report: Report = serde_json::from_str(REPORT).unwrap();
    report.answers.truncate(1);
    let out = with_report(report, page).unwrap();
    assert!(
        out.contains("Predicted (textbook)") && out.contains("✗</span> 300 to 400\u{202f}ms</td>"),
        "{out}"
    );
}

#[test]
fn a_guess_asks_for_the_named_quantities_and_marks_them_as_displayed() {
    let out = reality("{{guess R1 mean}}\n").unwrap();
    assert!(out.contains("\"value\":403.0") && !out.contains("writes lost"), "{out}");
    assert!(reality("{{guess R1 men}}\n").unwrap_err().contains("no question “men”"));
}
