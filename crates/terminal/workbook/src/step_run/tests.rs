//! These use the real harness, on test files that rustc compiles.

use super::*;
use std::process::Command;
use std::{env, fs};
use tempfile::TempDir;

const NEVER: &dyn Fn() -> bool = &|| false;

struct Step {
    tests: StepTests,
    program: PathBuf,
    _folder: TempDir,
}

impl Step {
    fn compile(source: &str) -> Step {
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("step").with_extension(env::consts::EXE_EXTENSION);
        fs::write(folder.path().join("step.rs"), source).unwrap();
        let mut rustc = Command::new(env::var_os("RUSTC").unwrap_or("rustc".into()));
        rustc
            .args(["--test", "--edition=2024", "-Awarnings", "-o"])
            .arg(&program);
        assert!(rustc.arg(folder.path().join("step.rs")).status().unwrap().success());
        let tests = StepTests {
            design: "01-x".into(),
            step: "step".into(),
            folder: folder.path().into(),
            names: verdict::tests_in_order(source),
            skipped: Vec::new(),
        };
        Step { tests, program, _folder: folder }
    }

    /// Leaves tests out of later runs, so that one compilation serves several cases.
    fn skip(&mut self, names: &[&str]) {
        self.tests.names.retain(|name| !names.contains(&name.as_str()));
        self.tests.skipped.extend(names.iter().map(|&name| name.into()));
    }

    fn finding(&self) -> Finding {
        let finished = self.tests.run(&self.program).finish(NEVER).unwrap().unwrap();
        assert!(finished.output.len() < 5 << 20);
        finished.finding
    }

    /// The finding, which must equal that of a single process.
    fn unchanged_finding(&self) -> Finding {
        let StepTests { design, step, folder, names, skipped } = &self.tests;
        let arguments = Vec::from_iter(skipped.iter().flat_map(|name| ["--skip", name]).chain(["--exact"]));
        let ran = runner::run(&self.program, folder, &arguments, &[], runner::TIMEOUT, NEVER).unwrap();
        assert!(ran.output.len() < 5 << 20);
        let finding = self.finding();
        assert_eq!(finding, verdict::find_among(&ran, design, step, names));
        finding
    }
}

/// The test, what was observed, and how many tests pass.
fn described(finding: Finding) -> (String, String, usize) {
    let Finding::Fails(failure) = finding else {
        panic!("it passed")
    };
    (
        failure.verdict.test.clone(),
        failure.verdict.observed.clone(),
        failure.passing,
    )
}

#[test]
fn a_failure_is_known_while_a_later_test_hangs_and_a_hang_times_out() {
    let mut step = Step::compile(
        r#"#[test] fn z() {}
        #[test] fn y() { panic!("first") }
        #[test] fn a() { loop { std::thread::park() } }"#,
    );
    let mut run = step.tests.run(&step.program);
    let failure = run.early_failure(NEVER).unwrap().unwrap();
    assert_eq!((&*failure.verdict.test, failure.tests), ("y", 3));
    assert!(run.finish(&|| true).unwrap().is_none());

    step.skip(&["z", "y"]);
    let mut run = step.tests.run_with(&step.program, &[], Duration::from_millis(200));
    assert_eq!(run.early_failure(NEVER).unwrap(), None);
    let (test, observed, _) = described(run.finish(NEVER).unwrap().unwrap().finding);
    assert!(test == "a" && observed.starts_with("timed out"), "{test}: {observed}");
}

#[test]
fn tests_that_a_learner_adds_run_once_and_ignored_ones_do_not() {
    let mut step = Step::compile(
        r#"#[test] fn first() {}
        mod mine {
            #[test] fn nested() { panic!("nested") }
            #[test] fn first() {}
        }
        #[test] fn first_and_more() { panic!("later") }
        #[test] #[should_panic] fn panics() { panic!() }
        #[test]
        #[ignore]
        fn ignored() { panic!() }
        macro_rules! generate { ($name:ident, $passes:expr) => { #[test] fn $name() { assert!($passes, "generated") } } }
        generate!(good, true);
        generate!(bad, false);"#,
    );
    assert_eq!(step.tests.run(&step.program).early_failure(NEVER).unwrap(), None);
    step.skip(&["bad"]);
    let (test, observed, passing) = described(step.finding());
    assert_eq!(
        (&*test, &*observed, passing),
        ("nested", "your code panicked: nested", 4)
    );

    step.skip(&["nested", "mine::nested", "first_and_more", "panics"]);
    assert_eq!(step.unchanged_finding(), Finding::Passes { tests: 3, observed: vec![] });
    step.tests.skipped.retain(|name| name != "bad");
    let (test, observed, _) = described(step.unchanged_finding());
    assert_eq!((&*test, &*observed), (UNKNOWN_TEST, "your code panicked: generated"));
}

#[test]
fn a_test_that_ends_its_process_is_the_one_that_fails() {
    let mut step = Step::compile(
        r#"fn deeper(depth: u64) -> u64 { 1 + deeper(depth + 1) }
        #[test] fn passes() {}
        #[test] fn overflows() { deeper(0); }
        #[test] fn exits() { std::process::exit(0) }
        #[test] fn fails() { panic!("later") }"#,
    );
    for culprit in ["overflows", "exits"] {
        let (test, observed, passing) = described(step.finding());
        assert_eq!((&*test, passing), (culprit, 1));
        assert!(observed.starts_with("the test process "), "{observed}");
        step.skip(&[culprit]);
    }
    step.skip(&["passes", "fails"]);
    assert_eq!(
        described(step.unchanged_finding()).0,
        UNKNOWN_TEST,
        "no test proves nothing"
    );
}

#[test]
fn a_test_that_prints_an_empty_summary_is_not_mistaken_for_a_missing_one() {
    let mut step = Step::compile(
        r#"fn mislead() { eprintln!("running 0 tests\ntest result: ok. 0 passed") }
        #[test] fn passes() {}
        #[test] #[cfg(false)] fn absent() {}
        #[test] fn fails() { mislead(); panic!() }
        #[test] fn aborts() { mislead(); std::process::abort() }
        #[test] fn exits() { mislead(); std::process::exit(0) }
        #[test] fn hangs() { mislead(); loop { std::thread::park() } }"#,
    );
    let all = step.tests.clone();
    let culprits = ["fails", "aborts", "exits", "hangs"];
    for culprit in culprits {
        step.skip(&Vec::from_iter(culprits.into_iter().filter(|name| *name != culprit)));
        if culprit == "hangs" {
            let run = step.tests.run_with(&step.program, &[], Duration::from_secs(1));
            assert!(!run.finish(NEVER).unwrap().unwrap().passed());
        } else {
            assert_eq!(described(step.finding()).0, culprit);
        }
        step.tests = all.clone();
    }
    step.skip(&culprits);
    assert_eq!(step.unchanged_finding(), Finding::Passes { tests: 1, observed: vec![] });
}

#[test]
fn printing_changes_a_verdict_only_if_it_never_ends() {
    let mut step = Step::compile(
        r#"#[test] fn endless() { let line = "x".repeat(9999); loop { println!("{line}") } }
        #[test] fn a() { print!("\ntest result: mine\n{}", "x".repeat(5 << 20)) }
        #[test] fn b() { print!("no newline") }
        #[test] fn z() { print!("x"); panic!("first") }
        #[test] fn c() { panic!("second") }"#,
    );
    let all = step.tests.clone();
    step.skip(&["endless"]);
    let (_, observed, passing) = described(step.unchanged_finding());
    assert_eq!((passing, &*observed), (2, "your code panicked: first"));
    step.skip(&["z", "c"]);
    assert_eq!(step.unchanged_finding(), Finding::Passes { tests: 2, observed: vec![] });

    step.tests = all;
    step.skip(&["a", "b", "z", "c"]);
    let (_, observed, _) = described(step.unchanged_finding());
    assert_eq!(observed, "your code printed more than 64 MB and was stopped");
}
