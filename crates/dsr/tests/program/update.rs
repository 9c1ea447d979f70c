//! `dsr update`: which files are replaced or preserved, and what is reported.

use crate::fixture::{ATTACK, CHOOSE, Fixture, LEARNER_DIR, OPERATE, release, run, with};
use std::fs;

#[test]
fn edited_files_are_preserved_and_the_rest_updated() {
    let (fixture, own) = Fixture::with_edits();
    let output = fixture.update(3);
    assert_eq!(fixture.files(), with(release(3), &own));
    assert!(!fixture.learner_path("book/only 1").exists());
    for told in [
        "from release 0.1.0 to 0.3.0",
        "New designs: 02-b, 03-c Updated starter files for steps you had not started: 01/choose Answers",
        "although their starter files have changed: 01/operate The",
        "01/operate: limit 3. 01/operate: limit 2. Run `cargo learn check --all`",
    ] {
        assert!(output.contains(told), "{told}\n{output}");
    }
    assert!(!output.contains("price"), "nobody answered that step: {output}");
    assert!(fixture.update(3).contains("is already on release 0.3.0"));
}

#[test]
fn changed_line_endings_are_not_an_edit() {
    let (fixture, _) = Fixture::with_edits();
    fixture.write(CHOOSE, "\u{feff}choose 1\r\n");
    fixture.update(2);
    assert_eq!(fixture.files()[CHOOSE], "choose 2\n");
}

#[test]
fn conflicting_files_are_backed_up() {
    let (fixture, mut own) = Fixture::with_edits();
    // Changed in both, dropped by the release, and new in the release.
    let both = [
        "Cargo.toml",
        "crates/sim/src/7.rs",
        "book/only 1/7.html",
        "book/only 2/7.html",
    ];
    for name in both {
        fixture.write(name, "mine");
        own.insert(format!("kept/before-0.2.0/{name}"), "mine".into());
    }
    let output = fixture.update(2);
    assert_eq!(fixture.files(), with(release(2), &own));
    assert!(
        both.iter()
            .all(|name| output.contains(&format!("kept/before-0.2.0/{name}"))),
        "{output}"
    );
}

#[test]
fn a_moved_crate_leaves_only_the_files_that_the_learner_added() {
    let fixture = Fixture::new();
    for (n, parent) in [(1, "crates"), (2, "crates/group")] {
        let mut files = release(n);
        for name in ["a/Cargo.toml", "a/src/deep/mod.rs", "a/src/lib.rs", "b/src/lib.rs"] {
            files.insert(format!("{parent}/{name}"), name.into());
        }
        fixture.zip(&format!("{n}.zip"), &files);
    }
    fixture.succeeds(&["new", LEARNER_DIR, "--from", "1.zip"]);
    fs::remove_file(fixture.learner_path("crates/a/Cargo.toml")).unwrap();
    for name in [
        "a/.DS_Store",
        "a/src/deep/.DS_Store",
        "a/src/deep/Thumbs.db",
        "a/src/lib.rs",
        "b/.DS_Store",
        "b/notes.md",
    ] {
        fixture.write(&format!("crates/{name}"), "mine");
    }
    fixture.update(2);
    for gone in ["crates/a", "crates/b/src"] {
        assert!(!fixture.learner_path(gone).exists(), "{gone}");
    }
    let files = fixture.files();
    assert_eq!(files["crates/group/a/src/lib.rs"], "a/src/lib.rs");
    for kept in [
        "kept/before-0.2.0/crates/a/src/lib.rs",
        "crates/b/.DS_Store",
        "crates/b/notes.md",
    ] {
        assert_eq!(files[kept], "mine");
    }
}

#[test]
fn orphaned_answers_and_an_unchanged_manifest_are_preserved() {
    let (fixture, mut own) = Fixture::with_edits();
    own.insert("Cargo.toml".into(), "with a library of mine".into());
    fixture.write("Cargo.toml", &own["Cargo.toml"]);
    let mut course = release(1);
    course.remove(ATTACK);
    fixture.zip("4.zip", &course);
    let output = fixture.update(4);
    assert_eq!(fixture.files(), with(course, &own));
    assert!(
        output.contains(&format!("no longer part of an exercise: {ATTACK}")),
        "{output}"
    );
}

#[test]
fn missing_files_are_restored() {
    let (fixture, own) = Fixture::with_edits();
    fs::remove_dir_all(fixture.learner_path("book")).unwrap();
    assert!(
        fixture
            .dsr(&["read", LEARNER_DIR])
            .output
            .contains("run `dsr update` to restore it")
    );
    assert!(fixture.update(1).contains("Restored 11 files"));
    assert_eq!(fixture.files(), with(release(1), &own));
}

#[test]
fn a_rejected_update_changes_nothing() {
    let (fixture, _) = Fixture::with_edits();
    fixture.update(2);
    let refused = |release: &str, cause: &str| {
        let before = fixture.files();
        let run = fixture.dsr(&["update", LEARNER_DIR, "--from", release]);
        assert!(run.code == 2 && run.output.contains(cause), "{}", run.output);
        assert_eq!(fixture.files(), before);
    };
    refused("1.zip", "newer than 0.1.0");
    fixture.write("crates/sim/src/7.rs", "to be put aside");
    fixture.write("kept", "a file where a folder is wanted");
    refused("3.zip", "Nothing was changed");
    fs::remove_file(fixture.learner_path("kept")).unwrap();
    fixture.write("exercises/03-c", "a file where a folder is wanted");
    refused("3.zip", "03-c");
    let lock = fs::File::create(fixture.learner_path(".dsr/lock")).unwrap();
    lock.lock().unwrap();
    refused("3.zip", "another dsr process is running");
    lock.unlock().unwrap();
    fixture.write(".dsr/release", "schema 2, and all else is different");
    refused("3.zip", "written by a newer version of dsr");
    assert_eq!(fixture.files()[OPERATE], format!("my {OPERATE}"));
}

#[test]
fn a_course_is_not_replaced_by_the_release_that_it_was_made_from() {
    let fixture = Fixture::new();
    let mut course = release(1);
    fixture.succeeds(&["new", "original"]);
    let manifest = fs::read_to_string(fixture.0.path().join("original/Cargo.toml")).unwrap();
    course.insert("Cargo.toml".into(), manifest);
    fixture.zip("course.zip", &course);
    fixture.succeeds(&["new", LEARNER_DIR, "--from", "course.zip"]);
    let run = fixture.dsr(&["update", LEARNER_DIR]);
    assert!(run.code == 2 && run.output.contains("--from FILE"), "{}", run.output);
    assert_eq!(fixture.files(), course);
}

#[test]
fn only_the_folder_that_is_named_is_updated() {
    let (fixture, own) = Fixture::with_edits();
    fs::create_dir(fixture.0.path().join("other")).unwrap();
    let run = run(fixture
        .command(&["update", "../other", "--from", "../2.zip"])
        .current_dir(fixture.learner_path("")));
    assert!(run.output.contains("other is not a workbook folder"), "{}", run.output);
    assert_eq!(fixture.files(), with(release(1), &own));
}
