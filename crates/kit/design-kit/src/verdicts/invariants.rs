//! Checks a policy on made-up inputs, for honest mistakes that no affordable simulation would reveal.
//!
//! A check can [`search`] generated faults, try hand-written cases, or do both.

mod draw;
mod search;

use crate::example::Draft;
use judge::report::{ObjectiveResult, Scenario};
use judge::verdict::{Kind, TestId, Verdict};
use judge::{Report, example, guard};
use std::panic::Location;

pub use draw::Draw;
pub use judge::trial::Unfit as Violation;
pub use search::{Fault, search};

/// Calls a policy with made-up inputs, and returns what it finds. Its argument creates a new policy.
pub type Check<A, Found> = fn(&dyn Fn() -> A) -> Option<Found>;

/// A wrong decision on a made-up input.
pub struct Counterexample {
    /// What the verdict says.
    pub violation: Violation,
    /// The calls that led to it. A violation that quotes its only input needs none.
    pub story: Option<Draft>,
}

impl Counterexample {
    /// A violation with its [story](Draft::story).
    pub fn new(violation: Violation, story: Draft) -> Counterexample {
        Counterexample { violation, story: Some(story) }
    }
}

impl From<Violation> for Counterexample {
    fn from(violation: Violation) -> Counterexample {
        Counterexample { violation, story: None }
    }
}

/// A test on made-up inputs. It has one scorecard row, and no replay.
pub struct Invariants<A: 'static> {
    /// The design's folder: `12-payments`.
    pub folder: &'static str,
    /// A phrase that can follow "fails": "on made-up payments".
    pub description: &'static str,
    /// Finds the first wrong decision, with the input that caused it.
    pub first_violation: Check<A, Counterexample>,
    /// Finds a weakness of a policy that passes.
    pub warning: Option<Check<A, String>>,
}

impl<A> Invariants<A> {
    /// Creates a test that gives no warning.
    pub const fn new(
        folder: &'static str,
        description: &'static str,
        first_violation: Check<A, Counterexample>,
    ) -> Invariants<A> {
        Invariants { folder, description, first_violation, warning: None }
    }

    /// Calls your policy with the made-up inputs.
    #[track_caller]
    #[must_use = "call `assert_passes`, or the test checks nothing"]
    pub fn run(self, answer: fn() -> A) -> Report {
        let Invariants { folder, description, first_violation, warning } = self;
        let test = TestId::of(Location::caller());
        let check = move || match first_violation(&answer) {
            None => Ok(warning.and_then(|warning| warning(&answer))),
            Some(counterexample) => Err(Box::new(counterexample)),
        };
        let mut report = match guard::run(check) {
            Ok(Ok(warning)) => {
                let mut report = Report::from(Verdict::pass(folder, &test));
                report.warnings.extend(warning);
                report
            }
            Ok(Err(counterexample)) => failure(folder, &test, *counterexample),
            Err(fault) => return with_failure_row(Report::of_fault(folder, &test, &fault)),
        };
        report.scenario.insert(Scenario::default()).description = Some(description.into());
        report.objectives = vec![ObjectiveResult::rule("wrong decisions", !report.passed)];
        report
    }
}

fn failure(folder: &str, test: &TestId, Counterexample { violation, story }: Counterexample) -> Report {
    let mut report = Report::from(Verdict {
        observed: violation.observed,
        instead: violation.wanted.into(),
        ask: violation.ask.into(),
        ..Verdict::fail(folder, test, Kind::Trade)
    });
    if example::is_requested() {
        report.example = story.and_then(Draft::render_made_up);
    } else {
        report.example_pending = story.is_some();
    }
    report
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
    use crate::example::{Event, Story};
    use sim::secs;

    const EVEN: Invariants<u32> = Invariants {
        warning: Some(|answer| (answer() < 2).then(|| "it was small".into())),
        ..Invariants::new("99-x", "on made-up numbers", |answer| {
            let violation = Violation { observed: "it was odd".into(), wanted: "it must be even", ask: "why?" };
            let mut story = Story::new(["counter"]);
            story.push(Event::failure(secs(90), "one is left over").on("counter"));
            (answer() % 2 == 1).then(|| Counterexample::new(violation, Draft::story("No pairs", story)))
        })
    };

    #[test]
    fn a_failure_tells_its_story_without_a_seed() {
        let example = EVEN.run(|| 3).example.unwrap();
        assert_eq!(example.heading(), "No pairs (a made-up case)");
        assert_eq!(example.events[0].text, "one is left over");
    }

    #[test]
    fn only_a_pass_can_have_a_warning() {
        let warned = EVEN.run(|| 0);
        assert!(warned.passed);
        assert_eq!(warned.warnings, ["it was small"]);
        assert!(EVEN.run(|| 1).warnings.is_empty() && EVEN.run(|| 2).warnings.is_empty());
    }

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
