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
    for flags in [&[][..], &["--once"]] {
        let result = fixture.learn(&[flags, &["verify", "--pools", "3", "02"]].concat());
        assert_eq!(
            (result.code, result.out.trim()),
            (1, "verify --pools 3 02"),
            "{}",
            result.err
        );
    }
}

#[test]
fn help_and_usage_errors_never_start_cargo() {
    let fixture = Fixture::new();
    for folder in ["crates/xtask", "crates/classroom/grader"] {
        fs::create_dir_all(fixture.path(folder)).unwrap();
    }
    let started = fixture.path("fake/started");
    fixture.stub("cargo", &[Stub::Write(started.clone(), "yes".into()), Stub::Exit(101)]);
    let overview = fixture.learn(&["--help"]).out;
    let listed = overview.lines().skip_while(|line| *line != "Commands:").skip(1);
    let names = listed
        .take_while(|line| !line.is_empty())
        .filter_map(|line| line[2..].split(' ').next());
    let commands = Vec::from_iter(names.filter(|name| !["", "help"].contains(name)));
    assert!(commands.contains(&"system"), "{overview}");
    for command in commands.into_iter().chain(["system import", "drill check"]) {
        for line in [
            format!("{command} -h"),
            format!("{command} --help"),
            format!("help {command}"),
        ] {
            let result = fixture.learn(&Vec::from_iter(line.split(' ')));
            let has_usage = result.out.contains(&format!("Usage: cargo learn {command}"));
            assert!(result.code == 0 && has_usage, "{line}: {}{}", result.out, result.err);
        }
    }
    for (command, flag) in [("system", "--against"), ("grade", "--designs"), ("verify", "--pools")] {
        assert!(
            fixture.learn(&["help", command]).out.contains(&format!("{flag} <")),
            "{command}"
        );
        let result = fixture.learn(&[command, "--nonsense"]);
        assert!(result.code == 2 && result.err.contains("--nonsense"), "{}", result.err);
    }
    assert!(!started.exists());
}

#[test]
fn grading_needs_a_clone() {
    let fixture = Fixture::new();
    for arguments in [&["grade", "class.zip", "--designs", "02"][..], &["grade"]] {
        let result = fixture.learn(arguments);
        assert!(
            result.code == 2 && result.err.contains("does not include the grader"),
            "{}",
            result.err
        );
    }
}

#[test]
fn help_says_which_commands_need_a_clone() {
    let fixture = Fixture::new();
    for command in ["grade", "verify"] {
        let help = fixture.learn(&[command, "--help"]).out;
        assert!(help.contains("needs a clone of the repository"), "{help}");
    }
}
