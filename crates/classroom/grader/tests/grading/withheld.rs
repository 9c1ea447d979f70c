//! Work that was not read or judged gets no grade.

use crate::fixture::*;

#[test]
fn every_upload_is_accounted_for() {
    let (export, older) = (zip_on_day(&[solved(CALCULATE)], 1), zip(&[wrong("a_reserve_is_added")]));
    let with = |name, text: &str| zip(&[claim(), answer(name, text)]);
    let files = [
        file("ann_1_101_my-answers.zip.txt", &*older),
        file("ann_1_102_my-answers.zip (1).txt", &*export),
        file("ann_1_103_notes 10h30.pdf", ""),
        file("ann_1_104_report.docx", zip(&[file("word/document.xml", "")])),
        file("bo_2_105_a.zip", older),
        file("bo_LATE_2_106_a-1.zip", &export[..100]),
        file("cy_3_link.html", ""),
        file("di_4_107_a.7z", "7z"),
        file("ed_5_108_a.zip", with(CALCULATE, &" ".repeat(1_000_001))),
        file(
            "flo_6_109_a.zip",
            with("src/step2_calculate.rs.txt", &solution(CALCULATE)),
        ),
        file("gus_7_110_a.zip", zip(&[claim(), outside_the_subset()])),
        file("hal_8_111_answers 10h30", export),
        file(&format!("hal_8_112_{}.pdf", "李".repeat(85)), ""),
        file("index.html", ""),
    ];
    // Our zip writer does not keep a colon in a name.
    let mut all = zip(&files);
    while let Some(at) = all.windows(5).position(|bytes| bytes == b"10h30") {
        all[at + 2] = b':';
    }
    let class = Class::new(&[file("all.zip", all)]);
    assert_has(
        &class.grade(&["all.zip"], 1),
        &["Layout: Canvas", "3 graded, 5 not graded"],
    );
    for name in ["gradebook.csv", "uploads.csv", "canvas.csv"] {
        class.assert_wrote(name, &format!("mixed/{name}"));
    }
}

#[test]
fn another_kind_of_archive_gets_a_row() {
    let class = Class::new(&[file("in/ann.zip", zip(&[claim()])), file("in/bo.7z", "7z")]);
    assert_has(
        &class.grade(&["in"], 1),
        &["bo.7z was not read", "1 graded, 1 not graded"],
    );
    assert_eq!(class.totals(), ["ann,,3", "bo.7z,,not graded"]);
}

#[test]
fn a_class_with_one_export_has_a_row_for_everyone() {
    let uploads = [
        file("ann.zip", zip(&[claim()])),
        file("bo.zip", zip(&[file("notes.pdf", "")])),
    ];
    let class = Class::new(&[file("all.zip", zip(&uploads))]);
    class.grade(&["all.zip"], 1);
    assert_eq!(class.totals(), ["ann,,3", "bo,,not graded"]);
}

#[test]
fn a_printed_worksheet_is_not_a_misnamed_answer() {
    let class = Class::new(&inside("ann", &[claim(), answer("worksheet.pdf", "%PDF")]));
    class.grade(&["ann"], 0);
    assert_eq!(class.totals(), ["ann,,3"]);
}

#[test]
fn a_corrupted_entry_affects_only_its_student() {
    let mut all = zip(&["ann.zip", "bo.zip"].map(|name| file(name, zip(&[claim()]))));
    all[60] ^= 0xff;
    let class = Class::new(&[file("all.zip", all)]);
    assert_has(&class.grade(&["all.zip"], 1), &["corrupted"]);
    assert_eq!(class.totals(), ["ann,,not graded", "bo,,3"]);
}

#[test]
fn without_an_lms_a_loose_answer_is_credited_to_nobody() {
    let files = [
        file("ann.zip", zip(&[claim()])),
        file("step2_calculate.rs", solution(CALCULATE)),
    ];
    let class = Class::new(&[inside("in", &files), vec![file("all.zip", zip(&files))]].concat());
    assert_has(&class.grade(&["in"], 1), &["its author is unknown"]);
    assert_has(&class.grade(&["all.zip"], 1), &["step2_calculate.rs may be the answer"]);
}

#[test]
fn an_operator_on_sets_is_not_a_compile_error() {
    let helper =
        "use std::collections::BTreeSet;\nfn rest(a: BTreeSet<u8>, b: BTreeSet<u8>) -> BTreeSet<u8> { &a - &b }";
    let class = Class::new(&inside("ann", &[answer(CALCULATE, &(solution(CALCULATE) + helper))]));
    assert_has(&class.grade(&["ann"], 1), &["ann: not graded", "--compile"]);
}

#[test]
#[ignore = "slow: compiles an answer, and waits for its timeout"]
fn a_timeout_is_not_a_zero() {
    let sleeps = solution(CALCULATE).replacen("-> f64 {", "-> f64 { std::thread::sleep(std::time::Duration::MAX);", 1);
    let class = Class::with_whole_clone(&inside("ann", &[claim(), answer(CALCULATE, &sleeps)]));
    assert_has(
        &class.grade(&["ann", "--compile"], 1),
        &["ann: not graded", "idle machine", "subtotal: 3 points"],
    );
}
