//! Tests the directives of the reality checks that record outcomes.

use super::*;
use crate::content::outcomes::Report;

const REPORT: &str = r#"{
    "check": "R8", "date": "2026-12-19T18:08:15Z", "machine": { "system": "linux", "cores": 2 },
    "versions": { "Redis": "8.8.0" }, "setting": { "trials": 3, "writes": 1250, "pause_s": 0.2 },
    "columns": [
        { "id": "kill", "title": "Lost when killed", "unit": "", "digits": 0, "choices": ["none", "some"] },
        { "id": "flushes", "title": "Flushes", "unit": "", "digits": 2, "choices": ["yes", "no"] }
    ],
    "cases": [{ "id": "redis", "product": "Redis", "label": "`appendonly yes`", "client": "ours", "cells": { "kill": [
        { "outcome": "some", "value": 46 }, { "outcome": "some", "value": 19 }, { "outcome": "some", "value": 30 }
    ] } }]
}"#;

fn render(text: &str) -> Result<String, String> {
    let catalogue = Catalogue { outcomes: vec![serde_json::from_str(REPORT).unwrap()], ..catalogue() };
    book_of(
        &catalogue,
        &[("reality/r8.md", text), (README, "# R\n\n{{givens 02}}\n")],
    )
}

#[test]
fn outcomes_follow_the_prediction() {
    let page = "{{parameter R8.writes}} in {{parameter R8.pause_s}}.\n\n{{guess R8 kill}}\n\n{{reality R8 kill}}\n";
    let out = render(page).unwrap();
    let (before, after) = out.split_once("<details class=\"gate\">").unwrap();
    assert!(before.contains("1,250 in 0.2."), "{before}");
    assert!(
        before.contains("none / some") && before.contains("<code>appendonly yes</code>"),
        "{before}"
    );
    assert!(!before.contains("19 to 46") && !out.contains("Flushes"), "{out}");
    assert!(
        after.contains("<td>some <span class=\"ready\">19 to 46</span></td>"),
        "{after}"
    );
    assert!(
        after.contains("the same outcome in 3 runs") && after.contains("Redis 8.8.0"),
        "{after}"
    );
}

#[test]
fn mistakes_are_reported() {
    for (page, error) in [
        ("{{reality R8 kill}}\n", "measurements must come after"),
        ("{{guess R8}}\n", "different outcomes"),
        ("{{guess R8 reds.kill}}\n", "R8 has no case “reds”"),
        ("{{guess R8 kill redis.kill}}\n", "“redis.kill” is asked twice"),
        ("{{guess R8 kil}}\n", "R8 has no column “kil”"),
        ("{{guess R8 kill}}\n\n{{reality R8}}\n", "redis has no “flushes” result"),
        ("A {{parameter R8.reads}}.\n", "R8 has no parameter “reads”"),
    ] {
        let found = render(page).unwrap_err();
        assert!(found.contains(error), "{found}");
    }
}

#[test]
fn an_outcome_that_did_not_repeat_is_rejected() {
    let error = |from, to| {
        serde_json::from_str::<Report>(&REPORT.replace(from, to))
            .unwrap_err()
            .to_string()
    };
    assert!(error(r#""some", "value": 30"#, r#""none", "value": 0"#).contains("its runs disagree"));
    assert!(error(r#", { "outcome": "some", "value": 30 }"#, "").contains("needs 3 runs, but has 2"));
}

#[test]
fn one_products_measurements_need_no_prediction() {
    let mut report: Report = serde_json::from_str(REPORT).unwrap();
    report.columns.truncate(1);
    let mut other = report.cases[0].clone();
    other.product = "etcd".into();
    report.cases.push(other);
    report.versions.insert("etcd".into(), "3.5.16".into());
    report.versions.insert("ours".into(), "1.2".into());
    let catalogue = Catalogue { outcomes: vec![report], ..catalogue() };

    let out = book_of(&catalogue, &[("products.md", "{{measured R8 Redis}}\n")]).unwrap();
    for part in ["Measured in R8", "Redis 8.8.0, ours 1.2", "19 to 46"] {
        assert!(out.contains(part), "{part} is not in {out}");
    }
    assert!(!out.contains("etcd") && !out.contains("<details"), "{out}");
    let error = book_of(&catalogue, &[("products.md", "{{measured R8 Riak}}\n")]).unwrap_err();
    assert!(error.contains("R8 did not measure “Riak”"), "{error}");
}
