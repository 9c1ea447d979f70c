//! Builds a step's scorecard from its reports.

use super::{Response, to_json};
use design_schema::comparisons::{Best, Compared};
use design_schema::replay::sentence;
use design_schema::scorecard::Scorecard;
use feedback::frontier;
use feedback::scorecard::{self, Row};
use judge::Report;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Deserialize)]
pub(super) struct Request {
    reports: Vec<Report>,
    declared: Scorecard,
    #[serde(default)]
    rivals: Vec<Compared>,
    #[serde(default)]
    best: BTreeMap<String, Best>,
}

pub(super) fn build(Request { reports, declared, mut rivals, mut best }: Request) -> Response {
    let rows = scorecard::rows(&reports);
    let (mut trade_off, mut personal_bests, mut figure) = (Vec::new(), Vec::new(), None);
    if !reports.is_empty() && reports.iter().all(|report| report.passed) {
        trade_off = scorecard::trade_off(&declared, &rows, &rivals);
        personal_bests = scorecard::personal_bests(&rows, &best);
        figure = frontier::figure(&declared, &reports, &rivals);
        scorecard::keep_best(&mut best, &reports);
    } else {
        // Other answers would hint at the solution.
        rivals.clear();
    }
    let descriptions = ('A'..).zip(&rivals).map(|(letter, rival)| {
        json!({ "letter": letter, "name": rival.name, "description": scorecard::describe(&declared, &rows, rival) })
    });
    to_json(&json!({
        "rows": rows.iter().map(|each| row(each, &rivals)).collect::<Value>(),
        "rivals": descriptions.collect::<Value>(),
        "tradeOff": trade_off,
        "personalBests": personal_bests,
        "frontier": figure,
        "best": best,
    }))
}

fn row(row: &Row, rivals: &[Compared]) -> Value {
    let compare = |rival| {
        let score = row.score_of(rival)?;
        Some(json!({ "text": score.text, "standing": row.score().standing(score) }))
    };
    json!({
        "test": row.report.test,
        "scenario": sentence(&row.scenario()),
        "name": row.result.name,
        "axis": row.result.axis,
        "met": row.result.met,
        "withinNoise": row.result.is_within_noise(),
        "value": row.result.value_text,
        "limit": row.limit(),
        "rivals": rivals.iter().map(compare).collect::<Value>(),
    })
}
