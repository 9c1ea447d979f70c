//! Formats the report as CSV, with a row per step and claim, a subtotal per design and a total.

use super::Report;
use cli_support::csv::line;

const HEAD: [&str; 10] = [
    "design",
    "step",
    "kind",
    "state",
    "when",
    "tries",
    "hints",
    "solution_first",
    "points",
    "of",
];

/// Serialises the report with RFC 4180 line endings.
pub(super) fn document(report: &Report) -> String {
    let mut out = line(&HEAD.map(str::to_owned));
    for d in &report.designs {
        for s in &d.steps {
            out += &line(&[
                d.design.clone(),
                s.step.clone(),
                s.kind.into(),
                s.state.into(),
                s.when.clone(),
                s.attempts.to_string(),
                s.hints.to_string(),
                if s.solution_first { "yes" } else { "no" }.into(),
                s.points.to_string(),
                s.of.to_string(),
            ]);
        }
        out += &total(&d.design, d.points, d.of);
    }
    out + &total("all designs", report.points, report.of)
}

/// Totals have their own kind, so that they can be filtered out of sums.
fn total(design: &str, points: u32, of: u32) -> String {
    let empty = String::new;
    let (points, of) = (points.to_string(), of.to_string());
    line(&[
        design.to_owned(),
        empty(),
        "total".into(),
        empty(),
        empty(),
        empty(),
        empty(),
        empty(),
        points,
        of,
    ])
}
