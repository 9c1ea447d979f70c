//! Tests that the best change addresses the worst risk, has a price, and works when it is typed into the description.

use super::verdicts::{assert_says, fixture, fixture_text};
use super::{small_effort, tiny_effort};
use serde_json::Value;
use system_analyser::{Depth, Effort, Outcome, Report, Review, System, Verdict};

/// As many as `--alternatives` shows.
pub(super) const MAX_CHANGES: usize = 3;

/// A review with the best change, but no crossovers.
pub(super) fn review(system: &System) -> Review {
    advised(system, tiny_effort(system), 1)
}

/// For advice that depends on a close result.
pub(super) fn precise_review(system: &System) -> Review {
    advised(system, small_effort(system), 1)
}

pub(super) fn with_alternatives(system: &System) -> Review {
    advised(system, tiny_effort(system), MAX_CHANGES)
}

pub(super) fn without_advice(system: &System) -> Review {
    advised(system, tiny_effort(system), 0)
}

pub(super) fn advised(system: &System, effort: Effort, changes: usize) -> Review {
    Review::of(system, effort.advising(changes), Depth::Quick, |_| {}, |_| {})
}

/// The verdicts of [`review`], without the runs for its advice and its table of components.
pub(super) fn verdicts(system: &System) -> Vec<Verdict> {
    Report::of(system, tiny_effort(system)).verdicts()
}

/// Reads a fixture after replacing some of its text.
pub(super) fn edited(name: &str, edits: &[(&str, &str)]) -> System {
    let text = edits.iter().fold(fixture_text(name), |text, (old, new)| {
        assert!(text.contains(old), "{name} has no {old}");
        text.replace(old, new)
    });
    system_analyser::read(&text).unwrap()
}

pub(super) fn headline(review: &Review, label: &str) -> String {
    let line = review.summary.iter().find(|line| line.label == label).unwrap();
    line.finding.text.replace('\u{202f}', " ")
}

/// The changes in the review's JSON.
pub(super) fn changes(review: &Review) -> Vec<Value> {
    let document: Value = serde_json::from_str(&review.json()).unwrap();
    document["changes"].as_array().unwrap().clone()
}

fn settings(change: &Value) -> impl Iterator<Item = (Vec<&str>, &Value)> {
    change["settings"].as_array().unwrap().iter().map(|setting| {
        let path = setting["path"].as_array().unwrap().iter();
        (path.map(|name| name.as_str().unwrap()).collect(), &setting["value"])
    })
}

/// The best change, as "component.db.shards = 2".
pub(super) fn best_settings(review: &Review) -> String {
    let all = changes(review);
    let lines = all.iter().take(1).flat_map(settings);
    Vec::from_iter(lines.map(|(path, value)| format!("{} = {value}", path.join(".")))).join("\n")
}

/// Types a change into a description.
pub(super) fn applied(text: &str, change: &Value) -> String {
    let mut document: toml_edit::DocumentMut = text.parse().unwrap();
    for (path, value) in settings(change) {
        let (key, tables) = path.split_last().unwrap();
        let table = tables
            .iter()
            .fold(document.as_item_mut(), |table, name| &mut table[name]);
        if value.is_null() {
            table.as_table_like_mut().map(|table| table.remove(key));
        } else {
            table[key] = toml::Value::try_from(value).unwrap().to_string().parse().unwrap();
        }
    }
    document.to_string()
}

#[track_caller]
pub(super) fn assert_advises(review: &Review, risk: &str, change: &str) {
    let said = ["Worst risk", "Best change"].map(|label| headline(review, label));
    assert!(said[0].contains(risk) && said[1].starts_with(change), "{said:?}");
}

#[test]
fn a_store_that_quorum_calls_overload_gets_priced_shards() {
    let before = review(&fixture("free-capacity", ""));
    assert_advises(
        &before,
        "fails at peak load",
        "Set `shards = 2` on component.db, for $1,500 more a month.",
    );
    assert_says(&before.sections[0], "Add `shards`, because a quorum call");
    let after = edited("free-capacity", &[("replicas = 3", "replicas = 3\nshards = 2")]);
    assert_eq!(
        Report::without_faults(&after, tiny_effort(&after)).verdicts()[0].outcome,
        Outcome::Met
    );
}

#[test]
fn a_store_that_neither_shards_nor_replicas_help_needs_larger_machines() {
    assert_advises(
        &review(&fixture("free-capacity", "fan_out = 'every shard'")),
        "fails at peak load",
        "Set `concurrency = 3` on component.db, for the cost of larger machines for db.",
    );
}

#[test]
fn an_unreplicated_store_is_named_and_gets_a_standby() {
    let standby = "Set `standbys = 1` and `failover_time = \"30 s\"` on component.db";
    for (price, cost) in [
        ("", "for the cost of more replicas of db (no `price`)"),
        ("price = '$400 a month'", "for $400 more a month"),
    ] {
        let before = review(&fixture("single-database", price));
        assert_advises(&before, "db has only one replica", &format!("{standby}, {cost}"));
        assert_says(&before.sections[5], "db is not replicated");
    }
    let after = review(&fixture("single-database-with-standby", ""));
    assert!(!after.markdown().contains("single point of failure"));
    assert_advises(&after, "", "None of the standard changes saves");
}

#[test]
fn an_unreplicated_component_that_requests_can_do_without_is_no_single_point_of_failure() {
    let review = review(&fixture(
        "single-database",
        "[call.web.db]\noptional = true\ntimeout = '50 ms'",
    ));
    assert!(!review.markdown().contains("single point of failure"));
}

#[test]
fn a_hidden_dependency_gets_a_change_that_removes_it() {
    let before = review(&fixture("risk-and-change-differ", ""));
    assert_advises(&before, "A hang in ads", "Set `timeout = \"100 ms\"` on call.web.ads.");
    let after = review(&fixture("risk-and-change-differ", "timeout = '100 ms'"));
    assert_advises(&after, "", "None of the standard changes saves");
}

#[test]
fn a_missed_availability_target_gets_a_change_that_meets_it() {
    let target = ("[load]", "availability = '99.99%'\n[load]");
    let before = review(&edited("single-database-with-standby", &[target, ("30 s", "800 s")]));
    assert_advises(
        &before,
        "Outages of db",
        "Set `failover_time = \"200 s\"` on component.db.",
    );
    let after = edited("single-database-with-standby", &[target, ("30 s", "200 s")]);
    assert!(verdicts(&after).iter().all(|one| one.outcome == Outcome::Met));
}

#[test]
fn a_redelivery_storm_is_named_and_ended() {
    let before = review(&fixture("redelivery-unnamed", ""));
    assert_advises(&before, "does not recover, because of redeliveries from jobs.", "Set ");
    let text = applied(&fixture_text("redelivery-unnamed"), &changes(&before)[0]);
    let after = without_advice(&system_analyser::read(&text).unwrap());
    assert!(after.verdicts.iter().all(|one| one.outcome == Outcome::Met));
    // Any failure to recover and any hidden dependency would outrank this.
    let risk = headline(&after, "Worst risk");
    assert!(risk.contains("db has only one replica"), "{risk}");
}

#[test]
fn a_retry_storm_is_cured_only_where_it_happens() {
    let components = "[component]\nedge = { replicas = 2, concurrency = 500, latency = '2 ms', calls = 'api' }\n\
        api = { replicas = 2, concurrency = 400, latency = '10 ms', calls = 'counts' }\n\
        counts = { replicas = 2, concurrency = 4, latency = '50 ms' }\n\
        [call]\nedge.api.timeout = '5 s'\napi.counts = { timeout = '800 ms', attempts = 10, backoff = '1 ms' }";
    let table = with_alternatives(&super::system("99% within 1 s", 75.0, components)).change_table();
    assert_eq!(table.len(), 4);
    for [change, ..] in &table[1..] {
        assert!(
            change.ends_with("counts.") && change.matches(" on ").count() == 1,
            "{change}"
        );
        assert!(
            !change.contains("edge") && !change.contains("component.api"),
            "{change}"
        );
    }
}

#[test]
#[ignore = "slow: simulates retry storms"]
fn of_two_free_cures_the_one_that_recovers_sooner_is_best() {
    // A retry budget ends the storm too, but leaves the backlog from a slow database to drain for nearly 2 min.
    let components = "[component]\nproxy = { replicas = 1, concurrency = 2048, latency = '0.5 ms', calls = 'app' }\n\
        app = { replicas = 2, concurrency = 8, latency = '20 ms', calls = 'db' }\n\
        db = { kind = 'store', replicas = 1, concurrency = 4, latency = { p50 = '240 ms', p99 = '720 ms' } }\n\
        [call]\nusers.proxy = { timeout = '2 s', attempts = 3 }\nproxy.app.timeout = '60 s'";
    let table = precise_review(&super::system("99% within 1.5 s", 10.0, components)).change_table();
    let said = table[1][3].replace('\u{202f}', " ");
    let seconds = said
        .split_once("recovers ")
        .and_then(|(_, rest)| rest.split_once(" s ")?.0.parse::<f64>().ok());
    assert!(
        said.contains("immediately") || seconds.is_some_and(|seconds| seconds < 40.0),
        "{table:?}"
    );
}

#[test]
fn every_change_keeps_the_slo_of_a_custom_fault() {
    // A third of the calls need a retry during the custom fault, so a 10% retry budget would break its SLO.
    let before = with_alternatives(&fixture("advice-breaks-another-slo", ""));
    assert_advises(&before, "does not recover", "Set ");
    for change in changes(&before) {
        let after = system_analyser::read(&applied(&fixture_text("advice-breaks-another-slo"), &change)).unwrap();
        assert!(
            verdicts(&after).iter().all(|one| one.outcome == Outcome::Met),
            "{change}"
        );
    }
}

#[test]
fn a_change_that_breaks_an_slo_is_not_offered_even_if_no_other_works() {
    // A third party can't be made to shed load, and five attempts overload it at twice its size too.
    let components = "[component.api]\nkind = 'third party'\nconcurrency = 8\nlatency = '50 ms'\nerror_rate = '15%'\n\
        [call.users.api]\ntimeout = '1 s'\nattempts = 5";
    let change = headline(
        &precise_review(&super::system("99% within 1 s", 80.0, components)),
        "Best change",
    );
    assert!(
        !change.contains("retry_budget") && !change.contains("attempts"),
        "{change}"
    );
}

#[test]
fn a_queue_that_misses_a_faults_slo_outranks_an_unreplicated_component() {
    assert_advises(
        &review(&fixture("missed-queue-slo-is-not-the-risk", "")),
        "items in jobs wait for",
        "Set `replicas = 3` on component.worker",
    );
}

#[test]
fn capacity_is_sized_for_the_load_of_the_fault() {
    let before = precise_review(&fixture("spike-gets-no-capacity-advice", ""));
    assert_advises(&before, "8× its peak", "Set `shards = 3` on component.db");
    let after = edited(
        "spike-gets-no-capacity-advice",
        &[("replicas = 2", "replicas = 2\nshards = 3")],
    );
    assert!(verdicts(&after).iter().all(|one| one.outcome == Outcome::Met));
}

/// Checks the advice for a fixture, and that every SLO is met after the same edit by hand.
#[track_caller]
fn assert_fixes(name: &str, change: &str, edit: (&str, &str)) {
    assert_advises(&review(&fixture(name, "")), "", change);
    let after = verdicts(&edited(name, &[edit]));
    assert!(after.iter().all(|one| one.outcome == Outcome::Met), "{after:?}");
}

#[test]
fn balancing_comes_before_capacity() {
    assert_fixes(
        "advice-misses-load-balancing",
        "Set `load_balancing = \"least connections\"` on component.app. That",
        ("replicas = 80", "replicas = 80\nload_balancing = 'least connections'"),
    );
}

#[test]
fn a_timeout_that_causes_the_failures_is_lengthened() {
    assert_fixes(
        "advice-misses-short-timeout",
        "Set `timeout = \"1.4 s\"` on call.api.search. That",
        ("300 ms", "1.4 s"),
    );
}

#[test]
#[ignore = "slow: reruns a long fault for each change"]
fn the_fewest_replicas_that_work_are_advised() {
    assert_fixes(
        "advice-doubles-the-fleet",
        "Set `replicas = 4` on component.api, for $100 more a month.",
        ("replicas = 3", "replicas = 4"),
    );
}

#[test]
fn errors_are_retried_where_they_arise_and_a_long_tail_is_not_cut_off() {
    for (provider, call, change) in [
        (
            "latency = '20 ms', error_rate = '3%'",
            "",
            "Set `attempts = 2` and `retry_budget = \"10%\"` on call.web.provider, if repeating a call is safe.",
        ),
        (
            "latency = { p50 = '20 ms', p99 = '3 s' }",
            "call.web.provider.optional = true",
            "Set `timeout = \"110 s\"`",
        ),
    ] {
        let tables = format!(
            "[component]\nweb = {{ replicas = 2, latency = '5 ms', calls = 'provider' }}\n\
             provider = {{ kind = 'third party', {provider} }}"
        );
        let text = format!("{call}\n{}", super::text("99% within 1 s", 20.0, &tables));
        assert_advises(&review(&system_analyser::read(&text).unwrap()), "misses an SLO", change);
    }
}

#[test]
fn waiting_for_a_pool_names_the_pool() {
    let system = fixture("pool-wait-blamed-on-database", "");
    assert_says(
        &Report::without_faults(&system, small_effort(&system)).sections()[3],
        "the largest delay is waiting for the connection pool from api to db.",
    );
}

#[test]
#[ignore = "slow: simulates retry storms"]
fn a_retry_storm_is_cured_before_the_fault_that_starts_it() {
    let review = precise_review(&fixture("retry-storm-in-any-zone", ""));
    assert_advises(&review, "does not recover", "Set ");
    assert_eq!(changes(&review)[0]["can_stay_down"], false);
}

#[test]
fn a_hung_dependency_that_few_requests_need_gets_a_timeout() {
    let system = edited("rare-call-fills-the-workers", &[("availability = \"99.99%\"", "")]);
    let review = review(&system);
    assert_advises(&review, "pdf", "Set `timeout");
    assert!(best_settings(&review).starts_with("call.api.pdf.timeout"));
}

#[test]
fn an_overload_that_breaks_no_slo_is_named_and_ended() {
    for call in ["optional = true, timeout = '50 ms'", "async = true"] {
        let text = format!(
            "slo = '99% within 500 ms'\nload.rate = '100/s'\ncall.api.recs = {{ {call} }}\n\
             component.api = {{ replicas = 2, latency = '5 ms', calls = 'recs' }}\n\
             component.recs = {{ replicas = 2, concurrency = 1, latency = '35 ms' }}"
        );
        let review = review(&system_analyser::read(&text).unwrap());
        assert_advises(
            &review,
            "the backlog at recs grows",
            "Set `replicas = 4` on component.recs",
        );
    }
}

#[test]
fn limits_that_are_full_together_are_raised_together() {
    let components = "[component]\napi = { replicas = 2, concurrency = 4, latency = '5 ms', calls = 'db' }\n\
        db = { kind = 'store', concurrency = 3, latency = '200 ms' }";
    let said = headline(
        &review(&super::system("99% within 3 s", 60.0, components)),
        "Best change",
    );
    assert!(said.contains("` on component.api; `shards = "), "{said}");
}

#[test]
fn a_slow_consumer_or_a_rare_route_gets_its_own_change() {
    let web = "[component]\nweb = { replicas = 2, latency = '30 ms', calls = 'next' }";
    let queue = "next = { kind = 'queue', consumer = 'slow', slo = '99% within 600 ms' }\n\
        slow = { replicas = 2, latency = '200 ms' }";
    let route = "next = { replicas = 2, latency = '80 ms' }\nslow = { replicas = 2, latency = '20 ms' }\n\
        [route]\nbrowse.share = '90%'\nping = { share = '10%', slo = '99% within 65 ms', entry = 'slow' }";
    for rest in [queue, route] {
        let system = super::system("99% within 1 s", 100.0, &format!("{web}\n{rest}"));
        let said = headline(&precise_review(&system), "Best change");
        assert!(said.contains("the cost of making slow twice as fast"), "{said}");
    }
}

#[test]
fn retrying_a_paid_third_party_is_not_called_free() {
    let components = "[component]\napi = { replicas = 3, concurrency = 50, latency = '5 ms', calls = 'rates' }\n\
        rates = { kind = 'third party', latency = '20 ms', error_rate = '5%', price = '$0.001 per request' }";
    let review = review(&super::system("99% within 1 s", 100.0, components));
    assert!(best_settings(&review).contains("attempts"));
    let said = headline(&review, "Best change");
    assert!(said.contains("the cost of any repeated calls to rates"), "{said}");
    assert!(changes(&review)[0]["added_monthly_cost"].is_null());
}

#[test]
#[ignore = "slow: an analysis with the usual effort"]
fn shedding_an_overload_that_the_formula_misses_says_what_it_rejects() {
    let system = system_analyser::read(
        r"slo = '98% within 800 ms'
        availability = '99.9%'
        load.rate = '50/s'
        route.browse = { share = '90%', component.api.calls = 'cache' }
        route.buy = { share = '10%', slo = '95% within 2 s', call.api.pay.share = '100%' }
        call.api.db = { timeout = '200 ms', attempts = 4 }
        call.api.pay = { timeout = '30 s', attempts = 2, share = '10%' }
        [component]
        api = { replicas = 1, concurrency = 2, latency = '15 ms', calls = ['cache', 'db', 'pay'], price = '$100 a month' }
        cache = { kind = 'cache', hit_rate = '90%', backend = 'db' }
        db = { kind = 'store', latency = '8 ms', price = '$300 a month', replicas = 2, concurrency = 1, queue_limit = 0 }
        pay = { kind = 'third party', latency = { p50 = '200 ms', p99 = '700 ms' }, availability = '99.95%' }",
    )
    .unwrap();
    let review = advised(&system, super::effort(&system), MAX_CHANGES);
    let sheds = |change: &&Value| change["text"].as_str().unwrap().ends_with("` on component.api.");
    let all = changes(&review);
    let rejected = &all.iter().find(sheds).unwrap()["added_failures"][0]["share"];
    super::near(rejected.as_f64().unwrap(), 0.28, 0.2);
}
