//! A design's `libraries.toml`: models of real libraries in one step's scenarios, and the test that only one
//! library's settings can fix. See `docs/libraries.md`.

use crate::content::catalogue::SOLUTIONS;
use anyhow::anyhow;
use cli_support::suggest;
use design_schema::manifest::{Manifest, StepKind};
use judge::after_pass::Price;
use judge::price::Alternative;
use judge::score::Score;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

/// The file's name, next to `design.toml`.
pub(crate) const FILE: &str = "libraries.toml";
/// The models' results, which `cargo xtask verify` writes beside it.
pub(crate) const RESULTS_FILE: &str = "library-results.toml";

/// Each model's scores, by step kind (`operate`).
pub(crate) type Results = BTreeMap<String, Vec<Alternative>>;

/// The whole file.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Libraries {
    /// The step that the models answer.
    pub step: StepKind,
    /// The file of [`Checks`], relative to the workspace.
    checks: String,
    #[serde(rename = "library")]
    pub all: Vec<Library>,
    #[serde(rename = "row")]
    pub rows: Vec<Row>,
    pub test: Test,
    #[serde(skip)]
    pub results: Results,
}

/// One column of the table.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Library {
    /// The stem of its model's file.
    pub model: String,
    pub name: String,
}

/// One row of the table.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Row {
    /// `test.objective`.
    pub measure: String,
    pub scenario: String,
    /// Whether the reader first predicts which libraries miss its limit.
    #[serde(default)]
    pub predict: bool,
}

/// The test that only settings can fix.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Test {
    pub model: String,
    /// The settings as the library takes them, with `{CONSTANT}` for each value.
    pub syntax: String,
    /// `other` is about the defaults.
    pub price: Price,
    #[serde(rename = "setting")]
    pub settings: Vec<Setting>,
}

/// A setting that the reader may change.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Setting {
    /// The library's name for it, which links use too.
    pub name: String,
    /// The model's name for it.
    pub constant: String,
    #[serde(default)]
    pub unit: String,
    pub about: String,
    pub min: f64,
    pub max: f64,
}

/// How the models compared with the real libraries.
#[derive(Deserialize)]
pub(crate) struct Checks {
    pub tolerance: Figures,
    #[serde(rename = "library")]
    pub all: Vec<Checked>,
}

/// One model against its library.
#[derive(Deserialize)]
pub(crate) struct Checked {
    pub name: String,
    pub package: String,
    pub version: String,
    pub method: String,
    results: Vec<Pair>,
}

#[derive(Deserialize)]
struct Pair {
    real: Figures,
    model: Figures,
}

/// A success rate in per cent, and attempts per request.
#[derive(Deserialize)]
pub(crate) struct Figures {
    pub success: f64,
    pub attempts: f64,
}

impl Checked {
    /// The largest differences in any scenario, or `None` if nothing was compared.
    pub(crate) fn largest_differences(&self) -> Option<Figures> {
        let largest = |figure: fn(&Figures) -> f64| {
            let differences = self.results.iter().map(|pair| figure(&pair.real) - figure(&pair.model));
            differences.map(f64::abs).reduce(f64::max)
        };
        Some(Figures { success: largest(|all| all.success)?, attempts: largest(|all| all.attempts)? })
    }
}

/// A setting's line in a model.
pub(crate) struct Constant<'a> {
    pub line: &'a str,
    pub is_whole: bool,
    pub default: f64,
}

impl Setting {
    /// Its limits in words: `0 to 10,000 ms`.
    pub(crate) fn range(&self) -> String {
        let range = format!("{} to {} {}", number(self.min), number(self.max), self.unit);
        range.trim_end().into()
    }

    /// Finds its `const` in the model.
    pub(crate) fn constant_in<'a>(&self, model: &'a str) -> Result<Constant<'a>, String> {
        let start = format!("const {}: ", self.constant);
        let parse = |line: &'a str| {
            let (kind, value) = line.strip_prefix(&start)?.strip_suffix(';')?.split_once(" = ")?;
            Some(Constant { line, is_whole: kind != "f64", default: value.parse().ok()? })
        };
        let found = model.lines().find_map(parse);
        found.ok_or_else(|| format!("the model has no line `{start}TYPE = NUMBER;` for {}", self.name))
    }
}

impl Libraries {
    /// Returns `None` for an empty text.
    pub(crate) fn parse(text: &str) -> Result<Option<Self>, String> {
        let parse = || toml::from_str(text).map_err(|error| error.to_string());
        (!text.is_empty()).then(parse).transpose()
    }

    /// A model's path, relative to the workspace.
    pub(crate) fn model_file(&self, manifest: &Manifest, model: &str) -> String {
        let step = manifest.step_name(self.step).unwrap_or_default();
        format!("{SOLUTIONS}/{}/libraries/{step}/{model}.rs", manifest.folder())
    }

    /// A model's text.
    pub(crate) fn source(&self, root: &Path, manifest: &Manifest, model: &str) -> Result<String, String> {
        let text = workbook::read_text(&root.join(self.model_file(manifest, model)));
        Ok(text.map_err(|error| format!("{error:#}"))?.replace("\r\n", "\n"))
    }

    /// Reads the recorded comparisons.
    pub(crate) fn checks(&self, root: &Path) -> Result<Checks, String> {
        let text = workbook::read_text(&root.join(&self.checks)).map_err(|error| format!("{error:#}"))?;
        toml::from_str(&text).map_err(|error| format!("{} is invalid: {error}", self.checks))
    }

    /// A model's results with its default settings, in the order of the step's tests.
    pub(crate) fn results_of(&self, model: &str) -> Result<&Alternative, String> {
        let all = self.results.get(self.step.word()).map_or(&[][..], Vec::as_slice);
        all.iter().find(|each| each.answer == model).ok_or_else(|| {
            let known = suggest::available(model, all.iter().map(|each| each.answer.as_str()));
            format!("{RESULTS_FILE} has no model “{model}”; {known}. For a new one, run `cargo xtask verify NN --accept-reached`")
        })
    }

    /// One of those results, by `test.objective`.
    pub(crate) fn score(&self, model: &str, measure: &str) -> Result<&Score, String> {
        let scores = &self.results_of(model)?.scores;
        scores.iter().find(|score| measure_of(score) == measure).ok_or_else(|| {
            let known: Vec<String> = scores.iter().map(measure_of).collect();
            let known = suggest::available(measure, known.iter().map(String::as_str));
            format!("the step has no measure “{measure}”; {known}")
        })
    }

    /// `StepLibraries` in `theme/js/libraries/types.d.ts`.
    pub(crate) fn page_data(&self, root: &Path, manifest: &Manifest) -> anyhow::Result<Value> {
        let model = |library: &Library| {
            let source = self.source(root, manifest, &library.model)?;
            Ok(json!({ "name": library.name, "source": source, "isTested": library.model == self.test.model }))
        };
        let models: Result<Vec<Value>, String> = self.all.iter().map(model).collect();
        Ok(json!({
            "models": models.map_err(|error| anyhow!(error))?,
            "syntax": self.test.syntax,
            "price": self.test.price,
            "defaults": self.results_of(&self.test.model).map_err(|error| anyhow!(error))?,
        }))
    }
}

/// Formats a setting's value with the precision that it was written with.
pub(crate) fn number(value: f64) -> String {
    let digits = value.to_string().split_once('.').map_or(0, |(_, digits)| digits.len());
    figures::number(value, digits, "")
}

/// Parses [`RESULTS_FILE`].
pub(crate) fn parse_results(text: &str) -> Result<Results, String> {
    toml::from_str(text).map_err(|error| error.to_string())
}

/// `test.objective`.
pub(crate) fn measure_of(score: &Score) -> String {
    format!("{}.{}", score.test, score.objective)
}
