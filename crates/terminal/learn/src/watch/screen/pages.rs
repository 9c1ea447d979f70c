//! The keys that open the debrief and the discussion, and reveal their answers.

use super::Screen;
use crate::reading::PageKind;
use crate::watch::layout::Place;
use crate::watch::reader::Reader;
use crate::watch::view::Pane;
use anyhow::Result;

impl Screen<'_> {
    /// Opens a page where the learner left it, or closes it if it is open.
    pub(super) fn toggle_page(&self, kind: PageKind) -> Result<()> {
        if self.view.borrow().open_reader().is_some_and(|open| open.kind == kind) {
            self.open(Pane::Verdict);
            return Ok(());
        }
        let reader = Reader::open(&self.session, self.view.borrow().at.design, kind)?;
        match reader.lock_notice() {
            Some(why) => self.notify(&why),
            None => self.open(Pane::Reader(self.keep(reader))),
        }
        Ok(())
    }

    /// Returns the index of the page's reader, which is the earlier one if there is one.
    fn keep(&self, reader: Reader) -> usize {
        let readers = &mut self.view.borrow_mut().readers;
        let is_same_page = |earlier: &Reader| (earlier.design, earlier.kind) == (reader.design, reader.kind);
        if let Some(index) = readers.iter().position(is_same_page) {
            readers[index].refresh(reader);
            return index;
        }
        readers.push(reader);
        readers.len() - 1
    }

    /// Reveals only a section that is in view, so that no answer comes before its question.
    pub(super) fn reveal_section(&self, index: usize) {
        let Some(drawn) = &*self.drawn.borrow() else { return };
        let (term, rows) = (self.fitted(drawn.size).term, drawn.frame.body_rows());
        let row = self.view.borrow_mut().readers[index].reveal_within(&term, &rows);
        match row {
            // Leave two thirds of the window for the answer.
            Some(row) => *self.place() = Place::Row(rows.start.max(row.saturating_sub(rows.len() / 3))),
            None => self.notify("Scroll to a section marked ▸, then press r."),
        }
    }
}
