//! A debrief or discussion that has been opened in watch mode.

use super::layout::{self, Place};
use crate::check::Session;
use crate::reading::{PageKind, Reading};
use anyhow::Result;
use cli_support::term::Term;
use std::ops::Range;

/// A page, the learner's place in it, and the hidden sections that they have revealed.
pub(super) struct Reader {
    pub(super) design: usize,
    pub(super) kind: PageKind,
    /// The command that shows this page.
    pub(super) command: String,
    pub(super) place: Place,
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
        let reading = Reading::open(session, design, kind)?;
        Ok(Reader { design, kind, command, place: Place::Top, reading, revealed: Vec::new() })
    }

    /// Takes the text of the same page, newly opened, since a debrief quotes the worksheet.
    pub(super) fn refresh(&mut self, newer: Reader) {
        self.reading = newer.reading;
    }

    /// Why the page is locked, if it is.
    pub(super) fn lock_notice(&self) -> Option<String> {
        let why = self.reading.gate.notice()?;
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
