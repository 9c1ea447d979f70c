//! Defines and formats the verdict: five lines that explain a mistake without revealing the answer.

use crate::example::Example;
use crate::guard::Fault;
use crate::report::{Report, float};
use crate::stats::margin_scale;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::panic::Location;
use std::path::Path;

/// What kind of verdict it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// The answer passes.
    Pass,
    /// An objective is not met, and a misconception was diagnosed.
    #[serde(rename = "belief")]
    Misconception,
    /// An objective is not met and no misconception was diagnosed, so the verdict describes what was measured.
    Trade,
    /// Nothing is committed yet.
    Uncommitted,
    /// A prediction missed, and the learner has not yet chosen the mechanism that explains it.
    Unexplained,
    /// The learner's code panicked.
    Crash,
    /// The learner's code timed out.
    Timeout,
    /// The learner's code is still a `todo!`.
    Todo,
}

impl Kind {
    /// The label of the verdict's second line, for a step of any kind. [`Verdict::lines`] is more specific.
    pub fn head(self) -> &'static str {
        match self {
            Kind::Trade => "you traded",
            Kind::Unexplained => "explained so far",
            _ => "your answer acts as if",
        }
    }
}

/// What a verdict calls an answer, in place of its step's usual "code", "design", "policy" or "attack".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum AnswerName {
    /// A list of steps for an operator to follow.
    Runbook,
}

/// A measured objective with its limit, for authors who check margins.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Measured {
    /// Which objective.
    pub objective: String,
    /// What was measured.
    #[serde(deserialize_with = "float::deserialize")]
    pub value: f64,
    /// The limit, in the same unit.
    #[serde(deserialize_with = "float::deserialize")]
    pub limit: f64,
    /// Whether the limit is an upper bound rather than a lower bound.
    pub at_most: bool,
    /// Whether this is a success rate in percent, whose margin is measured on the shortfall from 100%.
    pub success_share: bool,
}

impl Measured {
    /// Whether the value is at least 10% better than `other`. Success rates are compared by their shortfall from 100%.
    pub fn beats(&self, other: f64) -> bool {
        let from = |x| margin_scale(x, self.success_share);
        match self.at_most || self.success_share {
            true => from(self.value) < 0.9 * from(other),
            false => self.value > 1.1 * other,
        }
    }
}

/// One verdict on one test of one step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Verdict {
    /// Folder of the design: `02-fan-out-search`.
    pub design: String,
    /// Step: `step4_operate`.
    pub step: String,
    /// Name of the test function.
    pub test: String,
    /// Whether the answer passed.
    pub passed: bool,
    /// What kind of verdict it is.
    pub kind: Kind,
    /// The key of the diagnosed misconception.
    #[serde(rename = "belief")]
    pub misconception: Option<String>,
    /// What the answer did, if that is known, and what was measured.
    pub observed: String,
    /// The misconception or trade-off behind the answer.
    pub assumes: String,
    /// What happened instead.
    pub instead: String,
    /// A guiding question.
    pub ask: String,
    /// How to see the run again.
    pub replay: String,
    /// Every objective that was measured.
    #[serde(default)]
    pub measured: Vec<Measured>,
}

/// Identifies a test by its step and name.
#[derive(Clone, Debug, PartialEq)]
pub struct TestId {
    /// Step: the stem of the test's file.
    pub step: String,
    /// Test: the name libtest gives the thread, or file and line where there is none.
    pub test: String,
}

impl TestId {
    /// Identifies the test that called a `#[track_caller]` function, or the one being [captured](crate::capture).
    pub fn of(caller: &Location<'_>) -> TestId {
        if let Some(test) = crate::capture::current_test() {
            return test;
        }
        let step = Path::new(caller.file())
            .file_stem()
            .map_or_else(String::new, |s| s.to_string_lossy().into_owned());
        let thread = std::thread::current();
        let test = match thread.name() {
            // A test in a module of a generated crate is called `module::test`.
            Some(name) if name != "main" => name.rsplit("::").next().unwrap_or(name).to_owned(),
            _ => format!("{step}:{}", caller.line()),
        };
        TestId { step, test }
    }

    /// The step as a learner types it: `02/operate` for `step4_operate` of design `02-…`.
    pub fn short(&self, design: &str) -> String {
        let number = design.split('-').next().unwrap_or(design);
        let kind = self.step.split_once('_').map_or(self.step.as_str(), |(_, k)| k);
        format!("{number}/{kind}")
    }
}

impl Verdict {
    /// A passing verdict.
    pub fn pass(design: &str, place: &TestId) -> Verdict {
        Verdict {
            design: design.into(),
            step: place.step.clone(),
            test: place.test.clone(),
            passed: true,
            kind: Kind::Pass,
            misconception: None,
            observed: String::new(),
            assumes: String::new(),
            instead: String::new(),
            ask: String::new(),
            replay: String::new(),
            measured: Vec::new(),
        }
    }

    /// A failing verdict for the caller to complete.
    pub fn fail(design: &str, place: &TestId, kind: Kind) -> Verdict {
        Verdict { passed: false, kind, ..Verdict::pass(design, place) }
    }

    /// Asserts that the answer passed. If `DSR_VERDICTS` names a directory, the verdict is also
    /// written there as JSON.
    ///
    /// # Panics
    /// Fails the test if the answer did not pass, with the verdict as the panic message.
    #[track_caller]
    pub fn assert_passes(self) {
        Report::from(self).assert_passes();
    }
}

/// The verdict for an answer that is unimplemented, panicked or timed out.
pub fn fault(design: &str, place: &TestId, fault: &Fault) -> Verdict {
    let (kind, observed, ask) = match fault {
        Fault::Todo(what) => (
            Kind::Todo,
            format!("not yet implemented: {what}"),
            "what does the comment at the top of this step's file ask you to write?",
        ),
        Fault::Panic(why) if why.contains("the len is 0 ") => (
            Kind::Crash,
            format!("your code panicked: {why}"),
            "is this a `Vec` that was never filled? A new or default `Vec` is empty, whereas `vec![0.0; 200]` has 200 entries",
        ),
        Fault::Panic(why) => (
            Kind::Crash,
            format!("your code panicked: {why}"),
            "which input does your code not handle?",
        ),
        Fault::Timeout(s) => (
            Kind::Timeout,
            format!("your code did not return within {s} s"),
            "does your code sleep, or does a loop wait for a condition that can never change? Simulated time stands still until your code returns",
        ),
    };
    let mut verdict = Verdict::fail(design, place, kind);
    verdict.observed = observed;
    verdict.ask = ask.into();
    verdict
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(f, &self.test, self.lines(), None, "")
    }
}

impl Verdict {
    /// The five lines with their labels. A line with empty text is not shown.
    pub fn lines(&self) -> [(&'static str, &str); 5] {
        // A worksheet's miss lists the explanations to choose from.
        let third_label = if self.kind == Kind::Unexplained {
            "what to do"
        } else {
            "what happened instead"
        };
        [
            ("observed", &self.observed),
            (self.diagnosis_label(None, false), &self.assumes),
            (third_label, &self.instead),
            ("ask yourself", &self.ask),
            ("replay", &self.replay),
        ]
    }

    /// The label of the second line. It describes the answer, because a run can't show what its author believes.
    pub(crate) fn diagnosis_label(&self, name: Option<AnswerName>, is_starter: bool) -> &'static str {
        let step = self.step.rsplit('_').next().unwrap_or_default();
        let is_runbook = name == Some(AnswerName::Runbook);
        match (self.kind, step, is_starter) {
            (Kind::Misconception, _, false) if is_runbook => "your runbook acts as if",
            (Kind::Misconception, _, true) if is_runbook => "this runbook acts as if",
            (Kind::Trade, _, true) if is_runbook => "this runbook trades",
            (Kind::Misconception, "calculate", false) => "your code acts as if",
            (Kind::Misconception, "choose", false) => "your design acts as if",
            (Kind::Misconception, "operate", false) => "your policy acts as if",
            (Kind::Misconception, "attack", false) => "your attack acts as if",
            (Kind::Misconception, "choose", true) => "this design acts as if",
            (Kind::Misconception, "operate", true) => "this policy acts as if",
            (Kind::Misconception, _, true) => "the starter acts as if",
            (Kind::Trade, "choose", true) => "this design trades",
            (Kind::Trade, _, true) => "this policy trades",
            (kind, ..) => kind.head(),
        }
    }

    /// Formats the verdict for `cargo test`, with any example below what was observed. `objectives` may be empty.
    pub(crate) fn write(
        &self,
        f: &mut fmt::Formatter<'_>,
        title: &str,
        lines: [(&str, &str); 5],
        example: Option<&Example>,
        objectives: &str,
    ) -> fmt::Result {
        let place = TestId { step: self.step.clone(), test: self.test.clone() };
        let mark = if self.passed { "✓" } else { "✗" };
        writeln!(f, "\n{mark} {}  {title}\n", place.short(&self.design))?;
        let width = lines
            .iter()
            .map(|(label, _)| label.len() + 1)
            .fold(LABEL_WIDTH, usize::max);
        let [(head, observed), explanation @ ..] = lines;
        write_labelled(f, width, head, observed)?;
        if let Some(example) = example {
            write_labelled(f, width, "example", &example.heading())?;
            example.write_events(f)?;
        }
        for (head, text) in explanation {
            write_labelled(f, width, head, text)?;
        }
        write_labelled(f, width, "objectives", objectives)
    }
}

/// The width of a verdict printed by `cargo test`.
const LINE_WIDTH: usize = 100;
/// The minimum width of the label column.
const LABEL_WIDTH: usize = 23;

/// Writes labelled text with a hanging indent, preserving each line's own indentation.
fn write_labelled(f: &mut fmt::Formatter<'_>, width: usize, head: &str, text: &str) -> fmt::Result {
    for (i, line) in text.lines().enumerate() {
        let head = if i == 0 { head } else { "" };
        let indent = width + line.len() - line.trim_start_matches(' ').len();
        write_hanging(f, head, indent, line)?;
    }
    Ok(())
}

/// Writes `head`, then wraps one line of text that starts at column `indent`.
pub(crate) fn write_hanging(f: &mut fmt::Formatter<'_>, head: &str, indent: usize, line: &str) -> fmt::Result {
    // Keep commands on one line so that they can be copied.
    let room = if line.starts_with("cargo ") {
        usize::MAX
    } else {
        LINE_WIDTH - indent.min(LINE_WIDTH / 2)
    };
    write!(f, "{head:<indent$}")?;
    let mut column = 0;
    // Split only at ASCII spaces, so that a number stays with its unit. Repeated spaces are preserved.
    for (n, word) in line.trim_start_matches(' ').split(' ').enumerate() {
        let wide = word.chars().count();
        if column > 0 && column + 1 + wide > room {
            write!(f, "\n{:indent$}", "")?;
            column = 0;
        } else if n > 0 {
            f.write_str(" ")?;
            column += 1;
        }
        f.write_str(word)?;
        column += wide;
    }
    writeln!(f)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn test_id_comes_from_file_and_thread_name() {
        let place = TestId::of(Location::caller());
        assert_eq!(place.step, "verdict");
        assert_eq!(place.test, "test_id_comes_from_file_and_thread_name");
        let place = TestId { step: "step4_operate".into(), ..place };
        assert_eq!(place.short("02-fan-out-search"), "02/operate");
    }

    #[test]
    fn beating_a_value_needs_a_ten_percent_gain() {
        let measured = |value, at_most, success_share| Measured {
            objective: String::new(),
            value,
            limit: 0.0,
            at_most,
            success_share,
        };
        assert!(measured(8.9, true, false).beats(10.0) && !measured(9.1, true, false).beats(10.0));
        assert!(measured(11.1, false, false).beats(10.0) && !measured(10.9, false, false).beats(10.0));
        // The failure rate falls from 1% to 0.8%.
        assert!(measured(99.2, false, true).beats(99.0) && !measured(99.05, false, true).beats(99.0));
        assert!(!measured(0.0, true, false).beats(0.0));
    }

    #[test]
    fn a_verdict_is_five_lines_in_order() {
        let place = TestId { step: "step4_operate".into(), test: "t".into() };
        let mut v = Verdict::fail("02-fan-out-search", &place, Kind::Misconception);
        (v.observed, v.assumes, v.instead) = ("96 %".into(), "one leaf".into(), "all".into());
        (v.ask, v.replay) = ("what?".into(), "cargo learn replay".into());
        let text = v.to_string();
        let at = |s: &str| text.find(s).expect(s);
        assert!(at("observed") < at("your policy acts as if"));
        assert!(at("your policy acts as if") < at("what happened instead"));
        assert!(at("what happened instead") < at("ask yourself"));
        assert!(at("ask yourself") < at("replay  "));
        (v.kind, v.replay) = (Kind::Trade, String::new());
        assert!(v.to_string().contains("you traded") && !v.to_string().contains("replay"));
    }

    #[test]
    fn the_diagnosis_names_what_the_step_asks_for() {
        for (step, expected) in [
            ("step2_calculate", "your code acts as if   chances add up"),
            ("step3_choose", "your design acts as if chances add up"),
            ("step4_operate", "your policy acts as if chances add up"),
            ("step5_attack", "your attack acts as if chances add up"),
            ("homework", "your answer acts as if chances add up"),
        ] {
            let mut v = Verdict::fail(
                "02-x",
                &TestId { step: step.into(), test: "t".into() },
                Kind::Misconception,
            );
            v.assumes = "chances add up".into();
            assert!(v.to_string().contains(expected), "{v}");
        }
    }

    #[test]
    fn long_lines_wrap_with_a_hanging_indent() {
        let place = TestId { step: "step4_operate".into(), test: "t".into() };
        let mut v = Verdict::fail("02-fan-out-search", &place, Kind::Misconception);
        v.observed = "one word after the other ".repeat(8).trim().into();
        v.instead = format!("a list\n  key\n    {}", "its text ".repeat(20).trim());
        v.replay = format!("cargo learn {}", "lab ".repeat(40).trim());
        let text = v.to_string();
        let lines: Vec<&str> = text.lines().collect();
        assert!(
            lines
                .iter()
                .filter(|l| !l.contains("cargo"))
                .all(|l| l.chars().count() <= 100),
            "{text}"
        );
        assert!(text.contains(&format!("\n{:25}key\n{:27}its text", "", "")), "{text}");
        assert!(
            text.contains(&format!("\n{:27}its text its", "")) && text.contains(&v.replay),
            "{text}"
        );
        assert!(text.contains(&format!("\n{:23}", "")), "{text}");
    }

    #[test]
    #[should_panic(expected = "observed")]
    fn failing_verdict_fails_the_test() {
        let place = TestId { step: "s".into(), test: "t".into() };
        let mut v = Verdict::fail("02-x", &place, Kind::Trade);
        v.observed = "something".into();
        v.assert_passes();
    }
}
