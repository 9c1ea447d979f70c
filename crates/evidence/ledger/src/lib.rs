//! Published numbers as data, and the runner that recomputes them.
//!
//! Each TOML entry in `data/ledger/` gives a published result, its inputs, a tolerance, and the model from
//! [`models::MODELS`] or simulated experiment that should reproduce it. `src/ledger.md` describes the format.
//!
//! ```
//! let text = r#"
//! [[entry]]
//! id = "fan-out"
//! title = "One slow part in a hundred"
//! source = "dean2013"
//! seen = "primary"
//! [[entry.run]]
//! model = "tails.any_slow"
//! inputs = { slow = "1 %", parts = 100 }
//! [[entry.run.check]]
//! output = "any"
//! published = "63 %"
//! tolerance = "absolute 0.5 %"
//! "#;
//! let ledger = ledger::Ledger::read(text, std::path::Path::new("mine.toml")).unwrap();
//! let report = ledger.recompute(|model, values| model.call(values));
//! assert!(report.holds());
//! ```

mod display;
mod entry;
mod eval;
mod experiments;
mod file;
mod finding;
mod format;
mod input;
mod recompute;
mod reference;
mod search;
mod table;
mod tolerance;

pub use design_schema::published::{Compared, Input, Outcome, Provenance, Recomputed, Report, State, Verdict};
pub use entry::{Check, Entry, Given, Run, Tolerance};
pub use eval::{Evaluated, Value, eval};
pub use finding::Finding;
pub use quantity::{Notation, Quantity, Unit};
pub use table::table;

use cli_support::suggest;
use models::Model;
use std::collections::BTreeSet;
use std::path::Path;

/// Everything that an entry can name: the closed forms, and the experiments that designs and this crate simulate.
pub fn models() -> Vec<&'static Model> {
    let experiments = designs::DESIGNS.iter().flat_map(|d| d.experiments);
    let all = models::MODELS.iter().copied().chain(experiments);
    all.chain(experiments::ALL).collect()
}

/// The [`models()`] whose id, title, source, inputs or outputs mention `text` or a synonym.
///
/// # Errors
/// Nothing matches. The message suggests the closest ids.
pub fn models_with(text: &str) -> Result<Vec<&'static Model>, String> {
    search::find(models(), text)
}

/// Formats a list of models with their inputs, units, ranges and outputs.
pub fn list_models(models: &[&'static Model]) -> String {
    table::models(models)
}

/// A list of entries.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// The entries, ordered by file and line.
    pub entries: Vec<Entry>,
}

impl Ledger {
    /// The directory of entries, relative to the repository root.
    pub const FOLDER: &str = "data/ledger";

    /// Parses one file's contents. The file need not be in the repository.
    ///
    /// # Errors
    /// Everything that is wrong, each with its line.
    pub fn read(text: &str, file: &Path) -> Result<Self, Vec<Finding>> {
        let entries = format::read(text, file, &models())?;
        let wrong = duplicate_ids(&entries);
        if wrong.is_empty() {
            Ok(Self { entries })
        } else {
            Err(wrong)
        }
    }

    /// Reads a file in UTF-8, or in UTF-16 with a byte order mark.
    ///
    /// # Errors
    /// Everything that is wrong, each with its line.
    pub fn open(file: &Path) -> Result<Self, Vec<Finding>> {
        let text = file::read(file).map_err(|e| vec![Finding::of(file, e)])?;
        Self::read(&text, file)
    }

    /// Loads every TOML file in `data/ledger/` under `root`, in name order; a missing directory gives no entries. These
    /// entries must cite a key in `sources.toml` and give their location, misconception and pages.
    ///
    /// # Errors
    /// Everything that is wrong, each with file and line.
    pub fn load(root: &Path) -> Result<Self, Vec<Finding>> {
        let (mut entries, mut wrong) = (Vec::new(), Vec::new());
        let models = models();
        let mut files: Vec<_> = std::fs::read_dir(root.join(Self::FOLDER))
            .into_iter()
            .flatten()
            .flatten()
            .map(|e| e.path())
            .filter(|p| p.extension().is_some_and(|e| e == "toml"))
            .collect();
        files.sort();
        for path in files {
            let file = path.strip_prefix(root).unwrap_or(&path);
            let text = file::read(&path).map_err(|e| vec![Finding::of(file, e)]);
            match text.and_then(|text| format::read(&text, file, &models)) {
                Ok(more) => entries.extend(more),
                Err(more) => wrong.extend(more),
            }
        }
        wrong.extend(duplicate_ids(&entries));
        wrong.extend(missing_metadata(&entries, &source_keys(root)));
        if wrong.is_empty() {
            Ok(Self { entries })
        } else {
            Err(wrong)
        }
    }

    /// Keeps the entries with `text` in their id, title, source, pages or models.
    ///
    /// # Errors
    /// Nothing matches. The message suggests the closest ids.
    pub fn filter(&mut self, text: &str) -> Result<(), String> {
        let has = |e: &Entry| {
            let own = [&e.id, &e.title, &e.source].into_iter().chain(&e.used_by);
            let models = e.runs.iter().map(|r| r.model.id);
            own.map(String::as_str).chain(models).any(|word| word.contains(text))
        };
        if !self.entries.iter().any(has) {
            let ids = self.entries.iter().map(|e| e.id.as_str());
            return Err(format!(
                "no ledger entry matches “{text}”; {}",
                suggest::available(text, ids)
            ));
        }
        self.entries.retain(has);
        Ok(())
    }

    /// Recomputes every entry. `call` runs a model, or returns a cached result.
    pub fn recompute(&self, call: impl FnMut(&'static Model, &[f64]) -> Result<Vec<f64>, String>) -> Report {
        recompute::recompute(&self.entries, call)
    }

    /// Recomputes every entry in parallel.
    pub fn recompute_on_all_cores(&self) -> Report {
        let mut results = recompute::in_parallel(&self.entries).into_iter();
        // The results are in the order in which `recompute` requests them.
        self.recompute(|_, _| results.next().unwrap_or_else(|| Err("the model was not run".into())))
    }
}

fn at(entry: &Entry, what: String) -> Finding {
    Finding { file: entry.file.clone(), line: Some(entry.line), what }
}

/// Finds duplicate ids.
fn duplicate_ids(entries: &[Entry]) -> Vec<Finding> {
    let mut seen: BTreeSet<&str> = BTreeSet::new();
    let again = entries.iter().filter(|e| !seen.insert(&e.id));
    again
        .map(|e| at(e, format!("the id “{}” is already in use; choose another", e.id)))
        .collect()
}

/// Checks the extra fields that are required of the repository's own entries.
fn missing_metadata(entries: &[Entry], sources: &[String]) -> Vec<Finding> {
    let mut out = Vec::new();
    for e in entries {
        if !sources.contains(&e.source) {
            let known = suggest::available(&e.source, sources.iter().map(String::as_str));
            out.push(at(e, format!("sources.toml has no source “{}”; {known}", e.source)));
        }
        for (field, empty) in [
            ("place", e.place.is_empty()),
            ("teaches-against", e.against.is_empty()),
            ("used-by", e.used_by.is_empty()),
        ] {
            if empty {
                out.push(at(e, format!("{} is missing the {field} field", e.id)));
            }
        }
    }
    out
}

fn source_keys(root: &Path) -> Vec<String> {
    std::fs::read_to_string(root.join("data/sources.toml"))
        .ok()
        .and_then(|text| text.parse::<toml::Table>().ok())
        .map(|table| table.keys().cloned().collect())
        .unwrap_or_default()
}
