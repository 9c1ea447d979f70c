//! The scenarios of a choose step, whose answer is a configuration.

use super::Scenario;
use crate::experiment::Experiment;

/// A scenario that is ready to run a learner's configuration, of type `A`.
pub struct ChoiceScenario<A: 'static, M: Experiment> {
    /// The conditions and the misconceptions.
    pub scenario: Scenario<A, M>,
    /// Every setting that the learner chooses.
    pub settings: &'static [Setting<M>],
}

impl<A: 'static, M: Experiment> ChoiceScenario<A, M> {
    /// Runs your configuration in this scenario with several seeds.
    #[track_caller]
    pub fn run(self, answer: fn() -> A) -> M::Trial {
        self.scenario.start(answer, self.settings).into()
    }
}

/// One setting of a configuration. After a failure, the checker changes it on its own to see whether it is the cause.
pub struct Setting<M: Experiment> {
    /// The name that the learner writes: `time_out`.
    pub name: &'static str,
    /// The keys of the misconceptions that blame this setting. A misconception is named only if changing a setting that
    /// it blames helps.
    pub blamed_by: &'static [&'static str],
    /// Answers that differ from the given one in this setting only. Each costs a trial, so return a few, most promising
    /// first.
    pub alternatives: fn(&M::Answer) -> Vec<M::Answer>,
}
