//! The JSON that an exercise's test binary sends to `cargo learn replay`, comparing an answer with a built-in one.
//!
//! Figures are pre-rendered, so consumers need neither `designs` nor `figures`.

use crate::playback::Segment;
use serde::{Deserialize, Serialize};

/// A side-by-side report of two runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RunComparison {
    /// The names of the two runs, used as column headers.
    pub sides: [String; 2],
    /// The index of the learner's side, if the other had the same results and is left out of every field below.
    #[serde(default)]
    pub only: Option<usize>,
    /// A summary of one or two sentences.
    pub summary: String,
    /// The figures, most important first.
    pub figures: Vec<Figure>,
    /// Every fact of both runs.
    pub facts: Table,
    /// The counters of both runs.
    pub table: Table,
    /// The interval highlighted in the figures, in simulated seconds.
    #[serde(default)]
    pub marked: Option<(f64, f64)>,
    /// Playback data for each run, from the start of that interval.
    #[serde(default)]
    pub watched: Vec<Segment>,
    /// The shrunk fault schedule, if a run with several faults failed.
    pub least: Option<MinimalFailure>,
}

impl RunComparison {
    /// The names of the runs that are shown.
    pub fn shown_sides(&self) -> &[String] {
        let only = self.only.and_then(|side| self.sides.get(side..=side));
        only.unwrap_or(&self.sides)
    }
}

/// A figure, drawn for a page and for a phone, with its numbers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Figure {
    /// The caption.
    pub caption: String,
    /// The drawing for a page.
    pub wide: String,
    /// The drawing for a phone.
    pub narrow: String,
    /// The numbers behind it, or what it shows in order of time.
    pub table: Table,
    /// Whether the table's rows are events in chronological order.
    pub events: bool,
}

/// The fewest and mildest faults with which an answer still fails.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MinimalFailure {
    /// What still goes wrong: "3 promotions".
    pub wrong: String,
    /// The original faults, in order.
    pub before: Vec<String>,
    /// The faults left after shrinking.
    pub after: Vec<String>,
    /// Simulated runs that the search took.
    pub runs: u32,
    /// The run under the shrunk schedule.
    pub figure: Figure,
}

/// A figure's data table, which also serves screen readers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Table {
    /// What the table shows.
    pub caption: String,
    /// Column headers.
    pub head: Vec<String>,
    /// Rows, each starting with its header cell.
    pub rows: Vec<Vec<String>>,
}

/// Capitalises the first letter.
pub fn sentence(words: &str) -> String {
    let mut letters = words.chars();
    letters
        .next()
        .map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}
