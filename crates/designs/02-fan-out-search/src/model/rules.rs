//! The built-in policies, which the lab shows and answers are compared with, and the settings that select one.

use crate::model::policy::{Action, Observation, Policy};
use judge::Percent;
use sim::Time;

/// Never hedges.
#[derive(Clone, Copy, Debug, Default)]
pub struct NeverHedge;

impl Policy for NeverHedge {
    fn decide(&mut self, _: &Observation) -> Action {
        Action::Wait
    }
}

/// Hedges after a delay, as long as the hedged requests sent in the last second are within a budget.
#[derive(Clone, Copy, Debug)]
pub struct HedgeAfter {
    /// The hedge delay: how long to wait before sending a hedged request.
    pub after: Time,
    /// The hedge budget, as a percentage of the original requests sent in the last second. 100% or more means no limit.
    pub budget: Percent,
}

impl Policy for HedgeAfter {
    fn decide(&mut self, observation: &Observation) -> Action {
        if observation.waited < self.after {
            return Action::AskAgain(self.after - observation.waited);
        }
        let allowed = f64::from(observation.requests_last_second) * self.budget.fraction();
        if f64::from(observation.hedges_last_second) < allowed || self.budget.0 >= 100.0 {
            Action::Hedge
        } else {
            // The budget is used up for now, but hedging may still be worthwhile later.
            Action::AskAgain(sim::ms(20))
        }
    }
}

/// When to send a hedged request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Hedge {
    /// Never hedge.
    Never,
    /// Hedge after a delay, within a budget.
    After {
        /// The hedge delay: how long to wait before sending a hedged request.
        delay: Time,
        /// The hedge budget for any one second, as a percentage of original requests. 100% or more means no limit.
        budget: Percent,
    },
}

/// The settings for one service.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Settings {
    /// When to send a hedged request.
    pub hedge: Hedge,
    /// How long the root waits before it returns a partial response.
    pub deadline: Time,
}

impl Settings {
    /// Returns the policy that these settings describe.
    pub fn policy(&self) -> Box<dyn Policy> {
        match self.hedge {
            Hedge::Never => Box::new(NeverHedge),
            Hedge::After { delay, budget } => Box::new(HedgeAfter { after: delay, budget }),
        }
    }
}
