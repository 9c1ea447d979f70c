//! Collects one span's fields and the few attributes that matter, in any format's spelling.

use super::conventions;
use crate::links::SpanKey;
use crate::names::{Name, Names};
use crate::span::{Span, SpanKind};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// Later times (the year 2262) are corrupt. The limit keeps sums of two times from overflowing.
const MAX_TIME: u64 = u64::MAX / 2;

#[derive(Default)]
pub(super) struct SpanFields {
    span: Span,
    /// Jaeger's reference to the span's service.
    pub(super) process: Name,
    /// The first span that this one links to.
    pub(super) link: Option<SpanKey>,
    pub(super) has_more_links: bool,
    duration: Option<u64>,
    name: String,
    http_route: String,
    host: String,
    port: String,
    /// The database system or message broker.
    product: Name,
    has_query: bool,
    /// Jaeger's `sampler.param`, which is a probability only for a probabilistic sampler.
    sampler_parameter: f32,
    is_sampler_probabilistic: bool,
}

impl SpanFields {
    pub(super) fn set_field(&mut self, key: &str, value: &str, names: &mut Names) {
        let span = &mut self.span;
        match key {
            "traceId" | "traceID" | "trace_id" => span.trace = parse_id(value),
            "spanId" | "spanID" | "span_id" | "id" => span.id = parse_id(value),
            "parentSpanId" | "parentSpanID" | "parent_span_id" | "parentId" => {
                self.add_parent(parse_id(value), false);
            }
            "name" | "operationName" => self.name = value.into(),
            "serviceName" => span.service = names.service(value),
            "processID" => self.process = names.service(value),
            "traceState" | "trace_state" => self.set_attribute("w3c.tracestate", value, names),
            "kind" => span.kind = parse_kind(value),
            "shared" if value == "true" && span.kind == SpanKind::Unspecified => span.kind = SpanKind::Server,
            "startTimeUnixNano" | "start_time_unix_nano" => span.time.start = parse_time(value, 1).unwrap_or(0),
            "endTimeUnixNano" | "end_time_unix_nano" => span.time.end = parse_time(value, 1).unwrap_or(0),
            "startTime" | "timestamp" => span.time.start = parse_time(value, 1_000).unwrap_or(0),
            "duration" => self.duration = parse_time(value, 1_000),
            _ => {}
        }
    }

    pub(super) fn set_attribute(&mut self, key: &str, value: &str, names: &mut Names) {
        let span = &mut self.span;
        match key {
            "span.kind" => span.kind = parse_kind(value),
            // Zipkin's tag holds the message, which may be empty.
            "error" => span.is_error |= !value.eq_ignore_ascii_case("false"),
            "otel.status_code" => span.is_error |= matches!(value, "2" | "ERROR" | "STATUS_CODE_ERROR"),
            "http.status_code" | "http.response.status_code" => {
                let status = value.parse().unwrap_or(0);
                span.is_error |= conventions::is_http_failure(status);
                span.is_bad_request |= status >= 400 && !conventions::is_http_failure(status);
            }
            "rpc.grpc.status_code" | "rpc.response.status_code" | "rpc.status_code" | "grpc.status_code" => {
                span.is_bad_request |= conventions::is_grpc_bad_request(value);
            }
            "w3c.tracestate" => span.sampling = conventions::sampling_probability(value).unwrap_or(0.0),
            "sampler.type" => self.is_sampler_probabilistic = value == "probabilistic",
            "sampler.param" => self.sampler_parameter = value.parse().unwrap_or(0.0),
            "sql.query" | "cassandra.query" | "db.statement" | "db.query.text" => self.has_query = true,
            "http.route" => self.http_route = value.into(),
            "peer.service" | "service.peer.name" => span.peer = names.service(value),
            "messaging.system" => self.product = names.service(value),
            "db.system" | "db.system.name" | "db.type" => {
                (self.product, span.is_database_call) = (names.service(value), true);
            }
            "server.address" | "net.peer.name" | "peer.hostname" => self.host = value.into(),
            "server.port" | "net.peer.port" | "peer.port" => self.port = value.into(),
            "network.peer.address" | "net.peer.ip" if self.host.is_empty() => self.host = value.into(),
            "url.full" | "http.url" if self.host.is_empty() => self.host = authority(value).into(),
            _ => {}
        }
    }

    /// An OTLP link has no `kind`. Jaeger stores one as `FOLLOWS_FROM`.
    pub(super) fn add_reference(&mut self, kind: &str, span: SpanKey) {
        if !kind.is_empty() {
            self.add_parent(span.1, kind == "FOLLOWS_FROM");
        }
        if kind != "CHILD_OF" {
            self.has_more_links |= *self.link.get_or_insert(span) != span;
        }
    }

    /// A parent that waits takes precedence over one that does not.
    fn add_parent(&mut self, parent: u64, is_detached: bool) {
        if parent != 0 && (self.span.parent == 0 || (self.span.is_detached && !is_detached)) {
            (self.span.parent, self.span.is_detached) = (parent, is_detached);
        }
    }

    /// `None` if the object was not a span.
    pub(super) fn into_span(mut self, names: &mut Names) -> Option<Span> {
        let mut span = self.span;
        if span.trace == 0 || span.id == 0 {
            return None;
        }
        if let Some(duration) = self.duration {
            span.time.end = (span.time.start + duration).min(MAX_TIME);
        }
        span.is_timed = span.time.start > 0 && span.time.end >= span.time.start;
        if !self.http_route.is_empty() && !self.name.contains('/') {
            self.name = format!("{} {}", self.name.trim_start_matches("HTTP "), self.http_route);
        }
        span.operation = names.operation(&self.name);
        if span.is_database_call && matches!(span.kind, SpanKind::Unspecified | SpanKind::Internal) {
            span.kind = SpanKind::Client;
        }
        span.is_database_call |= self.has_query && span.kind == SpanKind::Client;
        span.is_error &= !span.is_bad_request;
        // No query follows a failed connection, so that stands for the call.
        let is_connect = span.is_database_call && !span.is_error && conventions::is_database_connect(&self.name);
        if span.kind != SpanKind::Server && (is_connect || conventions::is_connection_phase(&self.name)) {
            span.kind = SpanKind::Connection;
        }
        if span.sampling == 0.0 && self.is_sampler_probabilistic {
            span.sampling = self.sampler_parameter;
        }
        span.peer = span.peer.or(self.product);
        if span.is_outgoing() && !self.host.is_empty() {
            if !self.port.is_empty() && !self.host.contains(':') {
                self.host = format!("{}:{}", self.host, self.port);
            }
            span.host = names.host(&self.host);
        }
        Some(span)
    }
}

/// The low 64 bits of an id in hexadecimal or, against the OTLP specification, in base64. Zero if there is none.
pub(super) fn parse_id(text: &str) -> u64 {
    let from_base64 = || {
        let bytes = STANDARD.decode(text).ok()?;
        Some(bytes.iter().fold(0, |id, byte| id << 8 | u128::from(*byte)))
    };
    let from_uuid = || u128::from_str_radix(&text.replace('-', ""), 16).ok();
    let id = u128::from_str_radix(text, 16)
        .ok()
        .or_else(from_base64)
        .or_else(from_uuid);
    match id.unwrap_or(0) {
        id if id as u64 == 0 => (id >> 64) as u64,
        id => id as u64,
    }
}

/// Converts to nanoseconds. Tools such as `jq` may have rewritten a large integer as a float.
fn parse_time(text: &str, nanoseconds_per_unit: u64) -> Option<u64> {
    let time = match text.parse::<u64>() {
        Ok(time) => time.checked_mul(nanoseconds_per_unit)?,
        Err(_) => (text.parse::<f64>().ok().filter(|time| *time >= 0.0)? * nanoseconds_per_unit as f64) as u64,
    };
    (time <= MAX_TIME).then_some(time)
}

fn parse_kind(text: &str) -> SpanKind {
    match text.trim_start_matches("SPAN_KIND_") {
        "1" | "INTERNAL" | "internal" => SpanKind::Internal,
        "2" | "SERVER" | "server" => SpanKind::Server,
        "3" | "CLIENT" | "client" => SpanKind::Client,
        "4" | "PRODUCER" | "producer" => SpanKind::Producer,
        "5" | "CONSUMER" | "consumer" => SpanKind::Consumer,
        _ => SpanKind::Unspecified,
    }
}

/// A URL's host and port.
fn authority(url: &str) -> &str {
    let rest = url.split_once("://").map_or("", |(_, rest)| rest);
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    authority.rsplit('@').next().unwrap_or_default()
}
