//! The JSON messages that `lab-runner` sends to `cargo learn`.
//!
//! Numbers are sent as strings to preserve their formatting and precision.

use crate::page::LabScenario;
use crate::replay::Table;
use serde::{Deserialize, Serialize};

/// A lab's knobs, scenarios and current overrides.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Lab {
    /// Its title.
    pub title: String,
    /// What is simulated, in a paragraph.
    pub setup: String,
    /// Every knob, settings first.
    pub knobs: Vec<Knob>,
    /// Named scenarios.
    pub scenarios: Vec<LabScenario>,
    /// The knobs that differ from their defaults, or why a requested setting is invalid.
    pub overrides: Result<Vec<Override>, String>,
}

/// An adjustable parameter.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Knob {
    /// The command-line name: `hedge_after`.
    pub name: String,
    /// Whether this is a model assumption rather than a design choice.
    pub assumed: bool,
    /// The default and allowed values: `18 ms; from 0 to 1000 ms`.
    pub range: String,
    /// Help text, including any special values.
    pub help: String,
    /// The default in command-line form: `18`.
    pub default: String,
}

/// A knob set to a non-default value.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Override {
    /// The knob's name.
    pub name: String,
    /// The value in command-line form.
    pub value: String,
    /// The label, value and default, formatted for display.
    pub words: String,
}

/// The results of a completed run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Run {
    /// One or two sentences.
    pub summary: String,
    /// Every result: its label, and its value with the unit.
    pub facts: Vec<[String; 2]>,
    /// The same as a table.
    pub table: Table,
}

/// The simulated ground truth for a worksheet question.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Truth {
    /// The question's id.
    pub id: String,
    /// The full-precision value in the question's unit, or `NaN` if there is none.
    pub value: String,
}
