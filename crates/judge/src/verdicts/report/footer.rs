//! The advice that follows a step's first failure under plain `cargo test`.

use super::{Report, is_in_this_workbook};
use crate::verdict::{Kind, TestId, Verdict};
use std::env;
use std::sync::atomic::{AtomicBool, Ordering};

const RECORDS_NOTHING: &str = "`cargo test` records nothing. `cargo learn` tracks your progress and has hints.\n";

/// Returns the advice the first time that it is called, unless a tool is running the test. `package` is the exercise
/// that cargo is testing, if any.
pub(super) fn once(verdict: &Verdict, package: Option<&str>) -> String {
    // Each step's tests are one process.
    static SHOWN: AtomicBool = AtomicBool::new(false);
    if env::var_os("DSR_VERDICTS").is_some() || SHOWN.swap(true, Ordering::Relaxed) {
        return String::new();
    }
    match package {
        Some(package) if is_in_this_workbook(verdict) => for_step(verdict, &[], package),
        Some(package) => {
            let Verdict { step, test, .. } = verdict;
            format!("\n{RECORDS_NOTHING}To run only this test: cargo test -p {package} --test {step} {test}\n")
        }
        None => format!("\n{RECORDS_NOTHING}"),
    }
}

/// The advice after a verdict in an exercise. `others` are the failures that were not explained.
pub(super) fn for_step(verdict: &Verdict, others: &[&Report], package: &str) -> String {
    let Verdict { design, step, test, .. } = verdict;
    let short = TestId { step: step.clone(), test: test.clone() }.short(design);
    let mut text = match verdict.kind {
        Kind::Uncommitted => format!(
            "\nThe brief is in exercises/{design}/README.md.\n\
             This test reveals which answers miss, so commit yours before you run it again:\n\
             cargo learn check {short}\n\
             After that, `cargo test -p {package}` checks every step.\n"
        ),
        Kind::Unexplained => format!(
            "\nEdit exercises/{design}/worksheet.toml, and rerun.\n\
             To see the simulated values, explain every miss, and then run:\n\
             cargo learn check {short}\n"
        ),
        _ => format!("\nEdit exercises/{design}/src/{step}.rs, and rerun.\n"),
    };
    // The harness shows where each remaining `todo!` is.
    if let Some(next) = others.iter().find(|other| other.kind != Kind::Todo) {
        text += &match others.len() {
            1 => "One more test fails. To see why:\n".into(),
            count => format!("{count} more tests fail. To see the next one's verdict:\n"),
        };
        text += &format!("cargo test -p {package} --test {step} {}\n", next.test);
    }
    text + RECORDS_NOTHING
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
        once(&verdict, None);
        assert_eq!(once(&verdict, None), "");
    }

    #[test]
    fn it_names_the_file_to_edit() {
        for (step, kind, file) in [
            ("step4_operate", Kind::Trade, "src/step4_operate.rs"),
            ("step1_predict", Kind::Unexplained, "worksheet.toml"),
        ] {
            let text = for_step(&failure(step, kind), &[], "retry-storm");
            assert!(
                text.contains(&format!("Edit exercises/04-retry-storm/{file}")),
                "{text}"
            );
        }
    }

    #[test]
    fn a_miss_says_how_to_see_the_simulated_values() {
        let text = for_step(&failure("step1_predict", Kind::Unexplained), &[], "retry-storm");
        let advice = "To see the simulated values, explain every miss, and then run:\ncargo learn check 04/predict\n";
        assert!(text.contains(advice), "{text}");
    }

    #[test]
    fn an_empty_worksheet_points_to_the_brief_and_warns_of_spoilers() {
        let text = for_step(&failure("step1_predict", Kind::Uncommitted), &[], "retry-storm");
        assert!(text.contains("exercises/04-retry-storm/README.md"), "{text}");
        assert!(text.contains("cargo learn check 04/predict\n"), "{text}");
        assert!(text.contains("After that, `cargo test -p retry-storm`"), "{text}");
    }
}
