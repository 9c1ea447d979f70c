//! What happens when an answer times out.

use judge::capture::{self, Options};
use judge::formula::{Formula, Mistake};
use judge::guard::Fault;
use judge::verdict::{TestId, fault};
use std::env;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};

const CHILD: &str = "DSR_TIMEOUT_TEST_CHILD";

/// Runs the test below in a child process, as a test of `package`.
fn run_as(package: &str, verdicts: Option<&str>) -> (Option<i32>, String) {
    let output = Command::new(env::current_exe().unwrap())
        .arg("timeouts::")
        .envs([(CHILD, "1"), ("CARGO_PKG_NAME", package)])
        .env_remove("RUST_TEST_NOCAPTURE")
        .env_remove("DSR_VERDICTS")
        .envs(verdicts.map(|folder| ("DSR_VERDICTS", folder)))
        .output()
        .unwrap();
    (output.status.code(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn only_an_exercise_under_plain_cargo_test_stops_at_its_first_timeout() {
    if env::var_os(CHILD).is_some() {
        for (test, why) in [
            ("crashes", Fault::Panic("no replicas".into())),
            ("loops", Fault::Timeout(16)),
            ("comes_later", Fault::Timeout(16)),
        ] {
            let id = TestId { step: "step4_operate".into(), test: test.into() };
            std::panic::catch_unwind(|| fault("07-quorum-store", &id, &why).assert_passes()).unwrap_err();
        }
        return;
    }
    let (code, shown) = run_as("quorum-store", None);
    assert_eq!(code, Some(101));
    for part in [
        "your code panicked: no replicas",
        "did not return within 16 s",
        "cargo test -p quorum-store --test step4_operate loops -- --exact --nocapture",
    ] {
        assert!(shown.contains(part), "{part}: {shown}");
    }
    assert!(!shown.contains("comes_later"), "{shown}");
    // Each front end puts a panic's location somewhere else.
    assert!(!shown.contains("above"), "{shown}");

    let finishes = (Some(0), String::new());
    assert_eq!(run_as("quorum-store-solution", None), finishes);
    assert_eq!(run_as("quorum-store", Some(env!("CARGO_TARGET_TMPDIR"))), finishes);
}

#[test]
fn a_formula_runs_no_more_cases_after_a_timeout() {
    static DOUBLED: Mistake = Mistake { key: "doubled", assumes: "a", instead: "b", ask: "c" };
    static RAN: AtomicBool = AtomicBool::new(false);
    for (second_case, continues) in [(Fault::Timeout(16), false), (Fault::Panic("overflow".into()), true)] {
        let mut options = Options::default();
        options.known_faults.insert(1, second_case);
        let id = TestId { step: "step2_calculate".into(), test: "doubles".into() };
        capture::run(id, options, || {
            let third = || {
                RAN.store(true, Ordering::SeqCst);
                6.0
            };
            let verdict = Formula::new("99-x", "", "why?")
                .expect("first", || 2.0, 1.0, 0.0, &[(2.0, &DOUBLED)])
                .expect("second", || 4.0, 2.0, 0.0, &[(4.0, &DOUBLED)])
                .expect("third", third, 3.0, 0.0, &[(6.0, &DOUBLED)])
                .verdict();
            assert_eq!(RAN.load(Ordering::SeqCst), continues);
            assert_eq!(verdict.observed, "first: your result, 2, is too large");
            assert_eq!(verdict.misconception.is_some(), continues);
            assert_eq!(verdict.instead.contains("did not return within 16 s"), !continues);
        });
    }
}
