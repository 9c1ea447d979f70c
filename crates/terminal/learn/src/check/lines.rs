//! Formats one-line results and their summary.

use super::{Session, State, StepResult};
use cli_support::term::Term;
use judge::verdict::Kind;
use workbook::verdict::{self, Failure};

/// Every step in order, and a summary.
pub(super) fn all(session: &Session, all: &[StepResult]) -> String {
    let names: Vec<String> = all.iter().map(|j| session.catalogue.short(j.at)).collect();
    let column_width = names.iter().map(String::len).max().unwrap_or(0);
    let mut out = String::new();
    for (judged, short) in all.iter().zip(&names) {
        let mark = judged.state.mark(&session.term);
        out += &session.term.hang(
            &format!("{mark} {short:<column_width$}  "),
            column_width + 4,
            &describe(judged),
        );
    }
    out + "\n" + &summary(session, all)
}

/// The pass count in brackets, or nothing for a single test.
fn count(failure: &Failure) -> String {
    if failure.tests > 1 {
        format!(" ({} of {} tests pass)", failure.passing, failure.tests)
    } else {
        String::new()
    }
}

/// Describes a result in one line.
pub(super) fn describe(judged: &StepResult) -> String {
    match (judged.state, &judged.failure) {
        (State::Passes, _) => "passes".into(),
        (State::Fails, Some(failure)) => {
            let v = &failure.verdict;
            // Measurements are left to the full verdict, but crashes and timeouts are mentioned here.
            let how = match v.kind {
                Kind::Timeout | Kind::Crash => format!(": {}", v.observed.lines().next().unwrap_or_default()),
                _ => String::new(),
            };
            format!("{}{}{how}", v.title(), count(failure))
        }
        (State::Fails, None) => "fails".into(),
        // Mention passing tests, so that the learner knows that part is right.
        (State::NotWritten, Some(failure)) if failure.passing > 0 && !failure.verdict.is_starter => {
            format!("partly written{}", count(failure))
        }
        (State::NotWritten, _) => "not written yet".into(),
        (State::NotCommitted, Some(failure)) => first_line(&failure.verdict.observed),
        (State::NotCommitted, None) => format!("not committed: {}", judged.note),
        (State::DoesNotCompile, _) => format!("does not compile: {}", judged.note),
        (State::Unreadable, _) => format!("cannot be checked: {}", judged.note),
    }
}

fn first_line(text: &str) -> String {
    text.lines().next().unwrap_or_default().to_owned()
}

/// The full verdict of a failing step, without colour.
pub(super) fn verdict_text(short: &str, judged: &StepResult) -> String {
    match &judged.failure {
        Some(failure) => verdict::render(&Term::PLAIN, short, failure),
        None => format!("{short}  {}\n", describe(judged)),
    }
}

fn summary(session: &Session, all: &[StepResult]) -> String {
    let count = |is: fn(&StepResult) -> bool| all.iter().filter(|j| is(j)).count();
    let passing = count(|j| j.state == State::Passes);
    let steps = if all.len() == 1 { "step" } else { "steps" };
    let mut parts = vec![format!(
        "{passing} of {} {steps} {}",
        all.len(),
        if passing == 1 { "passes" } else { "pass" }
    )];
    let mut part = |n: usize, one: &str, many: &str| {
        if n > 0 {
            parts.push(format!("{n} {}", if n == 1 { one } else { many }));
        }
    };
    part(count(|j| j.state == State::Fails), "fails", "fail");
    part(
        count(|j| j.state == State::DoesNotCompile),
        "does not compile",
        "do not compile",
    );
    part(
        count(|j| j.state == State::Unreadable),
        "cannot be checked",
        "cannot be checked",
    );
    part(count(|j| j.state.is_open()), "not started", "not started");
    let mut out = parts.join(", ") + "\n";
    if let Some(first) = all.iter().find(|j| j.state == State::Fails) {
        out += &format!(
            "Run `cargo learn check {}` to see its verdict.\n",
            session.catalogue.short(first.at)
        );
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use judge::Verdict;
    use judge::verdict::TestId;
    use std::time::Duration;
    use workbook::steps::StepId;
    use workbook::verdict::Finding;

    const AT: StepId = StepId { design: 0, step: 0 };

    fn failing(kind: Kind, observed: &str) -> StepResult {
        let id = TestId { step: "step4_operate".into(), test: "stays_within".into() };
        let mut verdict = Verdict::fail("02-x", &id, kind);
        verdict.observed = observed.into();
        let failure = Failure { verdict: verdict.into(), place: None, passing: 2, tests: 5 };
        StepResult::of(AT, Finding::Fails(Box::new(failure)), Duration::ZERO)
    }

    #[test]
    fn describes_each_state_in_one_line() {
        for (judged, says) in [
            (failing(Kind::Misconception, "38 %"), "stays_within (2 of 5 tests pass)"),
            (
                failing(Kind::Timeout, "timed out after 20 s"),
                "stays_within (2 of 5 tests pass): timed out after 20 s",
            ),
            (failing(Kind::Todo, "x"), "partly written (2 of 5 tests pass)"),
            (
                failing(Kind::Uncommitted, "not committed: 0 of 6"),
                "not committed: 0 of 6",
            ),
            (
                StepResult::not_run(AT, State::DoesNotCompile, "see a.rs:3".into()),
                "does not compile: see a.rs:3",
            ),
        ] {
            assert_eq!(describe(&judged), says);
        }
        assert!(
            verdict_text("02/operate", &failing(Kind::Misconception, "38 %")).contains("observed                38 %")
        );
    }
}
