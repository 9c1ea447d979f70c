//! What a step says once its tests have ended, under an exercise's plain `cargo test`.
//!
//! This is a program of its own with one test, which runs itself in a made-up exercise, without a filter.

use judge::verdict::TestId;
use judge::{Kind, Verdict};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, thread};

/// The step, and the tests to run in order. A test that fails starts with `!`, and one in a module has its path.
const SCRIPT: &str = "DSR_STEP_TEST_SCRIPT";
const TEST_FILE: &str = "#[test]\nfn steady() {\n    a().assert_passes();\n}\n\
                         #[test]\nfn outage() {\n    b().assert_passes();\n}\n\
                         #[test]\n#[ignore]\nfn claim() {}\n";
const DRAFT: &str = "[answers.p99]\nanswer = [1, 2]\n";
const COMMITTED: &str = "[answers.p99]\nfirst = [1, 2]\n";

#[test]
fn step_outcomes() {
    if let Ok(script) = env::var(SCRIPT) {
        return play(&script);
    }
    only_a_whole_passing_step_leads_on();
    a_learners_own_test_is_not_taken_for_the_steps();
    tools_and_solutions_are_told_nothing();
    another_workbook_keeps_the_documented_verdict();
    the_commands_open_the_debriefs_lock();
    the_first_failure_in_the_file_is_explained_whichever_ends_first();
}

fn play(script: &str) {
    let design = env::current_dir().unwrap().file_name().unwrap().display().to_string();
    let (step, tests) = script.split_once(' ').unwrap();
    for test in tests.split(' ') {
        let path = test.trim_start_matches('!');
        let id = TestId { step: step.into(), test: path.rsplit("::").next().unwrap().into() };
        let passes = path == test;
        let verdict = match passes {
            true => Verdict::pass(&design, &id),
            false => {
                Verdict { observed: format!("the story of {}", id.test), ..Verdict::fail(&design, &id, Kind::Trade) }
            }
        };
        let run = thread::Builder::new()
            .name(path.into())
            .spawn(|| verdict.assert_passes());
        assert_eq!(run.unwrap().join().is_ok(), passes);
    }
}

/// Creates three designs, and returns the folder of the one named.
fn exercise(design: &str, worksheet: &str) -> PathBuf {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("step-outcomes/exercises");
    for (folder, package) in [
        ("05-cache", "name = \"cache\""),
        ("05-cache copy", "name = \"cache\""),
        (
            "17-capstone",
            "name = \"capstone\"\nmetadata.debrief-needs-verdict = true",
        ),
        ("races", "name = \"races\""),
    ] {
        let folder = root.join(folder);
        fs::create_dir_all(folder.join("tests")).unwrap();
        for (file, text) in [
            ("Cargo.toml", format!("[package]\n{package}\n").as_str()),
            ("worksheet.toml", worksheet),
            ("tests/step2_operate.rs", TEST_FILE),
            ("tests/step3_attack.rs", TEST_FILE),
        ] {
            fs::write(folder.join(file), text).unwrap();
        }
    }
    root.join(design)
}

fn run(design: &str, worksheet: &str, script: &str, adjust: impl Fn(&mut Command) -> &mut Command) -> String {
    let mut command = Command::new(env::current_exe().unwrap());
    command
        .current_dir(exercise(design, worksheet))
        .envs([(SCRIPT, script), ("CARGO_PKG_NAME", &design[3..])])
        .env_remove("DSR_VERDICTS")
        .env_remove("RUST_TEST_NOCAPTURE");
    let output = adjust(&mut command).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

/// The commands that are offered on lines of their own.
fn commands(output: &str) -> Vec<&str> {
    output.lines().filter(|line| line.starts_with("cargo ")).collect()
}

fn only_a_whole_passing_step_leads_on() {
    let said = |script| run("05-cache", COMMITTED, script, |command| command);
    assert_eq!(
        commands(&said("step3_attack outage steady")),
        ["cargo learn debrief 05", "cargo test -p capstone"]
    );
    assert_eq!(
        commands(&said("step2_operate steady outage")),
        ["cargo test -p cache --test step3_attack"]
    );
    for script in [
        "step3_attack steady",
        "step3_attack steady steady",
        "step3_attack steady claim",
        "step3_attack steady !outage",
        "step3_attack !steady outage",
    ] {
        let output = said(script);
        assert!(
            !output.contains("passes") && !output.contains("debrief"),
            "{script}: {output}"
        );
    }
    let filtered = run("05-cache", COMMITTED, "step3_attack steady", |command| {
        command.args(["step_outcomes", "steady"])
    });
    assert_eq!(commands(&filtered), ["cargo test -p cache --test step3_attack"]);
}

fn a_learners_own_test_is_not_taken_for_the_steps() {
    let script = "step3_attack step3_attack::tests::steady step3_attack::tests::outage";
    let output = run("05-cache", COMMITTED, script, |command| command);
    assert!(!output.contains("passes"), "{output}");
}

fn tools_and_solutions_are_told_nothing() {
    for (name, value) in [
        ("CARGO_PKG_NAME", "cache-solution"),
        ("DSR_VERDICTS", env!("CARGO_TARGET_TMPDIR")),
    ] {
        let output = run("05-cache", DRAFT, "step3_attack steady outage", |command| {
            command.env(name, value)
        });
        assert!(!output.contains("cargo"), "{output}");
    }
}

fn another_workbook_keeps_the_documented_verdict() {
    let elsewhere = Path::new(env!("CARGO_TARGET_TMPDIR")).join("step-outcomes/05-cache");
    fs::create_dir_all(elsewhere.join("tests")).unwrap();
    fs::write(elsewhere.join("tests/step3_attack.rs"), TEST_FILE).unwrap();
    let said = |script| {
        run("05-cache", DRAFT, script, |command| {
            command.current_dir(&elsewhere).arg("--nocapture")
        })
    };
    assert!(!said("step3_attack steady outage").contains("cargo"));
    let failure = said("step3_attack !steady");
    assert!(
        failure.contains("observed               the story") && !failure.contains("Edit"),
        "{failure}"
    );
}

fn the_commands_open_the_debriefs_lock() {
    let said = |design, worksheet| run(design, worksheet, "step3_attack steady outage", |command| command);
    for worksheet in [DRAFT, "", "not TOML"] {
        let output = said("05-cache", worksheet);
        assert_eq!(
            commands(&output)[..2],
            ["cargo learn check 05/predict", "cargo learn debrief 05"]
        );
        assert!(!output.contains("`decision`"), "{output}");
        assert!(output.contains("read the essay:"), "{output}");
    }
    let last = said("17-capstone", COMMITTED);
    assert!(last.contains("Read the debrief:"), "{last}");
    assert_eq!(commands(&last), ["cargo learn debrief 17"]);
    assert!(
        last.contains("`decision`") && last.contains("no later design"),
        "{last}"
    );
    let decided = format!("{COMMITTED}[verdict]\ndecision = \"A\"\nreverses_when = \"at twice the load\"\n");
    assert!(!said("17-capstone", &decided).contains("`decision`"));
}

fn the_first_failure_in_the_file_is_explained_whichever_ends_first() {
    for script in ["step2_operate !steady !outage", "step2_operate !outage !steady"] {
        let output = run("05-cache", DRAFT, script, |command| command);
        assert_eq!(output.matches("the story of").count(), 1, "{output}");
        assert!(output.contains("the story of steady"), "{output}");
        assert_eq!(commands(&output), ["cargo test -p cache --test step2_operate outage"]);
        let every = run("05-cache", DRAFT, script, |command| command.arg("--nocapture"));
        assert_eq!(every.matches("the story of").count(), 2, "{every}");
    }
}
