//! Tests of `/` in watch mode, and that other typed lines record no hint.

use crate::fixture::{DESIGN, Fixture, fail, save};
use crate::pty::Terminal;
use crate::reading::record;
use serde_json::json;
use std::fs;

const ESCAPE: &str = "\x1b";
const BACKSPACE: &str = "\x7f";

/// Watches a failing step at 80×24. Its debrief has "throughput" three times, and once more in a hidden answer.
fn watching(fixture: &Fixture, terminal_type: &str) -> Terminal {
    let filler = || json!({"code": "filler\n".repeat(40)});
    let line = |text: &str| json!({"code": text});
    let fold = json!({"fold": {"name": "a", "label": "Answer", "blocks": [line("secret throughput")]}});
    let blocks = [
        fold,
        filler(),
        line("first throughput"),
        filler(),
        line("second Throughput, 3× café"),
        filler(),
        line("third throughput"),
    ];
    let page = json!({"requires": [], "blocks": blocks});
    fs::write(
        fixture.path(&format!("data/pages/{DESIGN}/debrief.json")),
        page.to_string(),
    )
    .unwrap();
    record(fixture, DESIGN, &[]);
    fail(fixture, "step4_operate", 0, "too slow");
    let mut t = Terminal::start(fixture, (80, 24), &["watch", "02/operate"], &[("TERM", terminal_type)]);
    let tests = crate::fixture::tests_of(fixture, "step4_operate").len();
    t.until(&["too slow", &format!("{} of {tests} tests pass", tests - 1)]);
    t
}

fn reading(fixture: &Fixture) -> Terminal {
    let mut t = watching(fixture, "xterm-256color");
    t.press_each(&[("d", "02 essay")]);
    t
}

/// Types a search one key at a time, without pressing Enter.
fn type_search(t: &mut Terminal, line: &str) {
    for (at, key) in line.char_indices() {
        t.press_each(&[(&key.to_string(), &format!("{}{key}_", &line[..at]))]);
    }
}

#[track_caller]
fn assert_no_hint(fixture: &Fixture) {
    assert!(!fixture.progress().contains("hints = 1"), "{}", fixture.progress());
}

#[test]
fn a_search_visits_each_match_and_runs_no_command() {
    let fixture = Fixture::new();
    let mut t = reading(&fixture);
    let progress = fixture.progress();
    t.press_each(&[("n", "To search, press /")]);
    type_search(&mut t, "/throughput");
    for (key, number, line) in [
        ("\r", 1, "first"),
        ("n", 2, "second"),
        ("n", 3, "third"),
        ("n", 1, "first"),
        ("N", 3, "third"),
        ("/\r", 1, "first"),
    ] {
        t.press(key);
        t.until(&["02 essay", &format!("Match {number} of 3"), line, "n/N next/previous"]);
    }
    assert_eq!((fixture.calls(), fixture.progress()), (1, progress));
}

#[test]
fn a_hidden_answer_is_searched_only_once_it_is_revealed() {
    let fixture = Fixture::new();
    let mut t = reading(&fixture);
    t.press_each(&[
        ("/secret\r", "No match for “secret”. Hidden answers aren't searched."),
        ("r", "secret throughput"),
        ("n", "Match 1 of 1"),
    ]);
}

#[test]
fn a_search_can_be_edited_pasted_and_cancelled() {
    let fixture = Fixture::new();
    let mut t = reading(&fixture);
    type_search(&mut t, "/qé");
    t.press_each(&[(BACKSPACE, "/q_"), (BACKSPACE, "/_")]);
    t.press(BACKSPACE);
    t.press_each(&[
        ("h", "/h_"),
        ("\x15", "/_"),
        ("\x1b[200~3×\nCAFÉ\x1b[201~", "/3× CAFÉ_"),
    ]);
    t.press_each(&[
        ("\r", "second Throughput"),
        ("/", "/_"),
        (&"x".repeat(101), "at most 100 characters"),
    ]);
    t.press_each(&[(ESCAPE, "q back"), ("n", "Match 1 of 1 for “3× CAFÉ”")]);
    assert_no_hint(&fixture);
}

#[test]
fn a_search_on_the_verdict_keeps_its_letters_through_a_check() {
    let fixture = Fixture::new();
    let mut t = watching(&fixture, "xterm-256color");
    type_search(&mut t, "/");
    fs::write(fixture.path("fake/paused"), "").unwrap();
    save(&fixture, "src/step5_attack.rs", "// another step");
    t.until(&["02/attack  compiling"]);
    t.press_each(&[("q", "/q_"), ("n", "/qn_"), ("h", "/qnh_"), ("\r", "No match")]);
    t.press("q");
    assert_eq!(t.wait_for_exit(), 0);
    assert_no_hint(&fixture);
}

#[test]
fn a_pagers_help_key_and_backward_search_record_no_hint() {
    let fixture = Fixture::new();
    let mut t = reading(&fixture);
    t.press_each(&[
        ("h", "scroll half a page"),
        ("q", "02 essay"),
        ("?", "scroll half a page"),
    ]);
    for key in ["t", "h", "r", "o", "p"] {
        t.press_each(&[(key, "Press Esc to go back")]);
        t.press("\r");
        t.wait_for("no notice", |t| !t.text().contains("Press Esc"));
    }
    t.press_each(&[(ESCAPE, "Answer (hidden)")]);
    assert_no_hint(&fixture);
}

#[test]
fn a_line_for_another_window_records_no_hint() {
    for (terminal_type, unknown) in [("xterm-256color", "does nothing here"), ("dumb", "unknown key")] {
        let fixture = Fixture::new();
        let mut t = watching(&fixture, terminal_type);
        t.press_each(&[("w", unknown), ("h", "looked like typing")]);
        assert_no_hint(&fixture);
        t.press_each(&[("h", "hint 1 of 3")]);
    }
}

#[test]
fn without_a_screen_the_line_is_ignored() {
    let fixture = Fixture::new();
    let mut t = watching(&fixture, "dumb");
    t.press_each(&[("/", "can't search here")]);
    for key in ["h", "q", "n", "\r"] {
        t.press(key);
        // Nothing is printed to wait for, and keys that arrive together are a paste.
        std::thread::sleep(std::time::Duration::from_millis(200));
    }
    t.press_each(&[("s", "There is no scorecard")]);
    assert_no_hint(&fixture);
    assert_eq!(fixture.calls(), 1);
}

#[test]
fn a_search_declines_a_commit_and_keeps_its_letters() {
    for (terminal_type, searching) in [("xterm-256color", "/_"), ("dumb", "Keys are ignored")] {
        let fixture = Fixture::new();
        let draft = fixture.answer("[10, 20]");
        let mut t = Terminal::start(&fixture, (80, 24), &["watch", "02/predict"], &[("TERM", terminal_type)]);
        t.until(&["6 of 6 questions answered"]);
        t.press_each(&[("c", "Type yes"), ("/", searching)]);
        t.until(&["Nothing was committed"]);
        assert_eq!(fixture.sheet(), draft);
    }
}

#[test]
fn without_a_screen_a_search_declines_the_last_hint() {
    let fixture = Fixture::new();
    let mut t = watching(&fixture, "dumb");
    t.press_each(&[("h", "hint 1 of 3"), ("h", "hint 2 of 3"), ("h", "[y/N]")]);
    t.press("/");
    t.until(&["The hint was not shown", "Keys are ignored"]);
}
