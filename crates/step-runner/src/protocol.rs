//! The JSON protocol through which JavaScript lists and runs checks.

use crate::checks;
use serde::Deserialize;
use serde_json::json;

#[derive(Deserialize)]
#[serde(tag = "op", rename_all = "lowercase")]
enum Request {
    Checks,
    Run {
        design: String,
        step: String,
        answer: String,
        test: String,
    },
}

/// Handles one JSON request. An invalid request returns `{"error":"…"}`.
///
/// | request | response |
/// |---|---|
/// | `{"op":"checks"}` | `{"checks":[{"design":…,"step":…,"answer":…,"test":…},…]}` |
/// | `{"op":"run","design":…,"step":…,"answer":…,"test":…}` | the verdict, as `cargo test` writes it |
pub fn handle(request: &str) -> String {
    respond(request).unwrap_or_else(|message| json!({ "error": message }).to_string())
}

fn respond(request: &str) -> Result<String, String> {
    match serde_json::from_str(request).map_err(|error| format!("invalid request: {error}"))? {
        Request::Checks => Ok(json!({ "checks": checks().collect::<Vec<_>>() }).to_string()),
        Request::Run { design, step, answer, test } => checks()
            .find(|check| check.design == design && check.step == step && check.answer == answer && check.test == test)
            .ok_or_else(|| {
                format!("this build has no test {test} of {design}/{step} for {answer}; request `checks` for a list")
            })?
            .run()
            .ok_or_else(|| format!("{test} of {design}/{step} gave no verdict; end it with `.assert_passes()`")),
    }
}
