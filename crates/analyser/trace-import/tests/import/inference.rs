//! What is inferred from the shape of a trace.

use super::{DraftExt, call, failed, import, import_trace, root, span, traces, with};

#[test]
fn own_time_excludes_the_union_of_the_calls() {
    let draft = import_trace(&[
        root(100),
        call(2, "a", 10, 30),
        call(3, "b", 12, 38),
        call(4, "c", 60, 10),
    ]);
    assert_eq!(draft.mean("web"), "50 ms");
    assert_eq!(draft.value("component.web", "calls"), Some(r#"[["a", "b"], "c"]"#));
}

#[test]
fn clock_skew_changes_nothing() {
    let with_server_at = |start| {
        let spans = [
            span(1, 0, "web SERVER GET /", 500, 30),
            span(2, 1, "web CLIENT get", 505, 10),
        ];
        import_trace(&[&spans[..], &[span(3, 2, "cart SERVER get", start, 8)]].concat()).text
    };
    assert_eq!(with_server_at(0), with_server_at(506));
    assert_eq!(with_server_at(900), with_server_at(506));
}

#[test]
fn counts_calls_and_how_many_are_in_flight() {
    for (parallelism, expected) in [(1, None), (3, Some("3")), (6, Some("6"))] {
        let calls = (0..6).map(|index| call(2 + index, "a", u64::from(index / parallelism) * 10, 10));
        let draft = import_trace(&calls.chain([root(60)]).collect::<Vec<_>>());
        assert_eq!(draft.value("call.web.a", "count"), Some("6"));
        assert_eq!(draft.value("call.web.a", "parallelism"), expected);
    }
}

#[test]
fn order_and_shares_survive_conditional_calls() {
    // On average, `late` starts before `early`.
    let mut all = vec![vec![root(99), call(2, "late", 0, 5)]; 3];
    all.push(vec![root(99), call(2, "early", 50, 5), call(3, "late", 60, 5)]);
    let draft = import(&traces(&all));
    assert_eq!(draft.value("component.web", "calls"), Some(r#"["early", "late"]"#));
    assert_eq!(draft.value("call.web.early", "share"), Some("\"25%\""));
}

#[test]
fn a_call_that_outlasts_its_caller_is_asynchronous() {
    let draft = import_trace(&[root(20), call(2, "mail", 5, 100)]);
    assert_eq!(
        (draft.mean("web"), draft.value("call.web.mail", "async")),
        ("20 ms", Some("true"))
    );
    let rounded = import_trace(&[root(20), call(2, "mail", 5, 16)]);
    assert_eq!(
        (rounded.mean("web"), rounded.value("call.web.mail", "async")),
        ("5 ms", None)
    );
}

#[test]
fn a_repeated_failure_is_a_retry() {
    let recovers = vec![root(50), failed(call(2, "a", 0, 10)), call(3, "a", 15, 10)];
    let gives_up = vec![
        failed(root(50)),
        failed(call(2, "a", 0, 10)),
        failed(call(3, "a", 15, 10)),
    ];
    let draft = import(&traces(&[recovers, gives_up]));
    let keys = ["count", "attempts", "backoff", "optional"].map(|key| draft.value("call.web.a", key));
    assert_eq!(keys, [None, Some("2"), Some("\"10 ms\""), None]);
    assert_eq!(draft.mean("web"), "25 ms", "the backoff is not its own time");
    assert_eq!(draft.value("component.a", "error_rate"), Some("\"75%\""));
    assert_eq!(draft.value("component.web", "error_rate"), None);
}

#[test]
fn a_call_is_optional_only_if_the_caller_reliably_survives_its_failure() {
    let survives = vec![root(50), failed(call(2, "a", 0, 10))];
    let fails = vec![failed(root(50)), failed(call(2, "a", 0, 10))];
    for (survivals, failures, expected) in [(2, 0, None), (3, 0, Some("true")), (6, 4, None), (19, 1, Some("true"))] {
        let draft = import(&traces(
            &[vec![survives.clone(); survivals], vec![fails.clone(); failures]].concat(),
        ));
        assert_eq!(draft.value("call.web.a", "optional"), expected);
        assert!(
            draft
                .text
                .lines()
                .any(|line| line.contains("optional = true") && line.contains("ASSUMED"))
        );
    }
}

#[test]
fn a_survived_failure_counts_as_a_success() {
    let survives = vec![root(50), failed(call(2, "a", 0, 10))];
    let draft = import(&traces(&[survives, vec![failed(root(50))]]));
    assert_eq!(draft.value("component.web", "error_rate"), Some("\"50%\""));
}

#[test]
fn a_producer_and_consumer_become_a_queue() {
    let draft = import_trace(&[
        root(20),
        with(
            span(2, 1, "web PRODUCER send", 5, 2),
            r#""tags":{"messaging.system":"kafka"}"#,
        ),
        span(3, 2, "mailer CONSUMER poll", 500, 0),
        span(4, 3, "mailer INTERNAL process", 500, 40),
    ]);
    assert_eq!(draft.value("component.kafka-to-mailer", "consumer"), Some("\"mailer\""));
    assert_eq!(
        ["web", "kafka-to-mailer", "mailer"].map(|name| draft.mean(name)),
        ["18 ms", "2 ms", "40 ms"]
    );
}

#[test]
fn databases_on_different_hosts_are_different_stores() {
    let query = |id, host: &str| {
        let tags = format!(r#""tags":{{"db.system":"postgresql","server.address":"{host}"}}"#);
        with(span(id, 1, "web CLIENT SELECT", u64::from(id) * 10, 5), &tags)
    };
    let draft = import_trace(&[root(50), query(2, "one"), query(3, "two")]);
    assert_eq!(
        draft.value("component.web", "calls"),
        Some(r#"["postgresql", "postgresql-2"]"#)
    );
    assert_eq!(draft.value("component.postgresql-2", "kind"), Some("\"store\""));
    assert!(draft.notes[0].contains("nodes of one cluster") && draft.notes[1].contains("postgresql-2 is two"));
}

#[test]
fn a_refused_connection_counts_against_the_service_that_usually_answers() {
    let client = || span(2, 1, "web CLIENT get", 5, 10);
    let answered = vec![root(30), client(), span(3, 2, "cart SERVER get", 6, 8)];
    let draft = import(&traces(&[answered, vec![failed(root(30)), failed(client())]]));
    assert_eq!(draft.value("component.cart", "error_rate"), Some("\"50%\""));
}

#[test]
fn load_generators_and_fragments_are_not_routes() {
    let generated = vec![
        span(9, 0, "locust CLIENT GET", 0, 32),
        span(1, 9, "web SERVER GET /", 1, 30),
        span(2, 1, "cart SERVER get", 5, 10),
    ];
    let from_a_browser = generated[1..].to_vec();
    let fragment = generated[2..].to_vec();
    let draft = import(&traces(&[generated, from_a_browser, fragment]));
    assert_eq!(draft.summary, "2 components and 1 route from 2 requests (6 spans)");
    assert_eq!(
        draft.notes,
        ["Ignored 1 trace fragment whose parent span is not in the files."]
    );
}

#[test]
fn a_path_segment_with_many_rare_values_is_a_parameter() {
    let profile = |letter| vec![span(1, 0, &format!("web SERVER GET /users/{letter}/profile"), 0, 9)];
    let text = import(&traces(
        &('a'..='z').map(profile).chain([vec![root(5)]]).collect::<Vec<_>>(),
    ))
    .text;
    assert!(
        text.contains("[route.\"GET /users/{id}/profile\"]\nshare = \"96.3%\""),
        "{text}"
    );
}

#[test]
fn percentiles_are_claimed_only_with_enough_samples() {
    let latency = |count| {
        let draft = import(&traces(&(1..=count).map(|time| vec![root(time)]).collect::<Vec<_>>()));
        draft
            .text
            .lines()
            .find(|line| line.starts_with("latency"))
            .unwrap()
            .to_string()
    };
    assert_eq!(
        latency(3),
        r#"latency = { mean = "2 ms", p99 = "4 ms" } # 3 samples; p99 ASSUMED"#
    );
    assert_eq!(
        latency(101),
        r#"latency = { p50 = "51 ms", p90 = "91 ms", p99 = "100 ms", p999 = "101 ms" } # 101 samples; p999 is the slowest of them"#
    );
}

#[test]
fn a_cycle_that_ends_in_a_failure_ends_in_the_draft() {
    let draft = import_trace(&[
        root(30),
        span(2, 1, "cart SERVER get", 5, 20),
        span(3, 2, "web SERVER callback", 6, 15),
        span(4, 3, "cart SERVER get", 7, 10),
        failed(span(5, 4, "web SERVER callback", 10, 5)),
    ]);
    assert_eq!(draft.value("call.web-callback.cart-callback", "share"), Some("\"50%\""));
}

#[test]
fn the_period_may_be_longer_than_a_day() {
    let later = span(1, 0, "web SERVER GET /", 3 * 86_400_000, 9);
    let text = import(&traces(&[vec![root(9)], vec![later]])).text;
    assert!(text.contains("the traces have 2 requests in 3 days"), "{text}");
}

#[test]
fn cycles_and_long_chains_of_parents_end() {
    let chain = (2..5_000).map(|id| span(id, id - 1, &format!("{} SERVER x", ["a", "b"][id as usize % 2]), 0, 9));
    let cycle = [
        span(6_000, 6_001, "c SERVER x", 0, 1),
        span(6_001, 6_000, "c SERVER x", 0, 1),
    ];
    let draft = import_trace(&chain.chain(cycle).chain([root(9)]).collect::<Vec<_>>());
    assert!(
        draft.summary.starts_with("5 components and 1 route from 1 request"),
        "{}",
        draft.summary
    );
}
