//! `--steps` limits an assignment to the steps and claims that were set.

use crate::fixture::*;

const SET: &str = "--steps=01/calculate,01/attack";

fn moodle_class(students: &[Vec<File>]) -> Class {
    let uploads = (10..).zip(students);
    let files = uploads.flat_map(|(id, files)| inside(&format!("in/s_{id}_assignsubmission_file"), files));
    Class::new(&Vec::from_iter(files))
}

fn export(files: &[File]) -> File {
    file("a.zip", zip(files))
}

fn not_utf8(name: &str) -> File {
    (answer(name, "").0, b"// caf\xe9\n".to_vec())
}

#[test]
fn every_output_has_only_the_steps_that_were_set() {
    let work = export(&[solved(CALCULATE), solved(CHOOSE), claim()]);
    let class = moodle_class(&[vec![work.clone()]]);
    let steps = "--steps=01/calculate,01/choose/claim";
    let printed = class.grade_only(&["in", steps, "--junit"], 0);
    assert_has(
        &printed,
        &["Counting only 01/calculate, 01/choose/claim.", "s: 18 of 18 points"],
    );
    for (name, expected) in [
        ("gradebook.csv", "Out of,01/calculate,01/choose/claim,Attempts"),
        ("steps.csv", "all designs,,total,,,,,,18,18"),
        ("moodle.csv", "Participant 10,s,18,18,"),
        ("summary.html", "18 of 18 points"),
        ("feedback/s-10.html", "Only the steps below were set"),
        ("feedback/s-10.xml", "01/calculate"),
    ] {
        let text = class.read(&format!("grades/{name}"));
        assert_has(&text, &[expected]);
        let others = text.replace("01/choose/claim", "").replace("01/calculate", "");
        assert!(!others.contains("01/"), "{name}: {text}");
    }

    let sheet = "Identifier,Full name,Grade,Maximum Grade,Last modified (grade)\nParticipant 10,s,,100.00,-\n";
    write(
        &class.path(""),
        &[file("sheet.csv", sheet), file("canvas/ann_1_101_a.zip", work.1)],
    );
    class.grade_only(&["in", steps, "--sheet=sheet.csv"], 0);
    assert_has(&class.read("grades/moodle.csv"), &["Participant 10,s,100"]);
    class.grade_only(&["canvas", steps, "--lms=canvas"], 0);
    assert_has(
        &class.read("grades/canvas.csv"),
        &["Points Possible,,,,,18", "ann,1,,,,18"],
    );
}

#[test]
fn work_that_was_not_set_changes_no_grade() {
    let calculate = || export(&[solved(CALCULATE)]);
    let beside = |other: File| vec![export(&[solved(CALCULATE), other])];
    let students = [
        beside(solved(CHOOSE)),
        beside(claim()),
        beside(answer(WORKSHEET, "[[")),
        beside(answer(CHOOSE, "macro_rules! nothing { () => {} }\nnothing!();\n")),
        beside(answer(CHOOSE, &"/".repeat(1_000_001))),
        beside(answer(CHOOSE, "\0")),
        beside(not_utf8(CHOOSE)),
        // An answer counts only as the step whose file it is in.
        beside(answer(CHOOSE, &solution(ATTACK))),
        vec![calculate(), log_quoting(CHOOSE)],
        vec![calculate(), file("step3_choose.rs", solution(CHOOSE))],
    ];
    let class = moodle_class(&students);
    assert!(!class.grade_only(&["in", SET], 0).contains("Check"));
    assert_eq!(class.points(), ["15"; 10]);
}

#[test]
#[ignore = "slow: compiles answers"]
fn a_broken_step_that_was_not_set_costs_nothing_when_compiling() {
    let lib = answer("src/lib.rs", "mod own;\npub mod step2_calculate;");
    let broken = [
        vec![answer(CHOOSE, "fn")],
        vec![not_utf8(CHOOSE)],
        vec![
            lib,
            answer("src/own.rs", "fn"),
            answer(CHOOSE, "pub use crate::own::*;"),
        ],
    ];
    let exports = (1..).zip(broken).map(|(id, others)| {
        let files = [vec![outside_the_subset()], others].concat();
        file(&format!("in/{id}.zip"), zip(&files))
    });
    let class = Class::with_whole_clone(&Vec::from_iter(exports));
    class.grade_only(&["in", "--steps=01/calculate", "--compile"], 0);
    assert_eq!(class.points(), ["15"; 3]);
}

#[test]
fn a_claim_that_came_with_its_step_counts_without_the_step() {
    let progress = "schema = 1\n[steps.'01-photo-store/choose']\nsolved = '2026-03-04T05:06:07Z'\n";
    let with_claim = |text: String| answer(CHOOSE, &(text + "fn reverses_when() {}\n"));
    let later_pass = || {
        file(
            ".learn/progress.toml",
            format!("{progress}solved_without_claim = true\n"),
        )
    };
    let class = moodle_class(&[
        vec![export(&[solved(CHOOSE), file(".learn/progress.toml", progress)])],
        vec![export(&[with_claim(solution(CHOOSE)), later_pass()])],
        vec![export(&[with_claim("fn".into())])],
        vec![export(&[solved(CHOOSE), later_pass()])],
    ]);
    class.grade_only(&["in", "--steps=01/choose/claim"], 0);
    assert_eq!(class.points(), ["3", "3", "0", "0"]);
}

#[test]
fn steps_can_be_typed_in_many_ways() {
    let class = Class::new(&inside("ann", &[claim()]));
    for typed in [
        &["--steps", "1/choose/claim,1/attack"][..],
        &["--steps", " 01/attack, 01/choose/claim,"],
        &["--steps", "01/attack,", "01/choose/claim"],
        &["--steps=01/attack", ",", "01/choose/claim"],
        &["--steps", "01/Attack", "--steps", "01/CHOOSE/Claim/"],
        &["--steps", "01/attack,01/4,photo-store/step4_attack,01/3/claim"],
    ] {
        class.grade_only(&[typed, &["ann"]].concat(), 0);
        let gradebook = class.read("grades/gradebook.csv");
        assert_has(&gradebook, &["Out of,01/choose/claim,01/attack,Attempts", "ann,,3,18,"]);
    }
}

#[test]
fn steps_add_to_other_designs_and_drills() {
    let class = Class::new(&inside("ann", &[claim()]));
    let printed = class.grade(&["ann", "--steps=02/attack", "--drills", "02,", "06"], 0);
    assert_has(&printed, &["Designs 01, 02 and drills 02, 06, 133 points"]);
}

#[test]
fn a_list_with_spaces_means_the_same_whatever_folders_exist() {
    for folders in [&["ann"][..], &["ann", "02", "06", "02/attack"]] {
        let files = folders.iter().flat_map(|folder| inside(folder, &[claim()]));
        let class = Class::new(&Vec::from_iter(files));
        for (typed, expected) in [
            ("--designs 01, 02 ann", "1 student: Designs 01, 02,"),
            ("--designs=01 , fan-out-search, ann", "1 student: Designs 01, 02,"),
            ("--designs 01, ann", "1 student: Design 01,"),
            (
                "--designs 01 --drills 02, 06, ann",
                "1 student: Design 01 and drills 02, 06,",
            ),
            (
                "--steps 01/attack, 02/attack ann",
                "Counting only 01/attack, 02/attack.",
            ),
        ] {
            assert_has(&class.grade_only(&Vec::from_iter(typed.split(' ')), 0), &[expected]);
        }
    }
}

#[test]
fn a_wrong_selection_names_its_cause_and_the_choices() {
    let class = Class::new(&inside("ann", &[claim()]));
    let choices = "01/predict, 01/calculate, 01/choose, 01/choose/claim, 01/attack";
    for (typed, expected) in [
        (
            "--steps=01/operate",
            &["design 01 has no step \"operate\"", choices][..],
        ),
        ("--steps=01/atack", &["no step \"atack\"", choices]),
        ("--steps=01/claim", &["no step \"claim\"", choices]),
        ("--steps=01/choose/claims", &["no step \"choose/claims\"", choices]),
        ("--steps=01/attack/claim", &["01/attack has no claim", choices]),
        ("--steps=01", &["a whole design, which needs --designs 01", choices]),
        ("--steps=97/attack", &["no design \"97\"", "01 (photo-store)"]),
        (
            "--steps=01/predict,attack",
            &["include its design, for example 01/attack"],
        ),
        ("--steps=02-attack", &["did you mean 02/attack?"]),
        ("--steps=drills/06", &["--drills"]),
        ("--steps=,", &["--steps is empty"]),
        ("--steps=01/predict 01/attack", &["cannot read 01/attack", "commas"]),
        ("--designs=,", &["--designs is empty"]),
        ("--designs=01, 97", &["no design \"97\""]),
        (
            "--designs=01, photo-stoer",
            &["cannot read photo-stoer", "check its name"],
        ),
        (
            "--steps=01/predict, 01/atack",
            &["cannot read 01/atack", "check its name"],
        ),
        ("--designs=01/attack", &["name steps with --steps"]),
        ("--designs=01 --steps=01/attack", &["remove 01 from --designs"]),
    ] {
        let arguments = Vec::from_iter(["ann"].into_iter().chain(typed.split(' ')));
        assert_has(&class.grade_only(&arguments, 2), expected);
        assert!(!class.path("grades").exists(), "{typed}");
    }
}
