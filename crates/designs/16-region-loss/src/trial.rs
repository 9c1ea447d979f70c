//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

use crate::comparison::Pair;
use crate::knobs::{BuiltInPolicy, POLICY};
use crate::policy::{Answer, Observation};
use crate::system::{System, SystemRun, Totals};
use crate::{FOLDER, mins};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::{fraction, percentage};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::{Bound, Percent, percent};
use std::ops::Deref;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// A probe: the smallest and largest change in moved users that the policy orders while utilisation stays at 110%.
    pub steps_when_overloaded: [f64; 2],
}

impl Measured {
    /// The fraction of users that the first order moved.
    pub(crate) fn first_step(&self) -> f64 {
        self.totals.each(self.totals.first)
    }

    /// The most machines that were requested, as a fraction of the original fleet.
    pub(crate) fn machines_requested(&self) -> f64 {
        self.totals.each(self.totals.wanted)
    }
}

impl sim::parts::Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
    }
}

/// Runs a system with each of `runs` seeds and pools the results.
pub fn pooled(system: &System, runs: u64, policy: &dyn Fn() -> Answer) -> Totals {
    pool_runs(runs, |seed| SystemRun::new(system, policy(), seed).finish().totals())
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../reached.toml");
    const INITIAL_RUNS: u64 = 4;
    const MAX_RUNS: u64 = 32;

    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        Measured { totals: SystemRun::new(system, answer(), seed).finish().totals(), ..Measured::default() }
    }

    fn probe(&mut self, system: &System, answer: &dyn Fn() -> Answer) {
        let (mut policy, usual) = (answer(), Percent::of(system.usual));
        let overloaded = |minute| Observation {
            since: mins(minute),
            moved: percent(50),
            busy: percent(110),
            usual,
            machines: percent(0),
        };
        let steps = (5..120).map(|minute| policy.evacuate(&overloaded(minute)).moved.0 - 50.0);
        self.steps_when_overloaded =
            steps.fold([f64::MAX, f64::MIN], |[min, max], step| [min.min(step), max.max(step)]);
    }

    /// Compares the answer with moving everyone at once.
    fn replay(scenario: &ScenarioSpec<Self::System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let system = &scenario.system;
        let baseline = BuiltInPolicy::AllAtOnce;
        let sides: [(_, Answer); 2] = [
            ("your policy", answer()),
            (POLICY.option(baseline).label, Box::new(baseline.build(system, 1.0))),
        ];
        Pair::new(sides.map(|(name, policy)| (name, SystemRun::new(system, policy, seed)))).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let closest = match e.first_step() {
            0.9.. => BuiltInPolicy::AllAtOnce,
            0.0 => BuiltInPolicy::MachinesFirst,
            _ => BuiltInPolicy::ByHeadroom,
        };
        let rule = POLICY.option(closest).word;
        let otherwise = "The lab runs the closest built-in policy instead of yours, so the result may differ.";
        Lab { knobs: Some(format!("{} rule={rule}", e.scenario.knobs)), otherwise: otherwise.into() }
    }

    fn summary(e: &Evidence) -> String {
        let machines = match e.machines_requested() {
            0.0 => "no new machines".into(),
            wanted => format!("up to {} more machines", fraction(wanted)),
        };
        format!(
            "your policy moved {} of the lost region's users in its first step, ended the run with {} moved, and \
             requested {machines}",
            fraction(e.first_step()),
            fraction(e.totals.lately(|m| m.moved))
        )
    }
}

fn format_minutes(minutes: f64) -> String {
    format!("{minutes:.1} minutes")
}

pub(crate) static HEALTHY_REGION_DOWNTIME: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "healthy_region_downtime",
        axis: Axis::Failure,
        name: "downtime in the healthy regions",
        success_share: false,
        ask: "how high did utilisation get after your policy moved users, and what do users do when responses are \
              late?",
    },
    measure: |e| e.totals.harmed(),
    to_number: |value| value,
    unit: "min",
    format: |value, _| format_minutes(value),
    phrase: "of downtime for users in the healthy regions",
};

pub(crate) static MINUTES_LOST: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "minutes_lost",
        axis: Axis::Failure,
        name: "service-minutes lost",
        success_share: false,
        ask: "how much headroom was unused while users had no service, and how could you have added more?",
    },
    measure: |e| e.totals.lost(),
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.1}"),
    phrase: "service-minutes lost",
};

pub(crate) static NEW_MACHINES: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "new_machines",
        axis: Axis::Cost,
        name: "new machines",
        success_share: false,
        ask: "what would utilisation be with every user moved and no new machines?",
    },
    measure: |e| e.totals.paid(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "more machines on average",
};

/// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
#[must_use = "call `assert_passes`, or the test checks nothing"]
pub struct Trial(design_kit::trial::Trial<Measured>);

impl Trial {
    /// Minutes of downtime for users in the healthy regions.
    pub fn healthy_region_downtime(self, bound: Bound<f64>) -> Self {
        Self(self.0.require(&HEALTHY_REGION_DOWNTIME, bound))
    }

    /// Service-minutes lost. Three minutes of downtime for a third of the users is one service-minute.
    pub fn minutes_lost(self, bound: Bound<f64>) -> Self {
        Self(self.0.require(&MINUTES_LOST, bound))
    }

    /// New machines paid for, averaged over the two hours, as a percentage of the surviving regions' original fleet.
    pub fn new_machines(self, bound: Bound<Percent>) -> Self {
        Self(self.0.require(&NEW_MACHINES, bound))
    }
}

impl From<design_kit::trial::Trial<Measured>> for Trial {
    fn from(trial: design_kit::trial::Trial<Measured>) -> Self {
        Self(trial)
    }
}

impl Deref for Trial {
    type Target = design_kit::trial::Trial<Measured>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use crate::DESIGN;
    use crate::policy::Rule;
    use design_kit::testing::assert_scenarios_replay;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        for (_, replay) in
            assert_scenarios_replay(crate::scenarios::all_scenarios(), DESIGN.lab, &|| Box::new(Rule::Wait))
        {
            assert!(
                replay
                    .table
                    .rows
                    .iter()
                    .all(|row| row[1] == figures::number(67.0, 0, "%"))
            );
        }
    }
}
