//! Follows the advice for generated systems as a user would, and checks what it promised with another seed.

use super::advice::{MAX_CHANGES, advised, applied, changes};
use super::brute_force::{descriptions, losses};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};
use system_analyser::description::MONTH;
use system_analyser::replay::{Replay, Schedule};
use system_analyser::run::Count;
use system_analyser::{Effort, Outcome, Report, Scope, System, read};

/// Most systems are checked with this fraction of the usual effort.
const SCREENING: f64 = 0.06;
/// Five minutes a month, which the advice itself treats as no change in downtime.
const TRIVIAL: f64 = 300.0 / MONTH;
/// The requests in the plain run that counts steady-state failures.
const REQUESTS: f64 = 60_000.0;

/// A service with a cache, a database and a slow third party that some requests or one route need.
fn shops() -> impl Strategy<Value = String> {
    let target = select(vec!["", "availability = '99.5%'", "availability = '99.9%'"]);
    let api = (select(vec![1, 2, 4]), select(vec![2, 8, 32]));
    let db = select(vec![
        "replicas = 1",
        "replicas = 3, concurrency = 1",
        "standbys = 1, failover_time = '10 min'",
        "replicas = 2, error_rate = '0.5%'",
        "replicas = 2, concurrency = 1, queue_limit = 0",
    ]);
    let db_call = select(vec![
        "",
        "timeout = '20 ms'",
        "timeout = '200 ms', attempts = 4",
        "pool = 1",
    ]);
    let pay_call = select(vec![
        "",
        "timeout = '400 ms',",
        "optional = true,",
        "timeout = '30 s', attempts = 2,",
    ]);
    let rest = select(vec![
        "",
        "shared.zone.count = 3",
        "fault.rush = { kind = 'spike', factor = 3, slo = '90% within 1 s' }",
        "route.browse = { share = '90%', component.api.calls = 'cache' }\n\
         route.buy = { share = '10%', slo = '95% within 2 s', call.api.pay.share = '100%' }",
    ]);
    let share = select(vec!["1%", "10%"]);
    (target, api, db, db_call, pay_call, share, rest).prop_map(|(target, api, db, db_call, pay_call, share, rest)| {
        let (replicas, workers) = api;
        format!(
            "slo = '98% within 800 ms'\n{target}\nload.rate = '50/s'\n{rest}\n\
             call.api.db = {{ {db_call} }}\ncall.api.pay = {{ {pay_call} share = '{share}' }}\n\
             [component]\n\
             api = {{ replicas = {replicas}, concurrency = {workers}, latency = '15 ms', \
             calls = ['cache', 'db', 'pay'], price = '$100 a month' }}\n\
             cache = {{ kind = 'cache', hit_rate = '90%', backend = 'db' }}\n\
             db = {{ kind = 'store', latency = '8 ms', price = '$300 a month', {db} }}\n\
             pay = {{ kind = 'third party', latency = {{ p50 = '200 ms', p99 = '700 ms' }}, availability = '99.95%' }}\n"
        )
    })
}

/// Each route's requests in the second half of a plain run.
fn plain_run(system: &System) -> Vec<Count> {
    let schedule = Schedule { slice: REQUESTS / system.load.per_s / 20.0, slices: 20, fault_start: 0, calls: 1e7 };
    let routes = Replay::of(system, None, schedule, 7).routes.into_iter();
    Vec::from_iter(routes.map(|route| Count::sum(route.slices.iter().skip(10).map(|slice| &slice.count))))
}

/// The promises that a change doesn't keep.
fn broken_promises(text: &str, change: &Value, was_met: &[bool], today: &[Count], effort: f64) -> Vec<String> {
    let (before, after) = (read(text).unwrap(), read(&applied(text, change)).unwrap());
    let analyse = |seed: u64| Report::of(&after, Effort::of(&after, seed).times(effort));
    let mut broken = Vec::new();
    // Parsing can change a number's last digit, so both sides go through it.
    if serde_json::from_str::<Value>(&json!(analyse(1).verdicts()).to_string()).unwrap() != change["slos"] {
        broken.push("the description with these settings is not the system that was analysed".into());
    }
    let report = analyse(2);
    for (i, verdict) in report.verdicts().iter().enumerate() {
        let promised = &change["slos"][i];
        let is_broken = was_met.get(i) == Some(&true) && promised["outcome"] != "met";
        if is_broken || (promised["outcome"] == "met" && verdict.outcome == Outcome::Missed) {
            broken.push(format!("it promised {promised}, but gives {verdict:?}"));
        }
        let downtime = [verdict.measured, promised["measured"].as_f64()].map(|up| 1.0 - up.unwrap_or(0.0));
        let is_calculated = verdict.scope == Scope::Availability && verdict.interval.is_none();
        if is_calculated
            && promised["interval"].is_null()
            && downtime[0] > (1.5 * downtime[1]).max(downtime[1] + TRIVIAL)
        {
            broken.push(format!("the downtime is {}, and not {}", downtime[0], downtime[1]));
        }
    }
    let mut marks = report.sections()[4]
        .findings
        .clone()
        .into_iter()
        .filter_map(|one| one.mark);
    if change["can_stay_down"] == false && marks.any(|mark| mark.label() == "DOES NOT RECOVER") {
        broken.push("it does not recover".into());
    }
    // The formula misses an overload that comes from retries. Shedding one is allowed, if the change says so.
    let sheds_openly = Count::sum(today).share() < 0.5 && change["added_failures"] != json!([]);
    let is_overloaded = sheds_openly || !system_analyser::overload::Overload::all(&before).is_empty();
    for (r, (old, new)) in today.iter().zip(plain_run(&after)).enumerate() {
        let slo = before.routes.get(r).map_or(before.slo, |route| route.slo);
        let allowed = 0.1 * (1.0 - slo.share.max(before.availability_target.unwrap_or(0.0)));
        let expected = new.total * (old.failed / old.total + allowed);
        if !is_overloaded && new.failed > expected + 5.0 * expected.sqrt() + 3.0 {
            broken.push(format!("route {r} goes from {old:?} to {new:?}"));
        }
    }
    broken
}

/// The number of changes that the advice offers, and the promises that they break.
fn check_advice(text: &str, effort: f64, wanted: usize) -> (usize, Vec<String>) {
    let system = read(text).expect(text);
    let review = advised(&system, Effort::of(&system, 1).times(effort), wanted);
    let was_met = Vec::from_iter(review.verdicts.iter().map(|one| one.outcome == Outcome::Met));
    let (changes, mut broken) = (changes(&review), Vec::new());
    let today = plain_run(&system);
    for change in &changes {
        let promises = broken_promises(text, change, &was_met, &today, effort).into_iter();
        broken.extend(promises.map(|promise| format!("after {}, {promise}", change["text"])));
    }
    (changes.len(), broken)
}

/// `DSR_ONLY` selects one system by its number.
fn follow_advice(systems: &impl Strategy<Value = String>, count: usize) {
    let (mut runner, mut followed, mut wrong) = (TestRunner::deterministic(), 0, 0);
    let only = std::env::var("DSR_ONLY").ok();
    for n in 0..count {
        let text = systems.new_tree(&mut runner).unwrap().current();
        if only.as_ref().is_some_and(|only| *only != n.to_string()) {
            continue;
        }
        // The search for the best change alone takes shortcuts, so it is checked too.
        let wanted = if n % 2 == 0 { MAX_CHANGES } else { 1 };
        let (mut changes, mut broken) = check_advice(&text, SCREENING, wanted);
        // Small runs are noisier than any that a user gets, so they only raise a suspicion.
        if !broken.is_empty() {
            println!("System {n} is checked again with the usual effort");
            (changes, broken) = check_advice(&text, 1.0, wanted);
        }
        for promise in &broken {
            println!("WRONG: in system {n}, {promise}\n{text}");
        }
        (followed, wrong) = (followed + changes, wrong + broken.len());
    }
    println!("{count} systems: {followed} changes followed; {wrong} promises broken");
    assert_eq!(wrong, 0);
    assert!(only.is_some() || 2 * followed >= count, "too few systems got advice");
}

#[test]
fn the_advice_for_a_few_generated_systems_keeps_its_promises() {
    follow_advice(&shops(), 3);
}

#[test]
#[ignore = "nightly: follows the advice for 250 systems"]
fn nightly_advice_keeps_its_promises() {
    let outages = losses().prop_map(|(text, _)| text);
    follow_advice(&prop_oneof![4 => shops(), 1 => descriptions(), 1 => outages], 250);
}
