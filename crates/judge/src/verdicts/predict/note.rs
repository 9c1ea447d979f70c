//! What plain `cargo test` says about a worksheet that passes, since the test's `ok` shows none of its results.

use crate::worksheet::{Interval, Question, Sheet, Side};
use std::env;

/// Whether a learner is running their own exercise's test. Tools and the solutions get no note.
pub(super) fn is_wanted(folder: &str) -> bool {
    let package = folder.split_once('-').map(|(_, package)| package);
    env::var("CARGO_PKG_NAME").is_ok_and(|name| Some(name.as_str()) == package) && env::var_os("DSR_VERDICTS").is_none()
}

/// The values are withheld until the commit, because the answers could still be changed to match them.
pub(super) fn text(folder: &str, observed: &str, sheet: &Sheet, questions: &[&Question], truths: &[f64]) -> String {
    let number = folder.split('-').next().unwrap_or(folder);
    if !sheet.committed() {
        return format!(
            "\nnote: {observed}.\nYour answers pass, but they are not committed: `cargo test` records nothing.\n\
             To commit them and see the simulated values, run `cargo learn check {number}/predict`.\n"
        );
    }
    let rows = sheet.answers.iter().zip(questions).zip(truths);
    let rows: String = rows
        .filter_map(|((answer, question), truth)| Some(row(question, answer.first?, *truth)))
        .collect();
    format!("\nnote: {observed}:\n{rows}")
}

fn row(question: &Question, interval: Interval, truth: f64) -> String {
    let side = match interval.side(truth) {
        Side::Below => "below",
        Side::Inside => "inside",
        Side::Above => "above",
    };
    // Three significant digits.
    let decimals = [100.0, 10.0, 1.0, 0.1, 0.01]
        .iter()
        .filter(|step| truth < **step)
        .count();
    let value = interval.shown(truth, decimals);
    let value = match question.unit.as_str() {
        _ if !value.is_finite() => "no finite value".to_owned(),
        "%" => format!("{value}%"),
        unit if unit.ends_with(" in") => format!("{unit} {value}"),
        unit => format!("{value} {unit}"),
    };
    format!(
        "  {}: {value}, {side} your [{}, {}]\n",
        question.id, interval.low, interval.high
    )
}
