//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.
//!
//! A verdict names a misconception only if its signature, a predicate on the measurements, is true.

use crate::model::rules::UNBOUNDED;
use crate::model::system::{Slice, System, ratio};
use crate::verdicts::probes::Probes;
use crate::verdicts::trial::{
    Evidence, HEALTHY_REQUESTS_REJECTED, LATENCY_P99, PEAK_AMPLIFICATION, RECOVERY_TIME, REJECTED_AFTER_WARM_UP,
    RETRY_RATE, SUCCESS_RATE, counts, final_counts, format_time, late_responses, mostly_immediate, peak_amplification,
    retry_rate, success_rate, system,
};
use design_kit::format::percentage;
use design_kit::trial::{Misconception, Objective};
use judge::Percent;
use sim::{Time, secs};

/// The peak amplification from which a policy counts as flooding the dependency.
const FLOOD_AMPLIFICATION: f64 = 1.8;

/// Whether too many attempts could explain the unmet objective.
fn affected_by_retries(unmet: &Objective) -> bool {
    [
        &RECOVERY_TIME.objective,
        &PEAK_AMPLIFICATION.objective,
        &SUCCESS_RATE.objective,
        &RETRY_RATE.objective,
    ]
    .contains(&unmet)
}

/// Whether nearly every request used all its attempts at the peak, with no retry budget to stop it.
fn unlimited(e: &Evidence) -> bool {
    let max_attempts = f64::from(e.totals.most_attempts);
    peak_amplification(e) >= FLOOD_AMPLIFICATION
        && peak_amplification(e) >= 0.8 * max_attempts
        && e.probes.retries_when_all_fails
}

/// Whether every request used all its attempts during the fault, and none was rejected locally.
fn floods(e: &Evidence, unmet: &Objective) -> bool {
    // A flood explains a failure to recover only if it continued. A policy that backs off has a different problem.
    let continued = *unmet != RECOVERY_TIME || retry_rate(e).0 >= 50.0;
    affected_by_retries(unmet)
        && system(e).slowdown.is_some()
        && counts(e).rejected_locally == 0
        && unlimited(e)
        && continued
}

/// Whether the last flood was followed by 10 s with almost no retries, in which most requests still failed.
fn retries_ran_out(e: &Evidence) -> bool {
    let (from, to) = system(e).measured_period;
    let starts = (from.as_secs() as u64..to.as_secs() as u64).step_by(5);
    let spans: Vec<Slice> = starts.map(|at| e.totals.span(secs(at), secs(at + 5))).collect();
    let tries = |s: &Slice| ratio(s.attempts(), s.requests);
    let is_starved = |s: &&Slice| tries(s) < 1.1 && 2 * s.succeeded < s.requests;
    let last_flood = spans.iter().rposition(|s| tries(s) >= FLOOD_AMPLIFICATION);
    last_flood.is_some_and(|i| spans[i..].iter().filter(is_starved).count() >= 2)
}

/// Whether the objective was missed mainly because failures led to local rejections, with no stall or slowdown.
fn rejected_without_overload(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == HEALTHY_REQUESTS_REJECTED || *unmet == REJECTED_AFTER_WARM_UP || *unmet == SUCCESS_RATE)
        && system(e).slowdown.is_none()
        && 2 * counts(e).rejected_locally > counts(e).to_healthy_shards.saturating_sub(counts(e).succeeded)
        && !e.probes.stops_when_healthy
}

/// Whether a success or recovery objective was missed in a scenario with a stall or slowdown.
fn missed_during_fault(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == RECOVERY_TIME || *unmet == SUCCESS_RATE) && system(e).slowdown.is_some()
}

/// Seconds of work in a full queue.
fn queue_seconds(system: &System) -> f64 {
    system.queue as f64 / system.capacity()
}

/// Describes the queue's size, to follow "the queue".
fn describe_queue(system: &System) -> String {
    if system.queue == UNBOUNDED {
        return "is unbounded".into();
    }
    format!("holds up to {:.2} s of work", queue_seconds(system))
}

/// The longest that anyone waits for an attempt.
fn max_wait(system: &System) -> Time {
    system.timeout.min(system.user_deadline)
}

/// Whether the success rate was missed because of isolated failures, with no requests rejected locally.
fn missed_on_isolated_failures(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == SUCCESS_RATE && counts(e).rejected_locally == 0 && ["lost", "errors"].contains(&e.scenario.key)
}

/// Explains how the policy drew conclusions from too few attempts.
fn describe_small_sample(e: &Evidence) -> String {
    if e.probes.stops_when_quiet {
        let missed = percentage(Percent::of(1.0 - success_rate(e).fraction()));
        return format!(
            "if asked after one timeout, your policy would stop sending if that was the process's only attempt, but \
             not if the process had 392 successes; in the runs, {missed} of requests failed"
        );
    }
    format!(
        "if asked about a timeout, your policy would give up in a process that had handled only two requests, but \
         retry in one with 392 successes; in the runs, 5% of attempts were lost and the retry rate was {}",
        percentage(retry_rate(e))
    )
}

/// The attempt rate in the last 10 s of the measurement period, per run.
fn final_attempt_rate(e: &Evidence) -> f64 {
    final_counts(e).attempts() as f64 / 10.0 / e.totals.runs.max(1) as f64
}

/// Describes how many requests were rejected locally.
fn describe_rejections(e: &Evidence) -> String {
    let rejected = Percent::of(ratio(counts(e).rejected_locally, counts(e).requests));
    format!("{} of requests were rejected locally", percentage(rejected))
}

/// Describes the peak amplification.
fn describe_peak(e: &Evidence) -> String {
    format!(
        "the processes sent {:.1} attempts per incoming request at the peak",
        peak_amplification(e)
    )
}

/// Misconceptions about the retry policy.
pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "never_retry",
        signature: |e, unmet| {
            *unmet == SUCCESS_RATE
                && counts(e).retries == 0
                && counts(e).rejected_locally == 0
                && !e.probes.retries_timeouts
                && !e.probes.retries_errors
        },
        assumes: "a failed attempt is never worth retrying",
        instead: |e| {
            format!(
                "no retries were sent, and {} of requests failed",
                percentage(Percent::of(1.0 - success_rate(e).fraction()))
            )
        },
        ask: "what does it cost users when 2% of calls are lost, and what would it cost you to retry those calls?",
    },
    Misconception {
        key: "endless",
        signature: |e, unmet| {
            affected_by_retries(unmet)
                && counts(e).rejected_locally == 0
                && e.totals.most_attempts >= 8
                && retry_rate(e).0 >= 50.0
        },
        assumes: "every request succeeds after enough retries",
        instead: |e| {
            format!(
                "some requests were attempted {} times, and the retry rate was {}; requests that had failed repeatedly \
                 were still being retried",
                e.totals.most_attempts,
                percentage(retry_rate(e))
            )
        },
        ask: "after how many failures, or how many seconds, is another attempt no longer useful?",
    },
    Misconception {
        key: "errors_are_free",
        signature: |e, unmet| {
            *unmet == PEAK_AMPLIFICATION
                && system(e).error_burst.is_some()
                && e.probes.retries_errors_when_all_fails
                && !e.probes.retries_when_all_fails
        },
        assumes: "only timeouts can start a retry storm",
        instead: |e| {
            format!(
                "{}; if asked when nearly every attempt had failed, your policy would give up after a timeout but \
                 still retry an error",
                describe_peak(e)
            )
        },
        ask: "how much load do your retries add when a struggling dependency returns errors instead of timing out?",
    },
    Misconception {
        key: "share_of_the_failures",
        signature: |e, unmet| {
            let too_many =
                affected_by_retries(unmet) && system(e).slowdown.is_some() && counts(e).rejected_locally == 0;
            e.probes.grows_with_failures && (too_many || missed_on_isolated_failures(e, unmet))
        },
        assumes: "more failures justify more retries",
        instead: |_| {
            "if asked after 400 first attempts, your policy would give up with 4 failures and 4 retries, but would \
             still retry with 480 failures and 80 retries"
                .into()
        },
        ask: "when is your budget largest, and when are retries most useful?",
    },
    Misconception {
        key: "saved_up",
        // A new instance retries whatever the counters say, so it was stopped by its own state.
        signature: |e, unmet| {
            affected_by_retries(unmet)
                && counts(e).rejected_locally == 0
                && system(e).slowdown.is_some()
                && e.probes.retries_when_all_fails
                && retries_ran_out(e)
        },
        assumes: "retries saved up in normal operation can safely be spent all at once",
        instead: |e| {
            format!(
                "{}; then retries almost stopped, but most requests were still failing",
                describe_peak(e)
            )
        },
        ask: "how many retries has each process saved up when the fault begins, and how long does the dependency take \
              to process them all?",
    },
    Misconception {
        key: "spread_out",
        signature: |e, unmet| floods(e, unmet) && !mostly_immediate(e) && e.totals.most_attempts >= 3,
        assumes: "backoff reduces the number of retries",
        instead: |e| {
            format!(
                "{}, despite the backoff; it delayed the retries but did not reduce their number",
                describe_peak(e)
            )
        },
        ask: "how many attempts are sent per request in total while every attempt is timing out?",
    },
    Misconception {
        key: "few_for_each",
        signature: |e, unmet| floods(e, unmet) && e.totals.most_attempts <= 3,
        assumes: "a few attempts per request add little load overall",
        instead: |e| format!("{}, because requests used nearly all their attempts", describe_peak(e)),
        ask: "how many requests need a retry in normal operation, and how many when the dependency stops responding?",
    },
    Misconception {
        key: "at_once",
        signature: |e, unmet| floods(e, unmet) && e.totals.most_attempts >= 4,
        assumes: "a call that has just failed will succeed a moment later",
        instead: |e| {
            format!(
                "{}, because most failures triggered another attempt at once",
                describe_peak(e)
            )
        },
        ask: "when every process's attempts are failing, how likely is the next attempt to succeed?",
    },
    Misconception {
        key: "any_limit_will_do",
        signature: |e, unmet| {
            let system = system(e);
            let headroom = system.capacity() - final_attempt_rate(e);
            missed_during_fault(e, unmet)
                && counts(e).rejected_locally == 0
                && counts(e).retries > 0
                && !e.probes.retries_when_all_fails
                && headroom < 0.4 * (system.capacity() - system.rate)
        },
        assumes: "the dependency can recover while retries use most of its headroom",
        instead: |e| {
            format!(
                "at the end of the run, {:.0} attempts/s were arriving against a capacity of {:.0}, which left {} to \
                 drain the queue",
                final_attempt_rate(e),
                system(e).capacity(),
                if final_attempt_rate(e) < system(e).capacity() {
                    "little headroom"
                } else {
                    "no headroom"
                }
            )
        },
        ask: "how much headroom do first attempts leave, and how much of it do your retries use?",
    },
    Misconception {
        key: "share_of_nothing",
        signature: |e, unmet| {
            let Probes { retries_timeouts, retries_when_quiet, stops_when_quiet, .. } = e.probes;
            let gives_up =
                counts(e).rejected_locally == 0 && retries_timeouts && !retries_when_quiet && retry_rate(e).0 < 3.0;
            *unmet == SUCCESS_RATE && e.scenario.key == "quiet" && (gives_up || stops_when_quiet)
        },
        assumes: "a percentage is meaningful even with very few requests",
        instead: describe_small_sample,
        ask: "if a process has seen only two requests, what failure rate does one failure give, and how many retries \
              does a 10% budget allow?",
    },
    Misconception {
        key: "time_outs_mean_overload",
        signature: |e, unmet| {
            missed_on_isolated_failures(e, unmet)
                && e.scenario.key == "lost"
                && e.probes.retries_errors
                && !e.probes.retries_timeouts
        },
        assumes: "a timeout means that the dependency is overloaded",
        instead: |e| {
            format!(
                "if asked about a timeout, your policy would give up even with 392 recent successes; in the runs, {} \
                 of requests failed",
                percentage(Percent::of(1.0 - success_rate(e).fraction()))
            )
        },
        ask: "why else might one attempt time out while hundreds of others succeed?",
    },
    Misconception {
        key: "count_stops_retries",
        signature: |e, unmet| {
            missed_on_isolated_failures(e, unmet) && e.probes.retries_errors && !e.probes.retries_despite_failure_count
        },
        assumes: "the number of failures shows whether a retry is worthwhile",
        instead: |_| {
            "if asked about an error, your policy would retry with 4 failures and 392 successes, but give up with 40 \
             failures and a million successes"
                .into()
        },
        ask: "what failure rate does that count represent, and what percentage of retries would succeed?",
    },
    Misconception {
        key: "errors_must_be_rare",
        signature: |e, unmet| {
            missed_on_isolated_failures(e, unmet)
                && e.scenario.key == "errors"
                && e.probes.retries_errors
                && !e.probes.retries_at_high_error_rate
        },
        assumes: "retries are useless when the error rate is high",
        instead: |e| {
            format!(
                "if asked with 80 failures and 320 successes, your policy would give up, although 80% of retries \
                 would succeed; in the runs, the retry rate was {}",
                percentage(retry_rate(e))
            )
        },
        ask: "when 20% of attempts fail, what does a retry cost the dependency, and how many requests would it save?",
    },
    Misconception {
        key: "pause_mends",
        signature: |e, unmet| {
            *unmet == LATENCY_P99 && e.scenario.key == "lost" && counts(e).retries > 0 && !mostly_immediate(e)
        },
        assumes: "a longer backoff makes the next attempt more likely to succeed",
        instead: |e| {
            format!(
                "half of the requests that lost an attempt took {} or longer: {} for the timeout, and most of the rest \
                 for your backoff",
                format_time(e.totals.latencies.quantile(0.99)),
                format_time(system(e).timeout)
            )
        },
        ask: "if attempts are lost at random and the dependency is healthy, what do you gain by waiting before a \
              retry?",
    },
    Misconception {
        key: "count_is_a_rate",
        signature: |e, unmet| {
            rejected_without_overload(e, unmet) && e.probes.stops_at_low_failure_rate && e.probes.stops_at_failure_count
        },
        assumes: "the number of failures shows how unhealthy the dependency is",
        instead: |e| {
            format!(
                "{}; if asked after 40 failures, your policy would stop sending even with 1,960 successes, a success \
                 rate of 98%",
                describe_rejections(e)
            )
        },
        ask: "which of the requests you rejected would have succeeded, and what can a failure count tell you without \
              the success count?",
    },
    Misconception {
        key: "a_part_is_the_whole",
        signature: |e, unmet| rejected_without_overload(e, unmet) && e.probes.stops_for_other_shards,
        assumes: "some failed requests mean that all the others would fail too",
        instead: |e| {
            format!(
                "{}; if asked when 15% of all attempts had failed, your policy would stop sending even if none of the \
                 failures were on the request's shard",
                describe_rejections(e)
            )
        },
        ask: "above what failure rate are users better off if you send nothing?",
    },
    Misconception {
        key: "latched_brake",
        signature: |e, unmet| {
            (*unmet == RECOVERY_TIME || missed_during_fault(e, unmet))
                && !e.probes.stops_when_healthy
                && 10 * final_counts(e).rejected_locally > 9 * final_counts(e).requests
                && final_attempt_rate(e) < 0.5 * system(e).capacity()
        },
        assumes: "a dependency that has failed never recovers",
        instead: |e| {
            format!(
                "long after the fault, the dependency was getting {:.0} attempts/s, against a capacity of {:.0}",
                final_attempt_rate(e),
                system(e).capacity()
            )
        },
        ask: "what does your policy need to see before it resumes sending, and can it see that while it sends \
              nothing?",
    },
];

/// Misconceptions about the three services' settings.
pub(crate) static CHOOSE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "one_setting_for_all",
        signature: |e, _| e.scenario.system.chosen.is_some_and(|c| c.reused),
        assumes: "the same settings suit every service",
        instead: |e| {
            format!(
                "with the checkout's settings, this service had a success rate of {} and a retry rate of {}",
                percentage(success_rate(e)),
                percentage(retry_rate(e))
            )
        },
        ask: "how long is a response worth waiting for in this service, compared with the checkout?",
    },
    Misconception {
        key: "longer_is_safer",
        signature: |e, unmet| {
            missed_during_fault(e, unmet)
            && e.scenario.key != "batch"
            && queue_seconds(system(e)) > 0.5 * max_wait(system(e)).as_secs()
            // With a shorter wait, responses are late even without a queue.
            && max_wait(system(e)) >= system(e).service_time * 3
            && late_responses(e).0 > 20.0
        },
        assumes: "any attempt that fits in the queue will get a response in time",
        instead: |e| {
            format!(
                "after the fault began, {} of responses arrived when nobody was waiting for them any more; the caller \
                 gives up after {}, but the attempt stays in the queue, which {}",
                percentage(late_responses(e)),
                format_time(max_wait(system(e))),
                describe_queue(system(e))
            )
        },
        ask: "how long does the last attempt in the queue wait, and is its caller still waiting by then?",
    },
    Misconception {
        key: "short_time_out",
        signature: |e, unmet| {
            let System { user_deadline, timeout, .. } = *system(e);
            // Responses missed the timeout although the user would still have accepted them.
            *unmet == SUCCESS_RATE
                && system(e).slowdown.is_some()
                && user_deadline > timeout * 2
                && queue_seconds(system(e)).min(user_deadline.as_secs()) > timeout.as_secs()
                && late_responses(e).0 > 20.0
        },
        assumes: "a short timeout costs nothing",
        instead: |e| {
            format!(
                "{} of responses were too late, because attempts timed out after {} and spent longer than that in the \
                 queue",
                percentage(late_responses(e)),
                format_time(system(e).timeout)
            )
        },
        ask: "how long is the queueing delay when the stall ends, and how long can this service afford to wait?",
    },
    Misconception {
        key: "few_for_each",
        signature: |e, unmet| *unmet == PEAK_AMPLIFICATION && system(e).calls == 1 && floods(e, unmet),
        assumes: "limiting the attempts per request is enough to limit the load",
        instead: |e| format!("{}, because requests used nearly all their attempts", describe_peak(e)),
        ask: "how many requests need a retry in normal operation, and how many when the dependency stops responding?",
    },
    Misconception {
        key: "every_layer_retries",
        signature: |e, unmet| {
            [&PEAK_AMPLIFICATION.objective, &RETRY_RATE.objective].contains(&unmet)
                && system(e).calls > 1
                && e.totals.most_attempts > 1
                && peak_amplification(e) >= FLOOD_AMPLIFICATION
        },
        assumes: "every layer should retry its own failures",
        instead: |e| {
            format!(
                "{}, because whenever a process gave up, the layer above called it again, regardless of the retry \
                 budget",
                describe_peak(e)
            )
        },
        ask: "which single layer is best placed to decide whether to retry?",
    },
];
