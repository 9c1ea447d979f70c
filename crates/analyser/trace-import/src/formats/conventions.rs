//! What status codes, span names and sampling attributes mean.

/// The names, in lower case, that instrumentations give to the phases of a call. An address may follow.
const CONNECTION_PHASES: [&str; 16] = [
    "dns.lookup",
    "dns lookup",
    "tcp.connect",
    "tls.connect",
    "ipc.connect",
    "socket connect",
    "tls client handshake",
    "http wait_for_connection",
    "http connection_setup",
    "http.getconn",
    "http.dns",
    "http.connect",
    "http.tls",
    "http.headers",
    "http.send",
    "http.receive",
];

/// gRPC's counterparts of HTTP's 4xx, by number and name.
const GRPC_BAD_REQUESTS: [[&str; 2]; 7] = [
    ["3", "INVALID_ARGUMENT"],
    ["5", "NOT_FOUND"],
    ["6", "ALREADY_EXISTS"],
    ["7", "PERMISSION_DENIED"],
    ["9", "FAILED_PRECONDITION"],
    ["11", "OUT_OF_RANGE"],
    ["16", "UNAUTHENTICATED"],
];

/// Timeouts and rate limits are failures of the system, although their codes are 4xx. 499 is nginx's for a client that
/// gave up.
pub(super) fn is_http_failure(status: u16) -> bool {
    matches!(status, 408 | 429 | 499..)
}

pub(super) fn is_grpc_bad_request(status: &str) -> bool {
    GRPC_BAD_REQUESTS.as_flattened().contains(&status)
}

pub(super) fn is_connection_phase(name: &str) -> bool {
    CONNECTION_PHASES.iter().any(|phase| {
        name.split_at_checked(phase.len()).is_some_and(|(start, rest)| {
            start.eq_ignore_ascii_case(phase) && (rest.is_empty() || rest.starts_with(' '))
        })
    })
}

/// Whether a database span, such as `pg-pool.connect`, only obtains a connection.
pub(super) fn is_database_connect(name: &str) -> bool {
    name.rsplit(['.', '-'])
        .next()
        .is_some_and(|verb| ["connect", "getConnection", "dial"].contains(&verb))
}

/// Reads OpenTelemetry's `ot=th:c`, whose digits are the hexadecimal fraction of traces that were dropped.
pub(super) fn sampling_probability(trace_state: &str) -> Option<f32> {
    let entry = trace_state
        .split(',')
        .find_map(|entry| entry.trim().strip_prefix("ot="))?;
    let digits = entry.split(';').find_map(|field| field.strip_prefix("th:"))?;
    let dropped = u64::from_str_radix(digits, 16).ok().filter(|_| digits.len() <= 14)?;
    let all = 1_u64 << (4 * digits.len());
    Some((all - dropped) as f32 / all as f32)
}
