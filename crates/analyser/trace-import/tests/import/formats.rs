//! Each format's traps.

use super::{DraftExt, import, import_trace, root, span, with};

/// `web` takes 30 ms, of which it waits 10 ms for `cart`, which fails.
const OTLP: &str = r#"{"resourceSpans": [
  {"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "web"}}]},
   "scopeSpans": [{"scope": {"name": "http"}, "spans": [
     {"traceId": "000102030405060708090A0B0C0D0E0F", "spanId": "00000000000000A1", "parentSpanId": "", "name": "GET /",
      "kind": 2, "startTimeUnixNano": "1700000000000000001", "endTimeUnixNano": 1700000000030000001,
      "events": [{"name": "other"}], "links": [{"traceId": "ff", "spanId": "ff"}], "status": {"code": 0}}]}]},
  {"scopeSpans": [{"spans": [
     {"traceId": "000102030405060708090a0b0c0d0e0f", "spanId": "00000000000000b2", "parentSpanId": "00000000000000a1",
      "name": "Get", "kind": 2, "startTimeUnixNano": "1700000000005000001", "endTimeUnixNano": "1700000000015000001",
      "status": {"code": 2}}]}],
   "resource": {"attributes": [{"value": {"stringValue": "cart"}, "key": "service.name"}]}}]}"#;

/// The same trace. Process ids mean something else in each of Jaeger's traces.
const JAEGER: &str = r#"{"data": [{"traceID": "1", "spans": [
    {"traceID": "1", "spanID": "a1", "operationName": "GET /", "references": [], "processID": "p1",
     "startTime": 1700000000000000, "duration": 30000, "logs": [{"timestamp": 5}]},
    {"traceID": "1", "spanID": "b2", "operationName": "Get", "processID": "p2", "startTime": 1700000000005000,
     "duration": 10000, "references": [{"refType": "CHILD_OF", "traceID": "1", "spanID": "a1"}],
     "tags": [{"key": "error", "type": "bool", "value": true}]}],
  "processes": {"p1": {"serviceName": "web", "tags": []}, "p2": {"serviceName": "cart"}}},
  {"traceID": "2", "spans": [], "processes": {"p1": {"serviceName": "other"}}}], "errors": null}"#;

#[test]
fn reads_otlp() {
    let draft = import(OTLP);
    assert_eq!((draft.mean("web"), draft.mean("cart")), ("20 ms", "10 ms"));
    assert_eq!(draft.value("component.cart", "error_rate"), Some("\"100%\""));
    assert_eq!(draft.value("component.web", "error_rate"), None);
}

#[test]
fn reads_the_dialects_of_otlp() {
    let dialects = [
        format!("{{\"result\": {OTLP}}}"),
        format!("{{\"trace\": {OTLP}, \"metrics\": {{}}}}"),
        format!("{{\"resourceMetrics\": []}}{OTLP}{{\"resourceLogs\": []}}"),
        OTLP.replace("resourceSpans", "batches")
            .replace("scopeSpans", "instrumentationLibrarySpans"),
        OTLP.replace("000102030405060708090A0B0C0D0E0F", "AAECAwQFBgcICQoLDA0ODw==")
            .replace("00000000000000A1", "AAAAAAAAAKE=")
            .replace("\"kind\": 2", "\"kind\": \"SPAN_KIND_SERVER\"")
            .replace("\"code\": 2", "\"code\": \"STATUS_CODE_ERROR\""),
        OTLP.replace("1700000000030000001", "1.70000000003e18"),
        OTLP.replace(": 2", ": 2.0"),
    ];
    for dialect in dialects {
        assert_eq!(import(&dialect).text, import(OTLP).text, "{dialect}");
    }
}

#[test]
fn reads_jaeger() {
    assert_eq!(import(JAEGER).text, import(OTLP).text);
}

#[test]
fn follows_from_is_not_waited_for() {
    let draft = import(&JAEGER.replace("CHILD_OF", "FOLLOWS_FROM"));
    assert_eq!(
        (draft.mean("web"), draft.value("call.web.cart", "async")),
        ("30 ms", Some("true"))
    );
}

#[test]
fn a_zipkin_server_may_share_its_clients_id() {
    let draft = import_trace(&[
        with(span(2, 1, "cart SERVER get", 6, 8), r#""shared":true"#),
        span(3, 2, "cart CLIENT select", 7, 3),
        span(2, 1, "web CLIENT get", 5, 10),
        root(30),
    ]);
    assert_eq!(
        ["web", "cart", "cart-backend"].map(|name| draft.mean(name)),
        ["20 ms", "7 ms", "3 ms"]
    );
}

#[test]
fn a_zipkin_span_may_come_in_pieces_with_a_shorter_trace_id() {
    let draft = import(
        r#"[{"traceId": "00000000000000ff0000000000000001", "id": "a", "timestamp": 1000, "duration": 8000},
            {"traceId": "0000000000000001", "id": "a", "localEndpoint": {"serviceName": "web"}, "tags": {"error": ""}},
            {"traceId": "0000000000000001", "id": "b", "parentId": "a"}]"#,
    );
    assert_eq!(
        (draft.mean("web"), draft.value("component.web", "error_rate")),
        ("8 ms", Some("\"100%\""))
    );
    assert_eq!(draft.notes, ["Ignored 1 span with no start time or duration."]);
}

#[test]
fn attributes_and_identifiers_are_not_copied() {
    let tags =
        r#""tags":{"http.url":"https://u:secret@secret.example/secret","db.statement":"secret","user":"secret"}"#;
    let operations = [
        ("GET /orders/4242?token=secret", "GET /orders/{id}"),
        (
            "PUT https://secret.example/v2/users/secret@example.com/cart",
            "PUT /v2/users/{id}/cart",
        ),
        (
            "GET /a/9f8b6c1e-2d3a-4b5c-8d7e-0a1b2c3d4e5f/oauth2",
            "GET /a/{id}/oauth2",
        ),
        ("SELECT name WHERE user = 'secret'", "SELECT name WHERE user"),
        ("job-7", "{id}"),
    ];
    let trace = |(operation, _): &(&str, &str)| {
        vec![
            span(1, 0, &format!("web SERVER {operation}"), 0, 9),
            with(span(2, 1, "web CLIENT GET", 1, 5), tags),
        ]
    };
    let text = import(&super::traces(&operations.each_ref().map(trace))).text;
    assert!(
        !text.contains("secret") && text.contains("[component.database]"),
        "{text}"
    );
    for (_, route) in operations {
        assert!(text.contains(&format!("[route.\"{route}\"]")), "{route}: {text}");
    }
}
