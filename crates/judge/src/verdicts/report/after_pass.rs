//! A step's price and customers under plain `cargo test`. Paths are relative to the exercise, where tests run.

use super::Report;
use super::compact::wrapped;
use super::ending::{is_step, names_in};
use crate::after_pass::{Customers, ObjectiveId, Price, SeeAlso};
use crate::customers::{self, CONFLICT, Customer, PREFIX, QUESTION, Row};
use crate::verdict::TestId;
use crate::{price, test_file, text};
use serde::Deserialize;
use std::path::{Path, PathBuf};

#[cfg(test)]
mod tests;

#[derive(Deserialize)]
struct Manifest {
    steps: Vec<Declared>,
}

/// The part of a step's entry in `design.toml` that follows a pass.
#[derive(Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct Declared {
    kind: String,
    price: Option<Price>,
    scorecard: Option<Scorecard>,
    customers: Option<Customers>,
    see_also: Option<SeeAlso>,
}

#[derive(Deserialize)]
struct Scorecard {
    frontier: Option<[ObjectiveId; 2]>,
}

fn design_folder(report: &Report) -> PathBuf {
    Path::new("../../crates/designs").join(&report.design)
}

impl Declared {
    /// A manifest that can't be read declares nothing, and `cargo learn` then says what is wrong with it.
    pub(super) fn read(report: &Report) -> Declared {
        let source = text::read(&design_folder(report).join("design.toml")).unwrap_or_default();
        let steps = toml::from_str(&text::plain_blanks(&source)).map(|manifest: Manifest| manifest.steps);
        let mut steps = steps.into_iter().flatten();
        steps.find(|step| report.step.ends_with(&step.kind)).unwrap_or_default()
    }

    /// The step's customers, given its test file.
    pub(super) fn customers(&self, source: &str) -> Vec<Customer> {
        let declared = self.customers.as_ref();
        declared.map(|_| customers::in_source(source)).unwrap_or_default()
    }

    /// The paragraphs that follow a pass, each with a blank line after it. There is at least one report.
    pub(super) fn text(&self, reports: &[Report], source: &str, package: &str) -> String {
        let frontier = self
            .scorecard
            .as_ref()
            .and_then(|scorecard| scorecard.frontier.as_ref());
        let price = Price::of_step(self.price.as_ref(), frontier).and_then(|price| {
            let alternatives = price::read_alternatives(&design_folder(&reports[0]), &self.kind);
            price::text(&price, reports, &alternatives.unwrap_or_default())
        });
        let command = format!("cargo test -p {package} --test");
        let customers = self.customers.as_ref().map(|_| {
            let invitation = wrapped(
                "",
                "Optional: two customers want opposite things. See which one you satisfy:",
            );
            // `--ignored` would leave out a customer whose `#[ignore]` has been deleted.
            let runs_by_default = |test: &test_file::Test| test.name.starts_with(PREFIX) && !test.is_ignored;
            let flag = if test_file::tests(source).iter().any(runs_by_default) {
                "--include-ignored"
            } else {
                "--ignored"
            };
            format!("{invitation}{command} {} -- {flag} {PREFIX}\n", reports[0].step)
        });
        let see_also = self.see_also.as_ref().and_then(|SeeAlso { step, text }| {
            let files = names_in(Path::new("tests"), is_step);
            let mut steps = files.iter().map(|file| file.trim_end_matches(".rs"));
            let step = steps.find(|name| name.ends_with(step))?;
            Some(format!("{}{command} {step}\n", wrapped("", text)))
        });
        let paragraphs = [price.map(|price| wrapped("", &price)), customers, see_also];
        paragraphs.into_iter().flatten().map(|text| text + "\n").collect()
    }
}

fn row_text(row: &Row) -> String {
    wrapped(if row.score.met { "✓ " } else { "✗ " }, &row.text())
}

/// Why a customer's test failed, or `None` if the answer did not run.
pub(super) fn unsatisfied(customer: &Customer, report: &Report) -> Option<String> {
    let advice = format!("{CONFLICT} Their tests are optional, and don't affect the step's verdict.");
    Some(row_text(&Row::of(customer, std::slice::from_ref(report))?) + &wrapped("", &advice))
}

/// The results under a warning, because an answer that fails the step can satisfy either customer, or both.
fn results(rows: &[Row], step: &str, package: &str) -> String {
    let warning = "A customer is satisfied only if the step passes too, so check that first:";
    let rows: String = rows.iter().map(row_text).collect();
    format!("{warning}\ncargo test -p {package} --test {step}\n\nIf it does:\n{rows}")
}

/// The result of a customer whose test passed, if the harness's `arguments` leave out the other's.
pub(super) fn one_customer(
    customers: &[Customer],
    report: &Report,
    arguments: &[String],
    package: &str,
) -> Option<String> {
    let is_selected = |customer: &&Customer| arguments.iter().any(|filter| customer.test.contains(filter));
    let [customer] = Vec::from_iter(customers.iter().filter(is_selected))[..] else {
        return None;
    };
    let row = Row::of(customer, std::slice::from_ref(report)).filter(|_| report.passed)?;
    Some(results(&[row], &report.step, package))
}

/// How the answer serves the two customers, once both have a result.
///
/// Nothing is recorded between runs, so this can't tell whether the learner has already tried the other side.
pub(super) fn both_customers(customers: &[Customer], reports: &[Report], package: &str) -> Option<String> {
    let summary = customers::summarise(customers, reports, &[])?;
    let Report { verdict, .. } = reports.first()?;
    let short = TestId { step: verdict.step.clone(), test: verdict.test.clone() }.short(&verdict.design);
    let next = match summary.asked {
        Some(name) => {
            let ask = format!(
                "If you haven't yet, try for {name}, and see what the other loses. \
                 To keep a copy of a passing answer before you edit it:"
            );
            format!("{}cargo learn check {short}\n", wrapped("", &ask))
        }
        None => wrapped("", "We know of no answer that satisfies both and passes the step."),
    };
    Some(format!(
        "{}\n{next}\n{}cargo learn customers {short} --view\n",
        results(&summary.rows, &verdict.step, package),
        wrapped("", &format!("{QUESTION} Decide, and then read our view:")),
    ))
}
