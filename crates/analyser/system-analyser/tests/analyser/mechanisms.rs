//! Checks each simulated mechanism against a closed form or an independent calculation.

use super::near;
use models::queueing::{erlang_b, erlang_c};
use std::ops::Range;
use system_analyser::System;
use system_analyser::run::{Count, Plan, Run, Scale, spans};

/// Every fault begins after this many one-second slices.
const START: usize = 10;

fn system(per_s: f64, tables: &str) -> System {
    system_analyser::read(&format!(
        "slo = \"99% within 1 s\"\n[load]\nrate = \"{per_s}/s\"\n{tables}"
    ))
    .unwrap()
}

/// Runs the system's first fault, if it has one, with the load divided by `by`.
fn run_scaled(system: &System, seconds: usize, by: f64) -> Run {
    let calls = Scale::of(system, f64::INFINITY, 1.0).calls_per_s / by;
    let scale = Scale::of(system, calls * 1.000_001, 1.0);
    assert_eq!(scale.by, by);
    let fault = system.faults.first().map(|fault| (fault, START));
    let run = Plan { system, scale: &scale, slice: 1.0, measured: 0..seconds, fault, seed: 1 }.run(20.0);
    assert!(!run.is_aborted);
    run
}

fn run(system: &System, seconds: usize) -> Run {
    run_scaled(system, seconds, 1.0)
}

fn users(run: &Run, slices: Range<usize>) -> Count {
    Count::sum(&run.users[slices])
}

fn failure_rate(run: &Run, slices: Range<usize>) -> f64 {
    let count = users(run, slices);
    count.failed / count.total
}

fn mean_latency(run: &Run) -> f64 {
    run.served.iter().map(|one| f64::from(one.seconds)).sum::<f64>() / run.served.len() as f64
}

/// A frontend that takes no time and never queues, and a backend that never queues either.
fn pair(latency: &str, call: &str) -> String {
    format!(
        "[component.web]\nreplicas = 1\nconcurrency = 100000\nlatency = {{ mean = \"1 us\" }}\ncalls = [\"api\"]\n\
         [component.api]\nkind = \"third party\"\nlatency = {latency}\n[call.web.api]\n{call}\n"
    )
}

const EXPONENTIAL: &str = "{ mean = \"10 ms\" }";
const CONSTANT: &str = "{ p50 = \"10 ms\", p99 = \"10.01 ms\" }";

fn server(concurrency: usize, more: &str) -> String {
    format!("[component.web]\nreplicas = 1\nconcurrency = {concurrency}\nlatency = {EXPONENTIAL}\n{more}\n")
}

#[test]
fn a_load_fault_adds_the_area_under_its_curve() {
    for (kind, factor, first_half, second_half) in [("spike", 3.0, 3.0, 3.0), ("ramp", 5.0, 2.0, 4.0)] {
        let fault = format!("[fault.x]\nkind = \"{kind}\"\nfactor = {factor}\nduration = \"20 s\"");
        let run = run(&system(1_000.0, &server(1_000, &fault)), 40);
        for (slices, multiple) in [(0..10, 1.0), (10..20, first_half), (20..30, second_half), (30..40, 1.0)] {
            near(users(&run, slices).total, 10_000.0 * multiple, 0.03);
        }
    }
}

#[test]
fn routes_have_their_own_share_calls_slo_and_spike() {
    let routes = "[route.read]\nshare = \"75%\"\nslo = \"99% within 10 ms\"\n\
                  [route.write]\nshare = \"25%\"\nslo = \"99% within 20 ms\"\n[route.write.call.web.api]\ncount = 2\n\
                  [fault.x]\nkind = \"spike\"\nroute = \"write\"\nfactor = 3\nduration = \"20 s\"";
    let run = run(&system(1_000.0, &pair(EXPONENTIAL, routes)), 30);
    let [read, write] = [0, 1].map(|route| Count::sum(&run.routes[route][10..30]));
    near(read.total, 15_000.0, 0.03);
    near(write.total, 15_000.0, 0.03);
    // The distribution functions of an exponential and of the sum of two.
    near(read.share(), 1.0 - libm::exp(-1.0), 0.02);
    near(write.share(), 1.0 - 3.0 * libm::exp(-2.0), 0.02);
}

#[test]
fn bounded_parallelism_takes_as_long_as_a_pool_of_workers() {
    let latency = |of: &str| mean_latency(&run(&system(200.0, &pair(of, "count = 10\nparallelism = 3")), 30));
    near(latency(CONSTANT), 0.04, 0.01);
    // Eight completions with three calls in flight, one with two, and one with one.
    near(latency(EXPONENTIAL), 0.01 * (8.0 / 3.0 + 1.0 / 2.0 + 1.0), 0.02);
}

#[test]
fn an_asynchronous_call_adds_load_but_no_latency_or_errors() {
    let system = system(
        500.0,
        &pair(&format!("{EXPONENTIAL}\nerror_rate = \"50%\""), "async = true"),
    );
    let run = run(&system, 10);
    assert_eq!(failure_rate(&run, 0..10), 0.0);
    assert!(mean_latency(&run) < 1e-5);
    near(
        run.sum(1, 0..10, |sample| sample.requests),
        users(&run, 0..10).total,
        0.01,
    );
}

#[test]
fn a_pool_is_erlang_c_and_a_bulkhead_is_erlang_b() {
    let queueing = run(&system(600.0, &pair(EXPONENTIAL, "pool = 8")), 100);
    near(
        mean_latency(&queueing),
        0.01 + erlang_c(8, 6.0).unwrap() / (800.0 - 600.0),
        0.04,
    );
    let bulkhead = run(
        &system(600.0, &pair(EXPONENTIAL, "pool = 8\npool_timeout = \"0 s\"")),
        100,
    );
    near(failure_rate(&bulkhead, 0..100), erlang_b(8, 6.0), 0.05);
}

#[test]
fn a_pool_keeps_its_throughput_when_scaled_down() {
    // Five connections serve 500 calls/s. A third of that is not a whole number of connections.
    let system = system(2_000.0, &pair(CONSTANT, "pool = 5\npool_timeout = \"200 ms\""));
    for by in [1.0, 3.0] {
        near(1.0 - failure_rate(&run_scaled(&system, 30, by), 5..30), 0.25, 0.04);
    }
}

/// The fraction of customers who leave an M/M/1 queue because they would wait longer than `timeout` (Barrer, 1957).
fn reneging(arrivals: f64, service: f64, timeout: f64) -> f64 {
    let (load, decay) = (arrivals / service, libm::exp(-(service - arrivals) * timeout));
    (1.0 - load) * load * decay / (1.0 - load * load * decay)
}

#[test]
fn queue_and_pool_timeouts_match_a_queue_with_impatient_customers() {
    let shedding = server(1, "queue_timeout = \"20 ms\"");
    for tables in [shedding, pair(EXPONENTIAL, "pool = 1\npool_timeout = \"20 ms\"")] {
        near(
            failure_rate(&run(&system(90.0, &tables), 600), 0..600),
            reneging(90.0, 100.0, 0.02),
            0.04,
        );
    }
}

#[test]
fn a_frozen_machine_sheds_expired_requests_when_it_resumes() {
    let more = "queue_timeout = \"1 s\"\n[fault.x]\ncomponent = \"web\"\nkind = \"frozen\"\nduration = \"5 s\"";
    let run = run(&system(500.0, &server(20, more)), 20);
    // Only those that find a free worker escape.
    assert!(failure_rate(&run, 10..14) > 0.98);
    assert_eq!(failure_rate(&run, 15..20), 0.0);
}

#[test]
fn lifo_keeps_serving_at_capacity_under_overload() {
    let on_time = |order: &str| users(&run(&system(2_000.0, &server(10, order)), 20), 10..20).share();
    assert_eq!(on_time(""), 0.0);
    near(on_time("queue_order = \"lifo\""), 0.5, 0.03);
}

#[test]
fn a_token_bucket_admits_its_burst_and_then_its_rate() {
    let system = system(2_000.0, &server(1_000, "rate_limit = \"500/s\"\nburst = 3000"));
    for by in [1.0, 4.0] {
        let run = run_scaled(&system, 10, by);
        let count = users(&run, 0..10);
        near(by * (count.total - count.failed), 3_000.0 + 10.0 * 500.0, 0.005);
        assert_eq!(run.sum(0, 0..10, |sample| sample.rejected), count.failed);
    }
}

#[test]
fn a_circuit_breaker_opens_sends_one_trial_per_period_and_closes() {
    let tables = "timeout = \"1 s\"\n\
                  circuit_breaker = { error_rate = \"50%\", min_calls = 20, window = \"4 s\", open_for = \"4 s\" }\n\
                  [fault.x]\ncomponent = \"api\"\nkind = \"down\"\nduration = \"60 s\"";
    let run = run(&system(200.0, &pair(EXPONENTIAL, tables)), 90);
    let calls = |slices| run.sum(1, slices, |sample| sample.requests);
    // Failures arrive from 1 s into the fault, and match the successes left in the window 1.5 s later.
    near(calls(10..15), 2.4 * 200.0, 0.15);
    // Each cycle is four seconds open and one second waiting for the trial.
    assert_eq!(calls(15..65), 10.0);
    assert_eq!((failure_rate(&run, 75..90), run.opened_breakers.len()), (0.0, 1));
}

fn outage_seconds(store: &str, fault: &str) -> f64 {
    let tables = format!(
        "[component.db]\nkind = \"store\"\nreplicas = 1\nconcurrency = 100\nlatency = {EXPONENTIAL}\n{store}\n\
         [call.users.db]\ntimeout = \"1 s\"\n[fault.x]\nkind = \"down\"\nduration = \"30 s\"\n{fault}"
    );
    let run = run(&system(200.0, &tables), 70);
    (0..70).map(|slice| failure_rate(&run, slice..slice + 1)).sum()
}

#[test]
fn an_outage_lasts_until_the_failover_or_the_restart() {
    let (standby, db) = ("standbys = 1\nfailover_time = \"12 s\"", "component = \"db\"");
    near(outage_seconds("", db), 30.0, 0.01);
    near(outage_seconds("startup_time = \"20 s\"", db), 50.0, 0.01);
    near(outage_seconds(standby, db), 12.0, 0.01);
    // A standby in the only zone fails with its primary.
    for (zones, seconds) in [(1, 30.0), (2, 12.0)] {
        let zone = format!("shared = \"zone\"\n[shared.zone]\ncount = {zones}\navailability = \"99.9%\"");
        near(outage_seconds(standby, &zone), seconds, 0.01);
    }
}

#[test]
fn an_autoscaler_follows_the_formula_after_its_delay_and_scales_in_five_minutes_later() {
    // Six replicas are each at the target. The spike needs 2.4 times as many, which is 14.4.
    for metric in [
        "metric = \"rate\", target = \"50/s\"",
        "metric = \"utilisation\", target = \"10%\"",
    ] {
        let tables = format!(
            "[component.web]\nreplicas = 6\nconcurrency = 5\nlatency = {CONSTANT}\nstartup_time = \"20 s\"\n\
             autoscale = {{ {metric}, max = 50, delay = \"10.5 s\" }}\n\
             [fault.x]\nkind = \"spike\"\nfactor = 2.4\nduration = \"90 s\""
        );
        let run = run(&system(300.0, &tables), 450);
        let replicas = |second: usize| run.metrics[START + second - 1][0].replicas;
        assert_eq!([45, 46, 61, 420].map(replicas), [6.0, 12.0, 15.0, 15.0]);
        assert!(replicas(421) <= 7.0);
    }
}

#[test]
fn an_autoscaler_step_at_most_doubles_the_replicas_or_reaches_four() {
    let tables = format!(
        "[component.web]\nreplicas = 1\nlatency = {CONSTANT}\n\
         autoscale = {{ metric = \"rate\", target = \"2/s\", max = 60, delay = \"20 s\" }}\n\
         [fault.x]\nkind = \"spike\"\nfactor = 100\nduration = \"120 s\""
    );
    let run = run(&system(2.0, &tables), 120);
    let replicas = [25, 40, 55, 70, 85, 100].map(|second| run.metrics[START + second][0].replicas);
    assert_eq!(replicas, [1.0, 4.0, 8.0, 16.0, 32.0, 60.0]);
}

#[test]
fn an_autoscaled_consumer_drains_its_queue_at_its_maximum_size() {
    let tables = format!(
        "[component.jobs]\nkind = \"queue\"\nconsumer = \"worker\"\nslo = \"99% within 60 s\"\nlatency = \"1 ms\"\n\
         [component.worker]\nreplicas = 1\nconcurrency = 1\nlatency = {CONSTANT}\n\
         autoscale = {{ metric = \"backlog\", target = 10, max = 3, delay = \"5 s\" }}\n\
         [fault.x]\nkind = \"spike\"\nfactor = 10\nduration = \"60 s\""
    );
    let run = run(&system(50.0, &tables), 100);
    let backlog = |second: usize| run.metrics[START + second - 1][0].waiting;
    // 500 items/s arrive. One replica completes 100 per second, and from 20 s on three complete 300.
    near(backlog(20), 20.0 * 400.0, 0.04);
    near(backlog(60), 20.0 * 400.0 + 40.0 * 200.0, 0.04);
    near(backlog(60) - backlog(90), 30.0 * 250.0, 0.03);
}

#[test]
fn spans_nest_inside_their_parents() {
    let all = spans(&system(100.0, &pair(EXPONENTIAL, "count = 3")), 1, 200);
    let roots = all.iter().filter(|span| span.parent.is_none()).count();
    assert!(roots > 150 && all.len() == 4 * roots);
    for child in all.iter().filter(|span| span.component == 1) {
        let parent = all.iter().find(|span| Some(span.id) == child.parent).unwrap();
        assert!(parent.start <= child.start && child.end <= parent.end && parent.id == child.trace);
    }
}
