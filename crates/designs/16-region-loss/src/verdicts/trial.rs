//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{BuiltInPolicy, POLICY};
use crate::model::plane::Service;
use crate::model::policy::{Answer, Rule};
use crate::model::system::{END, Minute, System, SystemRun, Totals};
use crate::verdicts::orders::{self, Log, Recorder};
use crate::verdicts::probes::Probes;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::{fraction, percentage, percentage_near_limit};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::units::mins;
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::{Bound, Percent};
use sim::Time;
use std::rc::Rc;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The length of the window in which latency is judged. A mean over the whole run would hide a slow period.
pub(crate) const PEAK_MINUTES: usize = 15;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// The sum of each run's highest latency in the healthy regions, averaged over [`PEAK_MINUTES`].
    peak_latency: f64,
    /// The same for utilisation.
    peak_utilisation: f64,
    /// What stood out in the orders of the first run in which anything did.
    notable_orders: Vec<String>,
    pub(crate) probes: Probes,
}

impl Measured {
    /// The fraction of users that the first order moved.
    pub(crate) fn first_step(&self) -> f64 {
        self.totals.per_run(self.totals.first_step)
    }

    /// The most machines that were requested, as a fraction of the original fleet.
    pub(crate) fn machines_requested(&self) -> f64 {
        self.totals.per_run(self.totals.machines_requested)
    }
}

impl sim::parts::Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
        self.peak_latency += other.peak_latency;
        self.peak_utilisation += other.peak_utilisation;
        if self.notable_orders.is_empty() {
            self.notable_orders.clone_from(&other.notable_orders);
        }
    }
}

pub(crate) fn has_machines(e: &Evidence) -> bool {
    e.scenario.system.plane.recovers_at(Service::Launcher).is_some()
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 4;
    const MAX_RUNS: u64 = 32;

    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let log = Log::default();
        let policy = Box::new(Recorder(answer(), Rc::clone(&log)));
        let totals = SystemRun::new(system, policy, seed).finish().totals();
        let notable_orders = orders::describe(&log.borrow(), system.utilisation_spread > 0.0);
        let peak = |of: fn(&Minute) -> f64| {
            let windows = totals.minutes.windows(PEAK_MINUTES);
            windows.map(|window| totals.mean(window, of)).fold(0.0, f64::max)
        };
        let (peak_latency, peak_utilisation) = (peak(|m| m.local_latency), peak(|m| m.utilisation));
        Measured { totals, peak_latency, peak_utilisation, notable_orders, probes: Probes::default() }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn probe(&mut self, system: &System, answer: &dyn Fn() -> Answer) {
        self.probes = Probes::of(answer, Percent::of(system.utilisation));
    }

    /// Compares the answer with moving everyone at once.
    fn replay(scenario: &ScenarioSpec<Self::System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let system = &scenario.system;
        // It requests as many machines as the starter, so that the two don't differ in cost alone.
        let baseline = Rule::AtOnce(Percent(50.0));
        let sides: [(_, Answer); 2] = [
            ("your policy", answer()),
            (POLICY.option(BuiltInPolicy::AllAtOnce).label, Box::new(baseline)),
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

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if (*unmet == MINUTES_LOST || *unmet == USERS_RESTORED) && !has_machines(e) {
            "with no new machines coming, how much headroom was unused while users had no service?"
        } else {
            unmet.ask
        }
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        behaviour::describe(e, unmet)
    }

    fn run_details(run: &Evidence) -> Option<String> {
        (!run.notable_orders.is_empty()).then(|| run.notable_orders.join("; "))
    }

    fn summary(e: &Evidence) -> String {
        let machines = match e.machines_requested() {
            0.0 => "no new machines".into(),
            wanted => format!("up to {} more machines", fraction(wanted)),
        };
        let load = describe_overload(e).unwrap_or_else(|| {
            let utilisation = fraction(e.totals.per_run(e.peak_utilisation));
            format!("utilisation averaged {utilisation} in the busiest {PEAK_MINUTES} minutes")
        });
        format!(
            "on average, your policy moved {} of the lost region's users in its first step, had {} moved over the \
             last ten minutes, and requested {machines}\n{load}",
            fraction(e.first_step()),
            fraction(e.totals.recent_mean(|m| m.moved))
        )
    }

    fn series(e: &Evidence) -> Vec<Series> {
        let over_time = |signal: Signal, of: fn(&Minute) -> f64, scale: f64| {
            signal.over_time((Time::ZERO, END), mins(5), |from, to| {
                let [from, to] = [from, to].map(|time| (time.as_secs() / 60.0) as usize);
                scale * e.totals.mean(&e.totals.minutes[from..to], of)
            })
        };
        vec![
            over_time(LATENCY_SIGNAL, |m| m.local_latency, 1.0)
                .explaining(&["healthy_region_downtime", "healthy_region_latency"]),
            over_time(RESTORED_SIGNAL, |m| m.restored, 100.0).explaining(&["minutes_lost", "users_restored"]),
        ]
    }
}

const LATENCY_SIGNAL: Signal = Signal {
    name: "latency in the healthy regions",
    unit: "ms",
    decimals: 0,
    worse: Worse::HigherBy(400.0),
};
const RESTORED_SIGNAL: Signal = Signal {
    name: "the share of the lost region's users being served",
    unit: "%",
    decimals: 0,
    worse: Worse::LowerBy(10.0),
};

/// Says when and at what load the regions became overloaded, if they did.
pub(crate) fn describe_overload(e: &Evidence) -> Option<String> {
    let overload = e.totals.mean_overload()?;
    let how_often = if overload.runs < e.totals.runs {
        format!("in {} of {} runs, ", overload.runs, e.totals.runs)
    } else {
        String::new()
    };
    Some(format!(
        "{how_often}responses began to time out about {:.0} minutes after the loss, with {} of the lost region's users \
         moved and the load at {} of capacity",
        overload.minute,
        fraction(overload.moved),
        fraction(overload.load)
    ))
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
    measure: |e| e.totals.healthy_region_downtime(),
    to_number: |value| value,
    unit: "min",
    format: |value, _| format_minutes(value),
    phrase: "of downtime for users in the healthy regions",
};

pub(crate) static HEALTHY_REGION_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "healthy_region_latency",
        axis: Axis::Performance,
        name: "peak latency in the healthy regions",
        success_share: false,
        ask: "what happens to latency as utilisation approaches 100%, and whose requests wait in that queue?",
    },
    measure: |e| Time::from_ms_f64(e.totals.per_run(e.peak_latency)),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| figures::number(value.as_ms(), 0, "ms"),
    phrase: "mean latency in the healthy regions' slowest 15 minutes",
};

pub(crate) static USERS_RESTORED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "users_restored",
        axis: Axis::Failure,
        name: "lost region's users served at the end",
        success_share: true,
        ask: "what stops your policy from moving the last users, and how many machines would it take to fit them?",
    },
    // Rounding hides floating-point error, which would make one 100% look better than another.
    measure: |e| Percent(libm::round(1e8 * e.totals.recent_mean(|m| m.restored)) / 1e6),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of the lost region's users were served in the last ten minutes",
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
        ask: "how many new machines does it take to serve every user, starting from this utilisation?",
    },
    measure: |e| e.totals.paid_machines(),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "more machines on average",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// Minutes of downtime for users in the healthy regions.
    fn healthy_region_downtime(Bound<f64>) = HEALTHY_REGION_DOWNTIME;

    /// Mean latency for users in the healthy regions, in the slowest 15 minutes of a run.
    fn healthy_region_latency(Bound<Time>) = HEALTHY_REGION_LATENCY;

    /// The percentage of the lost region's users who are served in the last ten minutes of a run.
    fn users_restored(Bound<Percent>) = USERS_RESTORED;

    /// Service-minutes lost. Three minutes of downtime for a third of the users is one service-minute.
    fn minutes_lost(Bound<f64>) = MINUTES_LOST;

    /// New machines paid for, averaged over the two hours, as a percentage of the surviving regions' original fleet.
    fn new_machines(Bound<Percent>) = NEW_MACHINES;
}
