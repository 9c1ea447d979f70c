//! The JSON messages that `lab-runner` sends to the book build, which caches them.

use serde::{Deserialize, Serialize};

/// A computed number.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Fact {
    /// Key: `p90_wait`.
    pub key: String,
    /// The value, in `unit`.
    #[serde(with = "exact")]
    pub value: f64,
    /// `ms`, `%`, `×`, or empty for a count.
    pub unit: String,
    /// Decimals of `text`.
    pub digits: usize,
    /// The value as printed.
    pub text: String,
    /// The knob settings of the lab run that produced it, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
}

/// The result of checking a comparison across seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Compared {
    /// Number of seeds run.
    pub runs: usize,
    /// Number of seeds for which it was true.
    pub held: usize,
}

/// A figure, drawn for one width.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Figure {
    /// The drawing.
    pub svg: String,
    /// Column headers of the accessible table.
    pub head: Vec<String>,
    /// The table's rows.
    pub rows: Vec<Vec<String>>,
}

/// The data needed to render a lab's form.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Form {
    /// Its title.
    pub title: String,
    /// What is simulated, in a paragraph.
    pub setup: String,
    /// Every knob, settings first.
    pub knobs: Vec<Knob>,
    /// The initial heat map: x-axis knob, y-axis knob and result.
    pub map: [String; 3],
    /// The headline result and the figure beside it.
    pub result: [String; 2],
    /// Named scenarios.
    pub scenarios: Vec<LabScenario>,
}

/// A named scenario.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LabScenario {
    /// The command-line name: `every-leaf-slow`.
    pub key: String,
    /// The display label.
    pub name: String,
    /// Overrides of the default knobs: `storm_factor=5`.
    pub knobs: Vec<String>,
}

/// Where the knob appears in the lab's form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum KnobPlacement {
    /// In the header of one side of the comparison, as its policy selector.
    Rule,
    /// Below the result.
    Front,
    /// In the collapsed section.
    Back,
}

/// One knob of a lab's form.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Knob {
    /// The command-line name: `hedge_after`.
    pub name: String,
    /// The display label.
    pub label: String,
    /// Unit as printed after the value.
    pub unit: String,
    /// One sentence of help text.
    pub help: String,
    /// Smallest value.
    pub min: f64,
    /// Largest value.
    pub max: f64,
    /// The step between values.
    pub step: f64,
    /// The default value.
    pub default: f64,
    /// Whether this is a model assumption rather than a design choice.
    pub assumed: bool,
    /// Names for special values, such as `(0, "off")`.
    pub words: Vec<(f64, String)>,
    /// Optional display labels that replace `words` in a selector.
    pub names: Vec<String>,
    /// Where the knob appears in the lab's form.
    pub shelf: KnobPlacement,
}

/// Serialises an `f64` as a string, because a JSON number may not round-trip bit for bit.
mod exact {
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    pub(super) fn serialize<S: Serializer>(value: &f64, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(value)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<f64, D::Error> {
        String::deserialize(from)?.parse().map_err(D::Error::custom)
    }
}
