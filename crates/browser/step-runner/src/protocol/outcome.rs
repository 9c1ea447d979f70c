//! A test's outcome in the form that the page displays.

use crate::Outcome;
use design_schema::replay::Table;
use feedback::metrics::additional_facts;
use interpreter::{Error, ErrorKind, Position};
use judge::{Kind, Report};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Value, json};

#[derive(Serialize)]
pub(super) struct Presented {
    verdict: Box<RawValue>,
    title: String,
    lines: Vec<Line>,
    objectives: String,
    output: String,
    fault: Option<Problem>,
    replay: Option<Value>,
}

#[derive(Serialize)]
struct Line {
    label: &'static str,
    text: String,
}

impl Presented {
    pub(super) fn new(
        Outcome { verdict, replay, output, fault }: Outcome,
        is_starter: bool,
    ) -> Result<Presented, String> {
        let unreadable = |error| format!("the test's result cannot be read: {error}");
        let mut report: Report = serde_json::from_str(&verdict).map_err(unreadable)?;
        if is_starter {
            judge::starter::mark(&mut report);
        }
        Ok(Presented {
            verdict: RawValue::from_string(verdict).map_err(unreadable)?,
            title: report.title(),
            objectives: report.objective_list(),
            lines: lines(report),
            output,
            fault: fault.map(Problem::from),
            replay: replay
                .as_deref()
                .map(without_repeated_facts)
                .transpose()
                .map_err(unreadable)?,
        })
    }

    /// Adds warnings after what was observed, unless a fault already explains the failure.
    pub(super) fn with_warnings(mut self, warnings: &[String]) -> Presented {
        if self.fault.is_none() && self.lines.len() > 1 {
            let lines = warnings
                .iter()
                .map(|text| Line { label: "check your Rust", text: text.clone() });
            self.lines.splice(1..1, lines);
        }
        self
    }
}

/// The verdict's lines, without their references to the terminal.
fn lines(mut report: Report) -> Vec<Line> {
    let verdict = &mut report.verdict;
    verdict.replay.clear();
    if verdict.kind == Kind::Crash
        && let Some(end) = verdict.ask.find(" (the location")
    {
        verdict.ask.truncate(end);
    }
    let shown = report.lines().into_iter().filter(|(_, text)| !text.is_empty());
    shown.map(|(label, text)| Line { label, text: text.into() }).collect()
}

fn without_repeated_facts(replay: &str) -> serde_json::Result<Value> {
    let mut replay: Value = serde_json::from_str(replay)?;
    let shown = &mut replay["shown"];
    if !shown.is_null() {
        let (table, facts) = (
            Table::deserialize(&shown["table"])?,
            Table::deserialize(&shown["facts"])?,
        );
        shown["facts"] = json!(additional_facts(&table, &facts));
    }
    Ok(replay)
}

/// An error from the interpreter.
#[derive(Deserialize, Serialize)]
pub(super) struct Problem {
    #[serde(with = "ProblemKind")]
    kind: ErrorKind,
    line: usize,
    column: usize,
    message: String,
}

#[derive(Deserialize, Serialize)]
#[serde(remote = "ErrorKind", rename_all = "lowercase")]
enum ProblemKind {
    Invalid,
    Unsupported,
    Panic,
    Limit,
}

impl From<Error> for Problem {
    fn from(Error { kind, position, message }: Error) -> Problem {
        Problem { kind, line: position.line, column: position.column, message }
    }
}

impl From<Problem> for Error {
    fn from(Problem { kind, line, column, message }: Problem) -> Error {
        Error { kind, position: Position { line, column }, message }
    }
}
