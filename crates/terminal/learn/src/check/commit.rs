//! Commits a worksheet, freezing the predictions that will be scored.

use super::Session;
use super::record::{record_commit, record_partial_commit};
use crate::worksheet::with_unit;
use anyhow::{Context, Result, bail};
use cli_support::term::{self, Tone, say};
use design_schema::manifest::StepKind;
use judge::worksheet::{Interval, Sheet, ZERO_RULE};
use workbook::steps::StepId;
use workbook::worksheet::{self, WorksheetFile};

/// Commits a predict step's worksheet if it is complete. Otherwise prints what is missing and returns a summary.
pub(super) fn prepare(session: &Session, at: StepId, must_confirm: bool) -> Result<Option<String>> {
    let Some(draft) = Draft::read(session, at)? else {
        return Ok(None);
    };
    if !draft.is_complete() {
        say(&format!("{}\n{}", draft.headline(session), draft.details(session)));
        return Ok(Some(draft.answered(session)));
    }
    if draft.is_committed() || !must_confirm {
        return draft.commit(session).map(|()| None);
    }
    say(&format!("{}\n", draft.headline(session)));
    if draft.offer_commit(session)? {
        return Ok(None);
    }
    say("Nothing was committed, so you can still change your predictions.\n");
    Ok(Some(draft.answered(session)))
}

/// Intervals, by question.
pub(crate) type Predictions = Vec<(String, Interval)>;

/// A worksheet as it was last saved.
pub(crate) struct Draft {
    at: StepId,
    disk: WorksheetFile,
    /// Why each blank or invalid answer cannot be committed, as `id: reason`.
    problems: Vec<String>,
    /// The questions of an incomplete worksheet that the page has already committed.
    partly_committed: Vec<String>,
}

impl Draft {
    /// Reads a predict step's worksheet, restoring any first commit that it has lost. `None` for other steps.
    pub(crate) fn read(session: &Session, at: StepId) -> Result<Option<Draft>> {
        if session.catalogue.kind(at) != StepKind::Predict {
            return Ok(None);
        }
        let entry = session.catalogue.entry(at);
        let mut disk = WorksheetFile::read(&session.workspace, entry)?;
        let remembered = session.store.read()?.design(&entry.folder);
        let restored = disk.restore_first_commits(entry, &remembered)?;
        if !restored.is_empty() {
            let (short, shown) = (session.catalogue.short(at), session.workspace.display_path(&disk.path));
            say(&worksheet::restored_message(&session.term, &short, &shown, &restored));
        }
        let problems = disk.sheet.refusals_in(&disk.text, &entry.manifest.questions);
        let partly_committed = if problems.is_empty() {
            Vec::new()
        } else {
            record_partial_commit(session, entry, &disk.sheet)?
        };
        Ok(Some(Draft { at, disk, problems, partly_committed }))
    }

    /// Whether every question has a valid answer.
    pub(crate) fn is_complete(&self) -> bool {
        self.problems.is_empty()
    }

    /// Whether [`Draft::commit`] would freeze nothing new.
    pub(crate) fn is_committed(&self) -> bool {
        self.is_complete() && self.uncommitted().is_empty()
    }

    /// Whether [`Draft::commit`] would freeze nothing new, or exactly what the learner has seen and `confirmed`.
    pub(crate) fn may_commit(&self, confirmed: Option<&Predictions>) -> bool {
        self.is_committed() || (self.is_complete() && confirmed == Some(&self.uncommitted()))
    }

    /// The intervals that a commit would freeze.
    pub(crate) fn uncommitted(&self) -> Predictions {
        let open = self.disk.sheet.answers.iter().filter(|a| a.first.is_none());
        open.filter_map(|a| Some((a.id.clone(), a.answer?))).collect()
    }

    /// The headline for a worksheet that is not committed.
    pub(crate) fn headline(&self, session: &Session) -> String {
        let short = session.term.tone(Tone::Strong, &session.catalogue.short(self.at));
        format!("○ {short}  not committed: {}\n", self.answered(session))
    }

    /// Invalid answers count as unanswered.
    fn answered(&self, session: &Session) -> String {
        let questions = session.catalogue.entry(self.at).manifest.questions.len();
        format!("{} of {questions} questions answered", questions - self.problems.len())
    }

    /// Lists what is missing or, if nothing is, what a commit would freeze.
    pub(crate) fn details(&self, session: &Session) -> String {
        let (rows, note): (Vec<(&str, String)>, _) = if self.is_complete() {
            let sheet = &self.disk.sheet;
            let questions = sheet.asked(&session.catalogue.entry(self.at).manifest.questions);
            let answers = sheet.answers.iter().zip(questions);
            let rows = answers.filter_map(|(a, q)| Some((a.id.as_str(), with_unit(a.judged()?, &q.unit))));
            (rows.collect(), text_note(session, self.at, sheet))
        } else {
            let parts = self.problems.iter().map(|r| r.split_once(": ").unwrap_or((r, "")));
            let note: String = match self.partly_committed.join(", ").as_str() {
                "" => {
                    "Nothing is committed until you have answered every question with an interval, [low, high].".into()
                }
                ids => {
                    format!("Already committed: {ids}. To commit the rest, answer each with an interval, [low, high].")
                }
            };
            (
                parts.map(|(id, why)| (id, why.to_owned())).collect(),
                Some(format!("{note} {ZERO_RULE}")),
            )
        };
        let column_width = rows.iter().map(|(id, _)| id.chars().count()).max().unwrap_or(0);
        let lines: Vec<(&str, usize, String)> = rows
            .into_iter()
            .map(|(id, text)| ("", self.disk.line_of(id), format!("{id:<column_width$}  {text}")))
            .collect();
        let shown = session.workspace.display_path(&self.disk.path);
        let note = note.map(|note| format!("\n{}", session.term.hang("", 2, &note)));
        session.term.diagnostics(&self.disk.path, &shown, &lines) + &note.unwrap_or_default()
    }

    /// Shows what a commit would freeze, and commits it if the learner agrees. Returns whether they did.
    pub(crate) fn offer_commit(&self, session: &Session) -> Result<bool> {
        say(&format!("{}\n", self.details(session)));
        if !term::confirm("Commit these predictions for good?") {
            return Ok(false);
        }
        self.reread(session)?.commit_as_shown(session).map(|()| true)
    }

    /// Reads the file again after a wait, during which it may have been saved. Different predictions are an error.
    pub(crate) fn reread(&self, session: &Session) -> Result<Draft> {
        match Draft::read(session, self.at)? {
            Some(draft) if draft.may_commit(Some(&self.uncommitted())) => Ok(draft),
            _ => bail!("nothing was committed, because the worksheet has changed; run the command again"),
        }
    }

    /// Commits a complete worksheet, unless that has been done, and records it.
    pub(crate) fn commit(self, session: &Session) -> Result<()> {
        let warning = text_note(session, self.at, &self.disk.sheet);
        self.commit_with(session, warning)
    }

    /// Like [`Draft::commit`], for a learner who has just seen the warning in [`Draft::details`].
    pub(crate) fn commit_as_shown(self, session: &Session) -> Result<()> {
        self.commit_with(session, None)
    }

    fn commit_with(mut self, session: &Session, warning: Option<String>) -> Result<()> {
        let entry = session.catalogue.entry(self.at);
        let head = format!("· {}  ", session.catalogue.short(self.at));
        let uncommitted = self.uncommitted();
        if !uncommitted.is_empty() {
            self.disk.write_first(entry, &uncommitted)?;
            let text = format!(
                "committed: your {} answers are saved as `first` in {} (reload the file in your editor)",
                entry.manifest.questions.len(),
                session.workspace.display_path(&self.disk.path)
            );
            say(&session.term.hang(&head, 2, &text));
            if let Some(warning) = warning {
                say(&session.term.tone(Tone::Faint, &session.term.hang(&head, 2, &warning)));
            }
        }
        let sheet = &self.disk.sheet;
        session
            .store
            .update(|p| record_commit(p, &entry.folder, sheet))
            .context("your answers are committed in worksheet.toml, but the date could not be recorded")?;
        if sheet.answers.iter().any(|a| a.answer.is_some() && a.answer != a.first) {
            let text = "checking your first commit; later changes to your answers are kept but not scored";
            say(&session.term.hang(&head, 2, text));
        }
        Ok(())
    }
}

/// What to fix in the reasons and the verdict, which a commit doesn't freeze.
fn text_note(session: &Session, at: StepId, sheet: &Sheet) -> Option<String> {
    let name = session.catalogue.entry(at).debrief_name;
    let notes = [sheet.backslash_note(), worksheet::blank_fields_note(sheet, name)];
    notes
        .into_iter()
        .flatten()
        .reduce(|first, second| format!("{first}; {second}"))
}
