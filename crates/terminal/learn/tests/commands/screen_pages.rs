//! Tests of reading the debrief and the discussion on watch mode's screen.

use crate::fixture::{DESIGN, Fixture, OPERATE, PASS, fail, save};
use crate::pty::Terminal;
use crate::reading::record;
use crate::screen::watch;
use std::fs;

const ESCAPE: &str = "\x1b";

#[test]
fn the_discussion_unlocks_with_its_steps_and_reveals_only_an_answer_in_view() {
    let fixture = Fixture::new();
    let solved = ["predict", "calculate", "choose", "attack"].map(|step| format!("{DESIGN}/{step}"));
    record(&fixture, DESIGN, &solved.each_ref().map(String::as_str));
    fail(&fixture, "step4_operate", 0, "too slow");
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&["too slow"]);
    t.press_each(&[("i", "first solve 02/operate")]);

    fixture.stub_tests(PASS, 0, &[]);
    save(&fixture, OPERATE, "// solved");
    t.until(&["Design 02 is solved", "i discuss", "d essay"]);
    assert!(!t.text().contains("first solve"), "{}", t.text());

    t.press_each(&[("d", "▸ The answer and the results")]);
    assert!(!t.text().contains("The answer is"), "{}", t.text());
    t.press_each(&[
        ("r", "The answer is"),
        ("r", "Scroll to a section"),
        ("i", "02 discuss"),
    ]);
    t.press("\x1b[F");
    t.until(&["▸ Our answer", "↑"]);
    assert!(!t.text().contains('▾'), "{}", t.text());
    t.press_each(&[("r", "▾ Our answer"), ("\x1b[H", "─ ↓")]);
    assert!(t.text().contains('▸') && !t.text().contains('▾'), "{}", t.text());
    t.press_each(&[("\x1b", "✓ 02/operate")]);
}

/// How many rows are above the window.
fn rows_above(t: &Terminal) -> usize {
    let status = t
        .rows()
        .into_iter()
        .rfind(|row| row.contains(" steps"))
        .unwrap_or_default();
    let count = status.split_once("↑ ").and_then(|(_, rest)| rest.split(' ').next());
    count.and_then(|count| count.parse().ok()).unwrap_or(0)
}

fn scroll(t: &mut Terminal, key: &str, to: usize) {
    t.press(key);
    t.wait_for(&format!("row {to} after {key:?}"), |t| rows_above(t) == to);
}

/// The rows between the headline and the status, in a window of 24 rows.
fn body(t: &Terminal) -> Vec<String> {
    t.rows()[2..22].to_vec()
}

/// Opens the debrief of a solved design at 80×24, and goes forward four pages of 19 rows.
fn four_pages_into_the_debrief(fixture: &Fixture) -> Terminal {
    let steps = ["predict", "calculate", "choose", "operate", "attack"].map(|step| format!("{DESIGN}/{step}"));
    record(fixture, DESIGN, &steps.each_ref().map(String::as_str));
    fixture.stub_tests(PASS, 0, &[]);
    let mut t = Terminal::start(fixture, (80, 24), &["watch", "02/operate"], &[]);
    t.until(&["✓ 02/operate", "d essay"]);
    t.press_each(&[("d", "02 essay")]);
    t.until(&["r reveal · / search · Space/b page · ↓/↑ line · g/G top/end · ? keys · q back"]);
    for page in 1..=4 {
        scroll(&mut t, " ", 19 * page);
    }
    t
}

#[test]
fn the_reader_has_a_pagers_keys() {
    let fixture = Fixture::new();
    let mut t = four_pages_into_the_debrief(&fixture);
    for (key, row) in [
        ("\r", 77),
        ("b", 58),
        ("j", 59),
        ("k", 58),
        ("f", 77),
        ("\x02", 58),
        ("\x06", 77),
        ("\x04", 87),
        ("\x15", 77),
        ("\r\r\r", 80),
        ("g", 0),
    ] {
        scroll(&mut t, key, row);
    }
    t.press("G");
    t.wait_for("end", |t| rows_above(t) > 100 && !t.rows()[22].contains('↓'));
    assert_eq!(fixture.calls(), 1, "Enter starts no check");
    t.press_each(&[("q", "q quit")]);
    t.press("\x04");
    assert_eq!(t.wait_for_exit(), 0);
}

#[test]
fn the_reader_reopens_at_the_same_place() {
    let fixture = Fixture::new();
    let mut t = four_pages_into_the_debrief(&fixture);
    let place = body(&t);
    for (away, shown, back) in [
        (ESCAPE, "q quit", "d"),
        ("q", "q quit", "d"),
        ("d", "q quit", "d"),
        ("i", "02 discuss", "d"),
        ("t", "step 4 of 5", "d"),
        ("?", "scroll half a page", ESCAPE),
        ("?", "scroll half a page", "q"),
        ("p", "✓ 02/choose  ", "d"),
    ] {
        t.press_each(&[(away, shown), (back, "02 essay")]);
        t.wait_for(&format!("same place after {away:?}"), |t| body(t) == place);
    }
}

#[test]
fn a_save_is_checked_behind_the_reader_and_hides_no_answer() {
    let fixture = Fixture::new();
    let mut t = four_pages_into_the_debrief(&fixture);
    t.press("G");
    t.wait_for("end", |t| rows_above(t) > 100 && !t.rows()[22].contains('↓'));
    t.press_each(&[("r", "▾"), ("x", "does nothing here")]);
    let top = body(&t)[..15].to_vec();
    let is_unmoved = |t: &Terminal| body(t)[..15] == top && t.text().contains('▾');

    fail(&fixture, "step4_operate", 0, "too slow");
    save(&fixture, OPERATE, "// broken");
    t.until(&["02 essay", "✗ 02/operate"]);
    t.wait_for("same place", is_unmoved);

    fixture.stub_tests(PASS, 0, &[]);
    save(&fixture, "src/step5_attack.rs", "// another step");
    t.until(&["02 essay", "✓ 02/attack"]);
    t.wait_for("same place", is_unmoved);

    // During a check, `q` still only closes the reader, even behind a key that has to wait.
    fs::write(fixture.path("fake/paused"), "").unwrap();
    save(&fixture, "src/step5_attack.rs", "// again");
    t.until(&["compiling"]);
    t.press_each(&[("v", "You pressed v"), ("q", "compiling and checking")]);
    fs::remove_file(fixture.path("fake/paused")).unwrap();
    t.until(&["no solution to show"]);
    t.press("d");
    t.wait_for("same place", is_unmoved);
}

#[test]
fn a_resize_keeps_the_same_words_at_the_top() {
    let fixture = Fixture::new();
    let mut t = four_pages_into_the_debrief(&fixture);
    let place = body(&t);
    let letters = |rows: &[String]| rows.concat().replace(|c: char| !c.is_alphanumeric(), "");
    let first_words: String = letters(&place).chars().take(30).collect();
    for (columns, rows) in [(45, 24), (120, 13)] {
        t.resize(columns, rows);
        t.wait_for("reflowed text", |t| {
            // The words can start anywhere in the top row, and continue over several short ones.
            let body: Vec<_> = t
                .rows()
                .into_iter()
                .skip(1)
                .skip_while(|row| row.trim().is_empty())
                .collect();
            let start = letters(&body).find(&first_words);
            ![0, 76].contains(&rows_above(t)) && start.is_some_and(|start| start < letters(&body[..1]).len())
        });
    }
    t.resize(80, 24);
    t.wait_for("same place", |t| body(t) == place);
}

#[test]
fn the_verdict_keeps_its_place_until_it_changes() {
    let fixture = Fixture::new();
    let lines: Vec<String> = (1..=60).map(|n| format!("observation {n}.")).collect();
    fail(&fixture, "step4_operate", 0, &lines.join("\n"));
    let mut t = Terminal::start(&fixture, (80, 24), &["watch", "02/operate"], &[]);
    t.until(&["observation 1."]);
    t.press_each(&[
        (" ", "observation 30."),
        ("h", "hint 1 of 3"),
        (ESCAPE, "observation 30."),
    ]);
    save(&fixture, OPERATE, "// tidied");
    t.until(&["attempt 2", "observation 30."]);
    fail(&fixture, "step4_operate", 1, &lines.join("\n"));
    save(&fixture, OPERATE, "// changed");
    t.until(&["attempt 3", "observation 1."]);
}

#[test]
fn a_first_pass_is_shown_from_the_top_after_scrolling_the_task() {
    let fixture = Fixture::new();
    let solved = ["predict", "calculate", "choose", "attack"].map(|step| format!("{DESIGN}/{step}"));
    record(&fixture, DESIGN, &solved.each_ref().map(String::as_str));
    fixture.stub_tests(PASS, 0, &[]);
    let mut t = Terminal::start(&fixture, (80, 6), &["watch", "02/choose"], &[]);
    t.until(&["✓ 02/choose"]);
    t.press_each(&[("n", "○ 02/operate"), ("G", "─ ↑ ")]);
    save(&fixture, OPERATE, "// solved");
    t.until(&["✓ 02/operate", "Design 02 is solved"]);
}

#[test]
fn the_solution_stays_open_through_enter_and_a_save() {
    let fixture = Fixture::with_solution();
    fixture.stub_tests(PASS, 0, &[]);
    let mut t = Terminal::start(&fixture, (80, 24), &["watch", "02/operate"], &[]);
    t.until(&["v solution"]);
    t.press_each(&[("v", "q back")]);
    scroll(&mut t, "\r", 1);
    fail(&fixture, "step4_operate", 0, "too slow");
    save(&fixture, OPERATE, "// broken");
    t.until(&["· ✗ 02/operate", "q back"]);
    t.press_each(&[("q", "too slow")]);
}

#[test]
fn the_debrief_opens_while_the_simulator_builds() {
    let fixture = Fixture::new();
    fixture.stub_tests(PASS, 0, &[]);
    fixture.hang_builds_of("lab-runner");
    fixture.answer("[10, 20]");
    let mut t = watch(&fixture, &[]);
    t.until(&["c commit"]);
    t.commit();
    t.until(&["getting the simulated values", "d essay"]);
    t.press_each(&[("d", "02 essay"), (" ", "─ ↑ "), ("q", "d essay")]);
    t.press_each(&[("a", "You pressed a, which will take effect")]);
    t.press("q");
    assert_eq!(t.wait_for_exit(), 0);

    let mut t = Terminal::start(&fixture, (100, 200), &["watch", "02/predict"], &[("TERM", "dumb")]);
    t.until(&["✓ 02/predict"]);
    t.press_each(&[("d", "You pressed d, which will take effect")]);
}
