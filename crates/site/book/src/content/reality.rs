//! Loads the reference measurements that `cargo reality run R1 --json` produced.

use crate::support::finding::{Finding, Findings};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::path::Path;

/// The folder of reports: `<this>/R1.json`.
pub(crate) const FOLDER: &str = "crates/evidence/reality/reference";

/// The fields of a report that the book shows.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Report {
    /// Its check: `R1`.
    pub check: String,
    /// When the run ended: `2026-12-19T…`.
    pub date: String,
    /// Where it ran.
    pub machine: Machine,
    /// The servers' versions, by name.
    pub versions: BTreeMap<String, String>,
    /// A description of one trial.
    pub trial: String,
    /// The models' assumptions.
    pub assumes: Vec<String>,
    /// The experiment's limitations.
    pub silent: String,
    /// The parameters, by name.
    pub setting: BTreeMap<String, f64>,
    /// The predictions and measurements.
    pub answers: Vec<Answer>,
    /// Everything that was measured, by name.
    pub samples: BTreeMap<String, Vec<f64>>,
}

/// The machine that a check ran on.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Machine {
    /// The operating system.
    pub system: String,
    /// The number of cores.
    pub cores: u32,
}

/// A measurement and its predictions.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Answer {
    /// Its key in the report.
    pub question: String,
    /// The description.
    pub text: String,
    /// Its unit.
    pub unit: String,
    /// The number of decimal places.
    pub digits: usize,
    /// Whether the first model must match the measurement.
    pub judged: bool,
    /// The predictions, with the deciding model first.
    pub models: Vec<Expected>,
    /// The measured value.
    pub machine: f64,
    /// The name of the samples that it summarises, if any.
    pub values: String,
}

/// A model's predicted interval.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Expected {
    /// The model, as `name: description`.
    pub model: String,
    /// The lower bound.
    pub low: f64,
    /// The upper bound.
    pub high: f64,
}

impl Answer {
    /// Formats a value with the unit.
    pub(crate) fn amount(&self, value: f64) -> String {
        figures::number(value, self.digits, &self.unit)
    }

    /// Whether an interval contains the measurement, allowing for rounding error.
    pub(crate) fn is_within(&self, model: &Expected) -> bool {
        let grain = 1e-6 * (1.0 + self.machine.abs());
        model.low - grain <= self.machine && self.machine <= model.high + grain
    }
}

/// Loads the reports, sorted by file name. The folder is optional.
///
/// # Errors
/// Reports every invalid file.
pub(crate) fn load(root: &Path) -> Result<Vec<Report>, Findings> {
    load_folder(root, FOLDER)
}

/// Parses every file in a folder of reports, in order of name.
pub(super) fn load_folder<T: DeserializeOwned>(root: &Path, folder: &str) -> Result<Vec<T>, Findings> {
    let (mut reports, mut all) = (Vec::new(), Findings::default());
    let entries = std::fs::read_dir(root.join(folder)).into_iter().flatten().flatten();
    let mut files: Vec<_> = entries
        .map(|entry| entry.path())
        .filter(|path| !path.is_dir())
        .collect();
    files.sort();
    for path in files {
        let text = std::fs::read_to_string(&path).map_err(|e| e.to_string());
        match text.and_then(|text| serde_json::from_str::<T>(&text).map_err(|e| e.to_string())) {
            Ok(report) => reports.push(report),
            Err(e) => {
                let file = path.strip_prefix(root).unwrap_or(&path).to_path_buf();
                all.push(Finding::of(file, format!("is not a valid reality check report: {e}")));
            }
        }
    }
    all.into_result()?;
    Ok(reports)
}
