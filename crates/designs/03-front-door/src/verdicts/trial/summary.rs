//! Explains a failure that matches no misconception: where the traffic went, when it went wrong, and what to ask.

use crate::model::system::System;
use crate::verdicts::trial::{Evidence, LATENCY_P99, LEAST_USED_SHARE, format_percent};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::trial::Objective;
use judge::Percent;
use sim::{Time, secs};

/// The number of servers that have a fault at some point. In pooled results, they are the first ones in the list.
pub(crate) fn faulty_servers(e: &Evidence) -> u32 {
    e.scenario.system.faults.iter().map(|fault| fault.servers).sum()
}

/// The percentage of requests sent to faulty servers.
pub(crate) fn faulty_share(e: &Evidence) -> Percent {
    e.percent_of_requests(e.totals.sent.iter().take(faulty_servers(e) as usize).sum())
}

/// The percentage of requests that equal weights would send to faulty servers.
pub(crate) fn equal_share(e: &Evidence) -> Percent {
    Percent::of(f64::from(faulty_servers(e)) / f64::from(e.scenario.system.servers))
}

/// The percentage of requests sent to healthy servers.
pub(crate) fn healthy_share(e: &Evidence) -> Percent {
    e.percent_of_requests(e.totals.sent.iter().skip(faulty_servers(e) as usize).sum())
}

/// The healthy servers' traffic as a percentage of their capacity, or `None` if no server is healthy.
pub(crate) fn healthy_load(e: &Evidence) -> Option<Percent> {
    let System { load, servers, .. } = e.scenario.system;
    let healthy = servers - faulty_servers(e);
    (healthy > 0).then(|| Percent::of(healthy_share(e).fraction() * load * f64::from(servers) / f64::from(healthy)))
}

/// The percentage of requests that failed at a faulty server.
pub(super) fn failed_at_faulty(e: &Evidence) -> Percent {
    e.percent_of_requests(e.totals.failures.iter().take(faulty_servers(e) as usize).sum())
}

/// Whether the servers that have a fault have recovered before the measurement period.
fn have_recovered(e: &Evidence) -> bool {
    e.scenario.system.faults.iter().any(|fault| fault.lasting != Time::MAX)
}

/// Whether the weights diverted enough traffic from the faulty servers to overload the others, at least at times.
pub(super) fn overloaded_the_rest(e: &Evidence) -> bool {
    let failed_at_healthy = e.error_rate().0 - failed_at_faulty(e).0 - e.rejected().0;
    faulty_share(e).0 < 0.8 * equal_share(e).0 && failed_at_healthy > 1.0 && e.timed_out().0 > 1.0
}

/// For how many seconds of a typical run the weights gave some healthy server more traffic than it can handle.
fn overloaded_seconds(e: &Evidence) -> u64 {
    e.overloading_updates / e.totals.runs.max(1)
}

/// Whether an overload of healthy servers explains the unmet objective, even if it is too brief to show in their mean
/// load. Their queues outlast it.
pub(super) fn queued_at_healthy(e: &Evidence, unmet: &Objective) -> bool {
    let faults = &e.scenario.system.faults;
    let is_only_cause_of_delay = faults.iter().all(|fault| fault.slowdown == 1.0 && !fault.hangs);
    // A stray timeout among thousands of unavoidable errors is not the cause.
    let is_delayed = *unmet == LATENCY_P99 || 20.0 * e.timed_out().0 > e.error_rate().0 && !can_avoid_faulty(e);
    overloaded_seconds(e) > 0 && is_only_cause_of_delay && is_delayed
}

/// Whether the healthy servers could carry the whole load, or the faulty ones are only slow. Otherwise, a sound answer
/// keeps sending the faulty servers their share.
pub(super) fn can_avoid_faulty(e: &Evidence) -> bool {
    let System { load, servers, faults, .. } = &e.scenario.system;
    faults.iter().all(|fault| fault.fails == 0.0) || f64::from(servers - faulty_servers(e)) > load * f64::from(*servers)
}

/// Whether requests timed out in a scenario with slow servers, and latency alone doesn't change a server's weight.
fn ignores_slow_servers(e: &Evidence) -> bool {
    let has_slow_servers = e.scenario.system.faults.iter().any(|fault| fault.slowdown > 1.0);
    has_slow_servers && e.timed_out().0 >= 0.1 && (0.85..1.15).contains(&e.probes.slow)
}

/// The measurements that show what went wrong. Those that are negligible are left out.
pub(crate) fn describe(e: &Evidence) -> String {
    let (served, largest) = (format_percent(e.success_rate()), format_percent(e.largest()));
    let mut parts = vec![format!(
        "{served} of requests succeeded, and the busiest server got {largest} of the traffic"
    )];
    if let Some(load) = healthy_load(e).filter(|_| faulty_servers(e) > 0) {
        let which = match faulty_servers(e) {
            1 => "faulty server".into(),
            count if have_recovered(e) => format!("{count} restarted servers"),
            count
                if e.scenario
                    .system
                    .faults
                    .windows(2)
                    .any(|pair| pair[0].from != pair[1].from) =>
            {
                format!("{count} servers that failed at some point")
            }
            count => format!("{count} faulty servers"),
        };
        parts.push(format!(
            "the {which} got {} (an equal share is {:.0}%), and the others' load averaged {:.0}% of their capacity",
            format_percent(faulty_share(e)),
            equal_share(e).0,
            load.0
        ));
    }
    if overloaded_seconds(e) > 0 {
        parts.push(format!(
            "for about {} s of each run, your weights gave a healthy server more traffic than it could handle",
            overloaded_seconds(e)
        ));
    }
    if e.timed_out().0 >= 0.1 {
        parts.push(format!("{} of requests timed out", format_percent(e.timed_out())));
    }
    if ignores_slow_servers(e) {
        parts.insert(
            0,
            "if asked about a server with twice the usual latency and no errors, your function would give it about \
             as much traffic as a fast one"
                .into(),
        );
    }
    if e.rejected().0 >= 0.1 {
        let rejected = format_percent(e.rejected());
        parts.push(format!(
            "{rejected} of requests were rejected because every weight was zero"
        ));
    }
    parts.join("\n")
}

/// The question that points towards the fix.
pub(crate) fn question(e: &Evidence, unmet: &Objective) -> &'static str {
    let is_main_cause = |failures: Percent| 2.0 * failures.0 > e.error_rate().0;
    if *unmet == LEAST_USED_SHARE {
        unmet.ask
    } else if is_main_cause(e.rejected()) {
        "where does a request go when every weight is zero?"
    } else if overloaded_the_rest(e) {
        "how many servers does the load need, and how many do your weights leave in service?"
    } else if e.scenario.key == "three" && is_main_cause(failed_at_faulty(e)) {
        "how many servers can the fleet spare at this load, and how soon do your weights stop using the failing ones?"
    } else if faulty_servers(e) == 0 && is_main_cause(e.timed_out()) {
        "how many requests per second can one server handle, and how many did your weights send to the busiest?"
    } else {
        unmet.ask
    }
}

const ERRORS: Signal = Signal { name: "the error rate", unit: "%", decimals: 1, worse: Worse::HigherBy(2.0) };
const BUSIEST: Signal =
    Signal { name: "the busiest server's share", unit: "%", decimals: 1, worse: Worse::HigherBy(1.0) };
const LATENCY: Signal = Signal { name: "p99 latency", unit: "ms", decimals: 0, worse: Worse::HigherBy(80.0) };

/// The series for a comparison with the solution. Their times are counted from the start of the measurement period,
/// because that differs between runs.
pub(crate) fn series(e: &Evidence) -> Vec<Series> {
    let (from, to) = e.scenario.system.measured_period;
    let error_rate = |start, end| 100.0 * (1.0 - e.totals.success_rate_between(from + start, from + end));
    vec![
        ERRORS
            .over_time((Time::ZERO, to - from), secs(5), error_rate)
            .explaining(&["error_rate", "success_rate", "rejection_rate"]),
        BUSIEST.overall(e.largest().0).explaining(&["least_used_share"]),
        LATENCY
            .overall(e.totals.latencies.quantile(0.99).as_ms())
            .explaining(&["latency_p99"]),
    ]
}
