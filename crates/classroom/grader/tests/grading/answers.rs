//! How answers become points and feedback.

use crate::fixture::*;

#[test]
fn attempts_and_hints_are_self_reported_and_earn_nothing() {
    let progress = "schema = 1\n[steps.'01-photo-store/calculate']\ntries = 3\nhints = 2\nsolution_shown = true\n\
        solved = '2026-03-04T05:06:07Z'\n[steps.'01-photo-store/attack']\nsolved = '2026-03-04T05:06:07Z'\n";
    let class = Class::new(&[
        file(
            "ann.zip",
            zip(&[solved(CALCULATE), file(".learn/progress.toml", progress)]),
        ),
        file("bo.zip", zip(&[solved(CALCULATE)])),
    ]);
    class.grade(&["ann.zip", "bo.zip"], 0);
    assert_has(
        &class.read("grades/gradebook.csv"),
        &[
            "Attempts (self-reported)",
            "ann,,15,88,0,15,0,0,0,3,2,1,",
            "bo,,15,88,0,15,0,0,0,,,,",
        ],
    );
    assert_has(
        &class.read("grades/steps.csv"),
        &["calculate,solved,2026-03-04T05:06:07Z,3,2,yes,15,15"],
    );
}

#[test]
fn a_broken_file_costs_only_its_own_points() {
    let from_windows = format!("\u{feff}{}", solution(CALCULATE).replace('\n', "\r\n"));
    let class = Class::new(&inside(
        "ann",
        &[
            answer(CALCULATE, &from_windows),
            missing_comma(),
            answer("worksheet.toml", "[["),
            answer("claims.toml", "[["),
        ],
    ));
    class.grade(&["ann"], 0);
    assert_eq!(class.totals(), ["ann,,15"]);
    assert_has(
        &class.read("grades/gradebook.csv"),
        &["01/attack: does not compile", "01/predict, 01/choose/claim: unreadable"],
    );
    assert_has(&class.read("grades/feedback/ann.html"), &["Line 3: "]);
}

#[test]
fn an_untouched_starter_is_not_started() {
    let starter = include_str!("../../../../../exercises/01-photo-store/.starter/src/step3_choose.rs");
    let class = Class::new(&inside(
        "ann",
        &[answer("src/step3_choose.rs", &format!("{starter}// Later.\n"))],
    ));
    class.grade(&["ann"], 0);
    assert_has(&class.read("grades/feedback/ann.html"), &["01/choose: not started"]);
}

#[test]
fn an_answer_outside_the_subset_is_not_graded() {
    let class = Class::new(&[
        file("in/ann_1_7_a.zip", zip(&[outside_the_subset()])),
        file("in/bo_2_8_a.zip", zip(&[solved(CALCULATE)])),
    ]);
    assert_has(&class.grade(&["in"], 1), &["1 graded, 1 not graded", "--compile"]);
    assert_eq!(class.totals(), ["ann,1,not graded", "bo,2,15"]);
    assert!(!class.read("grades/canvas.csv").contains("ann"));
}

/// Grades a choice for design 04 that passes with a warning, after `edit` has changed its text.
fn grade_a_pass_with_a_warning(edit: fn(String) -> String, options: &[&str]) {
    let source = include_str!(
        "../../../../../solutions/04-retry-storm/styles/step3_choose/borderline_batch_retries_in_two_layers.rs"
    );
    let answer = file("ann/exercises/04-retry-storm/src/step3_choose.rs", edit(source.into()));
    let class = Class::with_whole_clone(&[answer]);
    class.grade_only(&[&["ann", "--steps=04/choose"], options].concat(), 0);
    assert_has(
        &class.read("grades/feedback/ann.html"),
        &["04/choose: solved", "<p>warning: ", "19 attempts per item"],
    );
}

#[test]
fn the_feedback_on_a_pass_has_its_warnings() {
    grade_a_pass_with_a_warning(|source| source, &[]);
}

#[test]
#[ignore = "slow: compiles answers"]
fn the_feedback_on_a_compiled_pass_has_its_warnings() {
    grade_a_pass_with_a_warning(|source| source + "mod outside_the_subset {}", &["--compile"]);
}

/// An answer after an editor has added attributes and rewritten its imports.
fn edited((_, source): File, import: &str) -> String {
    let source = String::from_utf8(source).unwrap();
    let code: String = source
        .lines()
        .filter(|line| !line.starts_with("//"))
        .map(|line| format!("{line}\n"))
        .collect();
    assert_has(&code, &["use designs::photo_store::", "pub fn "]);
    let own_enum = "use crate::step2_calculate::Own::*;\n#[expect(dead_code, reason = \"later\")]\nenum Own { A }";
    let code = code
        .replacen("use designs::photo_store::", import, 1)
        .replace("pub fn ", "#[rustfmt::skip]\n#[must_use]\npub fn ");
    format!("#![warn(clippy::pedantic)]\n{own_enum}\n{code}")
}

fn grade_edited_answers(options: &[&str]) {
    let merged = "use designs::{self, photo_store::{self as _}};\nuse self::designs::photo_store::";
    let class = Class::with_whole_clone(&[
        file(
            "in/ann_1_1_a.zip",
            zip(&[answer(CALCULATE, &edited(solved(CALCULATE), merged))]),
        ),
        file("in/bo_2_2_answer.txt", edited(solved(CALCULATE), merged)),
        file(
            "in/cy_3_3_answer.rs",
            edited(solved(CALCULATE), "use ::designs::photo_store::"),
        ),
        file("in/di_4_4_answer.rs", edited(wrong("a_reserve_is_added"), merged)),
    ]);
    class.grade(&[&["in", "--lms=canvas"], options].concat(), 0);
    assert_eq!(class.totals(), ["ann,1,15", "bo,2,15", "cy,3,15", "di,4,0"]);
}

#[test]
fn what_an_editor_adds_changes_no_grade() {
    grade_edited_answers(&[]);
}

#[test]
#[ignore = "slow: compiles answers"]
fn what_an_editor_adds_changes_no_compiled_grade() {
    grade_edited_answers(&["--compile"]);
}

#[test]
#[ignore = "slow: compiles answers"]
fn compiling_judges_each_step_with_our_tests() {
    let in_a_module = |(_, source): File| {
        let lib = answer("src/lib.rs", "mod own;\npub mod step2_calculate;");
        let own = answer("src/own.rs", &String::from_utf8(source).unwrap());
        zip(&[
            lib,
            own,
            answer(CALCULATE, "pub use crate::own::*;"),
            answer("tests/step2_calculate.rs", "#[test] fn passes() {}"),
        ])
    };
    let class = Class::with_whole_clone(&[
        file("in/ann.zip", zip(&[outside_the_subset(), missing_comma()])),
        file("in/bo.zip", in_a_module(solved(CALCULATE))),
        file("in/cy.zip", in_a_module(wrong("a_reserve_is_added"))),
    ]);
    class.grade(&["in"], 1);
    assert_eq!(class.totals(), ["ann,,not graded", "bo,,not graded", "cy,,not graded"]);
    class.grade(&["in", "--compile"], 0);
    assert_eq!(class.totals(), ["ann,,15", "bo,,15", "cy,,0"]);
    assert_has(&class.read("grades/feedback/cy.html"), &["your code acts as if"]);
}

#[test]
fn a_pass_from_before_separate_claims_includes_its_claim() {
    let old = "schema = 1\n[steps.'01-photo-store/choose']\nsolved = '2026-03-04T05:06:07Z'\n";
    let export = |progress: &str| zip(&[solved(CALCULATE), file(".learn/progress.toml", progress)]);
    let class = Class::new(&[
        file("in/ann.zip", export(old)),
        file("in/bo.zip", export(&format!("{old}solved_without_claim = true\n"))),
    ]);
    class.grade(&["in"], 0);
    assert_eq!(class.totals(), ["ann,,18", "bo,,15"]);
}

#[test]
fn the_summary_ranks_misconceptions() {
    let class = Class::new(&[
        file("in/ann.zip", zip(&[wrong("a_photo_is_stored_once")])),
        file("in/bo.zip", zip(&[wrong("bytes_always_decide")])),
        file("in/cy.zip", zip(&[wrong("bytes_always_decide")])),
    ]);
    class.grade(&["in"], 0);
    let summary = class.read("grades/summary.html");
    assert!(summary.find("2 students in 01/calculate").unwrap() < summary.find("1 student in 01/calculate").unwrap());
}

#[test]
fn only_earlier_results_are_replaced() {
    let export = zip(&[solved(CALCULATE)]);
    let class = Class::new(&[
        file("ann_1_2_a.zip", &*export),
        file("bo.zip", export),
        file("mine/gradebook.csv", "mine"),
    ]);
    class.grade(&["bo.zip", "--out=mine"], 2);
    assert_eq!(class.read("mine/gradebook.csv"), "mine");
    let earlier = || ["grades/canvas.csv", "grades/feedback/ann-1.html"].map(|name| class.path(name).exists());
    class.grade(&["ann_1_2_a.zip", "--lms=canvas"], 0);
    assert_eq!(earlier(), [true; 2]);
    class.grade(&["bo.zip"], 0);
    assert_eq!(earlier(), [false; 2]);
    assert!(class.read("grades/.gitignore").ends_with("\n*\n"));
}

#[test]
fn junit_has_the_counts_and_a_failures_data() {
    let class = Class::new(&inside("ann", &[wrong("a_reserve_is_added")]));
    class.grade(&["ann", "--junit"], 0);
    let files = std::fs::read_dir(class.path("grades/feedback"))
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let xml: Vec<_> = files
        .filter(|file| file.extension().is_some_and(|ending| ending == "xml"))
        .collect();
    assert_has(
        &std::fs::read_to_string(&xml[0]).unwrap(),
        &[
            r#"tests="4" failures="1" errors="0" skipped="3""#,
            r#"<property name="belief" value="a_reserve_is_added"/>"#,
            r#"<failure type="belief""#,
        ],
    );
}
