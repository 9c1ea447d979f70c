//! Parses and validates ledger entries in TOML. Anything unrecognised is an error with a line number and a suggested
//! fix.

use crate::entry::{Check, Entry, Given, Run, Tolerance};
use crate::file;
use crate::finding::{Finding, short};
use crate::input;
use crate::reference;
use crate::tolerance;
use cli_support::suggest;
use design_schema::published::Provenance;
use models::Model;
use quantity::{Notation, Quantity};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;
use toml::{Spanned, Value};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RawFile {
    #[serde(default)]
    entry: Vec<Spanned<RawEntry>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct RawEntry {
    id: Spanned<String>,
    title: String,
    source: Spanned<String>,
    #[serde(default)]
    place: String,
    seen: Spanned<String>,
    quoted_by: Option<String>,
    #[serde(default)]
    teaches_against: String,
    note: Option<String>,
    #[serde(default)]
    used_by: Vec<Spanned<String>>,
    after: Option<Spanned<String>>,
    #[serde(default)]
    run: Vec<Spanned<RawRun>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct RawRun {
    what: Option<String>,
    model: Spanned<String>,
    #[serde(default)]
    inputs: BTreeMap<Spanned<String>, Spanned<Value>>,
    #[serde(default)]
    assumed: BTreeMap<Spanned<String>, Spanned<Value>>,
    #[serde(default)]
    check: Vec<Spanned<RawCheck>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct RawCheck {
    what: Option<String>,
    output: Spanned<String>,
    published: Option<Spanned<Value>>,
    tolerance: Spanned<String>,
    seen: Option<Spanned<String>>,
    fails: Option<String>,
}

/// Parses a file's contents.
///
/// # Errors
/// Everything that is wrong, each with its line.
pub(crate) fn read(text: &str, path: &Path, models: &[&'static Model]) -> Result<Vec<Entry>, Vec<Finding>> {
    file::check_size(text.len()).map_err(|e| vec![Finding::of(path, e)])?;
    // Strip the byte order mark.
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let lines = text.match_indices('\n').map(|(at, _)| at).collect();
    let mut reader = Reader { lines, file: path, models, report: Vec::new() };
    let raw: RawFile = match toml::from_str(text) {
        Ok(raw) => raw,
        Err(e) => {
            let at = e.span().unwrap_or(0..0);
            let what = file::paste_hint(text, at.start).unwrap_or_else(|| e.message().trim().into());
            reader.report(&at, what);
            return Err(reader.report);
        }
    };
    if raw.entry.is_empty() {
        reader.report.push(Finding::of(path, "the file has no [[entry]]"));
    }
    let mut entries = Vec::new();
    for entry in raw.entry {
        if reader.is_full() {
            reader
                .report
                .push(Finding::of(path, "there may be more errors; fix these first"));
            break;
        }
        entries.push(reader.entry(entry));
    }
    if reader.report.is_empty() {
        Ok(entries)
    } else {
        Err(reader.report)
    }
}

struct Reader<'a> {
    /// Where each line ends.
    lines: Vec<usize>,
    file: &'a Path,
    models: &'a [&'static Model],
    report: Vec<Finding>,
}

impl Reader<'_> {
    fn line(&self, at: usize) -> usize {
        self.lines.partition_point(|end| *end < at) + 1
    }

    /// Whether the limit on reported errors has been reached.
    fn is_full(&self) -> bool {
        self.report.len() >= 50
    }

    fn report(&mut self, at: &Range<usize>, what: impl Into<String>) {
        let line = Some(self.line(at.start));
        self.report
            .push(Finding { file: self.file.into(), line, what: what.into() });
    }

    fn entry(&mut self, spanned: Spanned<RawEntry>) -> Entry {
        let (at, raw) = (spanned.span(), spanned.into_inner());
        let id_at = raw.id.span();
        let id = raw.id.into_inner();
        let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        if id.is_empty() || !id.chars().all(plain) {
            self.report(
                &id_at,
                format!(
                    "the id “{id}” must contain only lower-case letters, digits and hyphens, because it is used as a page anchor"
                ),
            );
        }
        let seen = self.seen(&raw.seen);
        if (seen == Provenance::Quoted) != raw.quoted_by.is_some() {
            let what = "seen = \"quoted\" and quoted-by = \"the secondary source\" go together: write both or neither";
            self.report(&raw.seen.span(), what);
        }
        if raw.run.is_empty() {
            self.report(
                &at,
                format!("{id} has no runs: add an [[entry.run]] with model, inputs and [[entry.run.check]]"),
            );
        }
        for page in &raw.used_by {
            let slug = page
                .get_ref()
                .strip_prefix("blocks/")
                .or_else(|| page.get_ref().strip_prefix("designs/"));
            if slug.is_none_or(|s| s.is_empty() || !s.chars().all(plain)) {
                self.report(
                    &page.span(),
                    format!(
                        "used-by: “{}” is not of the form blocks/SLUG or designs/NN-SLUG",
                        page.get_ref()
                    ),
                );
            }
        }
        if let Some(after) = &raw.after
            && (after.get_ref().len() != 2 || after.get_ref().parse::<u8>().is_err())
        {
            self.report(
                &after.span(),
                "after must be a design number with two digits, for example \"04\"",
            );
        }
        let mut runs = Vec::new();
        for run in raw.run {
            runs.extend(self.run(&id, seen, &runs, run));
        }
        Entry {
            file: self.file.into(),
            line: self.line(at.start),
            title: raw.title,
            source: raw.source.into_inner(),
            place: raw.place,
            seen,
            quoted_by: raw.quoted_by,
            against: raw.teaches_against,
            note: raw.note,
            used_by: raw.used_by.into_iter().map(Spanned::into_inner).collect(),
            after: raw.after.map(Spanned::into_inner),
            runs,
            id,
        }
    }

    fn seen(&mut self, word: &Spanned<String>) -> Provenance {
        let known = Provenance::WORDS.iter().find(|(w, _)| w == word.get_ref());
        known.map_or_else(
            || {
                let what = format!(
                    "seen = “{}”: write \"primary\", \"quoted\" or \"not seen\"",
                    word.get_ref()
                );
                self.report(&word.span(), what);
                Provenance::NotSeen
            },
            |(_, seen)| *seen,
        )
    }

    fn run(&mut self, entry: &str, seen: Provenance, above: &[Run], spanned: Spanned<RawRun>) -> Option<Run> {
        let (at, raw) = (spanned.span(), spanned.into_inner());
        let id = raw.model.get_ref();
        let Some(model) = self.models.iter().copied().find(|m| m.id == id) else {
            let names = self.models.iter().map(|m| m.id);
            self.report(
                &raw.model.span(),
                format!(
                    "unknown model or experiment “{}”; {}",
                    short(id),
                    suggest::available(id, names)
                ),
            );
            return None;
        };
        let (given, values) = self.inputs(model, &at, above, raw.inputs, raw.assumed);
        if raw.check.is_empty() {
            self.report(
                &at,
                format!("a run of {entry} has no checks: add an [[entry.run.check]]"),
            );
        }
        let checks = raw
            .check
            .into_iter()
            .filter_map(|c| self.check(model, seen, c))
            .collect();
        Some(Run { what: raw.what, model, given, values, checks })
    }

    /// All inputs in the model's order, and their values in the model's units.
    fn inputs(
        &mut self,
        model: &Model,
        at: &Range<usize>,
        above: &[Run],
        stated: BTreeMap<Spanned<String>, Spanned<Value>>,
        assumed: BTreeMap<Spanned<String>, Spanned<Value>>,
    ) -> (Vec<Given>, Vec<f64>) {
        let mut found: BTreeMap<&str, (Given, f64)> = BTreeMap::new();
        let all = stated
            .iter()
            .map(|(k, v)| (k, v, false))
            .chain(assumed.iter().map(|(k, v)| (k, v, true)));
        for (key, value, assumed) in all {
            if self.is_full() {
                break;
            }
            let name = key.get_ref().as_str();
            let input = match input::find(model, name) {
                Ok(input) => input,
                Err(e) => {
                    self.report(&key.span(), e);
                    continue;
                }
            };
            let reference = value
                .get_ref()
                .as_str()
                .and_then(|text| reference::resolve(text, above, self.models, input));
            let quantity = reference.unwrap_or_else(|| {
                let quantity = quantity(value.get_ref()).map_err(|e| format!("{name}: {e}"))?;
                input::fit(model, input.name, quantity, input.unit)
            });
            let fitted = quantity.and_then(|quantity| Ok((input::value(model, input, &quantity)?, quantity)));
            let (number, quantity) = match fitted {
                Ok(fitted) => fitted,
                Err(e) => {
                    self.report(&value.span(), e);
                    continue;
                }
            };
            if found
                .insert(input.name, (Given { quantity, assumed }, number))
                .is_some()
            {
                self.report(
                    &key.span(),
                    format!("{name} appears in both inputs and assumed; remove it from one of them"),
                );
            }
        }
        let named = |name: &str| stated.keys().chain(assumed.keys()).any(|k| k.get_ref() == name);
        let missing: Vec<String> = model
            .inputs
            .iter()
            .filter(|i| !named(i.name))
            .map(input::name_and_unit)
            .collect();
        if !missing.is_empty() {
            self.report(
                at,
                format!(
                    "{} also needs {}: put values from the source in inputs, and your own assumptions in assumed",
                    model.id,
                    missing.join(", ")
                ),
            );
        }
        model.inputs.iter().filter_map(|i| found.remove(i.name)).unzip()
    }

    fn check(&mut self, model: &Model, of_entry: Provenance, spanned: Spanned<RawCheck>) -> Option<Check> {
        let (at, raw) = (spanned.span(), spanned.into_inner());
        let name = raw.output.get_ref();
        let Some(output) = model.outputs.iter().position(|o| o.name == name) else {
            let names = model.outputs.iter().map(|o| o.name);
            self.report(
                &raw.output.span(),
                format!(
                    "{} has no output “{}”; {}",
                    model.id,
                    short(name),
                    suggest::available(name, names)
                ),
            );
            return None;
        };
        let (label, unit) = (model.outputs[output].label, model.outputs[output].unit);
        let published = match &raw.published {
            Some(value) => {
                let read = quantity(value.get_ref()).map_err(|e| format!("published: {e}"));
                let fitted = read.and_then(|quantity| input::fit(model, name, quantity, unit));
                Some(fitted.map_err(|e| self.report(&value.span(), e)).ok()?)
            }
            None => None,
        };
        let words = raw.tolerance.get_ref().as_str();
        let tolerance = tolerance::read(words, published.as_ref());
        let tolerance = tolerance.map_err(|e| self.report(&raw.tolerance.span(), e)).ok()?;
        if raw.fails.is_some() && matches!(tolerance, Tolerance::Information | Tolerance::Contrast(_)) {
            self.report(
                &at,
                format!(
                    "fails applies only to a value that should agree but does not; it cannot be used with “{words}”"
                ),
            );
        }
        let seen = raw.seen.map_or(of_entry, |s| self.seen(&s));
        Some(Check {
            what: raw.what.unwrap_or_else(|| label.to_string()),
            output,
            published,
            tolerance,
            tolerance_words: words.to_string(),
            seen,
            fails: raw.fails,
        })
    }
}

fn quantity(value: &Value) -> Result<Quantity, String> {
    match value {
        Value::String(text) => Quantity::parse(text, Notation::English),
        Value::Integer(n) => Ok(crate::display::plain(*n as f64)),
        Value::Float(x) if x.is_finite() => Ok(crate::display::plain(*x)),
        other => Err(format!("{other} is neither a number nor a string such as “10 ms”")),
    }
}

#[cfg(test)]
mod tests;
