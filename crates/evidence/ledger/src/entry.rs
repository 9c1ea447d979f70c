//! The types of a parsed and validated ledger entry.

use design_schema::published::Provenance;
use models::Model;
use quantity::Quantity;
use std::path::PathBuf;

/// How closely a recomputed value must match the published one.
#[derive(Clone, Debug, PartialEq)]
pub enum Tolerance {
    /// Equal, apart from rounding errors.
    Exact,
    /// Within a fraction of the published value.
    Relative(f64),
    /// Within an amount, in the published value's unit.
    Absolute(f64),
    /// At least the published value.
    AtLeast,
    /// At most the published value.
    AtMost,
    /// Differs by more than this fraction. Used for two quantities that are often confused.
    Contrast(f64),
    /// Nothing is published; the value is shown.
    Information,
}

impl Tolerance {
    /// Whether a recomputed value agrees with the published one, or `None` if there is nothing to compare.
    pub fn holds(&self, recomputed: f64, published: f64) -> Option<bool> {
        let (off, size) = ((recomputed - published).abs(), published.abs());
        // Allow for rounding errors in unit conversion.
        let slack = size * 1e-9 + 1e-12;
        Some(match self {
            Tolerance::Exact => off <= slack,
            Tolerance::Relative(share) => off <= share * size + slack,
            Tolerance::Absolute(amount) => off <= amount + slack,
            Tolerance::AtLeast => recomputed >= published - slack,
            Tolerance::AtMost => recomputed <= published + slack,
            Tolerance::Contrast(share) => off > share * size + slack,
            Tolerance::Information => return None,
        })
    }
}

/// A comparison of one output with a published value.
#[derive(Clone, Debug, PartialEq)]
pub struct Check {
    /// A description, which defaults to the output's label.
    pub what: String,
    /// The index of the model's output.
    pub output: usize,
    /// The published value; `None` for information.
    pub published: Option<Quantity>,
    /// How closely the values must match.
    pub tolerance: Tolerance,
    /// The tolerance as written.
    pub tolerance_words: String,
    /// Where this figure was seen.
    pub seen: Provenance,
    /// Why it does not agree, when it is known not to.
    pub fails: Option<String>,
}

/// An input of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Given {
    /// As the source states it.
    pub quantity: Quantity,
    /// Whether we assumed the value because the source omits it.
    pub assumed: bool,
}

/// One computation of an entry.
#[derive(Clone, Debug)]
pub struct Run {
    /// A description of the computation.
    pub what: Option<String>,
    /// The model to run.
    pub model: &'static Model,
    /// The inputs, in the model's order.
    pub given: Vec<Given>,
    /// The inputs' values, in the model's units.
    pub values: Vec<f64>,
    /// What is compared.
    pub checks: Vec<Check>,
}

/// A published result.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The file it is in.
    pub file: PathBuf,
    /// The line on which it starts.
    pub line: usize,
    /// Its identifier, also used as the page anchor.
    pub id: String,
    /// What it is about.
    pub title: String,
    /// Key in `sources.toml`.
    pub source: String,
    /// The location within the source.
    pub place: String,
    /// Where its figures were seen.
    pub seen: Provenance,
    /// The secondary source that quotes it.
    pub quoted_by: Option<String>,
    /// The misconception that it refutes.
    pub against: String,
    /// What a reader should know about it.
    pub note: Option<String>,
    /// Pages that use it: `blocks/SLUG` or `designs/NN-SLUG`.
    pub used_by: Vec<String>,
    /// The design (`04`) whose worksheet must be committed before a reader should see it.
    pub after: Option<String>,
    /// The computations that reproduce it.
    pub runs: Vec<Run>,
}
