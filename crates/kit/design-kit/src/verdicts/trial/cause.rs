//! Finds the cause of a configuration's failure by changing one setting at a time.

use super::samples::Samples;
use super::{AnswerFactory, Assessment, Setting, Trial};
use crate::experiment::Experiment;
use judge::report::{Direction, ObjectiveResult};
use std::sync::Arc;

/// A change that closes this fraction of the gap to the limit counts as helping.
const HELPFUL_FRACTION: f64 = 0.5;

/// What changing single settings showed.
#[derive(Default)]
pub(super) struct Cause {
    /// The misconception that was confirmed.
    pub(super) misconception: Option<&'static str>,
    /// If there is none, the settings that would each fix the failure.
    pub(super) settings: Vec<&'static str>,
}

impl Cause {
    /// Says which settings would fix the failure, but not how.
    pub(super) fn describe_settings(&self) -> String {
        let names: Vec<String> = self.settings.iter().map(|name| format!("`{name}`")).collect();
        let which = match &names[..] {
            [] => return "the checker tried changing one setting at a time, and none of its changes fixed this".into(),
            [only] => format!("only {only}"),
            [others @ .., last] => format!("any one of {} or {last}", others.join(", ")),
        };
        format!("in a separate experiment, changing {which} was enough to meet this limit")
    }
}

/// The best effect of changing one setting on the objective that was missed.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Effect {
    None,
    /// It closes much of the gap, or meets the limit but misses one that was met before.
    Helps,
    /// It meets the limit, and all those that were met before.
    Fixes,
}

/// Prefers a suspected misconception whose setting fixes the failure, then any setting that does, and then a suspected
/// misconception whose setting at least helps.
pub(super) fn find<M: Experiment>(trial: &Trial<M>, failure: &Assessment<M>) -> Cause {
    let mut search = Search::new(trial, failure);
    let suspects = failure.suspects();
    let confirmed = |search: &mut Search<M>, required: Effect| {
        let key = suspects.iter().copied().find(|key| {
            let mut blamed = (0..trial.settings.len()).filter(|&i| trial.settings[i].blamed_by.contains(key));
            blamed.any(|i| search.effect(i) >= required)
        })?;
        Some(Cause { misconception: Some(key), settings: Vec::new() })
    };
    if let Some(cause) = confirmed(&mut search, Effect::Fixes) {
        return cause;
    }
    let fixes = (0..trial.settings.len()).filter(|&i| search.effect(i) == Effect::Fixes);
    let settings: Vec<_> = fixes.map(|i| trial.settings[i].name).collect();
    if !settings.is_empty() {
        return Cause { misconception: None, settings };
    }
    confirmed(&mut search, Effect::Helps).unwrap_or_default()
}

/// Tries each setting at most once.
struct Search<'a, M: Experiment> {
    trial: &'a Trial<M>,
    /// The objectives as they were judged.
    judged: Vec<ObjectiveResult>,
    /// The index of the first one that was missed.
    missed: usize,
    /// How far the initial runs were from its limit. Alternatives are screened on the same seeds.
    initial_gap: f64,
    effects: Vec<Option<Effect>>,
}

impl<'a, M: Experiment> Search<'a, M> {
    fn new(trial: &'a Trial<M>, failure: &Assessment<M>) -> Self {
        let judged = failure.report().objectives;
        let missed = judged
            .iter()
            .position(|o| !o.met)
            .expect("the trial missed an objective");
        let initial_gap = trial
            .check(&trial.samples)
            .report()
            .objectives
            .get(missed)
            .map_or(0.0, gap);
        Search { trial, judged, missed, initial_gap, effects: vec![None; trial.settings.len()] }
    }

    fn effect(&mut self, setting: usize) -> Effect {
        let effect = self.effects[setting].unwrap_or_else(|| self.try_setting(&self.trial.settings[setting]));
        *self.effects[setting].insert(effect)
    }

    fn try_setting(&self, setting: &Setting<M>) -> Effect {
        let alternatives = setting.alternatives;
        let mut best = Effect::None;
        for index in 0..alternatives(&(self.trial.answer)()).len() {
            let answer = Arc::clone(&self.trial.answer);
            match self.try_answer(Arc::new(move || alternatives(&answer()).swap_remove(index))) {
                Effect::Fixes => return Effect::Fixes,
                Effect::Helps => best = Effect::Helps,
                Effect::None => {}
            }
        }
        best
    }

    fn try_answer(&self, answer: AnswerFactory<M>) -> Effect {
        let original = self.trial;
        let changed = Trial {
            test: original.test.clone(),
            misconceptions: &[],
            settings: &[],
            scenario: original.scenario.clone(),
            samples: Samples::collect(original.scenario.clone(), &answer),
            answer,
            requirements: original.requirements.clone(),
            has_tolerance: original.has_tolerance,
        };
        // An invalid configuration has no objectives.
        let screened = changed.check(&changed.samples).report().objectives;
        let Some(target) = screened.get(self.missed) else {
            return Effect::None;
        };
        if self.is_fixed(&screened) && self.is_fixed(&changed.assess().report().objectives) {
            Effect::Fixes
        } else if self.initial_gap > 0.0
            && gap(target).is_finite()
            && gap(target) <= (1.0 - HELPFUL_FRACTION) * self.initial_gap
        {
            Effect::Helps
        } else {
            Effect::None
        }
    }

    fn is_fixed(&self, changed: &[ObjectiveResult]) -> bool {
        let mut pairs = self.judged.iter().zip(changed);
        changed.get(self.missed).is_some_and(|target| target.met)
            && pairs.all(|(before, after)| after.met || !before.met)
    }
}

/// How far a value is on the wrong side of its limit.
fn gap(result: &ObjectiveResult) -> f64 {
    match result.direction {
        Direction::AtMost => result.value - result.limit,
        Direction::AtLeast => result.limit - result.value,
    }
}
