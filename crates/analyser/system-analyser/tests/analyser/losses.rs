//! Tests that availability follows the simulated loss of a zone, a replica or a cache.

use super::advice::{advised, assert_advises, best_settings, edited, headline, review, without_advice};
use super::verdicts::{MET, MISSED, assert_says, fixture};
use super::{near, small_effort, tiny_effort};
use system_analyser::parameters::Tunable;
use system_analyser::{Effort, Outcome, Report, Scope, System, Verdict};

const ZONES: &str = "zone-outage-counted-as-uptime";
const STORM: &str = "retry-storm-in-any-zone";
const FAULT: &str = "[fault.outage]\nkind = \"down\"\nshared = \"zone\"\nduration = \"5 min\"";
const NO_ZONES: (&str, &str) = ("[shared.zone]\ncount = 3", "");

fn report(system: &System) -> Report<'_> {
    Report::of(system, tiny_effort(system))
}

/// For a figure that depends on how fast a backlog grows.
fn precise_report(system: &System) -> Report<'_> {
    Report::of(system, small_effort(system))
}

pub(super) fn downtime(verdicts: &[Verdict]) -> (f64, Outcome) {
    let verdict = verdicts.iter().find(|one| one.scope == Scope::Availability).unwrap();
    (1.0 - verdict.measured.unwrap(), verdict.outcome)
}

#[test]
fn hung_calls_turn_the_loss_of_any_zone_into_an_outage() {
    let review = review(&fixture(ZONES, ""));
    // Three zones and three replicas of db, each down 0.1% of the time.
    near(downtime(&review.verdicts).0, 0.006, 0.01);
    assert_eq!(review.sections[5].findings[0].mark, MISSED);
    assert_advises(
        &review,
        "Hung calls to db",
        "Set `timeout = \"170 ms\"` on call.api.db.",
    );
}

#[test]
fn only_the_zones_that_hold_a_hung_replica_count() {
    let system = edited(ZONES, &[(FAULT, ""), ("replicas = 3", "replicas = 2")]);
    near(downtime(&report(&system).verdicts()).0, 0.002 + 0.002, 0.01);
}

#[test]
fn a_sound_three_zone_system_stays_met() {
    // The longer timeout and the slower detection both outlast the automatic fault.
    for (timeout, db) in [("170 ms", ""), ("20 s", ""), ("170 ms", "detection_time = '30 s'")] {
        let call = format!("{db}\n[call.api.db]\ntimeout = '{timeout}'\n[shared.zone]");
        let system = edited(ZONES, &[(FAULT, ""), ("[shared.zone]", &call)]);
        let (down, outcome) = downtime(&report(&system).verdicts());
        assert_eq!(outcome, Outcome::Met, "{timeout} {db}");
        near(down, super::verdicts::downtime(&system), 0.01);
    }
}

#[test]
fn a_cache_counts_only_if_its_backend_cannot_do_without_it() {
    let system = fixture("essential-cache-counted-as-optional", "");
    let essential = precise_report(&system);
    // Every read waits in the database's backlog until it times out.
    near(downtime(&essential.verdicts()).0, 0.001, 0.02);
    let [.., availability] = essential.sections();
    assert_eq!(availability.findings[0].mark, MISSED);
    assert_says(&availability, "While redis is down");
    assert_says(&availability, "Traffic to db stays at");
    assert_says(&availability, "redis is not replicated");
    let larger = system.with("component.db.concurrency", 32.0);
    assert_eq!(downtime(&report(&larger).verdicts()).1, Outcome::Met);
}

#[test]
fn the_loss_of_one_replica_counts_undeclared_and_the_summary_names_each_target() {
    let review = without_advice(&edited(ZONES, &[NO_ZONES, (FAULT, "")]));
    near(downtime(&review.verdicts).0, 0.003, 0.01);
    let verdicts = [0, 1].map(|i| (review.summary[i].label, review.summary[i].finding.mark));
    assert_eq!(verdicts, [("Latency", MET), ("Availability", MISSED)]);
    let said = headline(&review, "Availability");
    assert!(
        said.starts_with("99.7%, or 2.2 h") && said.contains("call.api.db.timeout (none)"),
        "{said}"
    );
    assert!(headline(&review, "Worst fault").starts_with("While 1 of the 3 replicas of db is down"));
}

#[test]
fn losses_count_when_most_requests_are_late() {
    let system = edited(ZONES, &[("99.99%", "99.9%"), ("500 ms", "15 ms")]);
    let (down, outcome) = downtime(&report(&system).verdicts());
    near(down, 0.006, 0.01);
    assert_eq!(outcome, Outcome::Missed);
}

#[test]
fn losses_that_were_not_simulated_count_at_their_worst() {
    // The zones, api and db could cost 0.3%, 0.6% and 0.3%. Only their sum breaks a 99% target.
    for (target, expected) in [("99%", Outcome::Inconclusive), ("98%", Outcome::Met)] {
        let system = edited(ZONES, &[("99.99%", target)]);
        let report = Report::without_faults(&system, small_effort(&system));
        let (down, outcome) = downtime(&report.verdicts());
        near(down, 0.012, 0.01);
        assert_eq!(outcome, expected);
        assert_says(&report.sections()[5], "Availability is between 98.8% and 99.99");
    }
}

/// A system in which api calls db, with these settings for each.
fn calling_db(target: &str, api: &str, db: &str, rest: &str) -> System {
    let text = format!(
        "slo = '99% within 500 ms'\navailability = '{target}'\nload.rate = '50/s'\n\
         component.api = {{ latency = '5 ms', calls = 'db', {api} }}\n\
         component.db = {{ latency = '5 ms', {db} }}\n{rest}"
    );
    system_analyser::read(&text).unwrap()
}

#[test]
fn a_rare_loss_is_simulated_if_it_decides_the_verdict() {
    // api costs 0.1%, and db could add 0.0006%.
    for (timeout, expected) in [("", Outcome::Missed), ("call.api.db.timeout = '200 ms'", Outcome::Met)] {
        let system = calling_db(
            "99.8997%",
            "replicas = 1",
            "replicas = 3, availability = '99.9998%'",
            timeout,
        );
        assert_eq!(downtime(&report(&system).verdicts()).1, expected);
    }
}

#[test]
fn a_larger_declared_loss_still_counts() {
    // In the 10 s before detection, each dead replica of db takes 125 workers.
    let api = "replicas = 1, concurrency = 190, availability = '100%'";
    let two = "fault.two = { kind = 'down', component = 'db', replicas = 2 }";
    let system = calling_db("99.99%", api, "replicas = 4", two);
    // Six pairs, each too rarely down to be simulated undeclared.
    near(downtime(&report(&system).verdicts()).0, 6e-6, 0.02);
}

#[test]
fn outages_that_often_overlap_count_undeclared() {
    // Each dead replica of db takes 125 workers, and two are down 0.06% of the time.
    for (workers, expected) in [(190, Outcome::Missed), (400, Outcome::Met)] {
        let api = format!("replicas = 1, concurrency = {workers}, availability = '100%'");
        let system = calling_db("99.99%", &api, "replicas = 4, availability = '99%'", "");
        assert_eq!(downtime(&report(&system).verdicts()).1, expected);
    }
}

#[test]
fn a_fleet_that_cannot_lose_one_replica_cannot_lose_two() {
    let api = "replicas = 1, concurrency = 4, availability = '100%'";
    let system = calling_db("99%", api, "replicas = 20, availability = '95%'", "");
    near(
        downtime(&report(&system).verdicts()).0,
        1.0 - libm::pow(0.95, 20.0),
        0.01,
    );
}

#[test]
fn a_change_that_falls_short_of_the_target_still_ends_every_hang() {
    let disk = "component.disk = { replicas = 2, latency = '1 ms' }";
    let review = review(&calling_db(
        "99.99999%",
        "replicas = 2",
        "replicas = 3, calls = 'disk'",
        disk,
    ));
    let said = headline(&review, "Best change");
    assert!(
        said.contains("on call.api.db and call.db.disk") && said.contains("doesn't meet the availability target"),
        "{said}"
    );
}

#[test]
fn a_second_replica_is_advised_with_the_timeout_that_it_needs() {
    let review = review(&calling_db("99.99%", "replicas = 2", "replicas = 1", ""));
    assert_advises(
        &review,
        "db has only one replica",
        "Set `replicas = 2` on component.db; `timeout",
    );
    let said = headline(&review, "Best change");
    assert!(said.contains("replica") && said.contains("downtime from 4"), "{said}");
}

#[test]
fn the_summary_names_a_rare_call_that_hangs_beside_a_single_point_of_failure() {
    let single = ("replicas = 3", "replicas = 1\navailability = '99.8%'");
    let said = headline(
        &without_advice(&edited("rare-call-fills-the-workers", &[single])),
        "Worst fault",
    );
    assert!(
        said.starts_with("Outages of api") && said.contains("While pdf is down"),
        "{said}"
    );
}

#[test]
fn an_unusable_run_is_inconclusive_and_a_change_must_end_the_doubt() {
    // A run that outlasts this timeout is scaled down to a fraction of a worker.
    let with = |failover: &str| {
        let db = format!("kind = 'store', replicas = 1, standbys = 1, concurrency = 1, failover_time = '{failover}'");
        let api = "replicas = 2, concurrency = 2";
        let system = calling_db("99.99%", api, &db, "call.api.db.timeout = '50 min'");
        advised(&system, super::effort(&system).times(0.02), 1)
    };
    let [slow, fast] = ["800 s", "200 s"].map(with);
    assert_eq!(downtime(&fast.verdicts).1, Outcome::Inconclusive);
    let said = headline(&fast, "Availability");
    assert!(
        said.contains("scaled down to 1/") && said.contains("To get a figure, shorten"),
        "{said}"
    );
    assert_advises(&fast, "", "None of the standard changes saves");
    assert!(headline(&fast, "Best change").ends_with("which couldn't be measured."));
    // A faster failover alone would give `fast`.
    let change = "Set `failover_time = \"200 s\"` on component.db; `timeout";
    assert_advises(&slow, "availability target is missed", change);
}

#[test]
fn a_rare_call_that_hangs_is_watched_until_it_holds_every_worker() {
    let behind_gateway =
        "[component.gateway]\nreplicas = 3\nconcurrency = 5000\nlatency = '1 ms'\ncalls = 'api'\n[component.api]";
    for first in ["[component.api]", behind_gateway] {
        let system = edited("rare-call-fills-the-workers", &[("[component.api]", first)]);
        let (down, outcome) = downtime(&report(&system).verdicts());
        near(down, 0.001, 0.05);
        assert_eq!(outcome, Outcome::Missed);
    }
}

#[test]
fn mild_outages_prove_nothing_unless_the_hung_calls_leave_plenty_of_workers() {
    let outcome = |edits: &[(&str, &str)], seed: u64| {
        let system = edited("hangs-by-chance", edits);
        downtime(&Report::of(&system, Effort::of(&system, seed).times(0.1)).verdicts()).1
    };
    let (ample, pool) = (("= 56", "= 120"), ("load.rate", "call.api.db.pool = 56\nload.rate"));
    for seed in 1..=4 {
        assert_ne!(outcome(&[], seed), Outcome::Met, "seed {seed}");
        assert_ne!(outcome(&[ample, pool], seed), Outcome::Met, "seed {seed}");
        assert_eq!(outcome(&[ample], seed), Outcome::Met, "seed {seed}");
    }
}

#[test]
fn a_long_timeout_holds_the_workers_for_its_share_of_an_outage() {
    let with = |workers: &str, timeout: &str| {
        let call = format!("call.api.db.timeout = '{timeout}'\nload.rate");
        let system = edited("hangs-by-chance", &[("= 56", workers), ("load.rate", &call)]);
        downtime(&Report::of(&system, super::effort(&system)).verdicts())
    };
    // Either replica of db is down 0.1% of the time.
    for (timeout, expected, outcome) in [("30 min", 0.001, Outcome::Missed), ("10 min", 0.000_33, Outcome::Met)] {
        let (down, verdict) = with("= 24", timeout);
        near(down, expected, 0.1);
        assert_eq!(verdict, outcome, "{timeout}");
    }
    assert_ne!(with("= 50", "50 min").1, Outcome::Met);
    assert_eq!(with("= 120", "30 min").1, Outcome::Met);
}

#[test]
fn a_stalled_queue_is_the_risk_and_misses_its_slo_if_that_spends_the_error_budget() {
    for (availability, on_time, outcome) in [("97%", 0.97, Outcome::Missed), ("99.99%", 0.9999, Outcome::Met)] {
        let tables = format!(
            "[component]\napi = {{ replicas = 3, latency = '10 ms', calls = 'jobs' }}\n\
             jobs = {{ kind = 'queue', consumer = 'worker', slo = '99% within 5 s' }}\n\
             worker = {{ replicas = 3, concurrency = 8, latency = '50 ms', calls = 'vendor' }}\n\
             vendor = {{ kind = 'third party', latency = '100 ms', availability = '{availability}' }}\n\
             [call]\napi.jobs = {{ timeout = '100 ms', attempts = 2 }}\nworker.vendor.timeout = '1 s'"
        );
        let system = super::system("99% within 500 ms", 5.0, &tables);
        let review = without_advice(&system);
        assert_eq!(review.verdicts[1].outcome, outcome);
        near(review.verdicts[1].measured.unwrap(), on_time, 0.001);
        assert!(headline(&review, "Worst risk").starts_with("If vendor is down"));
    }
}

/// One worker at 80% utilisation, whose queue must have 99.7% of its items on time.
fn one_worker(worker: &str) -> system_analyser::System {
    let tables = format!(
        "load.peak_to_mean = 1\ncall.api.jobs = {{ timeout = '100 ms', attempts = 2 }}\n[component]\n\
         api = {{ replicas = 3, latency = '10 ms', calls = 'jobs' }}\n\
         jobs = {{ kind = 'queue', consumer = 'worker', slo = '99.7% within 60 s' }}\n\
         worker = {{ replicas = 1, concurrency = 5, latency.mean = '200 ms', {worker} }}"
    );
    system_analyser::read(&format!("slo = '99% within 500 ms'\nload.rate = '20/s'\n{tables}")).unwrap()
}

#[test]
fn items_are_late_until_an_outages_backlog_has_drained() {
    // An hour's backlog takes 0.8 ÷ 0.2 = 4 hours to drain.
    let cheap = one_worker("availability = '99.9%', price = '$10 a month'");
    let verdict = &precise_report(&cheap).verdicts()[1];
    near(1.0 - verdict.measured.unwrap(), 0.005, 0.1);
    assert_eq!(verdict.outcome, Outcome::Missed);

    let dependable = one_worker("availability = '99.99%', price = '$20 a month'");
    let (effort, depth) = (tiny_effort(&cheap), system_analyser::Depth::Quick);
    let comparison = system_analyser::Comparison::of([&cheap, &dependable], effort, depth, |_| {}, |_| {});
    assert_says(&comparison.unwrap().ranking, "(the second) is ahead");
}

#[test]
fn a_backlog_stops_growing_when_the_hung_calls_time_out() {
    let db = "component.db = { replicas = 3, latency = '5 ms' }\ncall.worker.db.timeout = '5 min'\ncall.api";
    let edits = [
        ("\"504 ms\"", "'100 ms', calls = 'db'"),
        ("call.api", db),
        ("shared.zone.count = 3\n", ""),
    ];
    let verdict = &report(&edited("backlog-in-a-long-outage", &edits)).verdicts()[1];
    // One of db's replicas is down 0.3% of the time, and each hour's outage delays about five minutes of items.
    near(1.0 - verdict.measured.unwrap(), 0.003 * 5.0 / 60.0, 0.4);
}

#[test]
fn an_autoscaler_prevents_a_backlog_only_if_it_acts_in_time() {
    for (scaling, expected) in [
        ("target = '95%', max = 6 }", Some("about 12 min")),
        ("target = '80%', max = 6 }, startup_time = '20 min'", Some("about 4.")),
        ("target = '84%', max = 9 }", None),
    ] {
        let system = edited(
            "backlog-in-a-long-outage",
            &[("price", &format!("autoscale = {{ {scaling}, price"))],
        );
        let [.., faults, _] = precise_report(&system).sections();
        match expected {
            Some(wait) => assert_says(&faults, &format!("items in jobs wait for up to {wait}")),
            None => assert!(faults.findings.iter().all(|one| !one.text.contains("Long outage"))),
        }
    }
}

#[test]
fn a_queue_that_falls_behind_in_a_long_outage_is_the_risk_and_gets_a_cure() {
    let slow_jobs = [
        ("504 ms", "50.4 s"),
        ("\"worker\" }", "\"worker\", slo = '80% within 10 min' }"),
        ("= 4,", "= 400,"),
    ];
    let hangs = [
        ("\"504 ms\"", "'100 ms', calls = 'db'"),
        (
            "call.api",
            "component.db = { replicas = 3, latency = '5 ms' }\ncall.api",
        ),
    ];
    for (edits, minutes, change) in [
        (&[][..], 12.4, "component.worker.replicas = 5"),
        (&slow_jobs, 12.4, "component.worker.replicas = 5"),
        (&hangs, 60.0, "call.worker.db.timeout"),
    ] {
        let review = review(&edited("backlog-in-a-long-outage", edits));
        let risk = headline(&review, "Worst risk");
        let (_, wait) = risk.split_once("items in jobs wait for up to about ").expect(&risk);
        near(wait.split_once(" min").unwrap().0.parse().unwrap(), minutes, 0.15);
        assert!(best_settings(&review).contains(change), "{}", best_settings(&review));
        assert!(headline(&review, "Best change").contains("keeps jobs within its SLO"));
    }
}

#[test]
#[ignore = "slow: simulates retry storms"]
fn an_extra_replica_of_a_caller_hides_no_zone() {
    let system = edited(
        STORM,
        &[("replicas = 3\nconcurrency = 200", "replicas = 4\nconcurrency = 200")],
    );
    let (down, outcome) = downtime(&precise_report(&system).verdicts());
    near(down, 0.003, 0.05);
    assert_eq!(outcome, Outcome::Missed);
}

#[test]
#[ignore = "slow: simulates retry storms"]
fn a_storm_that_stops_the_run_is_never_met() {
    let availability = |detection: &str| {
        let db = format!("concurrency = 4\ndetection_time = '{detection}'");
        let retries = "attempts = 10\nbackoff = '0 s'\n[call.users.api]\nattempts = 5\ntimeout = '3 s'";
        let edits = [("= 200", "= 5000"), ("concurrency = 4", &db), ("attempts = 3", retries)];
        let system = edited(STORM, &edits);
        let report = precise_report(&system);
        let [.., section] = report.sections();
        (downtime(&report.verdicts()), section)
    };
    let ((down, outcome), _) = availability("10 s");
    near(down, 0.003, 0.05);
    assert_eq!(outcome, Outcome::Missed);
    // A run that outlasts this detection is scaled down too far to be representative.
    let ((_, outcome), section) = availability("10 min");
    assert_eq!(outcome, Outcome::Inconclusive);
    // A shorter outage shows that the storm lasts, which explains the verdict better than the missing run does.
    assert_says(&section, "Availability is at most");
    assert_says(&section, "the system can stay down after one zone");
}

#[test]
#[ignore = "slow: simulates each loss until a backlog has drained"]
fn a_backlog_that_drains_elsewhere_does_not_shorten_an_outage() {
    // Without its cache, db rejects about 45% of the reads. Meanwhile, audit catches up after waiting for log.
    let text = "slo = '95% within 1 s'\navailability = '99.99%'\nload.rate = '50/s'\n\
        call.api.audit.async = true\ncall.api.cache.timeout = '5 s'\ncall.audit.log.timeout = '20 s'\n\
        shared.rack = { count = 1, components = ['cache', 'log'] }\n[component]\n\
        api = { replicas = 3, latency = '5 ms', calls = ['audit', 'cache'] }\n\
        cache = { kind = 'cache', replicas = 1, hit_rate = '90%', backend = 'db', detection_time = '2 s', availability = '100%' }\n\
        db = { kind = 'store', concurrency = 1, queue_limit = 2, latency = '100 ms', availability = '100%' }\n\
        audit = { replicas = 1, concurrency = 4, latency = '72 ms', calls = 'log' }\n\
        log = { kind = 'store', latency = '1 ms', detection_time = '20 s' }";
    let (down, outcome) = downtime(&precise_report(&system_analyser::read(text).unwrap()).verdicts());
    near(down, 0.45 * 0.001, 0.15);
    assert_eq!(outcome, Outcome::Missed);
}

#[test]
#[ignore = "slow: three analyses with the usual effort"]
fn a_loss_whose_effect_depends_on_chance_is_not_judged_by_one_outage() {
    // Before `db`'s dead replica is detected, calls from `cache` take both workers of some or all of `api`'s replicas.
    let system = system_analyser::read(
        "slo = '98% within 800 ms'\navailability = '99.52%'\nload.rate = '50/s'\n\
         call.api.db = { timeout = '200 ms', attempts = 4 }\ncall.api.pay = { timeout = '1.7 s', share = '1%' }\n\
         [component]\n\
         api = { replicas = 4, concurrency = 2, latency = '15 ms', calls = ['cache', 'db', 'pay'] }\n\
         cache = { kind = 'cache', hit_rate = '90%', backend = 'db' }\n\
         db = { kind = 'store', latency = '8 ms', replicas = 2, error_rate = '0.5%' }\n\
         pay = { kind = 'third party', latency = { p50 = '200 ms', p99 = '700 ms' }, availability = '99.95%' }",
    )
    .unwrap();
    let outcome = |system: &system_analyser::System, seed: u64| {
        system_analyser::Report::of(system, system_analyser::Effort::of(system, seed)).verdicts()[1].outcome
    };
    for seed in 1..=2 {
        assert_eq!(outcome(&system, seed), system_analyser::Outcome::Missed);
    }
    // Seed 1 gives 99.48%, and most others 99.45% to 99.47%.
    let close = system_analyser::System { availability_target: Some(0.9947), ..system };
    assert_eq!(outcome(&close, 1), system_analyser::Outcome::Inconclusive);
}
