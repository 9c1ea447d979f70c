//! A step earns its best answer from any upload.

use crate::fixture::*;

#[test]
fn an_abandoned_attempt_does_not_replace_a_pass() {
    let abandoned = answer(
        CHOOSE,
        &solution("misconceptions/step3_choose/other_negative_memory.rs"),
    );
    let (laptop, lab) = (
        zip_on_day(&[solved(CHOOSE)], 0),
        zip_on_day(&[abandoned, solved(CALCULATE)], 1),
    );
    let class = Class::new(&[
        file("moodle/Ann_1_assignsubmission_file/laptop.zip", laptop),
        file("moodle/Ann_1_assignsubmission_file/lab.zip", &*lab),
        // The correction has a lower file ID than the zip that it corrects.
        file("canvas/ann_1_101_step3_choose.rs", solution(CHOOSE)),
        file("canvas/ann_1_102_lab.zip", lab),
    ]);
    assert_has(
        &class.grade(&["moodle"], 0),
        &[
            "Ann: 50 of 88",
            "01/choose: graded Ann_1_assignsubmission_file/laptop.zip",
        ],
    );
    assert_has(&class.grade(&["canvas", "--lms=canvas"], 0), &["ann: 50 of 88"]);
}

#[test]
fn a_correction_needs_no_date() {
    let failing = || file("a.zip", zip(&[wrong("a_reserve_is_added")]));
    let (class, points) = grade_uploads(
        "moodle",
        &[
            vec![failing(), file("b.zip", zip(&[solved(CALCULATE)]))],
            vec![failing(), file("step2_calculate.rs", solution(CALCULATE))],
        ],
    );
    assert_eq!(points, ["15", "15"], "{}", class.read("grades/gradebook.csv"));
}

#[test]
fn only_points_that_needed_a_late_upload_are_late() {
    let edited = answer(CALCULATE, &(solution(CALCULATE) + "// Tidied.\n"));
    let on_time = zip(&[solved(CALCULATE)]);
    let class = Class::new(&[
        file("in/ann_LATE_1_101_a.zip", zip(&[edited.clone(), missing_comma()])),
        file("in/ann_1_102_a.zip", &*on_time),
        file("in/bo_2_103_a.zip", &*on_time),
        file("in/bo_LATE_2_104_a.zip", zip(&[edited, claim()])),
        file("in/cy_3_105_a.zip", zip(&[wrong("a_reserve_is_added")])),
        file("in/cy_LATE_3_106_a.zip", on_time),
    ]);
    class.grade(&["in"], 0);
    assert_eq!(class.totals(), ["ann,1,15", "bo,2,18", "cy,3,15"]);
    let ann = class.read("grades/feedback/ann-1.html");
    assert!(
        ann.contains("File: ann_1_102_a.zip") && !ann.contains("submitted late"),
        "{ann}"
    );
    assert_has(
        &class.read("grades/feedback/bo-2.html"),
        &["<li>submitted late: 01/choose/claim</li>"],
    );
    assert_has(&class.read("grades/feedback/cy-3.html"), &["<li>submitted late</li>"]);
}

#[test]
fn a_late_pass_names_the_on_time_file_that_was_not_judged() {
    let pass = zip(&[solved(CALCULATE)]);
    let on_time = [
        (file("a.zip", zip(&[outside_the_subset()])), Some("--compile")),
        (file("a.zip", &pass[..100]), Some("truncated")),
        (log_quoting(CALCULATE), Some("may be the answer")),
        (file("printed.pdf", "%PDF"), Some("was not judged")),
        (file("a.zip", zip(&[wrong("a_reserve_is_added")])), None),
        (file("a.zip", zip(&[solved(CALCULATE), log_quoting(CALCULATE)])), None),
    ];
    let mut files = Vec::new();
    for (id, ((name, contents), _)) in (1..).zip(&on_time) {
        files.push(file(&format!("in/s_{id}_101_{name}"), &**contents));
        files.push(file(&format!("in/s_LATE_{id}_102_b.zip"), zip(&[outside_the_subset()])));
        files.push(file(&format!("in/s_LATE_{id}_103_c.zip"), &*pass));
    }
    let class = Class::new(&files);
    assert_has(&class.grade(&["in", "--lms=canvas"], 1), &["Check 3 grades"]);
    assert_eq!(class.points(), ["15", "not graded", "15", "15", "15", "15"]);
    let gradebook = class.read("grades/gradebook.csv");
    for ((id, ((name, _), reason)), row) in (1..).zip(on_time).zip(gradebook.lines().skip(1)) {
        let note = row.split("; ").find(|note| note.contains("passed late"));
        match reason {
            Some(reason) => assert_has(
                note.expect(row),
                &["01/calculate", &format!("s_{id}_101_{name}"), reason],
            ),
            None => assert_eq!(note, None),
        }
    }
}

/// The interpreter stops the loop by counting its steps, so the test waits for no clock.
#[test]
fn a_late_pass_names_an_on_time_answer_that_ran_too_long() {
    let endless = solution(CALCULATE).replacen("-> f64 {", "-> f64 { loop {}", 1);
    let class = Class::new(&[
        file("in/ann_1_101_a.zip", zip(&[answer(CALCULATE, &endless)])),
        file("in/ann_LATE_1_102_a.zip", zip(&[solved(CALCULATE)])),
    ]);
    assert_has(&class.grade(&["in", "--lms=canvas"], 0), &["Check 1 grade"]);
    assert_eq!(class.points(), ["15"]);
    assert_has(
        &class.read("grades/gradebook.csv"),
        &["01/calculate: passed late, but an on-time file was not judged. ann_1_101_a.zip"],
    );
}

#[test]
fn the_feedback_is_about_the_newest_failure_or_the_first_pass() {
    let on_day = |name, answer, day| file(name, zip_on_day(&[answer], day));
    let first = solution(WORKSHEET).replacen("\nfirst = ", "\nfirst = [1, 2] # ", 1);
    let (class, points) = grade_uploads(
        "moodle",
        &[
            vec![
                on_day("a.zip", wrong("a_reserve_is_added"), 0),
                on_day("b.zip", wrong("bytes_always_decide"), 2),
                on_day("c.zip", wrong("a_photo_is_stored_once"), 1),
            ],
            vec![
                on_day("rewritten.zip", solved(WORKSHEET), 1),
                on_day("the-first.zip", answer(WORKSHEET, &first), 0),
            ],
        ],
    );
    assert_eq!(points, ["0", "20"]);
    assert_has(
        &class.read("grades/feedback/s-10.html"),
        &["File: s_10_assignsubmission_file/b.zip"],
    );
    assert_has(
        &class.read("grades/feedback/s-11.html"),
        &[
            "01/predict: committed",
            "File: s_11_assignsubmission_file/the-first.zip",
        ],
    );
}

#[test]
fn the_limit_counts_distinct_answers() {
    let failures = |distinct: usize| {
        let upload = |index| file("a.zip", zip(&[answer(CALCULATE, &format!("fn f{}", index % distinct))]));
        Vec::from_iter((0..12).map(upload))
    };
    let pass = vec![file("a.zip", zip(&[solved(CALCULATE)]))];
    let (class, points) = grade_uploads(
        "canvas",
        &[
            [failures(9), pass.clone()].concat(),
            [pass.clone(), failures(12)].concat(),
            [failures(10), pass].concat(),
        ],
    );
    assert_eq!(points, ["15", "15", "not graded"]);
    assert_has(
        &class.read("grades/gradebook.csv"),
        &["more than 10 different answers, and s_12_112_a.zip"],
    );
}

#[test]
fn a_damaged_claim_does_not_cost_one_that_came_with_a_pass() {
    let old = "schema = 1\n[steps.'01-photo-store/choose']\nsolved = '2026-03-04T05:06:07Z'\n";
    let (_, points) = grade_uploads(
        "moodle",
        &[vec![
            file("a.zip", zip(&[solved(CALCULATE), file(".learn/progress.toml", old)])),
            file("b.zip", zip(&[answer("claims.toml", "[[")])),
        ]],
    );
    assert_eq!(points, ["18"]);
}
