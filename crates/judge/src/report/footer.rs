//! The advice that follows a step's first failure under plain `cargo test`.

use crate::verdict::{Kind, TestId, Verdict};
use std::env;
use std::sync::atomic::{AtomicBool, Ordering};

/// Returns the advice the first time that it is called, unless a tool is running the test.
pub(super) fn once(verdict: &Verdict) -> String {
    // Each step's tests are one process.
    static SHOWN: AtomicBool = AtomicBool::new(false);
    if env::var_os("DSR_VERDICTS").is_some() || SHOWN.swap(true, Ordering::Relaxed) {
        return String::new();
    }
    advice(verdict, env::var("CARGO_PKG_NAME").ok().as_deref())
}

fn advice(verdict: &Verdict, package: Option<&str>) -> String {
    let Verdict { design, step, test, .. } = verdict;
    let mut text = String::from("\n`cargo test` records nothing. `cargo learn` tracks your progress and has hints.\n");
    if verdict.kind == Kind::Uncommitted {
        let short = TestId { step: step.clone(), test: test.clone() }.short(design);
        text += &format!(
            "The brief is in exercises/{design}/README.md. This test reveals which answers miss,\n\
             so commit your answers with `cargo learn check {short}` before you run it again.\n"
        );
    } else if let Some(package) = package.filter(|package| design.ends_with(package))
        && verdict.kind != Kind::Unexplained
    {
        text += &format!("To run only this test: cargo test -p {package} --test {step} {test}\n");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(step: &str, kind: Kind) -> Verdict {
        let test = TestId { step: step.into(), test: "recovers".into() };
        Verdict::fail("04-retry-storm", &test, kind)
    }

    #[test]
    fn the_advice_is_not_repeated() {
        let verdict = failure("step4_operate", Kind::Trade);
        // Another test in this process may already have had it.
        once(&verdict);
        assert_eq!(once(&verdict), "");
    }

    #[test]
    fn only_an_exercise_gets_a_command_for_one_test() {
        let verdict = failure("step4_operate", Kind::Trade);
        let command = "cargo test -p retry-storm --test step4_operate recovers\n";
        assert!(advice(&verdict, Some("retry-storm")).ends_with(command));
        for package in [None, Some("retry-storm-solution")] {
            assert!(!advice(&verdict, package).contains("cargo test -p"));
        }
    }

    #[test]
    fn an_empty_worksheet_points_to_the_brief_and_warns_of_spoilers() {
        let text = advice(&failure("step1_predict", Kind::Uncommitted), Some("retry-storm"));
        assert!(text.contains("exercises/04-retry-storm/README.md"), "{text}");
        assert!(text.contains("`cargo learn check 04/predict`"), "{text}");
    }
}
