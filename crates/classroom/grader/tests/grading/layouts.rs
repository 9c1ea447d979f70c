//! Telling students apart by the names of their files.

use crate::fixture::*;

/// A class's zip in which the first file earns 15 points, and the others 3.
fn class_of(names: &[&str]) -> Class {
    let export = |index| zip(&[if index == 0 { solved(CALCULATE) } else { claim() }]);
    let files: Vec<File> = names
        .iter()
        .enumerate()
        .map(|(index, name)| file(name, export(index)))
        .collect();
    Class::new(&[file("all.zip", zip(&files))])
}

#[test]
fn numbers_in_typed_names_are_not_canvas_ids() {
    for [first, second] in [
        ["cs_425_1_ann", "cs_425_1_bo"],
        ["hw_1_20231234_ann", "hw_1_20231235_bo"],
        ["cy_2026_10_15", "di_2027_1_15"],
        ["ann_20231234_1_answers", "bo_20231235_1_answers"],
    ] {
        let class = class_of(&[&format!("{first}.zip"), &format!("{second}.zip")]);
        assert_has(&class.grade(&["all.zip"], 0), &["Layout: plain files", "--lms canvas"]);
        assert_eq!(class.totals(), [format!("{first},,15"), format!("{second},,3")]);
        assert!(!class.path("grades/canvas.csv").exists());
    }
}

#[test]
fn doubtful_names_wait_for_the_lms_flag() {
    let class = class_of(&["hw_1_77_ann.zip", "hw_1_78_bo.zip", "lab_2_79_cy.zip"]);
    assert_has(&class.grade(&["all.zip"], 1), &["may belong to different students"]);
    class.grade(&["all.zip", "--lms=none"], 0);
    assert_eq!(class.totals(), ["hw_1_77_ann,,15", "hw_1_78_bo,,3", "lab_2_79_cy,,3"]);
    class.grade(&["all.zip", "--lms=Canvas"], 0);
    assert_eq!(class.totals(), ["hw,1,18", "lab,2,3"]);
}

#[test]
fn a_folder_or_an_unpacked_export_does_not_hide_the_class() {
    let mut files = vec![
        file("ann.zip", zip(&[solved(CALCULATE)])),
        file("bo.zip", zip(&[claim()])),
    ];
    let class = Class::new(&inside("in/class", &files));
    class.grade(&["in"], 0);
    assert_eq!(class.totals(), ["ann,,15", "bo,,3"]);
    files.push(claim());
    let class = Class::new(&inside("in", &files));
    class.grade(&["in"], 0);
    assert_eq!(class.totals(), ["ann,,15", "bo,,3", "exercises,,3"]);
}

#[test]
fn blackboard_and_brightspace_attempts_belong_to_one_student() {
    let blackboard = [
        "Homework_1_2001_attempt_2026-10-15-09-30-00_a.zip",
        "Homework_1_2001_attempt_2026-09-30-23-00-00_b.zip",
        "Homework_1_2002_attempt_2026-10-15-09-30-00_a.zip",
    ];
    let brightspace = [
        "11-500 - Ann Lee - Oct 5, 2026 105 PM - a.zip",
        "11-500 - Ann Lee - Oct 5, 2026 1259 PM - b.zip",
        "12-500 - Ann Lee - 5 octobre 2026 1305/a.zip",
    ];
    for (lms, names, totals) in [
        ("Blackboard", blackboard, ["2001,,18", "2002,,3"]),
        ("Brightspace", brightspace, ["Ann Lee,11-500,18", "Ann Lee,12-500,3"]),
    ] {
        let exports = [
            zip(&[solved(CALCULATE)]),
            zip(&[claim(), wrong("a_reserve_is_added")]),
            zip(&[claim()]),
        ];
        let files: Vec<File> = names
            .iter()
            .zip(exports)
            .map(|(name, export)| file(name, export))
            .collect();
        let class = Class::new(&[file("all.zip", zip(&files))]);
        assert_has(&class.grade(&["all.zip"], 0), &[&format!("no import file for {lms}")]);
        assert_eq!(class.totals(), totals);
        assert!(!class.path("grades/canvas.csv").exists() && !class.path("grades/feedback.zip").exists());
    }
}

#[test]
fn anonymous_canvas_uploads_have_no_id_to_import() {
    let class = class_of(&["LATE_anon_aB3xZ_901_1_answers.zip", "anon_qR7tY_902_answers.zip"]);
    assert_has(
        &class.grade(&["all.zip"], 0),
        &["submitted late", "Enter 2 grades by hand"],
    );
    assert_eq!(class.totals(), ["anon_aB3xZ,,15", "anon_qR7tY,,3"]);
    assert!(!class.path("grades/canvas.csv").exists());
}

#[test]
fn feedback_is_named_for_each_bulk_upload() {
    let class = class_of(&["Ann Lee_11_assignsubmission_file/a.zip"]);
    assert_has(
        &class.grade(&["all.zip"], 0),
        &[
            "only if students submitted individually",
            "moodle.csv first and feedback.zip second",
        ],
    );
    let page = class.read("grades/feedback/Ann-Lee-11.html");
    assert_eq!(
        feedback(&class),
        [file("AnnLee_11_assignsubmission_file_feedback.html", page)]
    );

    let class = class_of(&["ann_LATE_11_903_a-1.zip", "ann_11_901_a.zip", "bo_12_902_a.zip"]);
    assert_has(
        &class.grade(&["all.zip"], 0),
        &["is called \"Design 01\" and is worth 88 points"],
    );
    let (names, zips): (Vec<_>, Vec<_>) = feedback(&class).into_iter().unzip();
    assert_eq!(names, ["ann_11_903_feedback.zip", "bo_12_902_feedback.zip"]);
    assert_eq!(
        unzip(&zips[0]),
        [file("feedback.html", class.read("grades/feedback/ann-11.html"))]
    );
}

fn feedback(class: &Class) -> Vec<File> {
    unzip(&std::fs::read(class.path("grades/feedback.zip")).unwrap())
}

fn unzip(bytes: &[u8]) -> Vec<File> {
    let mut files = Vec::new();
    cli_support::unzip::for_each(bytes, 1_000_000, |name, contents, _| {
        contents.map(|contents| files.push(file(name, contents)))
    })
    .unwrap();
    files
}
