//! Finds the attempts inside one client span, for libraries that retry below their instrumentation.

use super::CLOCK_RESOLUTION;
use crate::span::{Interval, Span, SpanKind};

/// A client span for each of `servers`, which are in order of their start. Empty unless there is only one, or they
/// look like retries after timeouts. Retries after errors need no help, because the servers' spans show the failures.
pub(super) fn within(client: &Span, servers: &[&Span]) -> Vec<Span> {
    match servers {
        _ if servers.iter().any(|server| server.kind == SpanKind::Consumer) => Vec::new(),
        [_] => vec![*client],
        [first, ..] if are_retries_after_timeouts(client, servers) => {
            let start = |server: &Span| {
                client
                    .time
                    .end
                    .min(client.time.start + (server.time.start - first.time.start))
            };
            let attempt = |(index, server): (usize, &&Span)| {
                let retry = servers.get(index + 1);
                let end = retry.map_or(client.time.end, |retry| start(retry));
                Span {
                    time: Interval { start: start(server), end },
                    is_error: retry.is_some() || client.is_error,
                    ..*client
                }
            };
            servers.iter().enumerate().map(attempt).collect()
        }
        _ => Vec::new(),
    }
}

/// A retry after a timeout overlaps the abandoned attempt. Unlike a parallel call, it starts much later.
fn are_retries_after_timeouts(client: &Span, servers: &[&Span]) -> bool {
    let pairs = || servers.iter().zip(&servers[1..]);
    let min_gap = client.time.length() / (2 * servers.len() as u64);
    let are_repeats = pairs().all(|(earlier, later)| {
        (earlier.service, earlier.operation) == (later.service, later.operation)
            && (earlier.is_error || later.time.start - earlier.time.start > min_gap)
    });
    are_repeats
        && pairs().any(|(earlier, later)| !earlier.is_error && earlier.time.end > later.time.start + CLOCK_RESOLUTION)
}
