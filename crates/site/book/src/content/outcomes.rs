//! Loads the reports of the reality checks that record outcomes, such as `none` or `all`, instead of testing a model.

use super::reality::{self, Machine};
use crate::support::finding::Findings;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::Path;

/// The folder of reports: `<this>/R8.json`.
pub(crate) const FOLDER: &str = "crates/evidence/reality/reference/outcomes";

/// The book states an outcome only if this many runs agree on it.
const MIN_RUNS: usize = 3;

/// A table of cases, and what happened to each.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Report {
    /// Its check: `R8`.
    pub check: String,
    /// When the run ended: `2026-12-19T…`.
    pub date: String,
    /// Where it ran.
    pub machine: Machine,
    /// The servers' versions, by name.
    pub versions: BTreeMap<String, String>,
    /// The parameters, by name.
    pub setting: BTreeMap<String, f64>,
    /// What was measured.
    pub columns: Vec<Column>,
    /// The rows.
    pub cases: Vec<Case>,
}

/// Something that was measured for every case.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Column {
    /// Its key in a case's cells.
    pub id: String,
    /// Its heading.
    pub title: String,
    /// The unit of its values, or empty for a count.
    pub unit: String,
    /// The number of decimal places.
    pub digits: usize,
    /// The outcomes that a reader chooses from.
    pub choices: Vec<String>,
}

/// A product with one configuration, or one design.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Case {
    /// Its name on the command line.
    pub id: String,
    /// A key of the report's versions, or empty if all cases use the same servers.
    pub product: String,
    /// Its configuration or design, in Markdown.
    pub label: String,
    /// The client that was used, in Markdown.
    pub client: String,
    /// The results, by column.
    pub cells: BTreeMap<String, Cell>,
}

/// The outcome that all runs agreed on, and the range of their values.
#[derive(Clone, Debug, Deserialize)]
#[serde(try_from = "Vec<Run>")]
pub(crate) struct Cell {
    /// One of the column's choices.
    pub outcome: String,
    /// The lowest value.
    pub low: f64,
    /// The highest value.
    pub high: f64,
}

#[derive(Deserialize)]
struct Run {
    outcome: String,
    value: f64,
}

impl TryFrom<Vec<Run>> for Cell {
    type Error = String;

    fn try_from(runs: Vec<Run>) -> Result<Cell, String> {
        if runs.len() < MIN_RUNS {
            return Err(format!("a cell needs {MIN_RUNS} runs, but has {}", runs.len()));
        }
        let outcome = runs[0].outcome.clone();
        if let Some(other) = runs.iter().find(|run| run.outcome != outcome) {
            return Err(format!(
                "a case must be repeatable, but its runs disagree (“{outcome}” and “{}”)",
                other.outcome
            ));
        }
        let values = || runs.iter().map(|run| run.value);
        Ok(Cell {
            outcome,
            low: values().fold(f64::INFINITY, f64::min),
            high: values().fold(f64::NEG_INFINITY, f64::max),
        })
    }
}

impl Column {
    /// A cell's values, as `19 to 46` or `5.0 s`.
    pub(crate) fn range(&self, cell: &Cell) -> String {
        let plain = |value| figures::number(value, self.digits, "");
        let high = figures::number(cell.high, self.digits, &self.unit);
        if plain(cell.low) == plain(cell.high) {
            high
        } else {
            format!("{} to {high}", plain(cell.low))
        }
    }
}

/// Loads the reports, sorted by file name. The folder is optional.
///
/// # Errors
/// Reports every invalid file, including one with an outcome that didn't repeat.
pub(crate) fn load(root: &Path) -> Result<Vec<Report>, Findings> {
    reality::load_folder(root, FOLDER)
}
