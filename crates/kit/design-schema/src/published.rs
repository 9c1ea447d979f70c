//! The ledger's JSON report, which compares published numbers with our models' results.

use serde::{Deserialize, Serialize};

/// How the published figures were verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Provenance {
    /// Checked against the primary source.
    Primary,
    /// Taken from a secondary source.
    Quoted,
    /// Unverified, and never presented as a fact.
    NotSeen,
}

impl Provenance {
    /// The spellings accepted in a ledger entry.
    pub const WORDS: [(&str, Provenance); 3] = [
        ("primary", Provenance::Primary),
        ("quoted", Provenance::Quoted),
        ("not seen", Provenance::NotSeen),
    ];

    /// A description for display.
    pub fn sentence(self) -> &'static str {
        match self {
            Provenance::Primary => "figure checked against the source",
            Provenance::Quoted => "figure taken from a secondary source",
            Provenance::NotSeen => "figure not checked against the source",
        }
    }
}

/// The result of comparing one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// Within tolerance.
    Agrees,
    /// Far from the published value, as it should be.
    Differs,
    /// Informational: there is no published value.
    Information,
    /// Out of tolerance, and marked as a known discrepancy.
    KnownMiss,
    /// Out of tolerance.
    Misses,
    /// Marked as a known discrepancy, but within tolerance.
    FalseMark,
    /// The model gives no value for these inputs.
    NoValue,
}

impl Verdict {
    /// A short label.
    pub fn words(self) -> &'static str {
        match self {
            Verdict::Agrees => "agrees",
            Verdict::Differs => "differs, as expected",
            Verdict::Information => "for information",
            Verdict::KnownMiss => "does not agree",
            Verdict::Misses => "OUT OF TOLERANCE",
            Verdict::FalseMark => "AGREES, BUT IS MARKED AS FAILING",
            Verdict::NoValue => "NO VALUE",
        }
    }

    /// Whether this verdict fails the ledger check.
    pub fn is_wrong(self) -> bool {
        matches!(self, Verdict::Misses | Verdict::FalseMark | Verdict::NoValue)
    }
}

/// The overall result of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// Every value that should agree does.
    Reproduced,
    /// At least one value does not agree, and is marked with the reason.
    NotReproduced,
    /// At least one check failed unexpectedly.
    Wrong,
}

/// A recomputed value and its published counterpart.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Compared {
    /// A description of the value.
    pub what: String,
    /// The model's output.
    pub output: String,
    /// The published value as the source prints it.
    pub published: Option<String>,
    /// The published value as a number, in its own unit.
    pub published_value: Option<f64>,
    /// The recomputed value as printed, in the published value's unit.
    pub recomputed: Option<String>,
    /// The recomputed value as a number, in the published value's unit.
    pub recomputed_value: Option<f64>,
    /// The allowed difference.
    pub tolerance: String,
    /// The result of comparing one value.
    pub verdict: Verdict,
    /// How the published figures were verified.
    pub seen: Provenance,
    /// The explanation of a known discrepancy.
    pub reason: Option<String>,
}

/// An input as the source states it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Input {
    /// The model's input.
    pub name: String,
    /// The display label.
    pub label: String,
    /// As stated, with its unit.
    pub stated: String,
    /// Whether we assumed it because the source doesn't say.
    pub assumed: bool,
}

/// One run of a model.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Recomputed {
    /// What is computed.
    pub what: Option<String>,
    /// The model or experiment.
    pub model: String,
    /// Its inputs.
    pub inputs: Vec<Input>,
    /// Why there is no value.
    pub error: Option<String>,
    /// The values.
    pub checks: Vec<Compared>,
}

/// One entry, recomputed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// Name.
    pub id: String,
    /// What it is about.
    pub title: String,
    /// Key in `sources.toml`.
    pub source: String,
    /// The page or section of the source.
    pub place: String,
    /// How the published figures were verified.
    pub seen: Provenance,
    /// The secondary source, if any.
    pub quoted_by: Option<String>,
    /// The misconception that it refutes.
    pub against: String,
    /// What a reader should know about it.
    pub note: Option<String>,
    /// Pages that use it: `blocks/SLUG` or `designs/NN-SLUG`.
    pub used_by: Vec<String>,
    /// The design (`04`) whose worksheet must be committed before a reader should see it.
    pub after: Option<String>,
    /// The overall result of an entry.
    pub state: State,
    /// Its runs.
    pub runs: Vec<Recomputed>,
}

/// All entries, recomputed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// One for each entry, in the same order.
    pub entries: Vec<Outcome>,
}

impl Report {
    /// How many entries are in a state.
    pub fn count(&self, state: State) -> usize {
        self.entries.iter().filter(|e| e.state == state).count()
    }

    /// Whether every entry is either reproduced or a known discrepancy.
    pub fn holds(&self) -> bool {
        self.count(State::Wrong) == 0
    }
}
