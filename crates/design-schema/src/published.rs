//! Published numbers beside what our models give: what `cargo run -p ledger` tells, and the book's ledger shows.

use serde::{Deserialize, Serialize};

/// Where a figure was seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Seen {
    /// In the source itself.
    Primary,
    /// Quoted by somebody else.
    Quoted,
    /// Nowhere: known from memory or hearsay, not printed as a fact.
    NotSeen,
}

impl Seen {
    /// As it is written in an entry.
    pub const WORDS: [(&str, Seen); 3] = [
        ("primary", Seen::Primary),
        ("quoted", Seen::Quoted),
        ("not seen", Seen::NotSeen),
    ];

    /// For a reader.
    pub fn sentence(self) -> &'static str {
        match self {
            Seen::Primary => "figure checked against the source",
            Seen::Quoted => "figure taken from a secondary source",
            Seen::NotSeen => "figure not checked against the source",
        }
    }
}

/// What became of one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// Within tolerance.
    Agrees,
    /// Far from the published value, as it should be.
    Differs,
    /// Shown; nothing is published.
    Information,
    /// Out of tolerance, and marked so.
    KnownMiss,
    /// Out of tolerance.
    Misses,
    /// Marked as not reproducing, and it does: the mark is wrong.
    FalseMark,
    /// The model gives no value for these inputs.
    NoValue,
}

impl Verdict {
    /// In a word or two.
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

    /// Is it a reason to stop?
    pub fn is_wrong(self) -> bool {
        matches!(self, Verdict::Misses | Verdict::FalseMark | Verdict::NoValue)
    }
}

/// What became of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// Every value that should agree does.
    Reproduced,
    /// At least one value does not agree, and is marked with the reason.
    NotReproduced,
    /// Something is out of tolerance and nobody said so.
    Wrong,
}

/// One value beside what is published.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Compared {
    /// What it is.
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
    /// How near it must come.
    pub tolerance: String,
    /// What became of it.
    pub verdict: Verdict,
    /// Where the published figure was seen.
    pub seen: Seen,
    /// Why it does not agree, where that is marked.
    pub reason: Option<String>,
}

/// An input as the source states it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Input {
    /// The model's input.
    pub name: String,
    /// What a person reads.
    pub label: String,
    /// As stated, with its unit.
    pub stated: String,
    /// Is it ours, since the source does not say?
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
    /// Place in the source.
    pub place: String,
    /// Where its figures were seen.
    pub seen: Seen,
    /// Who quotes it.
    pub quoted_by: Option<String>,
    /// The belief that it speaks against.
    pub against: String,
    /// What a reader should know about it.
    pub note: Option<String>,
    /// Pages that use it: `blocks/SLUG` or `designs/NN-SLUG`.
    pub used_by: Vec<String>,
    /// The design (`04`) whose worksheet must be committed before a reader should see it.
    pub after: Option<String>,
    /// What became of it.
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

    /// Is every entry reproduced, or marked as not?
    pub fn holds(&self) -> bool {
        self.count(State::Wrong) == 0
    }
}
