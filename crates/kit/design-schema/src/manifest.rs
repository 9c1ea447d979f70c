//! Parses and validates `design.toml`, the single source of a design's metadata.
//!
//! The map, agenda, exercise lists, worksheets and hints are all generated from it.

use crate::scorecard::{Claim, Scorecard};
use judge::after_pass::{Customers, Price, SeeAlso};
use judge::worksheet::Rebuttals;
pub use judge::worksheet::{Axis, Item, Mechanism, Question, asked, ever};
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

/// One design's manifest.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Manifest {
    /// Stable number, used as the folder prefix.
    pub number: u32,
    /// Folder name without the number, and the name of the exercise package: `fan-out-search`.
    pub slug: String,
    /// A title without spoilers.
    pub title: String,
    /// A one-line summary without spoilers.
    #[serde(rename = "promise")]
    pub summary: String,
    /// What the design teaches; shown in the debrief only.
    #[serde(rename = "moral")]
    pub takeaway: String,
    /// Three learning objectives.
    pub objectives: Vec<String>,
    /// Designs and primers that it builds on.
    #[serde(default)]
    pub needs: Vec<String>,
    /// The Rust knowledge that its steps require.
    pub rust: RustLevel,
    /// Ignored. A course's stored manifest may have this key.
    #[serde(default, rename = "role", skip_serializing)]
    _role: IgnoredAny,
    /// The class schedule of a course's stored design that has no `deck.toml`.
    #[serde(default, rename = "day")]
    pub schedule: Vec<Activity>,
    /// The [`Step`] done in class.
    pub day_step: StepKind,
    /// Estimated minutes for self-study.
    pub self_study_minutes: u32,
    /// Slugs of the primers on the building blocks that it is made of.
    #[serde(rename = "blocks")]
    pub primers: Vec<String>,
    /// Keys in `sources.toml` of the chapter's sources.
    pub sources: Vec<String>,
    /// Date of the facts, `YYYY-MM`.
    pub as_of: String,
    /// Numbers that the brief assumes.
    pub given: Vec<Given>,
    /// The worksheet's questions.
    pub questions: Vec<Item>,
    /// The steps of the exercise, in order.
    pub steps: Vec<Step>,
    /// Why each wrong mechanism is wrong, by question id and then by mechanism key.
    #[serde(default)]
    pub why_wrong: Rebuttals,
}

/// Required Rust knowledge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum RustLevel {
    /// No Rust.
    None,
    /// What `rust-you-need.md` teaches.
    Basic,
}

/// One item of a class schedule.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Activity {
    /// What happens.
    pub what: String,
    /// Minutes.
    pub minutes: u32,
}

/// A number that the brief assumes: declared once, marked wherever it is printed (`{{given NN.key}}`).
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Given {
    /// Key.
    pub key: String,
    /// Value, in `unit`.
    pub value: f64,
    /// Unit; empty for a count.
    #[serde(default)]
    pub unit: String,
    /// What is assumed, in one sentence.
    pub what: String,
}

/// The five kinds of reasoning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum StepKind {
    /// Fill in the worksheet.
    Predict,
    /// Write a formula.
    Calculate,
    /// Choose a configuration.
    Choose,
    /// Write a policy.
    Operate,
    /// Find what breaks a design.
    Attack,
}

impl StepKind {
    /// Whether a step of this kind has a scorecard and a claim.
    pub fn has_scorecard(self) -> bool {
        matches!(self, StepKind::Choose | StepKind::Operate)
    }

    /// The word used in file names and on the command line.
    pub fn word(self) -> &'static str {
        match self {
            StepKind::Predict => "predict",
            StepKind::Calculate => "calculate",
            StepKind::Choose => "choose",
            StepKind::Operate => "operate",
            StepKind::Attack => "attack",
        }
    }
}

/// One step of an exercise.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Step {
    /// Each kind occurs at most once per design.
    pub kind: StepKind,
    /// Minutes.
    pub minutes: u32,
    /// The objectives that it exercises, counted from 1.
    pub serves: Vec<usize>,
    /// A summary for lists. The task itself is the opening comment of the step's starter file.
    pub task: String,
    /// Progressive hints: a question, the idea, and nearly the answer.
    pub hints: [String; 3],
    /// What a passing answer is compared with. Choose and operate steps have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub scorecard: Option<Scorecard>,
    /// The prediction that follows a pass. Choose and operate steps have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim: Option<Claim>,
    /// As declared. [`Step::price`] also covers a scorecard that has a `frontier` instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price: Option<Price>,
    /// Present if the step's tests include two customers that want opposite things.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customers: Option<Customers>,
    /// Another step to suggest after the price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub see_also: Option<SeeAlso>,
}

impl Step {
    /// What a pass says that the answer pays. Choose and operate steps have one.
    pub fn price(&self) -> Option<Price> {
        let frontier = self
            .scorecard
            .as_ref()
            .and_then(|scorecard| scorecard.frontier.as_ref());
        Price::of_step(self.price.as_ref(), frontier)
    }
}

/// Minutes in a week.
const WEEK: u32 = 7 * 24 * 60;

impl Manifest {
    /// Parses and checks a manifest.
    ///
    /// # Errors
    /// One sentence that says what is wrong and where.
    pub fn parse(text: &str) -> Result<Manifest, String> {
        let m: Manifest = toml::from_str(&judge::text::plain_blanks(text)).map_err(|e| format!("design.toml: {e}"))?;
        m.check()?;
        Ok(m)
    }

    fn check(&self) -> Result<(), String> {
        let fail = |what: String| Err(format!("design.toml of {}: {what}", self.folder()));
        if self.steps.len() < 3 || self.steps.len() > 5 {
            return fail(format!("{} steps; a design must have three to five", self.steps.len()));
        }
        for (i, s) in self.steps.iter().enumerate() {
            if self.steps[..i].iter().any(|t| t.kind == s.kind) {
                return fail(format!("two steps of kind {}", s.kind.word()));
            }
            if let Some(SeeAlso { step, .. }) = &s.see_also
                && !self.steps.iter().any(|t| t.kind.word() == step && t.kind != s.kind)
            {
                return fail(format!("`see-also` names {step:?}, which is not another of its steps"));
            }
        }
        if !self.steps.iter().any(|s| s.kind == self.day_step) {
            return fail(format!("day-step {} is not among the steps", self.day_step.word()));
        }
        if !self
            .steps
            .iter()
            .any(|s| matches!(s.kind, StepKind::Operate | StepKind::Attack))
        {
            return fail("a design needs an operate step or an attack step".into());
        }
        if self.objectives.len() != 3 {
            return fail(format!(
                "{} objectives; a design must have exactly three",
                self.objectives.len()
            ));
        }
        for step in &self.steps {
            let in_order = step.serves.is_sorted_by(|a, b| a < b);
            if step.serves.is_empty() || !in_order || step.serves.iter().any(|n| !(1..=3).contains(n)) {
                return fail(format!(
                    "step {} serves {:?}; it must list at least one objective by number (1 to 3), in ascending order",
                    step.kind.word(),
                    step.serves
                ));
            }
        }
        if let Some(n) = (1..=3).find(|n| !self.steps.iter().any(|s| s.serves.contains(n))) {
            return fail(format!("no step serves objective {n}"));
        }
        // Catch typos that could overflow the total.
        let minutes = self
            .schedule
            .iter()
            .map(|b| b.minutes)
            .chain(self.steps.iter().map(|s| s.minutes));
        if let Some(n) = minutes.chain([self.self_study_minutes]).find(|n| *n > WEEK) {
            return fail(format!("{n} minutes is longer than a week"));
        }
        for q in ever(&self.questions) {
            q.check()
                .map_err(|e| format!("design.toml of {}: {e}", self.folder()))?;
        }
        // Saved worksheets identify questions by key, so keys must be unique.
        let mut former = self.questions.iter().flat_map(|item| &item.former);
        if let Some(f) = former.find(|f| ever(&self.questions).filter(|o| o.id == f.id).count() > 1) {
            return fail(format!(
                "the former question {} has the same key as another question",
                f.id
            ));
        }
        Ok(())
    }

    /// The folder name shared by chapter, exercise and solution: `02-fan-out-search`.
    pub fn folder(&self) -> String {
        format!("{:02}-{}", self.number, self.slug)
    }

    /// The test of a step: `step4_operate`.
    pub fn step_name(&self, kind: StepKind) -> Option<String> {
        let i = self.steps.iter().position(|s| s.kind == kind)?;
        Some(format!("step{}_{}", i + 1, kind.word()))
    }

    /// Total minutes of the class schedule.
    pub fn schedule_minutes(&self) -> u32 {
        self.schedule.iter().map(|b| b.minutes).sum()
    }
}
