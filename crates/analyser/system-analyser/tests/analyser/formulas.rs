//! Checks the simulation and the availability model against exact formulas.

use super::{effort, near, steady, system};
use models::{queueing, quorum, tails};
use system_analyser::availability;
use system_analyser::executor::Executor;
use system_analyser::faults::FaultImpact;
use system_analyser::parameters::{Affects, Tunable};
use system_analyser::recovery::Recovery;
use system_analyser::sensitivity::{Size, nearest};
use system_analyser::steady_state::SteadyState;
use system_analyser::{Effort, Outcome, Report, System, flow};

/// A frontend with negligible service time.
fn front(calls: &str) -> String {
    format!(
        "[component.front]\nreplicas = 1\nconcurrency = 100000\navailability = \"100 %\"\nlatency = {{ mean = \"1 us\" }}\ncalls = {calls}\n"
    )
}

/// A component with no queueing.
fn other(name: &str, more: &str) -> String {
    format!("[component.{name}]\nkind = \"third party\"\nlatency = {{ mean = \"10 ms\" }}\n{more}\n")
}

fn up(system: &System) -> f64 {
    availability::of(system, &vec![0.0; system.components.len()]).up
}

#[test]
fn a_single_queue_is_erlang_c() {
    // M/M/8 at 80% utilisation: the wait is either zero or exponential.
    let (concurrency, per_s, work, within) = (8, 640.0, 0.01, 0.04);
    let waits = queueing::erlang_c(concurrency, per_s * work).unwrap();
    let (of_work, of_wait) = (1.0 / work, f64::from(concurrency) / work - per_s);
    let both = (of_wait * libm::exp(-of_work * within) - of_work * libm::exp(-of_wait * within)) / (of_wait - of_work);
    let late = (1.0 - waits) * libm::exp(-of_work * within) + waits * both;
    let steady = steady(&system(
        "99 % within 40 ms",
        per_s,
        "[component.desk]\nreplicas = 1\nconcurrency = 8\nlatency = { mean = \"10 ms\" }",
    ));
    near(1.0 - steady.on_time.share, late, 0.08);
    near(steady.utilisation[0], 0.8, 0.02);
}

#[test]
fn a_pool_without_a_queue_matches_erlang_b() {
    let steady = steady(&system(
        "99 % within 1 s",
        640.0,
        "[component.desk]\nreplicas = 1\nconcurrency = 8\nqueue_limit = 0\nlatency = { mean = \"10 ms\" }",
    ));
    near(
        steady.users().failed / steady.users().total,
        queueing::erlang_b(8, 6.4),
        0.03,
    );
}

#[test]
fn a_fan_out_is_the_tail_formula_and_a_hedge_its_product() {
    let leaves = "[component.leaf]\nkind = \"store\"\nshards = 20\nconcurrency = 1000\nlatency = { p50 = \"10 ms\", p99 = \"100 ms\" }\n[call.front.leaf]\nfan_out = \"every shard\"\n";
    let late = |more: &str| {
        1.0 - steady(&system(
            "99 % within 100 ms",
            50.0,
            &format!("{}{leaves}{more}", front("\"leaf\"")),
        ))
        .on_time
        .share
    };
    near(late(""), tails::any_slow(0.01, 20), 0.05);
    near(late("wait_for = 19"), quorum::quorum_probability(20, 2, 0.01), 0.2);
    // A request hedged after 90 ms has 10 ms left, which is the median.
    near(late("hedge_after = \"90 ms\""), tails::any_slow(0.01 * 0.5, 20), 0.07);
}

#[test]
fn a_quorum_waits_for_the_second_of_three() {
    let store = "[component.db]\nkind = \"store\"\nconcurrency = 1000\nlatency = { mean = \"10 ms\" }\n[call.front.db]\nquorum = \"majority\"";
    let steady = steady(&system(
        "99 % within 10 ms",
        100.0,
        &format!("{}{store}", front("\"db\"")),
    ));
    near(
        steady.on_time.share,
        quorum::quorum_probability(3, 2, 1.0 - libm::exp(-1.0)),
        0.01,
    );
}

#[test]
fn serial_and_redundant_components_compose() {
    let with = |calls: &str, more: &str| {
        let components = [
            front(calls),
            other("a", "error_rate = \"10 %\"\navailability = \"90 %\""),
            other("b", "error_rate = \"20 %\"\navailability = \"80 %\""),
        ];
        system("99 % within 10 s", 100.0, &(components.concat() + more))
    };
    for (calls, more, served) in [
        ("[\"a\", \"b\"]", "", 0.9 * 0.8),
        ("[[\"a\", \"b\"]]", "", 0.9 * 0.8),
        ("[{ any = [\"a\", \"b\"] }]", "", 1.0 - 0.1 * 0.2),
        (
            "[\"a\", \"b\"]",
            "[call.front.b]\noptional = true\ntimeout = \"1 s\"",
            0.9,
        ),
        ("[\"a\", \"b\"]", "[call.front.b]\nshare = \"50 %\"", 0.9 * 0.9),
    ] {
        near(steady(&with(calls, more)).on_time.share, served, 0.01);
        for (key, perfect) in [("error_rate", 0.0), ("availability", 1.0)] {
            let one_cause = ["a", "b"].iter().fold(with(calls, more), |system, component| {
                system.with(&format!("component.{component}.{key}"), perfect)
            });
            near(up(&one_cause), served, 1e-9);
        }
    }
    // Errors are independent between attempts, but an outage affects all of them.
    for (more, served) in [
        ("attempts = 2", 0.9 * 0.96),
        ("count = 2", 0.9 * 0.64),
        ("attempts = 2\nretry_budget = \"5 %\"", 0.9 * 0.84),
    ] {
        let system = with("[\"a\", \"b\"]", &format!("[call.front.b]\n{more}"));
        near(steady(&system).on_time.share, served, 0.01);
        near(up(&system), 0.9 * 0.8 * served, 1e-9);
    }
}

#[test]
fn shared_dependencies_limit_replica_availability() {
    let with = |shared: &str| {
        let store = "[component.db]\nkind = \"store\"\navailability = \"100 %\"\nlatency = { mean = \"1 ms\" }\n[call.front.db]\nquorum = \"majority\"\n";
        system(
            "99 % within 1 s",
            1.0,
            &format!(
                "{}{store}[shared.rack]\ncomponents = \"db\"\navailability = \"99 %\"\n{shared}",
                front("\"db\"")
            ),
        )
    };
    near(up(&with("")), 0.99, 1e-9);
    near(up(&with("count = 3")), quorum::quorum_probability(3, 2, 0.99), 1e-9);
}

#[test]
fn a_terminating_cycle_is_a_geometric_series() {
    let components = "[component.a]\nreplicas = 1\nconcurrency = 1000\nlatency = { mean = \"10 ms\" }\ncalls = \"a\"\n[call.a.a]\nshare = \"50 %\"";
    let system = system("99 % within 1 s", 100.0, components);
    near(flow::visits(&system)[0], 2.0, 1e-6);
    // Twice as many requests, each held twice as long.
    near(steady(&system).utilisation[0], 100.0 * 2.0 * 0.02 / 1_000.0, 0.02);
}

#[test]
fn a_fraction_of_a_large_system_is_like_a_small_one() {
    let of = |times: f64| {
        let components = format!(
            "[component.web]\nreplicas = {}\nconcurrency = 4\nlatency = {{ mean = \"10 ms\" }}",
            6.0 * times
        );
        steady(&system("99 % within 50 ms", 1_800.0 * times, &components))
    };
    let (small, large) = (of(1.0), of(1_000.0));
    assert!(small.scale.by == 1.0 && large.scale.by > 5.0);
    near(1.0 - large.on_time.share, 1.0 - small.on_time.share, 0.3);
    near(large.utilisation[0], 0.75, 0.03);
}

#[test]
fn a_backlog_drains_at_the_rate_of_the_headroom() {
    let after = |per_s: f64| {
        let components = "[component.web]\nreplicas = 1\nconcurrency = 4\nlatency = { p50 = \"10 ms\", p99 = \"10 ms\" }\n[fault.stall]\ncomponent = \"web\"\nkind = \"frozen\"\nduration = \"10 s\"";
        let system = system("99 % within 100 ms", per_s, components);
        FaultImpact::of(&system, &system.faults[0], effort(&system)).recovery
    };
    // Drain time is the 10 s backlog divided by the headroom. Capacity is 400 requests/s.
    assert!(matches!(after(300.0), Recovery::After(seconds) if (27.0..34.0).contains(&seconds)));
    assert!(matches!(after(360.0), Recovery::Draining(seconds) if (75.0..110.0).contains(&seconds)));
}

#[test]
fn a_crossover_matches_the_formula() {
    // With exponential service times, 1% are late when the mean is 100 ms / ln 100 = 21.7 ms.
    let system = system("99 % within 100 ms", 100.0, &other("a", ""));
    let mut parameters = system.parameters();
    parameters.retain(|number| number.affects == Affects::Runs);
    let found = Executor::run_locally(async |executor| {
        nearest(executor, parameters, Some(true), Size::Full, |key, value, _| {
            SteadyState::of(&system.with(key, value), effort(&system).times(0.1))
                .on_time
                .reaches(0.99)
                == Some(false)
        })
        .await
    });
    assert_eq!(found.len(), 1, "{found:?}");
    assert_eq!(found[0].parameter.key, "component.a.latency.mean");
    assert!((0.0217..0.0245).contains(&found[0].value), "{found:?}");
}

#[test]
fn a_result_within_sampling_noise_has_no_verdict() {
    let verdict = |slo| {
        let system = system(slo, 100.0, &other("a", ""));
        Report::without_faults(&system, super::small_effort(&system)).verdicts()[0].outcome
    };
    // The true share is 99 % within 46.05 ms.
    assert_eq!(
        ["99 % within 44 ms", "99 % within 46.05 ms", "99 % within 48 ms"].map(verdict),
        [Outcome::Missed, Outcome::TooClose, Outcome::Met]
    );
}

#[test]
fn availability_does_not_double_count_failures() {
    let with = |calls: &str, components: &[String]| {
        up(&system("99 % within 1 s", 1.0, &(front(calls) + &components.concat())))
    };
    let [a, b, c] = ["a", "b", "c"].map(|name| other(name, "availability = \"90 %\""));
    let own = |name: &str, more: &str| format!("[component.{name}]\nlatency = {{ mean = \"1 ms\" }}\n{more}\n");
    // Three redundant components with a shared dependency.
    let dns = "[shared.dns]\ncomponents = [\"a\", \"b\", \"c\"]\navailability = \"90 %\"".into();
    near(
        with(
            "{ any = [\"a\", \"b\", \"c\"] }",
            &[a.clone(), b.clone(), c.clone(), dns],
        ),
        0.999 * 0.9,
        1e-9,
    );
    // Two paths to one component.
    let [x, y] = ["x", "y"].map(|name| own(name, "replicas = 1\navailability = \"100 %\"\ncalls = \"c\""));
    for calls in ["[\"x\", \"y\"]", "{ any = [\"x\", \"y\"] }"] {
        near(with(calls, &[x.clone(), y.clone(), c.clone()]), 0.9, 1e-9);
    }
    // A fallback for 10% of requests.
    near(
        with(
            "{ any = [\"a\", \"b\"] }",
            &[a, b, "[call.front.b]\nshare = \"10 %\"".into()],
        ),
        1.0 - 0.1 * (0.9 + 0.1 * 0.1),
        1e-9,
    );
    // A single machine is in only one of the three zones.
    let zone = "[shared.zone]\ncomponents = \"one\"\ncount = 3\navailability = \"99 %\"".into();
    near(
        with("\"one\"", &[own("one", "replicas = 1\navailability = \"100 %\""), zone]),
        0.99,
        1e-9,
    );
    // Every request reads from any replica, and 1% write to all replicas.
    let writes = "[call.front.x]\nshare = \"1 %\"\n[call.x.c]\nquorum = \"all\"".into();
    let (none, not_all) = (0.001, 1.0 - 0.9 * 0.9 * 0.9);
    near(
        with(
            "[\"c\", \"x\"]",
            &[
                x,
                own(
                    "c",
                    "kind = \"store\"\nreplicas = 3\navailability = \"90 %\"\ndetection_time = \"0 s\"",
                ),
                writes,
            ],
        ),
        1.0 - none - 0.01 * (not_all - none),
        1e-9,
    );
}

/// A queue that receives 2% of requests, with a fault that freezes its consumer.
fn queue(slo: &str, worker: &str) -> System {
    let queue = format!(
        "[call.front.jobs]\nshare = \"2 %\"\n[component.jobs]\nkind = \"queue\"\nconsumer = \"worker\"\nslo = \"99 % within {slo}\"\n"
    );
    let fault = "[fault.stall]\ncomponent = \"worker\"\nkind = \"frozen\"\n";
    system(
        "99 % within 1 s",
        1_000.0,
        &format!(
            "{}{queue}{fault}[component.worker]\nreplicas = 1\n{worker}",
            front("\"jobs\"")
        ),
    )
}

#[test]
fn a_queue_recovers_only_if_it_drains() {
    let recovery = |system: System| FaultImpact::of(&system, &system.faults[0], Effort::of(&system, 1)).recovery;
    let draining = recovery(queue(
        "2 s",
        "concurrency = 4\nlatency = { p50 = \"170 ms\", p99 = \"170 ms\" }",
    ));
    // A backlog of 400 drains to 40 at 3.5 items/s, which takes 102 s.
    assert!(
        matches!(draining, Recovery::After(70.0..140.0) | Recovery::Draining(70.0..140.0)),
        "{draining:?}"
    );
    // At full concurrency, the consumer overloads the store.
    let store = "[component.db]\nreplicas = 1\nconcurrency = 1\nlatency = { mean = \"25 ms\" }\n[call.worker.db]\ntimeout = \"500 ms\"\nattempts = 3";
    assert_eq!(
        recovery(queue(
            "10 min",
            &format!("latency = {{ mean = \"1 ms\" }}\ncalls = \"db\"\n{store}")
        )),
        Recovery::Never
    );
}

#[test]
fn a_failed_item_does_not_block_the_queue() {
    let system = queue(
        "500 ms",
        "concurrency = 1\nerror_rate = \"20 %\"\nlatency = { mean = \"5 ms\" }",
    );
    near(steady(&system).of_queue(&system, 1).unwrap().share, 0.8, 0.06);
}
