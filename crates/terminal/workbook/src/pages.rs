//! A design's debrief and Discuss page as text, which `cargo book sync` writes and `cargo learn` lays out.

use serde::{Deserialize, Serialize};
use std::path::PathBuf;

/// Where the pages are stored. A course that removes `solutions/` keeps them, as it keeps the book.
pub const FOLDER: &str = "data/pages";

/// One of the pages that can be read in a terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageKind {
    /// The debrief.
    Debrief,
    /// The Discuss page.
    Discuss,
}

impl PageKind {
    /// The name of the page's files and of its command.
    pub fn word(self) -> &'static str {
        match self {
            Self::Debrief => "debrief",
            Self::Discuss => "discuss",
        }
    }

    /// The stored page of the design in `folder`, relative to the workspace.
    pub fn file(self, folder: &str) -> PathBuf {
        format!("{FOLDER}/{folder}/{}.json", self.word()).into()
    }
}

/// A page with its directives expanded.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Page {
    /// What a learner should finish before reading it.
    pub requires: Vec<Requirement>,
    /// Its contents, starting with the title.
    pub blocks: Vec<Block>,
}

/// One condition of a page's spoiler gate.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Requirement {
    /// The worksheet is committed.
    Predictions,
    /// The worksheet has a decision, and what would reverse it.
    Verdict,
    /// The design's step of this kind is solved.
    Step(String),
    /// The drill with this number is solved.
    Drill(String),
}

/// A part of a page that starts on a new line.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Block {
    /// A heading's level, from 1, and its text.
    Heading(usize, String),
    /// Running text.
    Paragraph(Text),
    /// A list item's bullet or number, and its contents.
    Item(String, Vec<Block>),
    /// A quotation, takeaway or figure, which is set apart from the text around it.
    Aside(Vec<Block>),
    /// A displayed formula.
    Formula(String),
    /// Lines that must not be wrapped.
    Code(String),
    /// Rows of cells, starting with the header.
    Table(Vec<Vec<Text>>),
    /// A link to this anchor of the same page in the book.
    InBook(String),
    /// A section that is hidden until the learner asks for it.
    Fold(Fold),
    /// A replaced question's ID, and a note for those whose worksheet still has it.
    FormerQuestion(String, Vec<Block>),
}

/// An answer, a stage of the debate or a section of further detail.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Fold {
    /// What the learner types to see it. It is unique within the page.
    pub name: String,
    /// What it contains, without giving that away.
    pub label: String,
    /// Its contents.
    pub blocks: Vec<Block>,
}

/// The contents of a paragraph or cell.
pub type Text = Vec<Span>;

/// A run of text in one style.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Span {
    /// Bold or italic text.
    Strong(String),
    /// What the learner wrote in this field of the worksheet's verdict.
    Own(String),
    /// The interval that the learner first committed for the question with this ID.
    Interval(String),
    /// Ordinary text.
    #[serde(untagged)]
    Plain(String),
}
