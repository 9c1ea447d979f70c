//! Checks that descriptions that earlier releases accepted keep their meaning.

use super::page::{fields, look, set};
use serde_json::Value;
use system_analyser::action::Effect;
use system_analyser::description::{Ejection, FaultKind, FaultTarget, Kind, LoadBalancing, Quorum};
use system_analyser::parameters::Tunable;
use system_analyser::{EXAMPLES, System, read};

/// The examples of release 0.3.0, in its vocabulary.
const RELEASED: [&str; 5] = [
    include_str!("../released/checkout.toml"),
    include_str!("../released/feed.toml"),
    include_str!("../released/upload.toml"),
    include_str!("../released/login.toml"),
    include_str!("../released/telemetry.toml"),
];
const EVERY_KEY: &str = include_str!("../released/every-key.toml");
/// Old names in a route's tables, among current ones.
const MIXED: &str = r#"
slo = "99% within 1 s"
load.rate = "10/s"
[component.web]
replicas = 1
latency = "1 ms"
asks.any = ["db"]
[component.db]
kind = "store"
latency = "1 ms"
[route.all]
share = "100%"
component.db.errors = "25%"
call.web.db.time_out = "2 s"
"#;

/// The system that a text describes, without its line numbers.
fn meaning(text: &str) -> System {
    let mut system = read(text).unwrap();
    system.components.iter_mut().for_each(|component| component.line = 0);
    system
}

/// A current example, without the keys that it has gained since.
fn as_released(example: &str) -> String {
    let gained = ["cancel_on_disconnect", "when_down", "eject_after"];
    let lines = example.split_inclusive('\n');
    lines
        .filter(|line| !gained.iter().any(|key| line.starts_with(key)))
        .collect()
}

#[test]
fn released_examples_are_the_same_systems_as_the_current_ones() {
    for (old, (name, current)) in RELEASED.iter().zip(EXAMPLES) {
        assert_eq!(meaning(old), meaning(&as_released(current)), "{name}");
    }
}

#[test]
fn the_responses_of_release_0_17_0_keep_their_meaning() {
    let system = read(include_str!("../released/rollback.toml")).unwrap();
    let [rollback, throttle] = &system.responses[..] else {
        panic!()
    };
    assert_eq!([&rollback.name, &throttle.name], ["rollback", "throttle"]);
    assert_eq!(rollback.fault, "bad-release");
    let [end] = &rollback.actions[..] else { panic!() };
    assert_eq!((end.at, &end.effect), (60.0, &Effect::EndFault));
    let times: Vec<_> = throttle.actions.iter().map(|action| action.at).collect();
    assert_eq!(times, [60.0, 60.0, 180.0]);
}

#[test]
fn the_keys_that_release_0_18_0_added_keep_their_meaning() {
    let system = read(include_str!("../released/proxy.toml")).unwrap();
    let guesses = [
        "self_check",
        "load.rate",
        "route.order.slo",
        "component.api.concurrency",
    ];
    assert_eq!(system.guesses, guesses);
    assert_eq!(
        system.accepted_risks,
        [("api:frozen".into(), "We restart by hand".into())]
    );
    // Orders average 10/s, peak at three times that, and are a third of the load.
    assert!((system.load.per_s - 90.0).abs() < 1e-9, "{:?}", system.load);
    let [proxy, api, jobs, _] = &system.components[..] else {
        panic!()
    };
    assert!(proxy.cancel_on_disconnect && api.refuses_when_down && jobs.is_priced_per_request);
    let ejection = Ejection { failures: 3.0, duration: 15.0, counts_errors: true };
    assert_eq!((api.ejection, jobs.redelivery_delay), (Some(ejection), 30.0));
}

#[test]
fn every_old_key_and_value_keeps_its_meaning() {
    let system = read(EVERY_KEY).unwrap();
    assert_eq!(
        (system.slo.within, system.availability_target, system.load.per_s),
        (1.0, Some(0.5), 7.0)
    );
    let [web, cache, db, jobs, worker] = &system.components[..] else {
        panic!()
    };
    assert_eq!(
        (
            web.replicas_per_shard,
            web.concurrency,
            web.queue_limit,
            web.drop_expired
        ),
        (2.0, 3.0, 4.0, true)
    );
    assert_eq!(
        (web.error_rate, web.availability, web.detection_time),
        (0.25, 0.75, 5.0)
    );
    assert_eq!(
        (cache.shards, cache.kind),
        (6.0, Kind::Cache { hit_rate: 0.5, working_set: 8.0, miss_limit: 9.0 })
    );
    assert_eq!((db.shards, db.replicas_per_shard), (4.0, 5.0));
    assert!(matches!(jobs.kind, Kind::Queue(slo) if slo.within == 30.0));
    assert_eq!(
        [web.load_balancing, db.load_balancing, worker.load_balancing],
        [
            LoadBalancing::RoundRobin,
            LoadBalancing::LeastConnections,
            LoadBalancing::Random
        ]
    );
    let call = |key: &str| system.calls.iter().find(|call| system.key_of(call) == key).unwrap();
    let to_db = call("call.web.db");
    assert_eq!(
        (to_db.timeout, to_db.attempts, to_db.backoff, to_db.retry_budget),
        (2.0, 3.0, 4.0, 0.25)
    );
    assert_eq!((to_db.count, to_db.fan_out, to_db.wait_for), (5.0, Some(4.0), 0.5));
    assert_eq!(
        [to_db.quorum, call("call.cache.db").quorum],
        [Quorum::Majority, Quorum::One]
    );
    assert_eq!(
        (&system.shared[0].components[..], system.shared[0].availability),
        (&[0, 2][..], 0.5)
    );
    let faults: Vec<_> = system.faults.iter().map(|fault| (fault.kind, fault.duration)).collect();
    let expected = [
        (FaultKind::Slow(3.0), 7.0),
        (FaultKind::Failing(2.0), 20.0),
        (FaultKind::Down, 20.0),
        (FaultKind::Cold, 0.0),
    ];
    assert_eq!(faults, expected);
    assert_eq!(
        system.faults[0].target,
        FaultTarget::Replicas { component: 2, count: 2.0 }
    );
}

#[test]
fn old_and_current_names_can_be_mixed() {
    let current = MIXED
        .replace("asks", "calls")
        .replace("errors", "error_rate")
        .replace("time_out", "timeout");
    assert_eq!(meaning(MIXED), meaning(&current));
}

#[test]
fn a_fault_ignores_a_key_that_has_no_effect_only_under_its_old_name() {
    let fault = |key: &str| format!("{MIXED}[fault.f]\ncomponent = 'db'\nkind = 'down'\n{key}");
    for (old, current) in [("by = 2", "factor = 2"), ("takes = '1 s'", "latency = '1 s'")] {
        assert_eq!(meaning(&fault(old)), meaning(&fault("")));
        let error = read(&fault(current)).unwrap_err();
        assert!(error.what.contains("does not apply"), "{error}");
    }
}

#[test]
fn a_misspelt_old_name_suggests_the_current_one() {
    let error = read(&RELEASED[0].replace("slots = 16", "slotts = 16")).unwrap_err();
    assert!(error.what.contains("did you mean “concurrency”?"), "{error}");
}

#[test]
fn a_key_cannot_be_given_under_both_names() {
    for (text, line) in [
        (RELEASED[0].replace("machines = 6", "machines = 6\nreplicas = 6"), 14),
        (RELEASED[0].replace("[part.stock]", "[component.stock]"), 32),
    ] {
        let error = read(&text).unwrap_err();
        assert!(
            error.what.contains("is the old name of") && error.line == line,
            "{error}"
        );
    }
}

#[test]
fn errors_quote_the_old_spelling_and_locate_the_current_field() {
    let error = read(&RELEASED[0].replace("slots = 16", "slots = 0")).unwrap_err();
    assert!(error.what.starts_with("part.web.slots: must be"), "{error}");
    assert_eq!(error.key, "component.web.concurrency");
}

#[test]
fn the_form_shows_an_old_description_without_changing_it() {
    for (old, (_, current)) in RELEASED.iter().zip(EXAMPLES) {
        assert_eq!(look(old, Value::Null)["text"], *old);
        // The examples word some quantities differently, so compare which fields are filled in.
        let filled = |text: &str| -> Vec<_> {
            let fields = fields(text).into_iter().filter(|(_, field)| field["value"] != "");
            fields.map(|(path, _)| path).collect()
        };
        assert_eq!(filled(old), filled(&as_released(current)));
    }
}

#[test]
fn an_edit_in_the_form_renames_old_keys_and_keeps_the_meaning_and_the_comments() {
    let dotted = "# a\npromise = 'p99 < 1s' # b\n# c\nload.requests = '1/s'\n# d\npart.web.machines = 1 # e\npart.web.takes = '1 ms'\n";
    let inline = "promise = 'p99 < 1s'\nload = { requests = '1/s' } # a\n[part] # b\n# c\nweb = { machines = 1, takes = '1 ms' }\n";
    let comments = |text: &str| -> Vec<String> {
        let each = text.lines().filter_map(|line| line.split_once('#'));
        each.map(|(_, comment)| comment.into()).collect()
    };
    for old in RELEASED.into_iter().chain([EVERY_KEY, MIXED, dotted, inline]) {
        let edited = set(old, "load.rate", "3 per second");
        let (before, after) = (read(old).unwrap().with("load.rate", 3.0), read(&edited).unwrap());
        assert_eq!(
            (&after.calls, &after.faults, after.load),
            (&before.calls, &before.faults, before.load),
            "{edited}"
        );
        assert_eq!(comments(&edited), comments(old));
        assert!(!edited.contains("requests =") && !edited.contains("[part"), "{edited}");
        assert_eq!(meaning(&set(old, "name", before.name())), meaning(old));
    }
}
