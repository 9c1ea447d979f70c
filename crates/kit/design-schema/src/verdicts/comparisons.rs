//! The precomputed results in `comparisons.toml`.

use crate::scorecard::Role;
use judge::report::Measurement;
use judge::score::Score;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The name of the generated file, next to `design.toml`, that holds [`Comparisons`].
pub const COMPARISONS_FILE: &str = "comparisons.toml";
/// The name under which the reference solution is compared.
pub const REFERENCE_NAME: &str = "Our solution";

/// The results of each step's rivals and reference solution, by step kind (`operate`).
pub type Comparisons = BTreeMap<String, Vec<Compared>>;

/// The results of one answer.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Compared {
    /// The rival's name, or [`REFERENCE_NAME`].
    pub name: String,
    /// Why it is included.
    pub role: Role,
    /// Its result in the claim's scenario.
    pub claim: ClaimResult,
    /// Every objective of every test, in source order.
    pub scores: Vec<Score>,
    /// Each test's limits in words, so that the book can list them. Only the reference solution records them.
    #[serde(default, skip_serializing)]
    pub limits: BTreeMap<String, Vec<String>>,
}

impl Compared {
    /// Whether it meets every objective.
    pub fn passes(&self) -> bool {
        self.scores.iter().all(|score| score.met)
    }
}

/// The value that a claim predicts.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ClaimResult {
    /// What was measured: `recovery time`.
    pub name: String,
    /// The value.
    pub value: f64,
    /// Its unit, which is also the unit of the learner's interval.
    pub unit: String,
    /// The value as it is printed.
    pub text: String,
}

impl From<&Measurement> for ClaimResult {
    fn from(measured: &Measurement) -> ClaimResult {
        let Measurement { name, value, unit, text, .. } = measured.clone();
        ClaimResult { name, value, unit, text }
    }
}

/// The best result on one objective. The field names are part of the file format.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Best {
    /// The measured value.
    pub value: f64,
    /// Its standard error.
    pub error: f64,
    /// The value as it is printed.
    pub text: String,
}
