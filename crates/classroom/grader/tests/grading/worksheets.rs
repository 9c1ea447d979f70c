//! Which worksheets earn points, and that plain `cargo test` agrees.

use crate::fixture::*;
use std::process::Command;
use workbook::workspace::source_root;

#[test]
fn a_worksheet_earns_its_points_if_it_is_committed_or_passes_its_test() {
    let committed = solution("worksheet.toml");
    let uncommitted = committed.replace("\nfirst = ", "\nfirst = [] # ");
    let first_frozen = uncommitted.replacen("\nfirst = [] # ", "\nfirst = ", 1);
    // Changes one field of the first question, which the solution gets right.
    let miss = |sheet: &str, key: &str| sheet.replacen(&format!("\n{key} = "), &format!("\n{key} = [1, 2] # "), 1);
    let cases = [
        ("ann", miss(&committed, "first"), false, 20),
        ("bo", miss(&uncommitted, "answer"), false, 0),
        ("cy", uncommitted, true, 20),
        // The frozen interval is judged, whatever the answer is now.
        ("di", miss(&first_frozen, "answer"), true, 20),
        ("ed", miss(&first_frozen, "first"), false, 0),
        ("flo", first_frozen.replace("\nanswer = ", "\nanswer = [] # "), false, 0),
    ];
    // The cases form one class, because each run of the grader simulates the design again.
    let path = |student: &str| format!("{student}/exercises/01-photo-store/worksheet.toml");
    let class = Class::new(
        &cases
            .each_ref()
            .map(|(student, sheet, ..)| file(&path(student), &**sheet)),
    );
    for (student, sheet, passes, _) in &cases {
        let verdict = designs::photo_store::predict::worksheet(class.path(&path(student)).to_str().unwrap());
        assert_eq!(verdict.passed, *passes, "{sheet}");
        assert_eq!(class.read(&path(student)), *sheet);
    }
    class.grade(&cases.each_ref().map(|(student, ..)| *student), 0);
    assert_eq!(
        class.totals(),
        cases.map(|(student, .., points)| format!("{student},,{points}"))
    );
}

#[test]
fn worksheets_from_0_11_earn_the_same_points() {
    for (folder, points) in [("08-coast-to-coast-failover", 20), ("13-llm-serving", 15)] {
        let path = source_root().join(format!("tests/fixtures/worksheets-0.11.0/{folder}.toml"));
        let committed = std::fs::read_to_string(path).unwrap();
        // Without a commit, the points depend on the former questions' results and mechanisms.
        let uncommitted = committed.replace("\nfirst = ", "\nfirst = [] # ");
        let unfinished = uncommitted.replacen("\nanswer = ", "\nanswer = [] # ", 3);
        let sheets = [("ann", committed), ("bob", uncommitted), ("cat", unfinished)];
        let class = Class::with_whole_clone(
            &sheets.map(|(name, sheet)| file(&format!("{name}/exercises/{folder}/worksheet.toml"), sheet)),
        );
        let mut grader = Command::new(env!("CARGO_BIN_EXE_grader"));
        class.run(
            grader.args(["grade", "--designs", &folder[..2], "ann", "bob", "cat"]),
            0,
        );
        let expected = [format!("ann,,{points}"), format!("bob,,{points}"), "cat,,0".into()];
        assert_eq!(class.totals(), expected, "{folder}");
    }
}
