//! Tests that a comparison gives both systems the same faults, and claims only what it tested.

use super::advice::edited;
use super::verdicts::{assert_says, fixture, fixture_text};
use super::{effort, system, tiny_effort};
use system_analyser::{Comparison, Depth, Row, System};

fn compare(first: &System, second: &System) -> Comparison {
    Comparison::of([first, second], tiny_effort(first), Depth::Quick, |_| {}, |_| {}).unwrap()
}

#[track_caller]
fn row<'a>(comparison: &'a Comparison, label: &str) -> &'a Row {
    let found = comparison.rows.iter().find(|row| row[0] == label);
    found.unwrap_or_else(|| panic!("no {label} in {:?}", comparison.rows))
}

fn crashed_in_second(comparison: &Comparison) -> String {
    let json: serde_json::Value = serde_json::from_str(&comparison.json()).unwrap();
    let faults = json["systems"][1]["faults"].as_array().unwrap();
    let crash = faults.iter().find(|fault| fault["name"] == "crash").unwrap();
    crash["description"].as_str().unwrap().into()
}

#[test]
fn identical_systems_tie_however_they_define_a_fault() {
    let (three, one) = (fixture("against-stops-3", ""), fixture("against-stops-1", ""));
    let mut none = one.clone();
    none.faults.clear();
    for (first, second, is_redefined) in [(&three, &one, true), (&three, &none, false), (&none, &three, false)] {
        let comparison = compare(first, second);
        assert_says(&comparison.ranking, "Neither is ahead");
        let [_, ours, theirs] = row(&comparison, "on time during “crash”");
        assert_eq!(ours, theirs);
        assert!(crashed_in_second(&comparison).starts_with("3 of the 4 replicas of web"));
        assert_eq!(
            comparison.markdown().contains("define fault “crash” differently"),
            is_redefined
        );
    }
}

#[test]
fn a_fault_follows_a_renamed_component_only_if_both_systems_define_it() {
    let first = fixture("against-stops-3", "");
    let mut renamed = system_analyser::read(&fixture_text("against-stops-1").replace("web", "api")).unwrap();
    assert!(crashed_in_second(&compare(&first, &renamed)).starts_with("3 of the 4 replicas of api"));
    renamed.faults.clear();
    assert_says(&compare(&first, &renamed).ranking, "Fault “crash” was not compared");
}

#[test]
fn the_extra_load_of_a_queue_is_what_its_consumer_sends_downstream() {
    let calling = |callee: &str, rest: &str| {
        let tables = format!(
            "[component]\napi = {{ replicas = 2, latency = '5 ms', calls = '{callee}' }}\n\
             vendor = {{ kind = 'third party', latency = '20 ms' }}\n{rest}\n\
             [fault.f]\ncomponent = 'vendor'\nkind = 'frozen'\nduration = '60 s'"
        );
        system("99% within 300 ms", 20.0, &tables)
    };
    let queue =
        "jobs = { kind = 'queue', consumer = 'worker' }\nworker = { replicas = 2, latency = '5 ms', calls = 'vendor' }";
    let comparison = compare(&calling("vendor", ""), &calling("jobs", queue));
    let loads = Vec::from_iter(comparison.rows.iter().filter(|row| row[0] == "· extra load"));
    assert!(
        !loads.is_empty() && loads.iter().all(|row| row[2].contains("× on vendor")),
        "{loads:?}"
    );
    assert_says(&comparison.ranking, "In the second, traffic to vendor rises");
}

#[test]
fn a_system_without_a_standby_loses_its_primary_too() {
    let comparison = compare(
        &fixture("single-database", ""),
        &fixture("single-database-with-standby", ""),
    );
    assert_says(
        &comparison.ranking,
        "(the second) is ahead: it copes better when db is down",
    );
}

#[test]
fn a_system_is_not_ahead_if_its_weakness_has_only_moved() {
    let protecting = |callee: &str| {
        let tables = format!(
            "[component]\nweb = {{ replicas = 2, latency = '5 ms', calls = ['ads', 'tips'] }}\n\
             ads = {{ kind = 'third party', latency = '20 ms' }}\ntips = {{ kind = 'third party', latency = '20 ms' }}\n\
             [call.web]\nads.optional = true\ntips.optional = true\n{callee}.timeout = '100 ms'\n\
             [fault.f]\ncomponent = 'ads'\nkind = 'frozen'"
        );
        system("99% within 300 ms", 50.0, &tables)
    };
    let comparison = compare(&protecting("ads"), &protecting("tips"));
    assert_says(&comparison.ranking, "Neither is ahead");
    let [_, cells @ ..] = row(&comparison, "on time when tips is frozen for 10\u{202f}s");
    assert!(
        cells[1].starts_with("100%") && !cells[0].starts_with("100%"),
        "{cells:?}"
    );
    assert_says(
        &comparison.ranking,
        "In the first, calls to tips hold web's workers with no timeout.",
    );
}

#[test]
fn one_region_is_not_ahead_of_two_because_its_crash_leaves_no_backlog() {
    let regions = |edits: &[(&str, &str)]| edited("one-region-ranked-ahead", edits);
    let (one, second_region) = (regions(&[]), ("count = 1", "count = 2"));
    let ranking = compare(&one, &regions(&[second_region])).ranking;
    assert_says(&ranking, "Neither is ahead");
    assert_says(
        &ranking,
        "Hung calls to db hold their callers' workers, which defeats the second region",
    );
    let timeout = ("[shared.region]", "[call.api.db]\ntimeout = '170 ms'\n[shared.region]");
    assert_says(
        &compare(&one, &regions(&[second_region, timeout])).ranking,
        "(the second) is ahead",
    );
}

#[test]
fn a_queue_shows_what_it_costs_beside_what_it_saves() {
    let with = |callee: &str, more: &str| {
        let tables = format!(
            "[component]\napi = {{ replicas = 2, latency = '5 ms', calls = '{callee}' }}\n{more}\n\
             vendor = {{ kind = 'third party', latency = '50 ms', availability = '98%', rate_limit = '30/s' }}\n\
             [fault.f]\ncomponent = 'vendor'\nkind = 'failing'\nduration = '40 s'\nresponse.r = {{ at = '9 s', end_fault = true }}"
        );
        system("99% within 1 s", 20.0, &tables)
    };
    let queue =
        "jobs = { kind = 'queue', consumer = 'worker' }\nworker = { replicas = 2, latency = '5 ms', calls = 'vendor' }";
    let comparison = compare(&with("vendor", ""), &with("jobs", queue));
    let rows = comparison.rows.iter().skip_while(|row| row[0] != "on time during “f”");
    let [failures, wait, drain, load] = Vec::from_iter(rows.skip(1).take(4))[..] else {
        panic!()
    };
    // 20 requests/s for 40 s, which then drain at 30 − 20 a second.
    super::near(failures[1].parse().unwrap(), 800.0, 0.1);
    assert!(
        failures[2] == "none" && wait[2].ends_with("s in jobs"),
        "{failures:?} {wait:?}"
    );
    assert!(
        drain[1] == "no backlog" && drain[2].contains('s') && load[2].contains("× on vendor"),
        "{drain:?} {load:?}"
    );
    for said in [
        "second's figure excludes queued work",
        "items in jobs wait",
        "doesn't run the responses",
    ] {
        assert_says(&comparison.ranking, said);
    }
}

fn in_full(first: &System, second: &System, share_of_effort: f64) -> Comparison {
    Comparison::of(
        [first, second],
        effort(first).times(share_of_effort),
        Depth::Full,
        |_| {},
        |_| {},
    )
    .unwrap()
}

/// One of `replicas` crashes, so 1 ÷ `replicas` of the requests fail until it is detected.
fn crashing(replicas: u32, slo: &str) -> System {
    let tables = format!(
        "[component.web]\nreplicas = {replicas}\nlatency = '5 ms'\n\
         [fault.crash]\ncomponent = 'web'\nreplicas = 1\nkind = 'down'\nduration = '5 s'\n{slo}"
    );
    system("99% within 300 ms", 100.0, &tables)
}

#[test]
fn a_ranking_that_a_fault_decides_is_not_called_stable() {
    let slo = "slo = '70% within 300 ms'";
    let by_slo = in_full(&crashing(8, slo), &crashing(2, slo), 0.05);
    assert_says(
        &by_slo.ranking,
        "The second misses 70% within 300 ms during “crash” by ",
    );
    assert_eq!(by_slo.rows.iter().filter(|row| row[0].contains("crash")).count(), 1);
    assert!(by_slo.rows.iter().all(|row| !row[0].contains("detection_time")));
    for comparison in [by_slo, in_full(&crashing(8, ""), &crashing(2, ""), 0.05)] {
        assert_says(&comparison.ranking, "(the first) is ahead");
        assert_says(&comparison.ranking, "A fault decides the ranking");
        assert!(!comparison.markdown().contains("stays the same"));
    }
}

#[test]
fn a_component_is_not_called_full_for_the_requests_that_are_stuck_on_its_dead_replicas() {
    let with = |workers: u32| {
        let tables = format!(
            "[component]\napi = {{ replicas = 6, concurrency = {workers}, latency = '5 ms', calls = 'data' }}\n\
             data = {{ replicas = 3, concurrency = 500, latency = '1 ms', calls = 'db' }}\n\
             db = {{ kind = 'store', replicas = 3, latency = '2 ms' }}\n\
             [call]\napi.data.timeout = '1 s'\ndata.db.timeout = '1 s'\n[shared.zone]\ncount = 3"
        );
        system("99% within 200 ms", 200.0, &tables)
    };
    assert_says(
        &compare(&with(200), &with(2)).ranking,
        "In the second, calls to data hold api's workers for up to 1 s.",
    );
}

#[test]
#[ignore = "nightly: compares two systems of 200,000 requests/s"]
fn nightly_comparison_names_the_deciding_slo_and_the_largest_difference() {
    let (many, draft) = (fixture("chat-many-shards", ""), fixture("chat-few-shards", ""));
    let comparison = in_full(&many, &draft, 4.0);
    // One shard in 24 is slow, and 80% of the requests reach the store: 1 − 0.8 ÷ 24 = 96.7%.
    assert_says(
        &comparison.ranking,
        "The second misses 97% within 200 ms during “hot-partition” by 0.3",
    );
    assert_says(&comparison.ranking, "· When one zone out of 3 is down");
    assert_says(
        &comparison.ranking,
        "In the second, calls to data hold api's workers for up to 1 s.",
    );
    assert!(
        comparison
            .rows
            .iter()
            .all(|row| row[1..].iter().all(|cell| cell.len() < 50))
    );

    let retry = "[call.api.data]\nattempts = 2\nbackoff = '5 ms'\ntimeout = '50 ms'";
    let retrying = edited("chat-few-shards", &[("[call.api.data]\ntimeout = \"1 s\"", retry)]);
    let comparison = in_full(&many, &retrying, 4.0);
    assert_says(&comparison.ranking, "(the first) is ahead");
    assert_says(&comparison.ranking, "A fault decides the ranking");
    assert!(!comparison.markdown().contains("stays the same"));
}
