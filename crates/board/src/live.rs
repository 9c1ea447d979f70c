//! The board for `cargo room`, which shows one question at a time as worksheets arrive.

use super::section::{Section, section};
use super::{Board, page};
use crate::theme;
use anyhow::{Context, Result};
use judge::worksheet::Sheet;
use std::collections::BTreeMap;
use workbook::simulator::Simulator;
use workbook::steps::Entry;
use workbook::worksheet;
use workbook::workspace::Workspace;

pub use super::section::letters;

/// Simulated results by question ID.
pub type Truths = BTreeMap<String, f64>;

/// The board of one design.
pub struct Live<'a>(Section<'a>);

impl<'a> Live<'a> {
    /// Builds a board from labelled worksheets, revealing only the results in `truths`.
    pub fn new(entry: &'a Entry, sheets: &[(&str, &Sheet)], truths: &Truths) -> Live<'a> {
        let mut section = section(entry, sheets);
        for asked in &mut section.asked {
            asked.truth = truths.get(&asked.question.id).copied();
        }
        Live(section)
    }

    /// Question IDs with a description of their disagreement, largest first.
    pub fn order(&self) -> Vec<(&str, String)> {
        self.0
            .asked
            .iter()
            .map(|asked| (asked.question.id.as_str(), asked.describe_disagreement()))
            .collect()
    }

    /// One question as HTML, for a page that includes [`style`].
    pub fn question(&self, id: &str) -> Option<String> {
        let asked = self.0.asked.iter().find(|asked| asked.question.id == id)?;
        let mut html = String::new();
        match asked.sample() {
            Some((figure, note)) => page::question(&mut html, asked, &[figure], &note),
            None => page::question(&mut html, asked, &asked.figures(), ""),
        }
        Some(html)
    }

    /// The complete page, as `cargo learn board` writes it.
    pub fn page(self, names: bool) -> String {
        let reveal = self.0.asked.iter().any(|asked| asked.truth.is_some());
        page::page(&Board { sections: vec![self.0], skipped: Vec::new(), names, reveal })
    }
}

/// The style sheet of a board.
pub fn style() -> String {
    [theme::TOKENS, figures::CSS, page::CSS].join("\n")
}

/// Runs the simulator, compiling it first if needed.
pub fn truths(workspace: &Workspace, entry: &Entry) -> Result<Truths> {
    let questions = || entry.manifest.questions.iter().map(|item| &item.question);
    let values = Simulator::ready(workspace, [entry])?.truths(entry, questions())?;
    Ok(questions()
        .map(|q| q.id.clone())
        .zip(values)
        .filter(|(_, value)| value.is_finite())
        .collect())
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
