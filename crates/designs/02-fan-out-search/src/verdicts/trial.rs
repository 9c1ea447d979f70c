//! Runs and measures a learner's answer, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;
mod feedback;

use crate::FOLDER;
use crate::lab::comparison::{NO_HEDGING, Names, Pair, Reported};
use crate::lab::knobs::{self, KNOBS};
use crate::model::policy::Policy;
use crate::model::rules::{Hedge, NeverHedge, Settings};
use crate::model::system::{Cell, CellRun, Totals};
use crate::verdicts::probes::Probes;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Chosen, Experiment, ScenarioSpec, pool_runs};
use design_kit::format::percentage_near_limit;
use design_kit::lab::LabSettings;
use design_kit::replay::{Replay, sentence};
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::{Stream, Time, ms};

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The system under test. Only the queries in its last phase are measured, or those in the worst step of its ramp.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The cell and its faults.
    pub cell: Cell,
    /// The learner's settings, in step `choose`.
    pub chosen: Option<Chosen<Settings>>,
}

/// The ID of the random stream that varies the faults, which no node uses.
const FAULT_STREAM: u64 = u64::MAX - 7;
/// A storm is postponed by a multiple of this, which is the bucket size of the root's one-second counters. Starting in
/// the middle of a bucket would let a correct budget spend more than its share in the measured period.
const STORM_DELAY_STEP: Time = ms(100);

impl Setup {
    /// The cell for one run. The seed decides which machine is faulty and when a storm starts, because a policy could
    /// otherwise recognise either by counting its calls. Settings can't, so they get the cell as it is.
    pub fn cell_for(&self, seed: u64) -> Cell {
        let mut cell = self.cell.clone();
        if self.chosen.is_some() {
            return cell;
        }
        let mut random = Stream::new(seed, FAULT_STREAM);
        cell.faulty_machine = random.below(0, 2 * u64::from(cell.leaves)) as u32;
        if let Some(storm) = &mut cell.storm {
            let delay = STORM_DELAY_STEP * random.below(0, 11);
            storm.from += delay;
            cell.phases.iter_mut().skip(1).for_each(|end| *end += delay);
        }
        cell
    }
}

/// The index of the phase that objectives are checked on: the step of the ramp with the most extra requests, or
/// otherwise the last phase.
pub(crate) fn measured_phase(cell: &Cell, phases: &[Totals]) -> usize {
    let last = phases.len() - 1;
    (phases.len() - cell.ramp.len()..phases.len())
        .max_by(|&a, &b| phases[a].extra().total_cmp(&phases[b].extra()))
        .unwrap_or(last)
}

/// The results that objectives are checked on.
pub(crate) fn measured(e: &Evidence) -> &Totals {
    &e.phases[measured_phase(cell(e), &e.phases)]
}

/// How long a page waits for suggestions. It ignores later responses.
pub(crate) const PAGE_TIMEOUT: Time = ms(26);

/// A hedge delay below this is clearly short of a leaf's p95, which is 18 ms.
pub(crate) const EARLY_HEDGE: Time = ms(16);

/// A policy and, in step `choose`, the settings that it was built from.
pub type Candidate = (Box<dyn Policy>, Option<Chosen<Settings>>);

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of each phase.
    pub phases: Vec<Totals>,
    /// The policy's responses to made-up inputs.
    pub probes: Probes,
}

impl Measured {
    /// The results of the last phase.
    pub fn last_phase(&self) -> &Totals {
        &self.phases[self.phases.len() - 1]
    }

    /// The results before the last phase, excluding the 500 ms warm-up.
    pub fn before(&self) -> Totals {
        let mut sum = Totals::default();
        self.phases[1..self.phases.len() - 1]
            .iter()
            .for_each(|phase| sum.merge(phase));
        sum
    }

    /// Formats a quantile of query latency.
    pub fn format_latency(&self, quantile: f64) -> String {
        format_time(self.last_phase().latencies.quantile(quantile))
    }
}

/// The scenario's cell.
pub(crate) fn cell(e: &Evidence) -> &Cell {
    &e.scenario.system.cell
}

/// The answer's hedge budget as a percentage of original requests, if it has one.
pub(crate) fn hedge_budget(e: &Evidence) -> Option<f64> {
    let limit = match &e.scenario.system.chosen {
        // Trust the probed budget only if the runs stayed within it.
        None => e
            .probes
            .budget_percent
            .filter(|limit| 100.0 * measured(e).extra() <= 1.1 * limit + 0.1),
        Some(Chosen { settings: Settings { hedge: Hedge::After { budget, .. }, .. }, .. }) => Some(budget.0),
        Some(_) => None,
    };
    limit.filter(|limit| *limit > 0.0 && (*limit < 100.0 || e.scenario.system.chosen.is_none()))
}

/// Whether that budget was used up, or nearly.
pub(crate) fn budget_used_up(e: &Evidence) -> bool {
    hedge_budget(e).is_some_and(|limit| 100.0 * measured(e).extra() >= 0.85 * limit)
}

/// Runs a cell with each of `runs` seeds and pools the results of each phase.
pub fn pooled(runs: u64, cell: &Cell, mut policy: impl FnMut() -> Box<dyn Policy>) -> Vec<Totals> {
    let run = |seed| CellRun::new(cell, policy(), seed).finish().totals();
    pool_runs(runs, run)
}

impl sim::parts::Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.phases.merge(&other.phases);
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 5;
    const MAX_RUNS: u64 = 20;

    type System = Setup;
    type Answer = Candidate;
    type Trial = Trial;

    /// Applies the chosen deadline, capped at the scenario's own.
    fn configure(mut setup: Setup, answer: &dyn Fn() -> Candidate) -> Setup {
        setup.chosen = answer().1;
        if let Some(chosen) = &setup.chosen {
            setup.cell.deadline = chosen.settings.deadline.clamp(ms(1), setup.cell.deadline);
        }
        setup
    }

    fn run(setup: &Setup, answer: &dyn Fn() -> Candidate, seed: u64) -> Measured {
        let phases = CellRun::new(&setup.cell_for(seed), answer().0, seed).finish().totals();
        Measured { phases, ..Measured::default() }
    }

    fn probe(&mut self, setup: &Setup, answer: &dyn Fn() -> Candidate) {
        self.probes = Probes::of(&setup.cell, &|| answer().0);
    }

    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        let Hedge::After { budget, .. } = e.scenario.system.chosen?.settings.hedge else {
            return None;
        };
        let observed = format!("a hedge budget of {}%", budget.0);
        let wanted = "the budget must be at least 0%";
        (budget.0 < 0.0 || budget.0.is_nan()).then_some(Unfit {
            observed,
            wanted,
            ask: "what percentage of the original requests may be hedged?",
        })
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        feedback::question(e, unmet)
    }

    /// Compares the answer with a policy that never hedges.
    fn replay(scenario: &ScenarioSpec<Self::System>, answer: &dyn Fn() -> Candidate, seed: u64) -> Replay {
        let cell = scenario.system.cell_for(seed);
        let phase = if cell.ramp.is_empty() {
            cell.phases.len() - 1
        } else {
            measured_phase(&cell, &Self::run(&scenario.system, answer, seed).phases)
        };
        let reported = Reported {
            phase,
            when: sentence(scenario.description),
            caption: format!(
                "Queries that arrived during the measured period, {}",
                scenario.description
            ),
        };
        let (policy, chosen) = answer();
        let (label, subject) = match chosen {
            Some(_) => ("your settings", "Your settings"),
            None => ("your policy", "Your policy"),
        };
        let yours = Names { key: "yours", legend: "yours", column: label, label, subject };
        let sides: [(Names, Box<dyn Policy>); 2] = [(NO_HEDGING, Box::new(NeverHedge)), (yours, policy)];
        Pair::new(sides, cell, reported, seed).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let knobs = e.scenario.knobs;
        let Some(Chosen { settings, .. }) = &e.scenario.system.chosen else {
            let otherwise = match e.scenario.key {
                "after" => {
                    "The lab runs a built-in policy instead of yours: hedging after 18 ms, with no limit. It also \
                     reports on the storm itself, not on the period after it."
                }
                "ramp" => {
                    "The lab runs a built-in policy instead of yours: hedging after 18 ms, with no limit. It also \
                     shows only one severity at a time, which you can change with storm_factor."
                }
                _ => "The lab runs a built-in policy instead of yours: hedging after 18 ms, with no limit.",
            };
            return Lab { knobs: Some(knobs.into()), otherwise: otherwise.into() };
        };
        let lab = knobs_for(&Settings { deadline: cell(e).deadline, ..*settings }).into_replay_lab("");
        let knobs = lab
            .knobs
            .map(|chosen| format!("{chosen} {knobs}").trim_end().to_owned());
        Lab { knobs, otherwise: lab.otherwise.trim_start().into() }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        behaviour::describe(e, unmet)
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
        behaviour::fails_without_fault(e, unmet, limit)
    }

    fn summary(e: &Evidence) -> String {
        feedback::summary(e)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        feedback::series(e)
    }
}

/// The lab settings that correspond to a service's settings.
pub(crate) fn knobs_for(settings: &Settings) -> LabSettings {
    let lab = LabSettings::new(&KNOBS).set(&knobs::DEADLINE, settings.deadline.as_ms());
    match settings.hedge {
        Hedge::Never => lab,
        Hedge::After { delay, budget } => lab
            .set(&knobs::HEDGE_DELAY, delay.as_ms())
            .set(&knobs::HEDGE_BUDGET, budget.0.clamp(0.0, 100.0)),
    }
}

/// Formats a hedge budget without trailing zeros.
pub fn format_budget(limit: f64) -> String {
    let text = format!("{limit:.2}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a time in milliseconds.
pub fn format_time(t: Time) -> String {
    let digits = usize::from(t < ms(100));
    format!("{:.digits$} ms", t.as_ms())
}

pub(crate) static EXTRA_REQUESTS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "extra_requests",
        axis: Axis::Cost,
        name: "extra requests",
        success_share: false,
        ask: "which of the hedged requests made a query faster, and which were wasted?",
    },
    measure: |e| Percent::of(measured(e).extra()),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "extra requests",
};

pub(crate) static P99_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "p99_latency",
        axis: Axis::Performance,
        name: "p99 latency",
        success_share: false,
        ask: "what are the slowest 1% of queries waiting for, and what could shorten that wait?",
    },
    measure: |e| measured(e).latencies.quantile(0.99),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| format_time(value),
    phrase: "p99 latency",
};

pub(crate) static MEDIAN_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "median_latency",
        name: "median latency",
        ask: "what is a typical query waiting for, and what could shorten that wait?",
        ..P99_LATENCY.objective
    },
    measure: |e| measured(e).latencies.quantile(0.5),
    phrase: "median latency",
    ..P99_LATENCY
};

pub(crate) static COMPLETE_RESPONSES: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "complete_responses",
        axis: Axis::Failure,
        name: "complete responses",
        success_share: true,
        ask: "which results were still missing when the root had to respond, and how could they have arrived in time?",
    },
    measure: |e| Percent::of(measured(e).complete_share()),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of responses were complete",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// Hedged requests, as a percentage of original requests.
    fn extra_requests(Bound<Percent>) = EXTRA_REQUESTS;

    /// The time within which 99% of queries get a response, whether complete or partial.
    fn p99_latency(Bound<Time>) = P99_LATENCY;

    /// The percentage of responses that include results from every shard.
    fn complete_responses(Bound<Percent>) = COMPLETE_RESPONSES;
}
