//! The misconceptions that a failed operate step can demonstrate.
//!
//! A verdict names a misconception only if its signature matches the measurements. Otherwise it describes the
//! runs. What a probe found is worded as a hypothetical, because it may never have happened in a run.

use crate::model::system::hours;
use crate::verdicts::trial::{
    DATA_FREEZE, Evidence, GOOD_CHANGES_STOPPED, HARM, MANUAL_REPAIRS, ROLLOUT_TIME, format_percent, format_time,
};
use crate::verdicts::wording::format_harm;
use design_kit::trial::{Misconception, Objective};
use sim::Time;

/// Whether the unmet objective is due to crashed machines.
fn is_due_to_crashes(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == HARM || *unmet == MANUAL_REPAIRS) && e.scenario.system.fault.is_some_and(|f| f.crashes)
}

/// Whether the objective was missed because the policy stopped good changes.
fn stopped_good(e: &Evidence, unmet: &Objective) -> bool {
    e.totals.stopped().0 > 0.0 && (*unmet == GOOD_CHANGES_STOPPED || *unmet == ROLLOUT_TIME && e.stops_delay())
}

/// Describes the false alarm that the policy stops for.
fn false_alarm(e: &Evidence) -> &'static str {
    if e.stops_without_difference() {
        "even if the updated machines had the same error rate as the control group"
    } else {
        "if just 1 of 20 updated machines were down, which sometimes happens without any change"
    }
}

/// Misconceptions about the policy.
pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "data_is_not_code",
        signature: |e, unmet| *unmet == HARM && e.probes.always_advances,
        assumes: "a data change is safe to roll out, whatever the machines report",
        instead: |e| {
            format!(
                "the change reached {} of the fleet; your policy would advance even if the updated machines failed \
                 every request, or were all down",
                format_percent(e.totals.reach())
            )
        },
        ask: "what does your policy check between updating the first machine and the last?",
    },
    Misconception {
        key: "no_news_is_good_news",
        signature: |e, unmet| {
            is_due_to_crashes(e, unmet)
                && e.crashed_during_rollout()
                && e.probes.stops_at_errors
                && e.probes.advances_when_all_down
                && !e.probes.stops_at_all_down
        },
        assumes: "a machine that reports no errors is healthy",
        instead: |e| {
            format!(
                "up to {} machines were down; they served no requests, so they reported no errors",
                figures::number(
                    f64::from(e.totals.runs.iter().map(|run| run.peak_down).max().unwrap_or(0)),
                    0,
                    ""
                )
            )
        },
        ask: "which field of `seen` changes when a machine stops reporting?",
    },
    Misconception {
        key: "rollback_reaches_all",
        signature: |e, unmet| {
            is_due_to_crashes(e, unmet)
                && e.manual_repairs() > 0.0
                && e.probes.stops_at_all_down
                && e.totals.stopped().0 > 99.0
                && e.totals.share(|run| run.frozen_at.is_some()) < 0.5
        },
        assumes: "a rollback quickly removes the change from every machine",
        instead: |e| {
            format!(
                "the rollback never reached the crashed machines, so engineers had to repair {:.0} of them by hand, \
                 one at a time",
                e.manual_repairs()
            )
        },
        ask: "what does a machine have to be able to do before it can receive the old rows?",
    },
    Misconception {
        key: "faults_show_at_once",
        signature: |e, unmet| {
            *unmet == HARM
                && e.scenario.key == "leak"
                && e.longest_rollout().is_some_and(|done| done < hours(3))
                && e.probes.stops_at_errors
        },
        assumes: "a fault appears as soon as a machine gets the change",
        instead: |e| {
            format!(
                "in every run, the rollout was complete within {}, but the first requests did not fail until 3 h had \
                 passed",
                format_time(e.longest_rollout().unwrap_or(Time::ZERO))
            )
        },
        ask: "which of the faults in the brief takes longer to appear than your policy waits?",
    },
    Misconception {
        key: "time_is_enough",
        signature: |e, unmet| {
            *unmet == HARM
            && e.scenario.key == "dormant"
            // No row is read before hour 72.
            && e.longest_rollout().is_some_and(|done| (hours(4)..hours(72)).contains(&done))
        },
        assumes: "a change that has been deployed for hours has been tested",
        instead: |e| {
            format!(
                "in every run, the rollout was complete within {}, before any machine had read the changed rows",
                format_time(e.longest_rollout().unwrap_or(Time::ZERO))
            )
        },
        ask: "when did the faulty code path first run?",
    },
    Misconception {
        key: "the_average_shows_it",
        signature: |e, unmet| {
            *unmet == HARM
                && e.scenario.key == "region"
                && e.probes.stops_at_all_regions
                && e.probes.stops_at_the_average
                && !e.probes.stops_at_one_region
        },
        assumes: "any serious fault shows up in the overall error rate",
        instead: |e| {
            format!(
                "the fault caused {} of harm. Your policy would stop the first stage if 5% of requests failed \
                 everywhere, but not if they failed only in the smallest region, which adds just 0.25 percentage \
                 points overall",
                format_harm(e.totals.harm())
            )
        },
        ask: "which users does your metric cover, and could it look normal while a small group of them is getting \
              errors?",
    },
    Misconception {
        key: "down_by_the_change",
        signature: |e, unmet| {
            stopped_good(e, unmet)
                && e.scenario.key == "restless"
                && e.stops_at_down()
                && e.probes.stops_at_as_many_down
                && !e.probes.stops_at_one_down
        },
        assumes: "only the change can bring an updated machine down",
        instead: |e| {
            format!(
                "your policy stopped {} of good changes; it would stop a rollout if 15% of the updated machines were \
                 down, even if 15% of the control group were down too",
                format_percent(e.totals.stopped())
            )
        },
        ask: "how many of the machines without the change are down at the same time?",
    },
    Misconception {
        key: "any_alarm_is_true",
        signature: |e, unmet| {
            stopped_good(e, unmet) && (e.stops_without_difference() || e.stops_at_down() && e.probes.stops_at_one_down)
        },
        assumes: "stopping a rollout costs nothing, so every alert should stop it",
        instead: |e| {
            format!(
                "your policy stopped {} of good changes; it would stop a rollout {}",
                format_percent(e.totals.stopped()),
                false_alarm(e)
            )
        },
        ask: "what does the brief require for good changes, and would you have seen the same symptoms without this \
              change?",
    },
    Misconception {
        key: "holding_is_safe",
        signature: |e, unmet| *unmet == ROLLOUT_TIME && e.totals.stopped().0 == 0.0 && e.probes.holds_forever,
        assumes: "holding a change indefinitely does no harm",
        instead: |e| {
            format!(
                "the good change reached {} of the fleet; your policy would not leave the first stage even after nine \
                 days of normal error rates and regular reads",
                format_percent(e.totals.reach())
            )
        },
        ask: "who is waiting for this change, and what evidence would you need to let it advance?",
    },
    Misconception {
        key: "freezing_is_free",
        signature: |e, unmet| {
            *unmet == DATA_FREEZE && e.policy_used_kill_switch() && e.totals.share(|run| run.peak_down > 0) == 0.0
        },
        assumes: "the most reliable way to stop a change is always the right one",
        instead: |e| {
            format!(
                "no machine had crashed, but the kill switch blocked all new data across the fleet for {}",
                format_time(e.mean_freeze())
            )
        },
        ask: "what other data did you block, and how else could you have restored every running machine?",
    },
];
