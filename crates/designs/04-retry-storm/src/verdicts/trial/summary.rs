//! Explains a failure that matches no misconception: what the answer did, when it went wrong, and what to ask.

use crate::model::system::{Slice, System, ratio};
use crate::verdicts::trial::{
    Evidence, PEAK_AMPLIFICATION, RECOVERY_TIME, RETRY_RATE, SUCCESS_RATE, counts, final_counts, format_time,
    late_responses, peak_amplification, success_rate, system,
};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::format::{fraction, percentage};
use design_kit::trial::Objective;
use sim::{Time, secs};

/// The measurements that show what went wrong. Those that are negligible are left out.
pub(crate) fn describe(e: &Evidence) -> String {
    let (c, last) = (counts(e), final_counts(e));
    let System { calls, lost, timeout, user_deadline, .. } = *system(e);
    let share = |count, total| fraction(ratio(count, total));
    let mut parts = vec![format!(
        "{} of requests succeeded; the processes sent {:.2} attempts per incoming request overall, and {:.2} at the \
         peak",
        percentage(success_rate(e)),
        ratio(c.attempts(), c.requests),
        peak_amplification(e),
    )];
    if calls > 1 {
        parts.push(format!(
            "the layer above calls up to {calls} times, regardless of your retry budget"
        ));
    }
    if e.scenario.system.chosen.is_some() && lost > 0.0 {
        let [timeout, deadline] = [timeout, user_deadline].map(format_time);
        parts.push(format!(
            "a lost attempt is noticed after {timeout}, and the deadline is {deadline}"
        ));
    }
    if e.scenario.key == "errors" && e.probes.retries_timeouts && !e.probes.retries_errors {
        parts.insert(
            0,
            "if asked about a rare failure, your policy would retry a timeout but give up after an error".into(),
        );
    }
    if 1_000 * c.rejected_locally > c.requests {
        parts.push(format!(
            "{} of requests were rejected locally",
            share(c.rejected_locally, c.requests)
        ));
    }
    if 1_000 * c.rejected_retries > c.requests {
        parts.push(format!(
            "`may_send` rejected a retry for {} of requests",
            share(c.rejected_retries, c.requests)
        ));
    }
    if 1_000 * c.queue_full > c.attempts() {
        parts.push(format!(
            "a full queue rejected {} of attempts",
            share(c.queue_full, c.attempts())
        ));
    }
    if late_responses(e).0 > NOTABLY_LATE {
        parts.push(format!(
            "{} of responses arrived after the timeout or the deadline",
            percentage(late_responses(e))
        ));
    }
    if is_unrecovered(e) {
        parts.push(format!(
            "in the last 10 s, {} of requests succeeded and the retry rate was {}",
            share(last.succeeded, last.requests),
            share(last.retries, last.requests)
        ));
    }
    parts.join("\n")
}

/// The percentage of late responses above which they are worth mentioning.
pub(super) const NOTABLY_LATE: f64 = 3.0;

/// Whether the system was still missing its SLO at the end, although the fault was over.
fn is_unrecovered(e: &Evidence) -> bool {
    let last = final_counts(e);
    let is_over = system(e)
        .fault_end()
        .is_some_and(|end| end + secs(10) <= system(e).measured_period.1);
    is_over && 100 * last.succeeded < 99 * last.requests
}

/// The question that points towards the fix.
pub(crate) fn question(e: &Evidence, unmet: &Objective) -> &'static str {
    let (c, last, system) = (counts(e), final_counts(e), system(e));
    let often_rejected = |s: &Slice| 4 * s.queue_full > s.attempts();
    let often_late = late_responses(e).0 > NOTABLY_LATE;
    let mostly_rejected_locally = 2 * (c.rejected_locally + c.rejected_retries) > c.requests - c.succeeded;
    let stopped_retrying = is_unrecovered(e) && last.rejected_locally == 0 && 100 * last.retries < last.requests;
    if *unmet == SUCCESS_RATE && mostly_rejected_locally {
        "which attempts did your `may_send` reject, and would they have succeeded?"
    } else if *unmet == RECOVERY_TIME && system.error_burst.is_some() && stopped_retrying {
        "once the errors have stopped, what lets your policy start retrying lost attempts again?"
    } else if *unmet == SUCCESS_RATE && system.slowdown.is_none() && often_late && system.timeout < system.user_deadline
    {
        "how long does a normal response take, and how many responses take longer than your timeout?"
    } else if (*unmet == PEAK_AMPLIFICATION || *unmet == RETRY_RATE) && system.calls > 1 {
        "which of these attempts count against your retry budget, and which does it treat as first attempts?"
    } else if *unmet == SUCCESS_RATE && often_rejected(&c) && e.scenario.key == "batch" {
        "how quickly does an item use up its attempts when a full queue rejects each one immediately, and how long is \
         the stall?"
    } else if *unmet == SUCCESS_RATE && often_rejected(&c) || *unmet == RECOVERY_TIME && often_rejected(&last) {
        "how many of the rejected attempts would have finished in time if they had been queued?"
    } else if *unmet == SUCCESS_RATE && system.slowdown.is_some() && often_late {
        "which attempts did the dependency spend its time on, and were their callers still waiting?"
    } else if *unmet == SUCCESS_RATE && system.timeout * 2 > system.user_deadline && c.retries_of_arrivals > 0 {
        "how soon would a lost attempt be retried, and is the user still waiting by then?"
    } else {
        unmet.ask
    }
}

const LOCAL_REJECTIONS: Signal = Signal {
    name: "the share of requests rejected locally",
    unit: "%",
    decimals: 0,
    worse: Worse::HigherBy(5.0),
};
const ATTEMPTS: Signal = Signal {
    name: "the number of attempts per request",
    unit: "",
    decimals: 2,
    worse: Worse::HigherBy(0.2),
};
const SUCCESSES: Signal = Signal { name: "the success rate", unit: "%", decimals: 1, worse: Worse::LowerBy(1.5) };

/// The series for a comparison with the solution. Their times are counted from the start of the measurement period,
/// because that differs between runs.
pub(crate) fn series(e: &Evidence) -> Vec<Series> {
    // At low traffic, a short window holds too few requests to compare.
    let (from, to) = system(e).measured_period;
    let window = if system(e).rate < 50.0 { to - from } else { secs(5) };
    let over_time = |signal: Signal, measure: fn(Slice) -> f64| {
        signal.over_time((Time::ZERO, to - from), window, |start, end| {
            measure(e.totals.span(from + start, from + end))
        })
    };
    // Extra attempts can only make requests fail if the dependency is short of capacity.
    let affected_by_load: &[&str] = if system(e).slowdown.is_some() {
        &["retry_rate", "peak_amplification", "recovery_time", "success_rate"]
    } else {
        &["retry_rate", "peak_amplification"]
    };
    vec![
        over_time(LOCAL_REJECTIONS, |s| 100.0 * ratio(s.rejected_locally, s.requests)).explaining(&[
            "success_rate",
            "worst_window",
            "recovery_time",
            "healthy_requests_rejected",
            "rejected_after_warm_up",
        ]),
        over_time(ATTEMPTS, |s| ratio(s.attempts(), s.requests)).explaining(affected_by_load),
        over_time(SUCCESSES, |s| 100.0 * ratio(s.succeeded, s.requests)).explaining(&[
            "success_rate",
            "worst_window",
            "recovery_time",
        ]),
    ]
}
