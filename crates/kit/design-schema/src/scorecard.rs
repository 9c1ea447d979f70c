//! A step's scorecard and claim as declared in `design.toml`.

use judge::after_pass::ObjectiveId;
use judge::worksheet::Scale;
use serde::{Deserialize, Serialize};

/// The name of the ignored test that measures a step's claim.
pub const CLAIM_TEST: &str = "measures_the_claim";

/// What a passing answer is compared with.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Scorecard {
    /// Two measures to show after a pass, if the step has no price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub frontier: Option<[ObjectiveId; 2]>,
    /// The naive answer and the production answers. The reference solution is always included.
    pub compare: Vec<Rival>,
}

impl Scorecard {
    /// What the rival with this name does. The reference solution has no description.
    pub fn about(&self, name: &str) -> Option<&str> {
        let rival = self.compare.iter().find(|rival| rival.name == name)?;
        Some(&rival.about)
    }
}

/// A stored answer that learners compare theirs with.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Rival {
    /// Its usual name: "Token bucket".
    pub name: String,
    /// Why it is included.
    pub role: Role,
    /// One sentence on what it does.
    pub about: String,
    /// The stem of its file, in the step's `styles/` or `misconceptions/` folder.
    pub answer: String,
}

/// Why an answer is on the scorecard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// What most people try first.
    Naive,
    /// The reference solution.
    Reference,
    /// An approach that is well known from production systems.
    Production,
}

/// A prediction about the learner's own answer, in a scenario that is not on the scorecard.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// The scenario and the question. The result of the answer named in `against` is printed after it.
    pub question: String,
    /// How wide the interval may be, and how it is scored.
    #[serde(default)]
    pub scale: Scale,
    /// The name of the [`Rival`] whose result is given with the question.
    pub against: String,
    /// What determines the result. It is shown after the commit, so it must hold for any passing answer.
    pub explanation: String,
}

impl Claim {
    /// The planned time, and so the points that a committed claim earns.
    pub const MINUTES: u32 = 3;
    /// The longest question that, with the rival's result, fits on six lines of an 80-column terminal.
    pub const MAX_QUESTION_CHARS: usize = 340;
}

/// Whether a printed measurement is a number, rather than a word such as "never" that stands for a huge value.
pub fn is_a_number(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}
