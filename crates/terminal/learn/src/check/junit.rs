//! `cargo learn check --format junit`: JUnit XML for CI systems.
//!
//! Each design is a suite and each step a test case. Compile errors are errors, and unattempted steps are skipped. A
//! failure's data is in its test case's properties.

use super::{State, StepResult, lines};
use workbook::junit::{self, Case, Status};
use workbook::steps::Catalogue;

/// Serialises the results.
pub(super) fn document(catalogue: &Catalogue, all: &[StepResult]) -> String {
    let cases: Vec<Case> = all.iter().map(|judged| case(catalogue, judged)).collect();
    junit::document(&cases)
}

fn case(catalogue: &Catalogue, judged: &StepResult) -> Case {
    let name = catalogue.short(judged.at);
    let verdict = judged.failure.as_ref().map(|failure| &failure.verdict);
    Case {
        suite: catalogue.entry(judged.at).folder.clone(),
        duration: Some(judged.duration),
        status: match judged.state {
            State::Passes => Status::Passed,
            State::DoesNotCompile | State::Unreadable => Status::Error,
            state if state.is_open() => Status::Skipped,
            _ => Status::Failure,
        },
        kind: verdict.map_or(judged.state.word().into(), |verdict| junit::kind(verdict.kind)),
        message: lines::describe(judged),
        details: lines::verdict_text(&name, judged),
        properties: verdict.map(junit::properties).unwrap_or_default(),
        name,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use judge::Verdict;
    use judge::verdict::{Kind, TestId};
    use std::time::Duration;
    use workbook::steps::StepId;
    use workbook::verdict::{Failure, Finding};

    #[test]
    fn has_a_suite_per_design_and_a_case_per_step() {
        let catalogue = Catalogue::chosen(&workbook::workspace::source_root(), "02, 04, 08").unwrap();
        let at = |design, step| StepId { design, step };
        let id = TestId { step: "step4_operate".into(), test: "t".into() };
        let mut verdict = Verdict::fail("02-x", &id, Kind::Crash);
        verdict.observed = "your code panicked: a < \u{1}b".into();
        let failure = Failure { verdict: verdict.into(), place: None, passing: 0, tests: 1 };
        let duration = Duration::from_millis(1500);
        let all = [
            StepResult::not_run(at(0, 0), State::NotCommitted, "0 of 6".into()),
            StepResult::of(at(0, 3), Finding::Fails(Box::new(failure)), duration),
            StepResult::of(at(1, 1), Finding::Passes { tests: 4, observed: vec![] }, duration),
            StepResult::not_run(at(1, 2), State::DoesNotCompile, "see \"x\"".into()),
        ];
        let xml = document(&catalogue, &all);
        for line in [
            "<testsuites name=\"cargo learn\" tests=\"4\" failures=\"1\" errors=\"1\" skipped=\"1\" time=\"3.000\">",
            "<testsuite name=\"02-fan-out-search\" tests=\"2\" failures=\"1\" errors=\"0\" skipped=\"1\" time=\"1.500\">",
            "<skipped message=\"not committed: 0 of 6\"/>",
            "<failure type=\"crash\" message=\"t: your code panicked: a &lt; \u{fffd}b\">✗ 02/operate  t",
            "classname=\"04-retry-storm\" time=\"1.500\"/>",
            "<error type=\"does-not-compile\" message=\"does not compile: see &quot;x&quot;\">",
        ] {
            assert!(xml.contains(line), "{line}\n{xml}");
        }
    }
}
