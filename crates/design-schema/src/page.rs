//! What the book's pages show of a design and only its simulator knows: what the program `simulate` answers, and the book keeps.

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
    /// The run of the lab that it is read off, where there is one: its knobs, as typed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
}

/// On how many runs, each with a seed of its own, a comparison held.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Compared {
    /// Runs that were tried.
    pub runs: usize,
    /// Those on which it held.
    pub held: usize,
}

/// A figure, drawn for one width.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Figure {
    /// The drawing.
    pub svg: String,
    /// Heads of the columns of the table that tells it.
    pub head: Vec<String>,
    /// The table's rows.
    pub rows: Vec<Vec<String>>,
}

/// A lab before it runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Form {
    /// Its title.
    pub title: String,
    /// What is simulated, in a paragraph.
    pub setup: String,
    /// Every knob, settings first.
    pub knobs: Vec<Knob>,
    /// What its map opens with: the knob to the right, the one downwards, and the result in the cells.
    pub map: [String; 3],
    /// The result in large print, and the figure beside it.
    pub result: [String; 2],
    /// Situations by name.
    pub scenes: Vec<Scene>,
}

/// A situation by name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Scene {
    /// What is typed: `every-leaf-slow`.
    pub key: String,
    /// What a person reads.
    pub name: String,
    /// The knobs that differ from how the lab opens: `storm_factor=5`.
    pub knobs: Vec<String>,
    /// The key it had in an earlier release, which is still accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub former_key: Option<String>,
}

/// Where a knob stands as the lab opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Shelf {
    /// In the head of a side: it chooses that side's rule.
    Rule,
    /// Below the result.
    Front,
    /// Folded.
    Back,
}

/// One knob of a lab's form.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Knob {
    /// What is typed: `hedge_after`.
    pub name: String,
    /// What a person reads.
    pub label: String,
    /// Unit as printed after the value.
    pub unit: String,
    /// One sentence: what turning it does.
    pub help: String,
    /// Smallest value.
    pub min: f64,
    /// Largest value.
    pub max: f64,
    /// Distance between two values.
    pub step: f64,
    /// Value before anyone turns it.
    pub default: f64,
    /// Is it something that the model takes for granted? Else a choice that the designer makes.
    pub assumed: bool,
    /// Words for special values, for example `(0, "off")`.
    pub words: Vec<(f64, String)>,
    /// What a reader chooses from, where that reads better than the words.
    pub names: Vec<String>,
    /// Where it stands as the lab opens.
    pub shelf: Shelf,
}

/// A number travels as text: as a JSON number it may come back with another last bit.
mod exact {
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    pub(super) fn serialize<S: Serializer>(value: &f64, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(value)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<f64, D::Error> {
        String::deserialize(from)?.parse().map_err(D::Error::custom)
    }
}
