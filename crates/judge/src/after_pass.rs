//! What a step's manifest says about the screen after a pass.
//!
//! These types are here, rather than with the rest of the manifest, because plain `cargo test` shows that screen too.

use serde::{Deserialize, Serialize};

/// What a passing answer achieves, and what that costs. `{test.objective}` stands for a result.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Price {
    /// The sentence about the learner's answer.
    pub yours: String,
    /// The sentence about a passing answer that pays differently, with the same measures.
    #[serde(default)]
    pub other: String,
}

impl Price {
    /// A step's declared price, or else one that lists the two measures of its scorecard's `frontier` by name.
    pub fn of_step(declared: Option<&Price>, frontier: Option<&[ObjectiveId; 2]>) -> Option<Price> {
        if declared.is_some() {
            return declared.cloned();
        }
        let [first, second] = frontier?.each_ref().map(|id| format!("{}.{}", id.test, id.objective));
        let yours = format!("Your results: {{{first}}} ({{{first}.name}}), and {{{second}}} ({{{second}.name}}).");
        Some(Price { yours, other: String::new() })
    }
}

/// One objective of one test.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ObjectiveId {
    /// The test's name.
    pub test: String,
    /// The objective's key.
    pub objective: String,
}

/// Declares that the step's two `customer_…` tests are optional goals that conflict.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Customers {
    /// Which customer we would serve, and what would change our mind.
    pub view: String,
}

/// Another step of the design that takes the trade-off further.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct SeeAlso {
    /// Its kind, such as `choose`.
    pub step: String,
    /// Why to go there.
    pub text: String,
}
