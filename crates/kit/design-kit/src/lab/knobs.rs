//! A lab's parameters. Designs declare them as typed constants; the page and the command line see them as numbers.

mod grid;
mod parse;
mod set;
mod settings;
mod typed;

use serde::Serialize;

pub use grid::MAX_GRID_SIZE;
pub use parse::read_knobs;
pub use set::{KnobSet, KnobValues};
pub use settings::LabSettings;
pub use typed::{AnyKnob, ChoiceKnob, ChoiceOption, NumberKnob, SwitchKnob, TypedKnob};

/// Whether a knob belongs to the design or to the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum KnobKind {
    /// Something that the system's designer chooses.
    Setting,
    /// Something that the model takes for granted. The lab lists these separately.
    Assumption,
}

/// A knob of any type, described as a number in a range. A choice is the index of its option, and a switch is 0 or 1.
#[derive(Clone, Debug, Serialize)]
pub struct Knob {
    /// The key in URLs and on the command line.
    pub name: &'static str,
    /// The label of the control.
    pub label: &'static str,
    /// `ms`, `%`, `×`, or empty for a count.
    pub unit: &'static str,
    /// Explains what the knob does.
    pub help: &'static str,
    /// The smallest value.
    pub min: f64,
    /// The largest value.
    pub max: f64,
    /// The distance between valid values.
    pub step: f64,
    /// The initial value.
    pub default: f64,
    /// Setting or assumption.
    pub kind: KnobKind,
    /// Words that can be typed in place of particular values: `(0.0, "off")`.
    pub words: Vec<(f64, &'static str)>,
    /// The labels of a choice's options, in order. Empty for other knobs.
    #[serde(skip)]
    pub option_labels: Vec<&'static str>,
    /// See [`NumberKnob::phrase`].
    #[serde(skip)]
    pub phrase: &'static str,
    /// See [`NumberKnob::special_phrases`].
    #[serde(skip)]
    pub special_phrases: Vec<(f64, &'static str)>,
    /// See [`NumberKnob::log_scale`].
    #[serde(skip)]
    pub log_scale: bool,
}

impl Knob {
    /// Formats a value as its word, or as a number with the unit.
    pub fn printed(&self, value: f64) -> String {
        self.format(value, self.unit)
    }

    /// Formats a value without the unit, for an axis.
    pub fn tick(&self, value: f64) -> String {
        self.format(value, "")
    }

    /// Describes a value as a clause: "the fault lasts 4 s".
    pub fn said(&self, value: f64) -> String {
        if let Some(phrase) = self.lookup(&self.special_phrases, value) {
            return phrase.into();
        }
        let label = self
            .option_labels
            .get(((value - self.min) / self.step).round() as usize);
        let printed = label.map_or_else(|| self.printed(value), |label| (*label).into());
        if self.phrase.is_empty() {
            return format!("“{}” is {printed}", self.label);
        }
        self.phrase.replace("{}", &printed).replace("{n}", &self.tick(value))
    }

    /// Returns the nearest valid value. NaN becomes the default.
    pub fn snap(&self, value: f64) -> f64 {
        if value.is_nan() {
            return self.default;
        }
        let steps = ((value.clamp(self.min, self.max) - self.min) / self.step).round();
        (self.min + steps * self.step).clamp(self.min, self.max)
    }

    /// The word that stands for a value, if there is one.
    pub fn word(&self, value: f64) -> Option<&'static str> {
        self.lookup(&self.words, value)
    }

    /// Appends the unit to a number that is not rounded or grouped, as it would be typed.
    pub(crate) fn with_unit(&self, value: f64) -> String {
        let is_attached = self.unit.is_empty() || self.unit.starts_with(['%', '×']);
        format!("{value}{}{}", if is_attached { "" } else { " " }, self.unit)
    }

    /// Uses as few decimal places as the value needs: `0.5`, but `2`.
    fn format(&self, value: f64, unit: &str) -> String {
        if let Some(word) = self.word(value) {
            return word.into();
        }
        let step_digits = self.step.to_string().split_once('.').map_or(0, |(_, d)| d.len());
        let is_exact = |digits: &usize| {
            let shift = libm::pow(10.0, *digits as f64);
            ((value * shift).round() / shift - value).abs() < self.step * 1e-6
        };
        figures::number(value, (0..step_digits).find(is_exact).unwrap_or(step_digits), unit)
    }

    fn is_same_step(&self, a: f64, b: f64) -> bool {
        (a - b).abs() < self.step / 2.0
    }

    fn lookup(&self, table: &[(f64, &'static str)], value: f64) -> Option<&'static str> {
        let entry = table.iter().find(|(candidate, _)| self.is_same_step(*candidate, value));
        entry.map(|(_, text)| *text)
    }
}
