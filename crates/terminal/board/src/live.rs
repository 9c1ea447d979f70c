//! The board and worksheets of `cargo room`.

use super::section::{Section, section};
use super::{Board, page};
use anyhow::{Context, Result};
use judge::worksheet::Sheet;
use workbook::steps::Entry;
use workbook::worksheet;
use workbook::workspace::Workspace;

pub use super::section::letters;

/// The board of one design.
pub struct Live<'a>(Section<'a>);

impl<'a> Live<'a> {
    /// Builds a board from labelled worksheets. `result` looks up a revealed result by question ID.
    pub fn new(entry: &'a Entry, sheets: &[(String, Sheet)], result: impl Fn(&str) -> Option<f64>) -> Live<'a> {
        let sheets: Vec<_> = sheets.iter().map(|(label, sheet)| (label.as_str(), sheet)).collect();
        let mut section = section(entry, &sheets);
        for asked in &mut section.asked {
            asked.truth = result(&asked.question.id);
        }
        Live(section)
    }

    /// The complete page, as `cargo learn board` writes it.
    pub fn page(self, names: bool) -> String {
        let reveal = self.0.asked.iter().any(|asked| asked.truth.is_some());
        page::page(&Board { sections: vec![self.0], skipped: Vec::new(), names, reveal })
    }
}

/// Renders a worksheet as `worksheet.toml`. Fails if the starter is unreadable or lacks a needed field.
pub fn worksheet(workspace: &Workspace, entry: &Entry, sheet: &Sheet) -> Result<String> {
    let starter = workspace.pristine(&entry.folder).join("worksheet.toml");
    worksheet::with_values(&workbook::read_text(&starter)?, sheet, entry).with_context(|| {
        format!(
            "{} does not contain the questions that were answered",
            workspace.display_path(&starter)
        )
    })
}
