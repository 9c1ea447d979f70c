//! The JSON report of an experiment, with every run, and its summary for the terminal.

use super::{Case, Column, Observation};
use crate::check::Settings;
use crate::machine::Machine;
use serde::Serialize;
use std::collections::BTreeMap;

/// A stored report. The book renders these files.
#[derive(Serialize)]
pub(super) struct Report {
    /// The file format version.
    pub(super) schema: u32,
    pub(super) check: &'static str,
    /// When it ended, in UTC.
    pub(super) date: String,
    pub(super) machine: Machine,
    pub(super) versions: BTreeMap<String, String>,
    pub(super) setting: Settings,
    pub(super) columns: &'static [Column],
    pub(super) cases: Vec<Row>,
}

/// The runs of one case.
#[derive(Serialize)]
pub(super) struct Row {
    id: &'static str,
    product: &'static str,
    label: &'static str,
    client: &'static str,
    #[serde(skip)]
    expected: &'static [&'static str],
    /// Every run's result, by column.
    cells: BTreeMap<&'static str, Vec<Observation>>,
}

impl Row {
    pub(super) fn new(case: &Case, observations: Vec<Observation>) -> Row {
        let mut cells: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for observation in observations {
            cells.entry(observation.column).or_default().push(observation);
        }
        let &Case { id, product, label, client, expected, .. } = case;
        Row { id, product, label, client, expected, cells }
    }

    /// Each measured column, with its expected outcome and its runs.
    fn measured<'a>(&'a self, columns: &'a [Column]) -> impl Iterator<Item = (&'a Column, &'a str, &'a [Observation])> {
        let pairs = columns.iter().zip(self.expected);
        pairs.filter_map(|(column, expected)| Some((column, *expected, self.cells.get(column.id)?.as_slice())))
    }

    /// Whether every run had the expected outcome.
    pub(super) fn as_expected(&self, columns: &[Column]) -> bool {
        self.measured(columns)
            .all(|(_, expected, runs)| runs.iter().all(|run| run.outcome == expected))
    }

    /// A heading, and a line for each measured column.
    pub(super) fn summary(&self, columns: &[Column]) -> String {
        let mut lines = vec![format!("{}: {}", self.id, self.label)];
        for (column, expected, runs) in self.measured(columns) {
            let amount = |run: &Observation| format!("{:.*} {}", column.digits, run.value, column.unit);
            let results: Vec<String> = runs
                .iter()
                .map(|run| format!("{} ({})", run.outcome, amount(run).trim_end()))
                .collect();
            let (mark, note) = match runs.iter().all(|run| run.outcome == expected) {
                true => ('✓', String::new()),
                false => ('✗', format!("; the book has “{expected}”")),
            };
            lines.push(format!("  {mark} {}: {}{note}", column.title, results.join(", ")));
        }
        lines.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::EXPERIMENTS;
    use serde_json::{Value, json};

    #[test]
    fn one_unexpected_run_is_marked_and_unmeasured_columns_are_left_out() {
        let (columns, case) = (EXPERIMENTS[0].columns, &EXPERIMENTS[0].cases[0]);
        let row = |last, value| {
            Row::new(
                case,
                vec![columns[0].observe("none", 0.0), columns[0].observe(last, value)],
            )
        };
        assert!(row("none", 0.0).as_expected(columns));
        assert!(!row("some", 7.0).as_expected(columns));
        assert_eq!(
            row("some", 7.0).summary(columns),
            "postgresql-default: default\n  ✗ Lost when killed: none (0), some (7); the book has “none”"
        );
    }

    /// The pages explain the expected outcomes, so the book's reports must show them, for today's cases and workload.
    #[test]
    fn recorded_reports_match_the_checks() {
        for check in EXPERIMENTS {
            let file = format!("{}/reference/outcomes/{}.json", env!("CARGO_MANIFEST_DIR"), check.id);
            let report: Value = serde_json::from_str(&std::fs::read_to_string(&file).unwrap()).unwrap();
            let stale = format!("{file} is out of date; docs/testing.md says how to record it");
            assert_eq!(report["columns"], json!(check.columns), "{stale}");
            for (name, value) in check.setting {
                assert_eq!(report["setting"][name], *value, "{stale}");
            }
            let rows = report["cases"].as_array().unwrap();
            assert_eq!(rows.len(), check.cases.len(), "{stale}");
            for (row, case) in rows.iter().zip(check.cases) {
                let names = ["id", "product", "label", "client"].map(|key| &row[key]);
                assert_eq!(names, [case.id, case.product, case.label, case.client], "{stale}");
                assert_eq!(case.expected.len(), check.columns.len(), "{}", case.id);
                for (column, expected) in check.columns.iter().zip(case.expected) {
                    for run in row["cells"][column.id].as_array().expect(&stale) {
                        assert_eq!(run["outcome"], *expected, "{file}: {}, {}", case.id, column.id);
                    }
                }
            }
        }
    }
}
