//! A debrief or discussion that is open in watch mode.

use super::layout;
use crate::check::Session;
use crate::reading::{PageKind, Reading};
use anyhow::Result;
use cli_support::term::Term;
use std::ops::Range;

/// A page, and the hidden sections that the learner has revealed.
pub(super) struct Reader {
    pub(super) kind: PageKind,
    /// The command that shows this page.
    pub(super) command: String,
    reading: Reading,
    revealed: Vec<String>,
}

impl Reader {
    pub(super) fn open(session: &Session, design: usize, kind: PageKind) -> Result<Reader> {
        let command = format!(
            "cargo learn {} {}",
            kind.word(),
            session.catalogue.entries[design].number()
        );
        Ok(Reader { kind, command, reading: Reading::open(session, design, kind)?, revealed: Vec::new() })
    }

    /// Why the page is locked, if it is. One stray key must not give away the steps, so a debrief also has to be due.
    pub(super) fn refusal(&self, is_debrief_due: bool) -> Option<String> {
        let is_early = self.kind == PageKind::Debrief && !is_debrief_due;
        let early = is_early.then(|| "The debrief opens once the design is solved.".to_owned());
        let why = early.or_else(|| self.reading.gate.notice())?;
        Some(format!("{why} To read it now, run `{} --anyway`.", self.command))
    }

    pub(super) fn text(&self, term: &Term) -> String {
        self.reading.text(term, &self.revealed)
    }

    /// Reveals the first hidden section that starts within `rows`, and returns its row.
    pub(super) fn reveal_within(&mut self, term: &Term, rows: &Range<usize>) -> Option<usize> {
        let before = self.text(term);
        for name in self.reading.hidden_sections() {
            self.revealed.push(name);
            // A section starts where revealing it changes the page. One inside another hidden section changes nothing.
            let row = layout::first_changed_row(&before, &self.text(term), term.width);
            if row.is_some_and(|row| rows.contains(&row)) {
                return row;
            }
            self.revealed.pop();
        }
        None
    }
}
