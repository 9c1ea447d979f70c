//! Tests of the commands delegated to other programs.

use crate::fixture::{Fixture, Stub};
use std::fs;

#[test]
fn forwards_arguments_to_xtask_unchanged() {
    let fixture = Fixture::new();
    let result = fixture.learn(&["verify", "02"]);
    assert!(
        result.code == 2 && result.err.contains("does not include the authoring tools"),
        "{}",
        result.err
    );
    fs::create_dir_all(fixture.path("crates/xtask")).unwrap();
    fixture.stub("authors", &[Stub::PrintArguments, Stub::Exit(1)]);
    for words in [&["verify", "02", "--pools", "3"][..], &["verify", "--help"]] {
        let result = fixture.learn(words);
        assert_eq!(
            (result.code, result.out.trim()),
            (1, words.join(" ").as_str()),
            "{}",
            result.err
        );
    }
}

#[test]
fn grading_needs_a_clone() {
    let result = Fixture::new().learn(&["grade", "class.zip", "--designs", "02"]);
    assert!(
        result.code == 2 && result.err.contains("does not include the grader"),
        "{}",
        result.err
    );
}
