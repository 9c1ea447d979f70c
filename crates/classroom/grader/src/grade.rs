//! A student's results.

use crate::attachment::SetAside;
use crate::roster::Student;
use crate::signature::Signature;
use crate::submission::File;
use judge::{Kind, Report};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use workbook::steps::StepId;

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) enum State {
    NotStarted,
    Fails,
    DoesNotCompile,
    Unreadable,
    NotGraded,
    Committed,
    Solved,
}

impl State {
    pub(crate) fn earns_points(self) -> bool {
        matches!(self, State::Solved | State::Committed)
    }

    /// The value in the `state` column of `steps.csv`.
    pub(crate) fn key(self) -> &'static str {
        match self {
            State::NotStarted => "open",
            State::Fails => "begun",
            State::DoesNotCompile => "does-not-compile",
            other => other.text(),
        }
    }

    pub(crate) fn text(self) -> &'static str {
        match self {
            State::NotStarted => "not started",
            State::Fails => "does not pass",
            State::DoesNotCompile => "does not compile",
            State::Unreadable => "unreadable",
            State::NotGraded => "not graded",
            State::Committed => "committed",
            State::Solved => "solved",
        }
    }
}

/// The verdict on one step, claim or drill.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct StepResult {
    pub(crate) state: State,
    /// Plain text, with a line per paragraph.
    pub(crate) feedback: String,
    /// The key and wording of the misconception that the verdict names.
    pub(crate) misconception: Option<(String, String)>,
    /// The kind of a failing verdict, and its data as JUnit properties.
    pub(crate) failure: Option<(Kind, Vec<(String, String)>)>,
}

impl StepResult {
    pub(crate) fn new(state: State, feedback: impl Into<String>) -> StepResult {
        StepResult { state, feedback: feedback.into(), misconception: None, failure: None }
    }

    /// The result of a run that was stopped before it reached a verdict.
    pub(crate) fn stopped(reason: &str) -> StepResult {
        let advice = "Grade it again on an idle machine. If it never finishes, it earns no points.";
        StepResult::new(State::NotGraded, format!("The run was stopped ({reason}). {advice}"))
    }

    /// Whether the same answer may be given this result again. It must not be withheld, or depend on the machine's load.
    pub(crate) fn is_reusable(&self, may_hide_timeout: bool) -> bool {
        match (self.state, &self.failure) {
            (State::NotGraded, _) => false,
            // The judge also reports a crash if it can't start a thread.
            (_, Some((Kind::Crash, _))) => false,
            (_, Some(_)) => !may_hide_timeout,
            (_, None) => true,
        }
    }

    /// The result of a step whose tests all passed, with these reports.
    pub(crate) fn of_pass(reports: &[Report]) -> StepResult {
        StepResult::new(State::Solved, workbook::verdict::warnings(reports).join("\n"))
    }

    pub(crate) fn of_failure(mut report: Report) -> StepResult {
        // A correct answer can time out on a busy machine.
        if report.kind == Kind::Timeout {
            return StepResult::stopped(&report.observed);
        }
        // The replay command needs a terminal, which many students do not use.
        report.verdict.replay.clear();
        let mut feedback = report.title();
        for (label, text) in report.lines().into_iter().filter(|(_, text)| !text.is_empty()) {
            feedback += &format!("\n{label}: {text}");
        }
        let misconception = report.misconception.clone().map(|key| (key, report.assumes.clone()));
        StepResult {
            state: State::Fails,
            feedback,
            failure: Some((report.kind, workbook::junit::properties(&report))),
            misconception: misconception.filter(|_| report.kind == Kind::Misconception),
        }
    }
}

/// What an item asks for.
#[derive(Clone, Copy)]
pub(crate) enum Task {
    Step(StepId),
    Claim(StepId),
    /// An index into the assignment's drills.
    Drill(usize),
}

/// Something that earns points if it is assigned.
#[derive(Clone)]
pub(crate) struct Item {
    pub(crate) task: Task,
    /// Its folder in `exercises/`.
    pub(crate) folder: String,
    /// Its answer in that folder.
    pub(crate) file: String,
    /// `04/operate`, `04/operate/claim` or `drills/01`.
    pub(crate) name: String,
    pub(crate) points: u32,
    /// Empty unless its answer is Rust.
    pub(crate) signature: Signature,
}

impl Item {
    /// Its answer's path in `exercises/`.
    pub(crate) fn path(&self) -> String {
        format!("{}/{}", self.folder, self.file)
    }
}

/// What the student's own progress file says about a step.
pub(crate) struct SelfReported {
    pub(crate) attempts: u32,
    pub(crate) hints: u32,
    pub(crate) solution_first: bool,
}

pub(crate) struct Row<'a> {
    pub(crate) item: &'a Item,
    pub(crate) result: StepResult,
    /// The upload that the graded answer came from, and the answer's path.
    pub(crate) source: Option<(&'a File, String)>,
    /// When the student says that it was solved or committed.
    pub(crate) when: Option<String>,
    pub(crate) reported: Option<SelfReported>,
    /// Names a file that was not judged, and might have changed the points or their lateness.
    pub(crate) caveat: Option<String>,
}

impl Row<'_> {
    pub(crate) fn points(&self) -> Option<u32> {
        match self.result.state {
            State::Solved | State::Committed => Some(self.item.points),
            State::NotGraded => None,
            _ => Some(0),
        }
    }
}

pub(crate) struct Grade<'a> {
    pub(crate) student: &'a Student,
    /// One for each item of the assignment, or none if the submission could not be read.
    pub(crate) rows: Vec<Row<'a>>,
    /// For the instructor.
    pub(crate) notes: Vec<String>,
    /// For the feedback page.
    pub(crate) student_notes: Vec<String>,
    pub(crate) set_aside: SetAside,
    /// The designs that the student has started, but the default assignment leaves out.
    pub(crate) left_out: BTreeSet<String>,
}

/// There is no total unless everything was graded, so that a partial sum is never imported as a grade.
pub(crate) fn total(rows: &[Row]) -> Option<u32> {
    if rows.is_empty() {
        None
    } else {
        rows.iter().map(Row::points).sum()
    }
}

impl Grade<'_> {
    /// Whether a file had no effect on the grade, because it is an attachment.
    pub(crate) fn ignores(&self, file: &File) -> bool {
        self.set_aside.ignores(file) || (file.is_attachment() && self.total().is_some())
    }

    /// Whether it has a total that the instructor should check against a file that was not judged.
    pub(crate) fn needs_checking(&self) -> bool {
        self.total().is_some() && self.rows.iter().any(|row| row.caveat.is_some())
    }

    /// Whether answers were graded, but none from this file.
    pub(crate) fn supersedes(&self, file: &File) -> bool {
        let mut sources = self.rows.iter().filter_map(|row| row.source.as_ref()).peekable();
        sources.peek().is_some() && !sources.any(|(source, _)| std::ptr::eq(*source, file))
    }

    /// Says which points came from late uploads. A late answer that earned nothing doesn't make the others late.
    pub(crate) fn lateness(&self) -> Option<String> {
        let earned = self.rows.iter().filter(|row| row.result.state.earns_points());
        let (late, on_time): (Vec<_>, Vec<_>) = earned
            .filter_map(|row| Some((row.item.name.as_str(), row.source.as_ref()?.0.late)))
            .partition(|(_, is_late)| *is_late);
        let steps: Vec<&str> = late.iter().map(|(name, _)| *name).collect();
        let has_late_upload = self.student.submission.files.iter().any(|file| file.late);
        match (on_time.is_empty(), late.is_empty()) {
            (true, _) => has_late_upload.then(|| "submitted late".into()),
            (false, true) => None,
            (false, false) => Some(format!("submitted late: {}", steps.join(", "))),
        }
    }

    pub(crate) fn total(&self) -> Option<u32> {
        total(&self.rows)
    }

    /// The points so far, if only some of the steps were graded.
    pub(crate) fn subtotal(&self) -> Option<String> {
        let earned: u32 = self.rows.iter().filter_map(Row::points).sum();
        let open: u32 = self
            .rows
            .iter()
            .filter(|row| row.points().is_none())
            .map(|row| row.item.points)
            .sum();
        (open > 0).then(|| format!("subtotal: {earned} points, with {open} more still to be graded"))
    }

    pub(crate) fn total_text(&self) -> String {
        let maximum: u32 = self.rows.iter().map(|row| row.item.points).sum();
        self.total()
            .map_or("not graded".into(), |points| format!("{points} of {maximum} points"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_that_a_busy_machine_may_have_changed_is_not_reusable() {
        let (quick, slow) = (false, true);
        let test = judge::verdict::TestId { step: "step3_choose".into(), test: "test".into() };
        let failure = |kind| StepResult::of_failure(judge::Verdict::fail("01-photo-store", &test, kind).into());
        assert!(failure(Kind::Trade).is_reusable(quick));
        assert!(!failure(Kind::Trade).is_reusable(slow));
        assert!(!failure(Kind::Timeout).is_reusable(quick));
        assert!(!failure(Kind::Crash).is_reusable(quick));
        assert!(StepResult::new(State::Solved, "").is_reusable(slow));
    }
}
