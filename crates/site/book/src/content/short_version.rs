//! A design's short version: its brief, one prediction, one fix, its debate and its essay.

use crate::content::catalogue::Entry;
use design_schema::manifest::{Question, Step, StepKind};
use race_models::internal::LADDERS;

/// The time allowed for everything but the fix: 5 minutes each for the brief, the prediction and the debate, and 10
/// for the essay.
const OTHER_MINUTES: u32 = 25;

/// What differs between the short versions. `theme/js/paths/paths.js` has their stops.
pub(crate) struct ShortVersion<'a> {
    pub question: &'a Question,
    /// The operate step, or else the choose step.
    pub step: &'a Step,
    /// What takes that step's place for someone who doesn't write Rust: `goal` or `race`.
    pub without_code: Option<&'static str>,
}

impl<'a> ShortVersion<'a> {
    /// A design has one if its `predictions.toml` names the question.
    pub(crate) fn of(design: &'a Entry) -> Option<Self> {
        let Entry { manifest, predictions, .. } = design;
        let id = predictions.short_version.as_ref()?;
        let question = manifest.questions.iter().find(|question| question.id == *id)?;
        let step_of = |kind| manifest.steps.iter().find(|step| step.kind == kind);
        let step = step_of(StepKind::Operate).or_else(|| step_of(StepKind::Choose))?;
        let has_races = LADDERS.iter().any(|ladder| ladder.folder == manifest.folder());
        let without_code = design.goal.as_ref().map(|_| "goal").or(has_races.then_some("race"));
        Some(Self { question, step, without_code })
    }

    pub(crate) fn minutes(&self) -> u32 {
        OTHER_MINUTES + self.step.minutes
    }
}
