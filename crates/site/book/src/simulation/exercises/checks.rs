//! The scenarios and limits of a step, as a learner sees them before the first run.

use super::read;
use crate::content::catalogue::Entry;
use anyhow::Result;
use design_schema::comparisons::Compared;
use design_schema::manifest::StepKind;
use design_schema::replay::sentence;
use serde::Serialize;
use std::path::Path;

/// One test.
#[derive(Serialize)]
pub(crate) struct Check {
    pub test: String,
    /// Its scenario, as inline Markdown.
    pub about: String,
    /// One for each objective that is measured, in order.
    pub limits: Vec<String>,
}

/// Reads the checks of a single step.
pub(crate) fn of_step(root: &Path, design: &Entry, kind: StepKind) -> Result<Vec<Check>> {
    let manifest = &design.manifest;
    let name = manifest.step_name(kind).unwrap_or_default();
    let tests = read(&root.join(format!("exercises/{}/tests/{name}.rs", manifest.folder())))?;
    Ok(of_tests(&tests, design.compared(root, kind)?))
}

/// Combines the tests' doc comments with the limits that were recorded when they last ran.
pub(super) fn of_tests(tests: &str, compared: &[Compared]) -> Vec<Check> {
    let check = |(test, about): (String, String)| Check {
        limits: compared
            .iter()
            .find_map(|answer| answer.limits.get(&test))
            .cloned()
            .unwrap_or_default(),
        about: if about.is_empty() {
            sentence(&test.replace('_', " "))
        } else {
            about
        },
        test,
    };
    workbook::task::scenarios(tests).into_iter().map(check).collect()
}

/// The scenarios and their limits as a Markdown table.
pub(crate) fn table(checks: &[Check]) -> String {
    let mut table = String::from("| Scenario | Limits |\n|---|---|\n");
    for Check { about, limits, .. } in checks {
        let limits = if limits.is_empty() {
            "no wrong decision".into()
        } else {
            limits.join("; ")
        };
        table += &format!("| {} | {} |\n", about.replace('|', "\\|"), sentence(&limits));
    }
    table
}
