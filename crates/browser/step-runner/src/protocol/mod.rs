//! The JSON protocol through which the exercise page judges answers.

mod answer;
mod outcome;
mod scorecard;

use judge::worksheet::Scale;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// A response as JSON, or the reason why the request is invalid.
type Response = Result<String, String>;

#[derive(Deserialize)]
struct Envelope {
    op: String,
}

/// The ends of a claim's interval, as they were typed.
#[derive(Deserialize)]
struct IntervalRequest {
    low: String,
    high: String,
    unit: String,
    #[serde(default)]
    scale: Scale,
}

/// Handles one JSON request. An invalid request returns `{"error":"…"}`.
///
/// | `op` | Other fields | Response |
/// |---|---|---|
/// | `steps` | | `steps`, each with its `design`, `step` and `tests` |
/// | `compile` | `design`, `step`, `source` | `tests`, or `rejected` with a problem |
/// | `judge` | The same, `test`, and optionally `isStarter`, `skipDiagnosis`, `example`, `replay`, `seed`, `traps` | An outcome, or `rejected` |
/// | `recover` | | `trap`, or the response to the request that trapped |
/// | `scorecard` | `reports`, `declared`, `price`, `alternatives`, `rivals`, `best` | The rows and, after a pass, the `price`, comparisons and updated `best` |
/// | `customers` | `customers`, their tests' and the step's `reports`, and optionally `first` | A [`summary`](judge::customers::summarise), or `null` |
/// | `interval` | `low`, `high`, `unit`, `scale` | `interval`, or `problem` with a sentence |
///
/// An outcome has the `verdict` as `cargo test` writes it, its `title`, `lines` and `objectives` as text, the answer's
/// `output`, any problem in `fault`, and any `replay`. With `isStarter`, the lines don't blame the learner. With
/// `example`, a failed verdict includes its [example](judge::example).
///
/// A problem has a `kind`, `line`, `column` and `message`. Its kind is `invalid` or `unsupported` for a rejected source,
/// and `panic` or `limit` for a fault. Lines and columns count from 1, and are 0 if there is no one place.
///
/// In WebAssembly, a fault traps. Send `recover` to the same instance, and then replace the instance. If the response
/// is a `trap`, append it to the request's `traps` and send the request again.
pub fn handle(request: &str) -> String {
    respond(request).unwrap_or_else(|message| json!({ "error": message }).to_string())
}

// A tagged enum would compile a second, buffered deserialiser for every type into the module.
fn respond(request: &str) -> Response {
    match parse::<Envelope>(request)?.op.as_str() {
        "steps" => to_json(&json!({ "steps": crate::steps().collect::<Vec<_>>() })),
        "compile" => answer::compile(&parse(request)?),
        "judge" => answer::judge(&parse(request)?, parse(request)?),
        "recover" => answer::recover(),
        "scorecard" => scorecard::build(parse(request)?),
        "customers" => scorecard::customers(parse(request)?),
        "interval" => interval(parse(request)?),
        unknown => Err(format!("invalid request: unknown op {unknown:?}")),
    }
}

fn interval(IntervalRequest { low, high, unit, scale }: IntervalRequest) -> Response {
    to_json(&match feedback::claim::parse_interval(&low, &high, &unit, scale) {
        Ok(interval) => json!({ "interval": [interval.low, interval.high] }),
        Err(problem) => json!({ "problem": problem }),
    })
}

fn parse<'a, T: Deserialize<'a>>(json: &'a str) -> Result<T, String> {
    serde_json::from_str(json).map_err(|error| format!("invalid request: {error}"))
}

fn to_json(response: &impl Serialize) -> Response {
    serde_json::to_string(response).map_err(|error| format!("cannot write the response: {error}"))
}
