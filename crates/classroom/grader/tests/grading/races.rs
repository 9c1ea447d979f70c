//! Races and a library's settings earn no points, and are never mistaken for the answer to a step or a drill.

use crate::fixture::{CALCULATE, Class, File, assert_has, file, grader_command, solved, zip};
use std::fs;
use workbook::answers;
use workbook::workspace::source_root;

/// The Rust files in one of this clone's packages, as if they were in `to`.
fn sources(package: &str, to: &str) -> Vec<File> {
    let package = source_root().join(package);
    let read = |name: std::path::PathBuf| {
        let path = format!("{to}/{}", cli_support::files::with_slashes(&name));
        file(&path, fs::read(package.join(name)).unwrap())
    };
    let files: Vec<File> = answers::list(&package).into_iter().map(read).collect();
    assert!(!files.is_empty());
    files
}

fn solved_races() -> Vec<File> {
    let mut files = sources("solutions/races", "exercises/races");
    files.extend([
        file("exercises/races/kept/leases_1.1.rs", "// An earlier attempt."),
        file("exercises/drills/race-wins.toml", "schema = 1\n"),
    ]);
    files
}

/// Grades every design and a drill. Returns what was printed, and the results.
fn grade(files: &[File]) -> [String; 3] {
    let class = Class::with_whole_clone(&[file("in/ann.zip", zip(files))]);
    let catalogue = workbook::steps::Catalogue::load(&source_root()).unwrap();
    let mut grader = grader_command();
    grader.args(["grade", "in", "--drills=06"]);
    grader.args(
        catalogue
            .entries
            .iter()
            .map(|entry| format!("--designs={}", entry.number())),
    );
    let printed = class.run(&mut grader, 0);
    [
        printed,
        class.read("grades/gradebook.csv"),
        class.read("grades/steps.csv"),
    ]
}

#[test]
fn a_submission_grades_the_same_with_or_without_races() {
    let work = vec![solved(CALCULATE)];
    let expected = grade(&work);
    assert_has(&expected[0], &["ann: 15 of"]);
    let clone = [
        vec![file("Cargo.toml", "")],
        sources("exercises/races/.starter", "exercises/races"),
        sources("solutions/races", "solutions/races"),
    ];
    for races in [solved_races(), clone.concat()] {
        assert_eq!(grade(&[work.clone(), races].concat()), expected);
    }
}

#[test]
fn a_submission_grades_the_same_with_or_without_a_librarys_settings() {
    let settings = fs::read(source_root().join("solutions/04-retry-storm/src/dotnet_settings.rs")).unwrap();
    let mut files = sources("exercises/04-retry-storm/.starter", "exercises/04-retry-storm");
    files.retain(|(path, _)| !path.ends_with("dotnet_settings.rs"));
    let without = grade(&files);
    files.push(file("exercises/04-retry-storm/src/dotnet_settings.rs", settings));
    assert_eq!(grade(&files), without);
}

#[test]
fn an_export_of_only_races_scores_zero() {
    let [printed, ..] = grade(&solved_races());
    assert_has(&printed, &["ann: 0 of", "no answers for this assignment"]);
}
