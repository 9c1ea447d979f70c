//! Builds a step's scorecard, price and customers' results from its reports.

use super::{Response, to_json};
use design_schema::comparisons::{Best, Compared};
use design_schema::replay::sentence;
use design_schema::scorecard::Scorecard;
use feedback::scorecard::{self, Row};
use judge::Report;
use judge::after_pass::Price;
use judge::customers::{self, Customer};
use judge::price::{self, Alternative};
use judge::score::Score;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Deserialize)]
pub(super) struct Request {
    reports: Vec<Report>,
    declared: Scorecard,
    price: Option<Price>,
    #[serde(default)]
    alternatives: Vec<Alternative>,
    #[serde(default)]
    rivals: Vec<Compared>,
    #[serde(default)]
    best: BTreeMap<String, Best>,
}

pub(super) fn build(Request { reports, declared, price, alternatives, mut rivals, mut best }: Request) -> Response {
    let rows = scorecard::rows(&reports);
    let (mut price_text, mut personal_bests) = (None, Vec::new());
    if !reports.is_empty() && reports.iter().all(|report| report.passed) {
        price_text = price.and_then(|price| price::text(&price, &reports, &alternatives));
        personal_bests = scorecard::personal_bests(&rows, &best);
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
        "price": price_text,
        "personalBests": personal_bests,
        "best": best,
    }))
}

#[derive(Deserialize)]
pub(super) struct CustomersRequest {
    customers: Vec<Customer>,
    reports: Vec<Report>,
    #[serde(default)]
    first: Vec<Score>,
}

pub(super) fn customers(CustomersRequest { customers, reports, first }: CustomersRequest) -> Response {
    to_json(&json!({ "summary": customers::summarise(&customers, &reports, &first) }))
}

fn row(row: &Row, rivals: &[Compared]) -> Value {
    let compare = |rival| {
        let score = row.score_of(rival)?;
        Some(json!({ "text": score.text, "standing": row.score().standing(score) }))
    };
    json!({
        "test": row.report.test,
        "scenario": sentence(&row.report.situation()),
        "name": row.result.name,
        "axis": row.result.axis,
        "met": row.result.met,
        "withinNoise": row.result.is_within_noise(),
        "value": row.result.value_text,
        "limit": row.limit(),
        "rivals": rivals.iter().map(compare).collect::<Value>(),
    })
}
