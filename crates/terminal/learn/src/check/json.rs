//! `cargo learn check --format json`: results in machine-readable form.
//!
//! The document has `schema` (1; incremented when a field is removed or changes meaning), `holds` (every checked step
//! passes) and `steps`, each with:
//!
//! - `design`, such as `02-fan-out-search`, and `step`, such as `02/operate`.
//! - `minutes`: the time estimate.
//! - `kind`: `predict`, `calculate`, `choose`, `operate` or `attack`.
//! - `state`: `holds`, `fails`, `not-written`, `not-committed`, `does-not-compile` or `unreadable`.
//! - `tests` and `holding`: how many tests ran, and how many passed.
//! - `tries`: recorded attempts, including this one.
//! - `note`: why the tests did not run, or empty.
//! - `verdict`: `null`, or the first failure's `test`, `kind`, `belief` (a misconception's key, or `null`), `observed`,
//!   `assumes`, `instead`, `ask` and `replay`, and the data behind them: `scenario`, `objectives`, `runs`, `evidence`
//!   and `failed_part`, as in [`judge::Report`].
//! - `scorecard`: the `test`, `scenario` and `objectives` of every test of a choose or operate step; otherwise empty.

use super::{State, StepResult};
use anyhow::{Context, Result};
use design_schema::manifest::StepKind;
use judge::report::{Findings, ObjectiveResult, Scenario};
use judge::verdict::Kind;
use serde::Serialize;
use workbook::steps::Catalogue;

/// Version of the JSON format.
const SCHEMA: u32 = 1;

#[derive(Serialize)]
struct Document<'a> {
    schema: u32,
    #[serde(rename = "holds")]
    all_pass: bool,
    steps: Vec<Row<'a>>,
}

#[derive(Serialize)]
struct Row<'a> {
    design: &'a str,
    step: String,
    minutes: u32,
    kind: StepKind,
    state: &'static str,
    tests: usize,
    #[serde(rename = "holding")]
    passing: usize,
    #[serde(rename = "tries")]
    attempts: u32,
    note: &'a str,
    verdict: Option<FailedTest<'a>>,
    scorecard: Vec<ScoredTest<'a>>,
}

#[derive(Serialize)]
struct ScoredTest<'a> {
    test: &'a str,
    scenario: Option<&'a Scenario>,
    objectives: &'a [ObjectiveResult],
}

#[derive(Serialize)]
struct FailedTest<'a> {
    test: &'a str,
    kind: Kind,
    #[serde(rename = "belief")]
    misconception: Option<&'a str>,
    observed: &'a str,
    assumes: &'a str,
    instead: &'a str,
    ask: &'a str,
    replay: &'a str,
    scenario: Option<&'a Scenario>,
    objectives: &'a [ObjectiveResult],
    runs: u64,
    evidence: &'a Findings,
    failed_part: Option<&'a str>,
}

/// Serialises the results.
pub(super) fn document(catalogue: &Catalogue, all: &[StepResult]) -> Result<String> {
    let document = Document {
        schema: SCHEMA,
        all_pass: all.iter().all(|j| j.state == State::Passes),
        steps: all.iter().map(|judged| row(catalogue, judged)).collect(),
    };
    let text = serde_json::to_string_pretty(&document).context("the result cannot be written as JSON")?;
    Ok(text + "\n")
}

fn row<'a>(catalogue: &'a Catalogue, judged: &'a StepResult) -> Row<'a> {
    let has_scorecard = catalogue.step(judged.at).scorecard.is_some();
    let reports = judged.reports.iter().filter(|_| has_scorecard);
    Row {
        design: &catalogue.entry(judged.at).folder,
        step: catalogue.short(judged.at),
        minutes: catalogue.step(judged.at).minutes,
        kind: catalogue.kind(judged.at),
        state: judged.state.word(),
        tests: judged.tests,
        passing: judged.passing,
        attempts: judged.attempts,
        note: &judged.note,
        scorecard: reports
            .map(|r| ScoredTest { test: &r.test, scenario: r.scenario.as_ref(), objectives: &r.objectives })
            .collect(),
        verdict: judged.failure.as_ref().map(|failure| {
            let v = &failure.verdict;
            FailedTest {
                test: &v.test,
                kind: v.kind,
                misconception: v.misconception.as_deref(),
                observed: &v.observed,
                assumes: &v.assumes,
                instead: &v.instead,
                ask: &v.ask,
                replay: &v.replay,
                scenario: v.scenario.as_ref(),
                objectives: &v.objectives,
                runs: v.runs,
                evidence: &v.evidence,
                failed_part: v.failed_part.as_deref(),
            }
        }),
    }
}
