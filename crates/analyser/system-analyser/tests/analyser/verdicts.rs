//! Regression tests for systems that invite a misleading verdict. Each expected value is derived independently.

use super::{effort, near, system, tiny_effort};
use system_analyser::description::{Fault, FaultKind, FaultTarget};
use system_analyser::faults::FaultImpact;
use system_analyser::parameters::Tunable;
use system_analyser::recovery::Recovery;
use system_analyser::steady_state::SteadyState;
use system_analyser::{Effort, FaultReview, Mark, NamedFault, Report, Section, System, availability};

pub(super) const MET: Option<Mark> = Some(Mark::Good("MET"));
pub(super) const MISSED: Option<Mark> = Some(Mark::Bad("MISSED"));

/// Reads a description from `tests/systems`, with `extra` appended.
pub(super) fn fixture(name: &str, extra: &str) -> System {
    system_analyser::read(&(fixture_text(name) + extra)).unwrap()
}

pub(super) fn fixture_text(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/systems");
    std::fs::read_to_string(format!("{folder}/{name}.toml")).unwrap()
}

pub(super) fn report(system: &System) -> [Section; 6] {
    Report::of(system, tiny_effort(system)).sections()
}

/// Reviews the first custom fault, without the automatic ones.
pub(super) fn fault_review(system: &System, effort: Effort) -> FaultReview {
    let fault = NamedFault::find(system, &system.faults[0].name).unwrap();
    FaultReview::of(system, &fault, effort, |_| {})
}

pub(super) fn inject(system: &System, seed: u64) -> FaultImpact {
    FaultImpact::of(system, &system.faults[0], Effort::of(system, seed))
}

pub(super) fn downtime(system: &System) -> f64 {
    1.0 - availability::total(system, &vec![0.0; system.components.len()])
}

#[track_caller]
fn recovery_time(system: &System, seed: u64) -> f64 {
    match inject(system, seed).recovery {
        Recovery::After(seconds) | Recovery::Draining(seconds) => seconds,
        other => panic!("seed {seed}: {other:?}"),
    }
}

pub(super) fn text(section: &Section) -> String {
    let texts: Vec<_> = section.findings.iter().map(|finding| finding.text.as_str()).collect();
    texts.join("\n").replace('\u{202f}', " ")
}

#[track_caller]
pub(super) fn assert_says(section: &Section, expected: &str) {
    assert!(text(section).contains(expected), "{}", text(section));
}

#[test]
fn a_draining_backlog_recovers_on_every_seed() {
    // A backlog of 2,800 drains at 20/s, and requests are on time again below 300.
    let system = fixture("draining-backlog", "");
    (1..=20).for_each(|seed| near(recovery_time(&system, seed), 125.0, 0.35));
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn a_drain_that_noise_hides_is_observed_for_longer() {
    let system = fixture("draining-backlog", "").with("load.rate", 297.0);
    // One drain time has a standard deviation of 27%, so check the mean. Every seed must recover.
    let total: f64 = (1..=8).map(|seed| recovery_time(&system, seed)).sum();
    near(total / 8.0, 2_670.0 / 3.0, 0.3);
}

#[test]
fn a_burst_long_after_a_fault_is_not_a_failure_to_recover() {
    let system = fixture(
        "busy-queue",
        "[fault.f]\ncomponent = \"a\"\nkind = \"frozen\"\nduration = \"10 ms\"",
    );
    assert!((1..=30).all(|seed| inject(&system, seed).recovery.recovers()));
}

#[test]
fn a_backlog_that_drains_into_another_recovers() {
    let components = r#"
        component.web = { replicas = 1, concurrency = 1, latency.mean = "8 ms", calls = "jobs" }
        component.jobs = { kind = "queue", consumer = "worker", slo = "99% within 1 s", latency.mean = "1 us" }
        component.worker = { replicas = 1, concurrency = 1, latency.mean = "9 ms" }
        fault.f = { component = "web", kind = "frozen", duration = "60 s" }
        load.rate = "100 per second"
        slo = "99% within 1 s"
    "#;
    near(
        recovery_time(&system_analyser::read(components).unwrap(), 1),
        5_900.0 / 11.1,
        0.2,
    );
}

#[test]
fn drain_time_is_backlog_over_headroom_and_the_queue_slo_is_reported() {
    let system = fixture("stalled-consumer", "");
    near(recovery_time(&system, 2), 900.0 * (1_800.0 - 60.0) / 100.0, 0.07);
    let review = fault_review(&system, effort(&system));
    assert_says(review.section(), "wait for up to 30 min, over its 60 s target");
    assert_says(review.section(), "recovery takes about 4.");
}

#[test]
fn availability_includes_detection_time() {
    let system = fixture("slow-detection", "");
    near(downtime(&system), 0.001, 0.01);
    let section = &report(&system)[5];
    assert_eq!(section.findings[0].mark, MISSED);
    assert_says(
        section,
        "(`detection_time`) accounts for 44 min, assuming each outage lasts 60 min",
    );
    near(
        downtime(&system.with("component.app.detection_time", 10.0)),
        1e-6 + 0.001 * 10.0 / 3_600.0,
        0.01,
    );
    for (extra, expected) in [
        ("[call.users.app]\nattempts = 2", 1e-6),
        // Half the requests need a retry, and a tenth get one.
        ("[call.users.app]\nattempts = 2\nretry_budget = \"10%\"", 0.0008),
        ("[shared.zone]\ncount = 2\navailability = \"99.9%\"", 0.002),
    ] {
        near(downtime(&fixture("slow-detection", extra)), expected, 0.01);
    }
}

#[test]
fn availability_includes_the_errors_that_retries_do_not_hide() {
    let system = fixture("steady-errors", "");
    near(downtime(&system), 0.05, 0.001);
    assert_eq!(report(&system)[5].findings[0].mark, MISSED);
    near(
        downtime(&fixture("steady-errors", "[call.users.app]\nattempts = 2")),
        0.0025,
        0.001,
    );
    near(
        downtime(&fixture("steady-errors", "[call.users.app]\nfan_out = 2")),
        0.0975,
        0.001,
    );
}

#[test]
fn timeouts_and_rejections_at_peak_load_miss_the_availability_target() {
    for extra in [
        "[call.users.app]\ntimeout = \"3 ms\"",
        "concurrency = 1\nqueue_limit = 0",
    ] {
        let system = fixture("steady-errors", extra).with("component.app.error_rate", 0.0);
        assert_eq!(
            report(&system)[5].findings[0].mark,
            Some(Mark::Bad("MISSED AT PEAK LOAD"))
        );
    }
}

#[test]
fn there_is_no_circuit_breaker_by_default() {
    let mut system = fixture("redis-down", "");
    for replicas in [1.0, 3.0] {
        let mut system = system.with("component.redis.replicas", replicas);
        system.faults[0].target = FaultTarget::Replicas { component: 1, count: replicas };
        assert!(inject(&system, 1).during.share() < 0.005);
    }
    assert_says(
        &report(&system.with("component.redis.replicas", 2.0))[4],
        "after 10 s (the default `detection_time`)",
    );
    system
        .assumed
        .retain(|(key, _)| key != "component.redis.detection_time");
    near(inject(&system, 1).during.share(), 0.85, 0.05);
    assert_says(&report(&system)[4], "after 10 s (`detection_time`)");
}

#[test]
fn an_optional_dependency_that_exhausts_its_callers_workers_is_flagged() {
    let system = fixture("optional-redis", "");
    let [.., faults, availability] = report(&system);
    assert_says(&faults, "Recovery: redis is frozen");
    assert_says(&faults, "Requests can succeed without redis, but");
    assert_says(&availability, "even optional calls to redis");
    assert_eq!(availability.findings[0].mark, MISSED);
    near(downtime(&system), 0.005, 0.01);
    near(
        downtime(&system.with("call.rails.redis.timeout", f64::INFINITY)),
        0.005,
        0.01,
    );

    let [.., faults, availability] = report(&system.with("call.rails.redis.timeout", 0.01));
    assert_says(&faults, "redis 100%.");
    assert_eq!(
        [faults.findings.last().unwrap().mark, availability.findings[0].mark],
        [None, MET]
    );
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn the_crossover_search_knows_that_an_overloaded_system_cannot_recover() {
    let system = fixture("little-headroom", "");
    let all = text(&Report::of(&system, Effort::of(&system, 1)).crossovers());
    let (_, recovery) = all.split_once("fails to recover if").expect(&all);
    // Capacity is 2,667 requests/s, and the search has a resolution of about 5%.
    assert!(
        recovery.contains("is 2,700/s") || recovery.contains("is 2,800/s"),
        "{all}"
    );
    assert!(recovery.contains("component.web.replicas is 1 "), "{all}");
}

#[test]
fn a_fault_keeps_its_real_size_in_a_scaled_down_run() {
    let system = fixture("large-fleet", "[shared.rack]\ncount = 50");
    let replicas = |count| FaultTarget::Replicas { component: 0, count };
    for (target, kind, expected) in [
        (replicas(1.0), FaultKind::Slow(10.0), 0.001),
        (replicas(120.0), FaultKind::Failing(0.001), 0.12),
        // Detection takes half of the fault's 20 s.
        (FaultTarget::Shared(0), FaultKind::Down, 0.01),
    ] {
        let fault = Fault { target, kind, ..system.faults[0].clone() };
        let result = FaultImpact::of(&system, &fault, Effort::of(&system, 1));
        near(result.baseline.share() - result.during.share(), expected, 0.3);
    }
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn a_close_result_is_run_for_longer_and_shows_its_uncertainty() {
    // Erlang C gives 97.99% on time and a p99 of 235 ms.
    let system = fixture("busy-queue", "");
    let steady = SteadyState::of(&system, Effort::of(&system, 26));
    let (low, high) = steady.percentile_interval(0.99).unwrap();
    assert!((steady.on_time.low..steady.on_time.high).contains(&0.9799) && (low..high).contains(&0.235));
    let sections = Report::without_faults(&system, Effort::of(&system, 26)).sections();
    assert_eq!(sections[0].findings[0].mark, MISSED);
    assert_says(&sections[0], "longer run, the on-time rate is likely");
    assert_says(&sections[3], "ms (likely ");
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn busy_queues_that_miss_their_slo_never_pass_by_chance() {
    // M/M/1 latency is exponential with rate μ − λ. Each target leaves 1.5% of requests late.
    for per_s in [80.0, 93.0, 98.0, 99.5] {
        let slo = format!("99% within {:.0} ms", -1e3 * libm::log(0.015) / (100.0 - per_s));
        let system = system(
            &slo,
            per_s,
            "[component.a]\nreplicas = 1\nconcurrency = 1\nlatency = { mean = \"10 ms\" }",
        );
        for seed in 1..=25 {
            let result = SteadyState::quick(&system, Effort::of(&system, seed)).on_time;
            assert_ne!(result.reaches(0.99), Some(true), "{per_s}/s, seed {seed}: {result:?}");
        }
    }
}

/// A web tier with 20 workers that calls `dep`, at 100 requests/s.
pub(super) fn web_calling(rest: &str) -> System {
    let web = r#"
        slo = "99% within 300 ms"
        availability = "99.9%"
        load.rate = "100/s"
        component.web = { replicas = 2, concurrency = 10, latency = "5 ms", calls = "dep" }
    "#;
    system_analyser::read(&format!("{web}{rest}")).unwrap()
}

/// A queue called `jobs` that receives 100 items/s and feeds `worker`.
fn queue_feeding(queue_keys: &str, rest: &str) -> System {
    let queue = format!(
        r#"[component.jobs]
        kind = "queue"
        consumer = "worker"
        {queue_keys}"#
    );
    system("99% within 100 ms", 100.0, &format!("{queue}\n{rest}"))
}

#[test]
fn nothing_stops_calls_to_a_dead_dependency_that_has_no_replica() {
    const DB: &str = r#"component.db = { kind = "store", latency = "10 ms" }"#;
    for (dep, db, replicas, expected) in [
        (r#"kind = "third party""#, "", "", 0.0),
        (
            r#"kind = "cache", replicas = 1, backend = "db", hit_rate = "90%""#,
            DB,
            "",
            0.0,
        ),
        // Only the requests for one shard in four wait.
        (r#"kind = "store", shards = 4, replicas = 1"#, "", "replicas = 1,", 0.75),
    ] {
        let system = web_calling(&format!(
            r#"component.dep = {{ {dep}, latency = "2 ms" }}
            {db}
            call.web.dep = {{ timeout = "310 ms", optional = true }}
            fault.f = {{ component = "dep", {replicas} kind = "down", duration = "2 min" }}"#
        ));
        let result = inject(&system, 1);
        assert!(
            (result.during.share() - expected).abs() < 0.04,
            "{dep}: {}",
            result.during.share()
        );
        assert_eq!(result.detected, None, "{dep}");
    }
}

#[test]
fn an_optional_call_deep_in_the_graph_that_exhausts_the_entry_point_is_flagged() {
    let [.., faults, availability] = report(&web_calling(
        r#"component.dep = { replicas = 2, concurrency = 500, latency = "10 ms", calls = "features" }
        component.features = { kind = "store", replicas = 1, latency = "2 ms", availability = "99.5%" }
        call.dep.features = { timeout = "800 ms", optional = true }"#,
    ));
    assert_says(&faults, "Requests can succeed without features, but");
    assert_eq!(availability.findings[0].mark, MISSED);
}

#[test]
fn a_rare_call_that_exhausts_the_workers_does_not_pass_the_availability_target() {
    // Five calls a second that each wait for 20 s need 100 workers, so nearly every request fails while dep is down.
    let system = web_calling(
        r#"component.dep = { kind = "third party", latency = "20 ms", availability = "99%" }
        call.web.dep = { share = "5%", timeout = "20 s", optional = true }"#,
    );
    let [.., availability] = report(&system);
    assert_eq!(availability.findings[0].mark, MISSED);
    assert_says(&availability, "Availability is 99");
    assert_says(&availability, "Hung calls to dep hold");
    let [.., availability] = report(&system.with("call.web.dep.timeout", 0.1));
    assert_eq!(availability.findings[0].mark, MET);
}

#[test]
fn an_optional_dependency_that_stalls_a_queue_is_flagged() {
    let system = queue_feeding(
        r#"slo = "99% within 60 s""#,
        r#"[component.worker]
        replicas = 2
        concurrency = 4
        latency = "10 ms"
        calls = "stats"
        [component.stats]
        kind = "third party"
        latency = "5 ms"
        [call.worker.stats]
        timeout = "1 s"
        optional = true"#,
    );
    let faults = &report(&system)[4];
    assert_says(
        faults,
        "worker 100% (but the jobs queue stalls), stats 100% (but the jobs queue stalls).",
    );
    assert_says(faults, "Requests can succeed without stats, but");
    assert_says(
        &report(&system.with("call.worker.stats.timeout", 0.02))[4],
        "stats 100%.",
    );
}

#[test]
#[ignore = "slow: searches for the crossovers of three systems"]
fn recovery_fails_from_the_load_that_saturates_the_bottleneck() {
    // Each system is 80% busy, so it saturates at 125 requests/s.
    for system in [
        web_calling(r#"component.dep = { kind = "store", replicas = 1, concurrency = 2, latency = "16 ms" }"#),
        web_calling(
            r#"component.dep = { kind = "third party", latency = { p50 = "150 ms", p99 = "270 ms" } }
            call.web.dep.timeout = "5 s""#,
        ),
        queue_feeding(
            r#"slo = "99% within 60 s""#,
            "[component.worker]\nreplicas = 2\nconcurrency = 1\nlatency = \"16 ms\"",
        ),
    ] {
        let all = text(&Report::of(&system, effort(&system).times(0.1)).crossovers());
        let (_, recovery) = all.split_once("fails to recover if").expect(&all);
        assert!(recovery.contains("load.rate is 130/s"), "{all}");
    }
}

#[test]
fn a_service_time_given_without_a_key_is_not_called_a_default() {
    let system = web_calling(r#"component.dep = { replicas = 1, latency = "10 ms" }"#);
    let is_assumed = |key: &str| {
        system
            .parameters()
            .iter()
            .find(|one| one.key == key)
            .unwrap()
            .is_assumed(&system)
    };
    assert!(!is_assumed("component.dep.latency.mean") && is_assumed("component.dep.concurrency"));
}

#[test]
fn drain_time_follows_from_the_backlog_after_other_faults() {
    // Capacity is 125 items/s, so a backlog drains at 25/s. The SLO tolerates a backlog of 3,000.
    for (queue_keys, fault, backlog) in [
        (
            "",
            "component = 'worker'\nkind = 'slow'\nfactor = 5",
            (100.0 - 25.0) * 600.0,
        ),
        (
            "",
            "component = 'worker'\nkind = 'frozen'\nreplicas = 1",
            (100.0 - 62.5) * 600.0,
        ),
        ("queue_limit = 10000", "component = 'worker'\nkind = 'frozen'", 10_000.0),
    ] {
        let system = queue_feeding(
            &format!("slo = '99% within 30 s'\n{queue_keys}"),
            &format!(
                "[component.worker]\nreplicas = 2\nconcurrency = 1\nlatency = '16 ms'\n[fault.f]\nduration = '10 min'\n{fault}"
            ),
        );
        near(recovery_time(&system, 1), (backlog - 3_000.0) / 25.0, 0.12);
    }
}
