//! The JSON report of a run, with enough data to recompute its verdict. The book renders these files.

use crate::check::{Check, Expectation, Expected, Metric, Samples, Settings};
use crate::machine::Machine;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A stored report.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Report {
    /// The file format version.
    pub(crate) schema: u32,
    /// The check's id.
    pub(crate) check: String,
    /// When it ended, in UTC.
    pub(crate) date: String,
    /// The machine it ran on.
    pub(crate) machine: Machine,
    /// The servers' versions.
    pub(crate) versions: BTreeMap<String, String>,
    /// A description of one trial.
    pub(crate) trial: String,
    /// The model's assumptions, at least one of which is false if the measurements disagree.
    pub(crate) assumes: Vec<String>,
    /// What the experiment cannot show.
    #[serde(rename = "silent")]
    pub(crate) limitations: String,
    /// Run parameters and calibration results.
    pub(crate) setting: Settings,
    /// The metrics compared with the models.
    pub(crate) answers: Vec<Answer>,
    /// Raw measurements by name.
    pub(crate) samples: Samples,
}

/// A metric's predictions and measured value.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Answer {
    /// The question's key.
    pub(crate) question: String,
    /// A description of the metric.
    pub(crate) text: String,
    /// Its unit.
    pub(crate) unit: String,
    /// Decimal places to display.
    pub(crate) digits: usize,
    /// Whether it affects the verdict. Metrics near a tipping point vary too much between machines.
    pub(crate) judged: bool,
    /// The reader's prediction interval.
    #[serde(skip_serializing_if = "Option::is_none", default)]
    pub(crate) yours: Option<(f64, f64)>,
    /// The models' predictions. The first determines the verdict.
    pub(crate) models: Vec<Expected>,
    /// The measured value.
    pub(crate) machine: f64,
    /// The key of the samples that it summarises, or empty if there are none in the same unit.
    pub(crate) values: String,
}

impl Answer {
    /// Whether the measurement is within the first model's interval.
    pub(crate) fn holds(&self) -> bool {
        self.models.first().is_some_and(|model| model.holds(self.machine))
    }
}

/// How a check ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// Every judged metric is within its prediction interval.
    InBand,
    /// At least one is outside it.
    OutOfBand,
}

impl Report {
    /// The file format version.
    pub(crate) const SCHEMA: u32 = 1;

    /// The overall verdict.
    pub(crate) fn verdict(&self) -> Verdict {
        match self.answers.iter().filter(|a| a.judged).all(Answer::holds) {
            true => Verdict::InBand,
            false => Verdict::OutOfBand,
        }
    }
}

/// Computes each metric and pairs it with its predictions.
pub(crate) fn answers(check: &Check, expected: &[Expectation], samples: &Samples) -> Vec<Answer> {
    let one = |q: &Metric| Answer {
        question: q.key.into(),
        text: q.text.into(),
        unit: q.unit.into(),
        digits: q.digits,
        judged: q.judged,
        yours: None,
        models: expected
            .iter()
            .filter(|(key, _)| *key == q.key)
            .map(|(_, e)| e.clone())
            .collect(),
        // Round to six decimal places to keep reports readable.
        machine: ((q.of)(samples) * 1e6).round() / 1e6,
        values: q.values.into(),
    };
    check.metrics.iter().map(one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks;
    use std::path::Path;

    /// The current models must reproduce the predictions and verdicts in the book's reports.
    #[test]
    #[ignore = "slow: repeats long simulations"]
    fn reference_reports_are_reproducible() {
        for check in checks::ALL.iter().chain(checks::MORE) {
            let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("reference/{}.json", check.id));
            let text = std::fs::read_to_string(&file).unwrap_or_else(|e| panic!("{}: {e}", file.display()));
            let report: Report = serde_json::from_str(&text).unwrap_or_else(|e| panic!("{}: {e}", file.display()));
            assert_eq!((report.schema, report.check.as_str()), (Report::SCHEMA, check.id));
            let again = answers(check, &(check.expect)(&report.setting), &report.samples);
            assert_eq!(
                again,
                report.answers,
                "{}: the model or the question changed. Replace this file with the output of `cargo reality run {} --json`, and review the page that shows it.",
                file.display(),
                check.id
            );
            assert_eq!(report.verdict(), Verdict::InBand, "{}", check.id);
            assert_eq!(
                (report.trial.as_str(), report.limitations.as_str()),
                (check.trial, check.limitations)
            );
            assert_eq!(report.assumes, check.assumes);
            for model in report.answers.iter().flat_map(|a| &a.models) {
                let name = model.model.split(": ").next().unwrap_or_default();
                assert!(
                    name.len() <= 16,
                    "{}: the model name “{name}” is too long for a figure label",
                    check.id
                );
            }
        }
    }
}
