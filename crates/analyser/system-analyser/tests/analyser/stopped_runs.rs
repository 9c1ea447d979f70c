//! Tests that a run which reaches the simulator's limit is judged on what it showed until then.

use super::verdicts::{assert_says, fixture, inject};
use super::{effort, near, system};
use system_analyser::faults::Drain;
use system_analyser::recovery::Recovery;
use system_analyser::{Outcome, Report};

#[test]
fn a_queue_that_drains_through_a_quota_is_no_retry_storm() {
    let impact = inject(&fixture("draining-queue-called-a-storm", ""), 1);
    let (Recovery::Draining(recovers), Drain::Extrapolated(drains)) =
        (impact.recovery, impact.effects.backlog.unwrap().drain)
    else {
        panic!("{:?}", impact.recovery)
    };
    near(drains, 15_600.0 / 6.0, 0.1);
    // The queue's SLO tolerates a backlog of 10 minutes' arrivals.
    near(recovers, (15_600.0 - 4_800.0) / 6.0, 0.15);
}

#[test]
fn retries_that_multiply_until_the_run_is_stopped_are_still_a_storm() {
    let tables = "[component]\nweb = { replicas = 1, concurrency = 10000, latency = '1 ms', calls = 'db' }\n\
        db = { replicas = 1, concurrency = 2, latency = '40 ms' }\n\
        [call]\nusers.web = { attempts = 10, backoff = '0 s' }\n\
        web.db = { timeout = '500 ms', attempts = 20, backoff = '0 s' }\n\
        [fault.f]\ncomponent = 'db'\nkind = 'frozen'";
    assert_eq!(
        inject(&system("99% within 1 s", 20.0, tables), 1).recovery,
        Recovery::Aborted
    );
}

#[test]
#[ignore = "slow: floods a queue's consumer with redeliveries"]
fn a_fault_that_is_cut_short_shows_no_interval_and_passes_no_slo() {
    let tables = "[component]\njobs = { kind = 'queue', consumer = 'worker' }\n\
        worker = { replicas = 2, concurrency = 50, latency = '1 ms' }\n\
        [fault.f]\ncomponent = 'worker'\nkind = 'failing'\nduration = '10 min'\nslo = '99% within 1 s'";
    let system = system("99% within 1 s", 8.0, tables);
    let report = Report::of(&system, effort(&system));
    assert_eq!(report.verdicts().last().unwrap().outcome, Outcome::Inconclusive);
    assert_says(
        &report.sections()[4],
        "Until the simulator's limit stopped the runs, 100% of requests are served on time; p50",
    );
}

#[test]
#[ignore = "slow: fills the simulator's memory"]
fn a_storm_that_fills_the_memory_at_once_is_judged_at_a_smaller_scale() {
    let text = include_str!("../storm-non-blocking.toml");
    let fault = "[fault.f]\ncomponent = 'db'\nkind = 'frozen'\nduration = '20 s'";
    let recovery = inject(&system_analyser::read(&format!("{text}\n{fault}")).unwrap(), 1).recovery;
    assert!(recovery.stays_down(), "{recovery:?}");
}
