//! The board for a room in which sheets arrive one by one: the same figures, a question at a time.

use super::part::{Part, part};
use super::{Board, page};
use crate::theme;
use anyhow::{Context, Result};
use judge::worksheet::Sheet;
use std::collections::BTreeMap;
use workbook::simulator::Simulator;
use workbook::steps::Entry;
use workbook::worksheet;
use workbook::workspace::Workspace;

pub use super::part::letters;

/// What the simulator gives, by the key of the question.
pub type Truths = BTreeMap<String, f64>;

/// The board of one design.
pub struct Live<'a>(Part<'a>);

impl<'a> Live<'a> {
    /// From sheets with what each is called. Those truths are drawn that are given.
    pub fn new(entry: &'a Entry, sheets: &[(&str, &Sheet)], truths: &Truths) -> Live<'a> {
        let mut part = part(entry, sheets);
        for asked in &mut part.asked {
            asked.truth = truths.get(&asked.question.id).copied();
        }
        Live(part)
    }

    /// The key of each question with how much its answers differ, in words; the most disagreement first.
    pub fn order(&self) -> Vec<(&str, String)> {
        self.0
            .asked
            .iter()
            .map(|asked| (asked.question.id.as_str(), asked.differ()))
            .collect()
    }

    /// One question as HTML, for a wall that has [`style`].
    pub fn question(&self, id: &str) -> Option<String> {
        let asked = self.0.asked.iter().find(|asked| asked.question.id == id)?;
        let mut html = String::new();
        match asked.sample() {
            Some((figure, note)) => page::question(&mut html, asked, &[figure], &note),
            None => page::question(&mut html, asked, &asked.figures(), ""),
        }
        Some(html)
    }

    /// All of it as the page that `cargo learn board` makes.
    pub fn page(self, names: bool) -> String {
        let reveal = self.0.asked.iter().any(|asked| asked.truth.is_some());
        page::page(&Board { parts: vec![self.0], left_out: Vec::new(), names, reveal })
    }
}

/// The style sheet of a board.
pub fn style() -> String {
    [theme::TOKENS, figures::CSS, page::CSS].join("\n")
}

/// Asks the simulator, which is compiled first if it has to be.
///
/// # Errors
/// What keeps it from being compiled or run.
pub fn truths(workspace: &Workspace, entry: &Entry) -> Result<Truths> {
    let questions = || entry.manifest.questions.iter().map(|item| &item.question);
    let values = Simulator::ready(workspace)?.truths(entry, questions())?;
    Ok(questions()
        .map(|q| q.id.clone())
        .zip(values)
        .filter(|(_, value)| value.is_finite())
        .collect())
}

/// A sheet as `worksheet.toml`, which the page and a learner's folder open.
///
/// # Errors
/// When the design's starter cannot be read, or has no place for what the sheet says.
pub fn worksheet(workspace: &Workspace, entry: &Entry, sheet: &Sheet) -> Result<String> {
    let starter = workspace.pristine(&entry.folder).join("worksheet.toml");
    worksheet::with_values(&workbook::read_text(&starter)?, sheet, entry).with_context(|| {
        format!(
            "{} does not contain the questions that were answered",
            workspace.shown(&starter)
        )
    })
}
