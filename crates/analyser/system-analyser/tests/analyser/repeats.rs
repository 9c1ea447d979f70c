//! Tests that a retry, a hedged request or a redelivery is the same request as the first attempt.

use super::verdicts::{downtime, fault_review, fixture, inject};
use super::{effort, near, steady, system};
use system_analyser::faults::FaultImpact;
use system_analyser::run::{Count, Plan, Run, Scale};
use system_analyser::{Outcome, System};

/// Users make four attempts at `web`, which calls `callee`.
fn retried(per_s: f64, callee: &str, tables: &str) -> System {
    let web = "[call.users.web]\nattempts = 4\nbackoff = '1 ms'\n\
        [component.web]\nreplicas = 2\nconcurrency = 5000\navailability = '100%'\nlatency = '1 ms'";
    system("99% within 1 s", per_s, &format!("{web}\ncalls = '{callee}'\n{tables}"))
}

const CACHE: &str = "[component.cache]\nkind = 'cache'\nhit_rate = '50%'\navailability = '100%'\nbackend = 'db'";
const DB: &str = "[component.db]\nkind = 'store'\navailability = '100%'\nlatency = '5 ms'";

fn run_for_20_seconds(system: &System) -> Run {
    let scale = Scale::of(system, f64::INFINITY, 20.0);
    Plan { system, scale: &scale, slice: 20.0, measured: 0..1, fault: None, seed: 1 }.run(1.0)
}

fn calls_per_request(system: &System, component: usize) -> f64 {
    let run = run_for_20_seconds(system);
    run.sum(component, 0..1, |metrics| metrics.requests) / Count::sum(&run.users).total
}

#[test]
fn a_retry_does_not_turn_a_miss_into_a_hit() {
    let system = fixture("retry-turns-miss-into-hit", "");
    let verdict = fault_review(&system, effort(&system)).review.verdicts.pop().unwrap();
    near(verdict.measured.unwrap(), 0.5, 0.03);
    assert_eq!(verdict.outcome, Outcome::Missed);
}

#[test]
fn a_hedged_request_does_not_turn_a_miss_into_a_hit() {
    let tables =
        format!("{CACHE}\n{DB}\n[call.users.cache]\nhedge_after = '50 ms'\n[fault.f]\ncomponent = 'db'\nkind = 'down'");
    near(
        inject(&system("99% within 1 s", 100.0, &tables), 1).during.share(),
        0.5,
        0.05,
    );
}

#[test]
fn a_retry_hits_the_entry_that_an_earlier_attempt_fetched() {
    let broken = "[component.broken]\nreplicas = 1\nlatency = '1 ms'\nerror_rate = '100%'";
    let api = "[component.api]\nreplicas = 1\nlatency = '1 ms'\ncalls = ['cache', 'broken']";
    let system = retried(300.0, "api", &format!("{DB}\n{CACHE}\n{api}\n{broken}"));
    near(calls_per_request(&system, 2), 4.0, 0.01);
    near(calls_per_request(&system, 1), 0.5, 0.05);
}

#[test]
fn an_upstream_retry_goes_to_the_same_shard_even_in_a_scaled_down_run() {
    for (per_s, shards, failing) in [(200.0, 4, 1), (100_000.0, 1_000, 50)] {
        let fault = format!("[fault.f]\ncomponent = 'db'\nkind = 'failing'\nreplicas = {failing}");
        let system = retried(per_s, "db", &format!("{DB}\nreplicas = 1\nshards = {shards}\n{fault}"));
        let during = FaultImpact::of(&system, &system.faults[0], effort(&system)).during;
        near(1.0 - during.share(), f64::from(failing) / f64::from(shards), 0.1);
    }
}

#[test]
fn the_simulation_and_the_availability_formula_repeat_the_same_calls() {
    // Half of the requests need the database, and only its errors are drawn again.
    for (callee, more) in [("cache", CACHE), ("db", "[call.web.db]\nshare = '50%'")] {
        let system = retried(200.0, callee, &format!("{DB}\nerror_rate = '50%'\n{more}"));
        near(1.0 - steady(&system).on_time.share, 0.5 / 16.0, 0.08);
        near(downtime(&system), 0.5 / 16.0, 1e-6);
    }
}

#[test]
fn a_retry_makes_as_many_calls_as_the_first_attempt() {
    // One call fits within the timeout, and two don't.
    let tables = "[component.web]\nreplicas = 9\nlatency = '1 ms'\ncalls = 'api'\n\
        [component.api]\nkind = 'third party'\nlatency = { p50 = '50 ms', p99 = '51 ms' }\n\
        [call.web.api]\ncount = 1.5\n[call.users.web]\ntimeout = '80 ms'\nattempts = 3";
    near(
        run_for_20_seconds(&system("99% within 1 s", 200.0, tables)).users[0].share(),
        0.5,
        0.05,
    );
}

#[test]
fn a_redelivered_item_makes_the_same_calls() {
    let tables = format!(
        "[component.jobs]\nkind = 'queue'\nconsumer = 'worker'\n{DB}\nerror_rate = '100%'\n\
         [component.worker]\nreplicas = 2\nlatency = '1 ms'\ncalls = 'db'\n[call.worker.db]\nshare = '50%'"
    );
    // Half of the items fail on arrival and then once a second, for half of the run on average.
    near(
        calls_per_request(&system("99% within 1 s", 200.0, &tables), 1),
        0.5 * 10.5,
        0.06,
    );
}

#[test]
fn the_tail_blames_attempts_that_time_out_and_not_the_component_that_passes_them_on() {
    let tables = "[component.lb]\nreplicas = 2\nlatency = '1 ms'\ncalls = ['payment']\n\
        [component.payment]\nkind = 'third party'\nlatency = { p50 = '100 ms', p99 = '900 ms' }\n\
        [call.users.lb]\ntimeout = '480 ms'\nattempts = 3";
    let system = super::system("99% within 2 s", 50.0, tables);
    let [_, _, _, latency, ..] =
        system_analyser::Report::without_faults(&system, super::small_effort(&system)).sections();
    super::verdicts::assert_says(
        &latency,
        "the largest delay is attempts to call lb that timed out or failed",
    );
}
