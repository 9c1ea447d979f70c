//! Describes a failure that shows no misconception.

use super::{
    COMPLETE_RESPONSES, EXTRA_REQUESTS, Evidence, P99_LATENCY, budget_used_up, cell, format_budget, format_time,
    hedge_budget, measured, measured_phase,
};
use crate::lab::comparison::MAX_EXTRA_PERCENT;
use crate::model::system::Totals;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::format::fraction;
use design_kit::trial::Objective;
use sim::{Time, ms};

/// The guiding question.
pub(super) fn question(e: &Evidence, unmet: &Objective) -> &'static str {
    let (t, probes, budget) = (measured(e), &e.probes, hedge_budget(e));
    let is_slowed_down = cell(e).storm.is_some() || !cell(e).ramp.is_empty();
    if *unmet == EXTRA_REQUESTS {
        if checks_budget_early(e) {
            "how many other requests can pass your budget check between that check and the hedged request?"
        } else if probes.keeps_own_count {
            "how many hedged requests does your own counter allow per original request, and how many can it save up? \
             Does it count requests, or every call to your policy?"
        } else if probes.fixed_budget.is_some() && budget_used_up(e) {
            FIXED_BUDGET
        } else if budget == Some(100.0) {
            "which two numbers does your budget check compare, and what happens to a fraction in integer division?"
        } else if budget.is_some_and(|limit| limit > MAX_EXTRA_PERCENT) {
            "how does your hedge budget compare with the limit on extra requests?"
        } else if is_slowed_down && probes.budget_percent.is_none() {
            "when every leaf is slower, how many requests exceed the hedge delay, and what stops the root from hedging \
             them all?"
        } else {
            unmet.ask
        }
    } else if cell(e).correlated_share >= 0.5 {
        if *unmet == COMPLETE_RESPONSES {
            unmet.ask
        } else {
            "if both replicas are slow at the same time, what else limits how long a query waits?"
        }
    } else if probes.fixed_budget.is_some() && budget_used_up(e) {
        FIXED_BUDGET
    } else if *unmet == P99_LATENCY && probes.delay.is_some_and(|delay| delay > ms(50)) {
        "how much of the latency SLO is left when you send a hedged request, and how long can that request take?"
    } else if *unmet == P99_LATENCY
        && t.hedges > 0
        && 400.0 * t.extra() < MAX_EXTRA_PERCENT
        && t.hedge_delays.quantile(0.5) < ms(30)
    {
        "what percentage of requests did you hedge, and what percentage are you allowed to hedge?"
    } else if budget_used_up(e) {
        "which requests used up your budget, and how much was left for the slowest requests?"
    } else {
        unmet.ask
    }
}

const FIXED_BUDGET: &str =
    "how many requests does the root send per second, and how many of them are you allowed to hedge?";

/// Whether the policy overshot a budget that it checks only when a request is sent.
fn checks_budget_early(e: &Evidence) -> bool {
    let is_overshot = |budget| 100.0 * measured(e).extra() > budget;
    e.probes.checks_budget_early && e.probes.budget_percent.is_some_and(is_overshot)
}

/// The settings or what the probes found, followed by what happened in the runs.
pub(super) fn summary(e: &Evidence) -> String {
    let t = measured(e);
    let steps_after = e.phases.len() - 1 - measured_phase(cell(e), &e.phases);
    let step = cell(e).ramp.iter().nth_back(steps_after);
    let when = step.map_or_else(String::new, |step| {
        format!("while every leaf was {}× slower, ", step.factor)
    });
    let delay = match t.hedges {
        0 => String::new(),
        _ => format!(" (median hedge delay {})", format_time(t.hedge_delays.quantile(0.5))),
    };
    let measured = format!(
        "{when}the root hedged {} of leaf requests{delay}. Median query latency was {}, p99 was {}, and {} of \
         responses were complete",
        fraction(t.extra()),
        format_time(t.latencies.quantile(0.5)),
        format_time(t.latencies.quantile(0.99)),
        fraction(t.complete_share()),
    );
    let detail = match e.scenario.system.chosen {
        Some(_) => Some(describe_settings(e)),
        None => describe_probes(e),
    };
    detail.map_or_else(|| measured.clone(), |detail| format!("{detail}\n{measured}"))
}

fn describe_settings(e: &Evidence) -> String {
    let mut deadline = format!("the deadline was {}", format_time(cell(e).deadline));
    let chosen = e.scenario.system.chosen.map(|chosen| chosen.settings.deadline);
    if let Some(chosen) = chosen.filter(|chosen| *chosen > cell(e).deadline) {
        deadline += &format!(
            " (it was set to {}, but the caller doesn't wait that long)",
            format_time(chosen)
        );
    }
    match hedge_budget(e) {
        Some(budget) => format!("{deadline}, and the hedge budget was {}%", format_budget(budget)),
        None => deadline,
    }
}

/// Probes use made-up inputs, so their results are worded as hypotheticals.
fn describe_probes(e: &Evidence) -> Option<String> {
    let (t, probes) = (measured(e), &e.probes);
    let is_over_limit = 100.0 * t.extra() > MAX_EXTRA_PERCENT;
    if t.hedges == 0 {
        return describe_missing_hedges(e).map(Into::into);
    }
    if checks_budget_early(e) {
        return Some(format!(
            "if your {}% budget had room when a request was sent, your policy would hedge that request later even if \
             the budget had been used up by then",
            format_budget(probes.budget_percent?)
        ));
    }
    if let Some(limit) = hedge_budget(e).filter(|limit| *limit > MAX_EXTRA_PERCENT || budget_used_up(e)) {
        let budget = match probes.fixed_budget {
            Some(number) => format!("{number} hedged requests per second, both at this load and at half of it"),
            None => format!("{}% extra requests", format_budget(limit)),
        };
        let mut text = format!("if asked about a late request, your policy would stop hedging at {budget}");
        if probes.waits_at_budget && budget_used_up(e) {
            text += ". It would then return Wait, which is final";
        }
        return Some(text);
    }
    let is_unlimited = probes.budget_percent.is_none() && !probes.keeps_own_count && !probes.saves_budget;
    (is_over_limit && is_unlimited).then(|| {
        "if asked about a query's last outstanding request, this policy would hedge it however high \
         `hedges_last_second` was"
            .into()
    })
}

fn describe_missing_hedges(e: &Evidence) -> Option<&'static str> {
    let probes = &e.probes;
    if probes.delay.is_some() {
        None
    } else if probes.hedges {
        Some(
            "if asked about a request that had waited 500 ms, your policy would hedge it, but it doesn't arrange to be \
             called that late: Wait is final, and there are at most 50 calls per request",
        )
    } else if probes.keeps_asking {
        Some(
            "if asked about a request that had waited 500 ms, with nothing hedged in the last second, your policy \
             would still return AskAgain",
        )
    } else {
        Some(
            "if asked about a request that had waited 500 ms, with nothing hedged in the last second, your policy \
             would not hedge it",
        )
    }
}

const fn percentage(name: &'static str, margin: f64) -> Signal {
    Signal { name, unit: "%", decimals: 1, worse: Worse::HigherBy(margin) }
}

/// A signal, the objectives that it explains, and how to measure it as a fraction.
type Gauge = (Signal, &'static [&'static str], fn(&Totals) -> f64);

/// Extra requests and latency percentiles are left out, because they would reveal the solution's budget and deadline.
const GAUGES: [Gauge; 4] = [
    (
        percentage("worker utilisation", 2.0),
        &["extra_requests"],
        Totals::utilisation,
    ),
    (
        percentage("the share of queries slower than 400 ms", 1.0),
        &["p99_latency"],
        |t| t.latencies.share_above(ms(400)),
    ),
    (
        percentage("the share of queries slower than 90 ms", 2.0),
        &["p99_latency"],
        |t| t.latencies.share_above(ms(90)),
    ),
    (
        percentage("the share of partial responses", 1.5),
        &["complete_responses"],
        |t| 1.0 - t.complete_share(),
    ),
];

/// Only the ramp has a timeline that all of its runs share.
pub(super) fn series(e: &Evidence) -> Vec<Series> {
    let cell = cell(e);
    let phase_ending_at = |end: Time| &e.phases[cell.phases.partition_point(|other| *other < end)];
    let measure = |(signal, objectives, measure): Gauge| {
        let series = match (cell.ramp.first(), cell.ramp.last()) {
            (Some(first), Some(last)) => {
                let period = (first.from, last.from + last.lasting);
                signal.over_time(period, first.lasting, |_, end| 100.0 * measure(phase_ending_at(end)))
            }
            _ => signal.overall(100.0 * measure(measured(e))),
        };
        series.explaining(objectives)
    };
    GAUGES.map(measure).into()
}
