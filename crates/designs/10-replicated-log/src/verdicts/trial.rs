//! Runs and measures a learner's answer, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;
pub(crate) mod feedback;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::{lab_arguments, system_with};
use crate::model::policy::{Answer, Elect, Election, Replica, Settings};
use crate::model::system::journal::Entry;
use crate::model::system::schedules::ScheduledFault;
use crate::model::system::{Fate, System, SystemRun, Totals};
use crate::verdicts::decisions::{self, Decisions};
use crate::verdicts::variation;
use design_kit::comparison::Side;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison, journal};
use figures::number;
use judge::Bound;
use judge::replay::Lab;
use judge::trial::Unfit;
use sim::Time;
use sim::parts::Merge;
use std::cell::RefCell;
use std::rc::Rc;

/// The answer under test: settings, and optionally a policy that overrides how writes are accepted and leaders elected.
pub struct Log {
    /// The settings.
    pub settings: Settings,
    /// The policy.
    pub policy: Option<Answer>,
    /// Whether these are the audit log's settings, reused for another log.
    pub(crate) reused: bool,
}

impl Log {
    /// A log that follows its settings.
    pub fn with_settings(settings: Settings) -> Log {
        Log { settings, policy: None, reused: false }
    }

    /// A log that follows a policy, with three replicas, `acks=all` and background flushing.
    pub fn with_policy(policy: Answer) -> Log {
        Log { settings: Settings::RECOMMENDED, policy: Some(policy), reused: false }
    }

    /// The log and the system for one run of a test. Settings can't adapt to a schedule, so only a policy's runs vary.
    fn varied(self, system: &System, seed: u64) -> (Log, System) {
        let Some(policy) = self.policy else {
            return (self, system.clone());
        };
        let log = Log { policy: Some(variation::renumber(policy, seed)), ..self };
        (log, variation::reorder_returns(system, seed))
    }

    fn start(self, system: &System, seed: u64) -> SystemRun {
        SystemRun::new(&System { settings: self.settings, ..system.clone() }, self.policy, seed)
    }
}

/// How a policy responds to made-up inputs. Misconceptions use this to tell similar failures apart.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// Whether it accepts writes with one, two and three replicas in the ISR.
    pub accepts: [bool; 3],
    /// Whether it elects an ISR member while another broker is down.
    pub elects_in_isr: bool,
    /// Whether it elects a replica that is missing acknowledged records, while the others are down.
    pub elects_ineligible: bool,
    /// Whether it elects a replica that has every acknowledged record but has left the ISR.
    pub elects_outside_isr: bool,
    /// Whether it elects the last ISR member after a power cut, while the other eligible replicas are down.
    pub elects_damaged: bool,
    /// Whether it elects any replica once all three are back from a power cut.
    pub elects_after_power_cut: bool,
}

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// The policy's responses to made-up inputs, or `None` if the answer has only settings.
    pub probes: Option<Probes>,
    /// Whether these are the audit log's settings, reused for another log.
    pub(crate) reused: bool,
    /// What the policy decided during the runs.
    pub(crate) decisions: Decisions,
    /// Records by the window in which they were written, and by [`Fate`].
    pub(crate) timeline: Vec<[u64; 4]>,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
        self.decisions.merge(&other.decisions);
        self.timeline.merge(&other.timeline);
    }
}

/// Runs a system with each of `runs` seeds and pools the results.
pub fn pooled(system: &System, runs: u64, log: &dyn Fn() -> Log) -> Totals {
    pool_runs(runs, |seed| log().start(system, seed).finish().totals())
}

fn probes(policy: &dyn Fn() -> Option<Answer>) -> Option<Probes> {
    // Each replica's flags are: up, in sync, eligible, lost power.
    let elects = |replicas: [[u8; 4]; 3]| {
        let replicas = [0, 1, 2].map(|number| {
            let [up, in_sync, eligible, lost_power] = replicas[number].map(|is| is == 1);
            let records = u64::from(up) * (1_000 + 1_000 * number as u64);
            Replica { number, up, in_sync, eligible, lost_power, records }
        });
        Some(matches!(policy()?.elect(&replicas), Elect::Broker(i) if replicas.get(i).is_some_and(|r| r.up)))
    };
    let accepts = |in_sync| Some(policy()?.accepts(in_sync));
    Some(Probes {
        accepts: [accepts(1)?, accepts(2)?, accepts(3)?],
        elects_in_isr: elects([[0, 0, 1, 0], [1, 1, 1, 0], [1, 1, 1, 0]])?,
        elects_ineligible: elects([[0, 1, 1, 0], [1, 0, 0, 0], [0, 0, 1, 0]])?,
        elects_outside_isr: elects([[0, 1, 1, 0], [1, 0, 0, 0], [1, 0, 1, 0]])?,
        elects_damaged: elects([[1, 1, 1, 1], [0, 0, 1, 0], [0, 0, 1, 0]])?,
        elects_after_power_cut: elects([[1, 1, 1, 1], [1, 0, 1, 1], [1, 0, 1, 1]])?,
    })
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 2;
    const MAX_RUNS: u64 = 16;
    type System = System;
    type Answer = Log;
    type Trial = Trial;

    fn configure(system: System, log: &dyn Fn() -> Log) -> System {
        System { settings: log().settings, ..system }
    }

    fn run(system: &System, log: &dyn Fn() -> Log, seed: u64) -> Measured {
        let (mut log, system) = log().varied(system, seed);
        let decisions = Rc::new(RefCell::default());
        log.policy = log.policy.map(|policy| decisions::record(policy, &decisions));
        let run = log.start(&system, seed).finish();
        journal::record(run.now(), || Entry::Ended(run.records()));
        Measured {
            totals: run.totals(),
            decisions: decisions.take(),
            timeline: feedback::timeline(&run),
            ..Measured::default()
        }
    }

    fn probe(&mut self, _: &System, log: &dyn Fn() -> Log) {
        self.probes = probes(&|| log().policy);
        self.reused = log().reused;
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    /// Compares the answer with the recommended configuration.
    fn replay(scenario: &ScenarioSpec<System>, log: &dyn Fn() -> Log, seed: u64) -> Replay {
        let (log, system) = log().varied(&scenario.system, seed);
        let sides = [
            ("your answer", log),
            ("recommended configuration", Log::with_settings(Settings::RECOMMENDED)),
        ];
        Pair::new(sides.map(|(name, log)| Side { name, run: log.start(&system, seed) })).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        if e.scenario.knobs.is_empty() {
            return Lab { knobs: None, otherwise: "The lab does not have this fault schedule.".into() };
        }
        let lab = |settings, otherwise: &str| Lab {
            knobs: Some(format!("{} {}", e.scenario.knobs, lab_arguments(settings))),
            otherwise: otherwise.into(),
        };
        let Some(probes) = e.probes else {
            return lab(settings(e), "");
        };
        let closest = Settings {
            min_in_sync: 1 + probes.accepts.iter().take_while(|accepts| !**accepts).count() as u32,
            election: match probes {
                Probes { elects_ineligible: true, .. } => Election::Unclean,
                Probes { elects_damaged: true, .. } | Probes { elects_outside_isr: false, .. } => Election::InSync,
                _ => Election::Eligible,
            },
            ..Settings::RECOMMENDED
        };
        let otherwise = "The lab runs the closest built-in settings instead of your policy, so the result may differ.";
        lab(closest, otherwise)
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        behaviour::describe(e, unmet)
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, _: f64) -> bool {
        behaviour::fails_without_fault(e, unmet)
    }

    fn summary(e: &Evidence) -> String {
        feedback::summary(e)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        feedback::series(e)
    }

    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        let Settings { replicas, min_in_sync, .. } = settings(e);
        let is_valid = (1..=3).contains(&replicas) && (1..=3).contains(&min_in_sync);
        (!is_valid).then(|| Unfit {
            observed: format!("replicas is {replicas} and min_in_sync is {min_in_sync}"),
            wanted: "both settings must be 1, 2 or 3",
            ask: "how many brokers are there?",
        })
    }
}

/// The settings under test.
pub(crate) fn settings(e: &Evidence) -> Settings {
    e.scenario.system.settings
}

/// Builds a scenario from lab settings of the form `schedule=KEY`.
pub(crate) fn scenario_spec(knobs: &'static str, description: &'static str) -> ScenarioSpec<System> {
    let key = knobs.trim_start_matches("schedule=");
    ScenarioSpec { key, description, knobs, system: system_with(knobs) }
}

/// Builds a scenario from faults that the lab does not offer.
pub(crate) fn custom_spec(
    key: &'static str,
    faults: &[ScheduledFault],
    description: &'static str,
) -> ScenarioSpec<System> {
    ScenarioSpec { key, description, knobs: "", system: System { faults: faults.into(), ..System::default() } }
}

/// Formats a mean count, with one decimal place if it is small and fractional.
pub(crate) fn format_count(count: f64) -> String {
    number(count, usize::from(count < 10.0 && count.fract() != 0.0), "")
}

pub(crate) static LOST: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "lost",
        axis: Axis::Failure,
        name: "lost records",
        success_share: false,
        ask: "which brokers had those records when they were acknowledged, and which broker became leader afterwards?",
    },
    measure: |e| e.totals.per_run(Fate::Lost),
    to_number: |x| x,
    unit: "",
    // A mean of exactly 1 keeps its decimal, so that it agrees with the plural.
    format: |value, _| {
        if value == 1.0 {
            "1.0".into()
        } else {
            format_count(value)
        }
    },
    phrase: "acknowledged records lost",
};

pub(crate) static TIMED_OUT: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "timed_out",
        axis: Axis::Failure,
        name: "timeouts",
        success_share: false,
        ask: "what was the log waiting for, and how does that wait compare with the producer's timeout?",
    },
    measure: |e| e.totals.per_run(Fate::TimedOut),
    to_number: |x| x,
    unit: "",
    format: |value, _| format_count(value),
    phrase: "records timed out",
};

pub(crate) static DUPLICATED: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "duplicated",
        axis: Axis::Cost,
        name: "duplicates",
        success_share: false,
        ask: "how does the leader tell a retry from a new record?",
    },
    measure: |e| e.totals.per_run(Fate::Duplicated),
    to_number: |x| x,
    unit: "",
    format: |value, _| format_count(value),
    phrase: "records duplicated",
};

pub(crate) static REPLICAS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "replicas",
        axis: Axis::Cost,
        name: "replicas",
        success_share: false,
        ask: "which faults must this log survive, and how many replicas does that take?",
    },
    measure: |e| f64::from(settings(e).replicas),
    to_number: |x| x,
    unit: "",
    // A limit of 2.5 allows two replicas.
    format: |value, _| format_count(value.floor()),
    phrase: "replicas",
};

pub(crate) static MEDIAN: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "median",
        axis: Axis::Performance,
        name: "median ack latency",
        success_share: false,
        ask: "what does the leader wait for before it acknowledges a record?",
    },
    measure: |e| e.totals.ack_latencies.quantile(0.5),
    to_number: Time::as_ms,
    unit: "ms",
    format: |t, _| format!("{:.0} ms", t.as_ms()),
    phrase: "median ack latency",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// Records per run that were acknowledged but are not in the log at the end.
    fn lost(Bound<f64>) = LOST;

    /// Records per run that the producer gave up on. They may or may not be in the log.
    fn timed_out(Bound<f64>) = TIMED_OUT;

    /// Records per run that appear in the log more than once.
    fn duplicated(Bound<f64>) = DUPLICATED;

    /// The number of replicas that you pay for.
    fn replicas(Bound<f64>) = REPLICAS;

    /// Median acknowledgement latency.
    fn median(Bound<Time>) = MEDIAN;
}

impl Trial {
    /// Adds the lost records to the scorecard, with no limit, for a log that is allowed to lose them.
    pub fn measure_losses(self) -> Self {
        Self(self.0.record_cost(&LOST))
    }
}
