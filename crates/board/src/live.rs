//! The board and worksheets that `cargo room` exports.

use super::section::section;
use super::{Board, page};
use anyhow::{Context, Result};
use judge::worksheet::Sheet;
use workbook::steps::Entry;
use workbook::worksheet;
use workbook::workspace::Workspace;

pub use super::section::letters;

/// One design's board, as `cargo learn board` writes it. `result` looks up a revealed result by question ID.
pub fn page(entry: &Entry, sheets: &[(String, Sheet)], result: impl Fn(&str) -> Option<f64>, names: bool) -> String {
    let sheets: Vec<_> = sheets.iter().map(|(label, sheet)| (label.as_str(), sheet)).collect();
    let mut section = section(entry, &sheets);
    for asked in &mut section.asked {
        asked.truth = result(&asked.question.id);
    }
    let reveal = section.asked.iter().any(|asked| asked.truth.is_some());
    page::page(&Board { sections: vec![section], skipped: Vec::new(), names, reveal })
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
