//! The keys that open the debrief and the discussion, and reveal their answers.

use super::Screen;
use crate::reading::PageKind;
use crate::watch::reader::Reader;
use crate::watch::view::Pane;
use anyhow::Result;

impl Screen<'_> {
    pub(super) fn toggle_page(&self, kind: PageKind) -> Result<()> {
        if self
            .view
            .borrow()
            .open_reader()
            .is_some_and(|reader| reader.kind == kind)
        {
            self.open(Pane::Verdict);
            return Ok(());
        }
        let reader = Reader::open(&self.session, self.view.borrow().at.design, kind)?;
        let is_debrief_due = self.view.borrow().offers_debrief(&self.session);
        match reader.refusal(is_debrief_due) {
            Some(why) => self.notify(&why),
            None => {
                self.view.borrow_mut().reader = Some(reader);
                self.open(Pane::Reader);
            }
        }
        Ok(())
    }

    /// Reveals only a section that is in view, so that no answer comes before its question.
    pub(super) fn reveal_section(&self) {
        let Some(drawn) = &*self.drawn.borrow() else { return };
        let (term, rows) = (self.fitted(drawn.size).term, drawn.frame.body_rows());
        let row = self
            .view
            .borrow_mut()
            .reader
            .as_mut()
            .and_then(|reader| reader.reveal_within(&term, &rows));
        match row {
            // Leave two thirds of the window for the answer.
            Some(row) => self.offset.set(rows.start.max(row.saturating_sub(rows.len() / 3))),
            None => self.notify("Scroll to a section marked ▸, then press r."),
        }
    }
}
