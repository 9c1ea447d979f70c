//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{BuiltInPolicy, POLICY};
use crate::model::policy::Answer;
use crate::model::rules::InOrder;
use crate::model::system::{Slice, System, SystemRun, Totals, ratio};
use crate::verdicts::diagnosis::{self, format_time};
use crate::verdicts::probes::Probes;
use design_kit::comparison::Side;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::{mean_count, percentage_near_limit};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::{Bound, Percent};
use sim::parts::Merge;
use sim::{Time, secs};

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// The policy's responses to made-up inputs.
    pub probes: Probes,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
    }
}

/// The counters for the measurement period.
pub(crate) fn counts(e: &Evidence) -> Slice {
    let (from, to) = e.scenario.system.measured_period;
    e.totals.span(from, to)
}

/// The percentage of notifications sent before they expired.
pub(crate) fn notifications_on_time(e: &Evidence) -> Percent {
    Percent::of(ratio(counts(e).on_time, counts(e).notifications))
}

/// The percentage of all notifications that weren't sent within 5 s. A median would miss both the discarded ones and a
/// slow minority, so a policy could win it by making almost half of its customers wait.
fn slow_notifications(e: &Evidence) -> f64 {
    // The latencies include notifications that were sent late, which the on-time percentage doesn't.
    let sent_on_time = share_sent_within(&e.totals, e.scenario.system.ttl);
    if sent_on_time == 0.0 {
        return 100.0;
    }
    100.0 - notifications_on_time(e).0 * share_sent_within(&e.totals, secs(5)) / sent_on_time
}

/// Of the notifications that were sent, the fraction that took at most `limit`. It bisects the latency quantiles.
fn share_sent_within(totals: &Totals, limit: Time) -> f64 {
    let (mut within, mut beyond) = (0.0, 1.0);
    for _ in 0..20 {
        let middle = f64::midpoint(within, beyond);
        if totals.latency(middle) <= limit {
            within = middle;
        } else {
            beyond = middle;
        }
    }
    within
}

/// The percentage of invoices sent within 2 hours.
pub(crate) fn invoices_within_slo(e: &Evidence) -> Percent {
    Percent::of(ratio(counts(e).invoices_within_slo, counts(e).invoices))
}

/// The percentage of notifications discarded at least 5 minutes before they would have expired.
pub(crate) fn discarded_early(e: &Evidence) -> Percent {
    Percent::of(ratio(counts(e).discarded_early, counts(e).notifications))
}

/// The percentage of work spent on expired messages, from the start of the fault to the end of the run.
pub(crate) fn wasted_work(e: &Evidence) -> Percent {
    let System { fault_start, end, .. } = e.scenario.system;
    let all = e.totals.span(fault_start, end);
    Percent::of(ratio(all.wasted, all.sent))
}

/// The mean number of invoices per run that were discarded, at any time in the run.
pub(crate) fn invoices_lost(e: &Evidence) -> f64 {
    ratio(
        e.totals.span(Time::ZERO, e.scenario.system.end).lost_invoices,
        e.totals.runs,
    )
}

/// The on-time percentage after the measurement period, for the notifications that were due before the run ended.
fn on_time_afterwards(e: &Evidence) -> Percent {
    let System { measured_period, end, ttl, .. } = e.scenario.system;
    let later = e.totals.span(measured_period.1, end - ttl);
    Percent::of(ratio(later.on_time, later.notifications))
}

/// Runs a system with each of `runs` seeds and pools the results.
pub fn pooled(system: &System, runs: u64, policy: &dyn Fn() -> Answer) -> Totals {
    pool_runs(runs, |seed| SystemRun::new(system, policy(), seed).finish().totals())
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 2;
    const MAX_RUNS: u64 = 8;

    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        Measured { totals: SystemRun::new(system, answer(), seed).finish().totals(), ..Measured::default() }
    }

    fn probe(&mut self, _: &System, answer: &dyn Fn() -> Answer) {
        self.probes = Probes::of(answer);
    }

    /// The answer is compared with plain FIFO.
    fn replay(scenario: &ScenarioSpec<System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let system = &scenario.system;
        let side = |name, policy| Side { name, run: SystemRun::new(system, policy, seed) };
        let sides = [side("your policy", answer()), side("FIFO", Box::new(InOrder::FIFO))];
        Pair::new(sides, system.clone()).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let policy = POLICY
            .option(match e.probes {
                Probes { is_fifo: true, .. } => BuiltInPolicy::Fifo,
                Probes { sends_expired: true, .. } | Probes { checks_only_oldest: true, .. } => BuiltInPolicy::Lifo,
                _ => BuiltInPolicy::LifoDiscardExpired,
            })
            .word;
        let otherwise = "The lab runs the closest built-in policy instead of yours, so the result may differ.";
        Lab { knobs: Some(format!("{} rule={policy}", e.scenario.knobs)), otherwise: otherwise.into() }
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
        diagnosis::summary(&e.scenario.system, &e.totals, &e.probes)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        diagnosis::series(&e.scenario.system, &e.totals)
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        let specific = if *unmet == INVOICES_LOST {
            let question = "which message does your policy check, and which one does it discard?";
            e.probes.discards_wrong_end.then_some(question)
        } else if *unmet == DISCARDED_EARLY {
            None
        } else {
            diagnosis::waste_question(&e.scenario.system, &e.totals)
        };
        specific.unwrap_or(unmet.ask)
    }
}

pub(crate) static NOTIFICATIONS_ON_TIME: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "notifications_on_time",
        axis: Axis::Failure,
        name: "notifications on time",
        success_share: true,
        ask: "what did your policy do with the notifications that customers were still waiting for?",
    },
    measure: notifications_on_time,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of notifications were on time",
};

static SLOW_NOTIFICATIONS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "slow_notifications",
        axis: Axis::Performance,
        name: "slow notifications (over 5 s, or lost)",
        success_share: false,
        ask: "when a new notification joins a long queue, how many messages does your policy send before it?",
    },
    measure: slow_notifications,
    to_number: |value| value,
    unit: "%",
    format: |value, limit| percentage_near_limit(Percent(value), Percent(limit)),
    phrase: "of notifications weren't sent within 5 s",
};

pub(crate) static INVOICES_WITHIN_SLO: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "invoices_within_slo",
        axis: Axis::Performance,
        name: "invoices sent within 2 hours",
        success_share: true,
        ask: "what does your policy do with an invoice that has been waiting for a while?",
    },
    measure: invoices_within_slo,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of invoices were sent within 2 hours",
};

pub(crate) static DISCARDED_EARLY: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "discarded_early",
        axis: Axis::Failure,
        name: "notifications discarded early",
        success_share: false,
        ask: "what does a customer receive if you discard their message?",
    },
    measure: discarded_early,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of notifications were discarded early",
};

pub(crate) static WASTED_WORK: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "wasted_work",
        axis: Axis::Cost,
        name: "wasted work",
        success_share: false,
        ask: "how many of the messages that the workers sent were still useful when they arrived?",
    },
    measure: wasted_work,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of the work was wasted",
};

pub(crate) static INVOICES_LOST: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "invoices_lost",
        axis: Axis::Failure,
        name: "invoices lost",
        success_share: false,
        ask: "when your policy discards a message, how does it know that nobody still needs it?",
    },
    measure: invoices_lost,
    to_number: |value| value,
    unit: "",
    format: |value, _| mean_count(value),
    phrase: "was the number of invoices discarded",
};

pub(crate) static ON_TIME_AFTERWARDS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "on_time_afterwards",
        axis: Axis::Failure,
        name: "later notifications on time",
        success_share: true,
        ask: "once the incident is over, what does your policy do with a new notification?",
    },
    measure: on_time_afterwards,
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of the later notifications were on time",
};

pub(crate) static MEDIAN_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "median_latency",
        axis: Axis::Performance,
        name: "median notification latency",
        success_share: false,
        ask: "how long has a notification waited by the time your policy sends it?",
    },
    measure: |e| e.totals.latency(0.5),
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| format_time(value),
    phrase: "was the median latency of notifications",
};

pub(crate) static LONGEST_INVOICE_WAIT: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "longest_invoice_wait",
        axis: Axis::Performance,
        name: "longest invoice wait",
        success_share: false,
        ask: "which messages does your policy send before the oldest invoice?",
    },
    measure: |e| e.totals.max_invoice_latency,
    to_number: |value| value.as_secs() / 60.0,
    unit: "min",
    format: |value, _| format_time(value),
    phrase: "was the longest wait of an invoice",
};

design_kit::define_trial! {
    /// A policy that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of notifications sent before they expire.
    fn notifications_on_time(Bound<Percent>) = NOTIFICATIONS_ON_TIME;

    /// The percentage of invoices sent within 2 hours.
    fn invoices_within_slo(Bound<Percent>) = INVOICES_WITHIN_SLO;

    /// The percentage of notifications discarded at least 5 minutes before they would have expired.
    fn discarded_early(Bound<Percent>) = DISCARDED_EARLY;

    /// The percentage of the work that is spent on expired messages.
    fn wasted_work(Bound<Percent>) = WASTED_WORK;

    /// The mean number of invoices per run that are discarded.
    fn invoices_lost(Bound<f64>) = INVOICES_LOST;

    /// The percentage of notifications on time, among those enqueued after the first 90 minutes of the incident.
    fn on_time_afterwards(Bound<Percent>) = ON_TIME_AFTERWARDS;

    /// The median latency of the notifications that are sent, including late ones.
    fn median_latency(Bound<Time>) = MEDIAN_LATENCY;
}

impl Trial {
    /// The percentage of notifications that take longer than 5 s, or are never sent.
    pub fn slow_notifications(self, bound: Bound<Percent>) -> Self {
        let bound = match bound {
            Bound::AtMost(limit) => Bound::AtMost(limit.0),
            Bound::AtLeast(limit) => Bound::AtLeast(limit.0),
        };
        Self(self.0.require(&SLOW_NOTIFICATIONS, bound))
    }

    /// Adds that percentage to the scorecard, with no limit, because the task lets a notification wait until it expires.
    pub fn measure_slow_notifications(self) -> Self {
        Self(self.0.record_cost(&SLOW_NOTIFICATIONS))
    }
}
