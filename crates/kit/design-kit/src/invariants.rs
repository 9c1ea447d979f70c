//! Checks a policy on made-up inputs, for honest mistakes that no affordable simulation would reveal.

use judge::report::{ObjectiveResult, Scenario};
use judge::verdict::{Kind, TestId, Verdict};
use judge::{Report, guard};
use std::panic::Location;

pub use judge::trial::Unfit as Violation;

/// A test on made-up inputs. It has one scorecard row, and no replay.
pub struct Invariants<A: 'static> {
    /// The design's folder: `12-payments`.
    pub folder: &'static str,
    /// A phrase that can follow "fails": "on made-up payments".
    pub description: &'static str,
    /// Returns the first wrong decision, with the input that caused it. Its argument creates a new policy.
    pub first_violation: fn(&dyn Fn() -> A) -> Option<Violation>,
}

impl<A> Invariants<A> {
    /// Calls your policy with the made-up inputs.
    #[track_caller]
    #[must_use = "call `assert_passes`, or the test checks nothing"]
    pub fn run(self, answer: fn() -> A) -> Report {
        let Invariants { folder, description, first_violation } = self;
        let test = TestId::of(Location::caller());
        let verdict = match guard::run(move || first_violation(&answer)) {
            Ok(None) => Verdict::pass(folder, &test),
            Ok(Some(Violation { observed, wanted, ask })) => Verdict {
                observed,
                instead: wanted.into(),
                ask: ask.into(),
                ..Verdict::fail(folder, &test, Kind::Trade)
            },
            Err(fault) => return with_failure_row(Report::of_fault(folder, &test, &fault)),
        };
        let (mut report, mut scenario) = (Report::from(verdict), Scenario::default());
        scenario.description = Some(description.into());
        report.scenario = Some(scenario);
        report.objectives = vec![ObjectiveResult::rule("wrong decisions", !report.passed)];
        report
    }
}

/// Gives a failure that prevented any measurement a scorecard row, so that it isn't shown above passing rows alone.
pub(crate) fn with_failure_row(mut report: Report) -> Report {
    let name = match report.kind {
        _ if report.unmet().is_some() => return report,
        Kind::Trade => "invalid outputs",
        Kind::Crash => "panics",
        Kind::Timeout => "unfinished runs",
        _ => return report,
    };
    report.objectives.push(ObjectiveResult::rule(name, true));
    report
}

#[cfg(test)]
mod tests {
    use super::*;

    const EVEN: Invariants<u32> = Invariants {
        folder: "99-x",
        description: "on made-up numbers",
        first_violation: |answer| {
            (answer() % 2 == 1).then(|| Violation {
                observed: "it was odd".into(),
                wanted: "it must be even",
                ask: "why?",
            })
        },
    };

    #[test]
    fn the_only_row_agrees_with_the_verdict() {
        let result = |answer| {
            let report = EVEN.run(answer);
            assert_eq!((report.objectives.len(), report.replay.as_str()), (1, ""));
            (report.kind, report.objectives[0].met)
        };
        assert_eq!(result(|| 2), (Kind::Pass, true));
        assert_eq!(result(|| 3), (Kind::Trade, false));
        assert_eq!(result(|| panic!("no number")), (Kind::Crash, false));
    }
}
