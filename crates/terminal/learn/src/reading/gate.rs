//! The book's spoiler gates, applied to the progress that `cargo learn` records. Nothing else locks a page.

use judge::worksheet::Sheet;
use workbook::drills;
use workbook::pages::Requirement;
use workbook::progress::Progress;
use workbook::steps::Entry;

/// What a page gives away that the learner has not finished.
pub(crate) struct Gate {
    number: String,
    unmet: Vec<Requirement>,
    worksheet: Worksheet,
}

/// The state of the worksheet, which decides the advice.
#[derive(PartialEq)]
enum Worksheet {
    /// With a sentence that says why.
    Unreadable(String),
    Unfinished,
    Answered,
}

impl Gate {
    pub(super) fn of(
        requires: &[Requirement],
        entry: &Entry,
        progress: &Progress,
        sheet: Result<&Sheet, &String>,
    ) -> Self {
        let design = progress.design(&entry.folder);
        let was_solved = |key: String| {
            let record = progress.step(&key);
            record.solved.or(record.before_reset).is_some()
        };
        let is_met = |requirement: &Requirement| match requirement {
            // `shown_anyway` does not count: the lab sets it too, and gives away much less.
            Requirement::Predictions => design.committed.is_some() || sheet.is_ok_and(Sheet::committed),
            Requirement::Verdict => sheet.is_ok_and(|Sheet { verdict, .. }| {
                !verdict.decision.trim().is_empty() && !verdict.reverses_when.trim().is_empty()
            }),
            Requirement::Step(kind) => was_solved(format!("{}/{kind}", entry.folder)),
            Requirement::Drill(number) => was_solved(drills::key(number)),
        };
        let unmet = requires
            .iter()
            .filter(|requirement| !design.short_version && !is_met(requirement));
        let worksheet = match sheet {
            Err(problem) => Worksheet::Unreadable(problem.clone()),
            Ok(sheet) if sheet.refusals(&entry.manifest.questions).is_empty() => Worksheet::Answered,
            Ok(_) => Worksheet::Unfinished,
        };
        Self { number: entry.number(), unmet: unmet.cloned().collect(), worksheet }
    }

    pub(crate) fn is_open(&self) -> bool {
        self.unmet.is_empty()
    }

    /// Whether the learner only has to commit a finished worksheet.
    pub(super) fn awaits_only_the_commit(&self) -> bool {
        self.unmet == [Requirement::Predictions] && self.worksheet == Worksheet::Answered
    }

    /// Advice for a learner who may have done the work under `cargo test`, which leaves no record.
    pub(super) fn cargo_test_advice(&self) -> Option<String> {
        let number = &self.number;
        if self.unmet.iter().any(|unmet| matches!(unmet, Requirement::Step(_))) {
            return Some(format!(
                "`cargo test` records nothing, so if those steps pass already, run `cargo learn check {number}`."
            ));
        }
        (self.awaits_predictions() && self.worksheet == Worksheet::Answered)
            .then(|| "You have answered every question, but `cargo test` doesn't commit the answers.".to_owned())
    }

    pub(super) fn awaits_predictions(&self) -> bool {
        self.unmet.contains(&Requirement::Predictions)
    }

    /// The number of an unsolved drill that the page gives away.
    pub(crate) fn awaited_drill(&self) -> Option<&str> {
        self.unmet.iter().find_map(|unmet| match unmet {
            Requirement::Drill(number) => Some(number.as_str()),
            _ => None,
        })
    }

    /// A sentence that says what to finish first, or `None` if the gate is open.
    pub(crate) fn notice(&self) -> Option<String> {
        if let Worksheet::Unreadable(problem) = &self.worksheet
            && (self.awaits_predictions() || self.unmet.contains(&Requirement::Verdict))
        {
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
