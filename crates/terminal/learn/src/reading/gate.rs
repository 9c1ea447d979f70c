//! The book's spoiler gates, applied to the progress that `cargo learn` records.

use judge::worksheet::Sheet;
use workbook::drills;
use workbook::pages::Requirement;
use workbook::progress::Progress;
use workbook::steps::Entry;

/// What a page gives away that the learner has not finished.
pub(crate) struct Gate {
    number: String,
    unmet: Vec<Requirement>,
    sheet_problem: Option<String>,
}

impl Gate {
    pub(super) fn of(requires: &[Requirement], entry: &Entry, progress: &Progress, sheet: Option<&Sheet>) -> Self {
        let design = progress.design(&entry.folder);
        let was_solved = |key: String| {
            let record = progress.step(&key);
            record.solved.or(record.before_reset).is_some()
        };
        let is_met = |requirement: &Requirement| match requirement {
            // `shown_anyway` does not count: the lab sets it too, and gives away much less.
            Requirement::Predictions => design.committed.is_some() || sheet.is_some_and(Sheet::committed),
            Requirement::Verdict => sheet.is_some_and(|Sheet { verdict, .. }| {
                !verdict.decision.trim().is_empty() && !verdict.reverses_when.trim().is_empty()
            }),
            Requirement::Step(kind) => was_solved(format!("{}/{kind}", entry.folder)),
            Requirement::Drill(number) => was_solved(drills::key(number)),
        };
        let unmet = requires.iter().filter(|requirement| !is_met(requirement));
        Self { number: entry.number(), unmet: unmet.cloned().collect(), sheet_problem: None }
    }

    /// Says why the worksheet cannot be read, if that may be what keeps the gate closed.
    pub(super) fn with_sheet_problem(self, problem: Option<String>) -> Self {
        let needs_sheet = self.awaits_predictions() || self.unmet.contains(&Requirement::Verdict);
        Self { sheet_problem: problem.filter(|_| needs_sheet), ..self }
    }

    pub(super) fn awaits_predictions(&self) -> bool {
        self.unmet.contains(&Requirement::Predictions)
    }

    /// A sentence that says what to finish first, or `None` if the gate is open.
    pub(crate) fn notice(&self) -> Option<String> {
        if let Some(problem) = &self.sheet_problem {
            return Some(format!(
                "The page gives away answers, so it needs your finished worksheet. {problem}"
            ));
        }
        let number = &self.number;
        let (mut tasks, mut unsolved) = (Vec::new(), Vec::new());
        for requirement in &self.unmet {
            match requirement {
                Requirement::Predictions => {
                    tasks.push(format!(
                        "commit your predictions (`cargo learn check {number}/predict`)"
                    ));
                }
                Requirement::Verdict => tasks.push("fill in `decision` and `reverses_when` in your worksheet".into()),
                Requirement::Step(kind) => unsolved.push(format!("{number}/{kind}")),
                Requirement::Drill(drill) => unsolved.push(format!("drill {drill}")),
            }
        }
        match &unsolved[..] {
            [] => {}
            [only] => tasks.push(format!("solve {only}")),
            [rest @ .., last] => tasks.push(format!("solve {} and {last}", rest.join(", "))),
        }
        (!tasks.is_empty()).then(|| format!("The page gives away answers, so first {}.", tasks.join(", then ")))
    }
}
