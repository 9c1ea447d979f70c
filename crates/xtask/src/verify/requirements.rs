//! Checks `solutions/NN-slug/requirements.md`, a table of each stated requirement and the tests that enforce it.

use super::Problem;
use crate::steps::Entry;
use crate::verdict::tests_in_order;
use crate::workspace::Workspace;
use anyhow::Result;
use design_schema::manifest::StepKind;
use std::path::PathBuf;

pub(super) const FILE: &str = "requirements.md";

pub(super) fn check(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let read = |path: PathBuf| workbook::read_text_or_empty(&path);
    let mut tests = Vec::new();
    for (index, step) in entry.manifest.steps.iter().enumerate() {
        if step.kind != StepKind::Predict {
            tests.extend(tests_in_order(&read(
                workspace.exercise(&entry.folder).join(entry.tests(index)),
            )?));
        }
    }
    let shown = format!("solutions/{}/{FILE}", entry.folder);
    let table = read(workspace.root.join(&shown))?;
    out.extend(
        problems(&table, &tests)
            .into_iter()
            .map(|why| format!("{shown}: {why}")),
    );
    Ok(())
}

/// Every row must name a test in its last column, and every test must be named by a row.
fn problems(markdown: &str, tests: &[String]) -> Vec<String> {
    let lines: Vec<&str> = markdown.lines().collect();
    let is_rule = |line: &str| line.starts_with("|-");
    let mut problems = Vec::new();
    let mut named = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let is_header = lines.get(index + 1).is_some_and(|next| is_rule(next));
        if !line.starts_with('|') || is_rule(line) || is_header {
            continue;
        }
        let last_cell = line
            .trim_end()
            .trim_end_matches('|')
            .rsplit('|')
            .next()
            .unwrap_or_default();
        let names: Vec<&str> = last_cell.split('`').skip(1).step_by(2).collect();
        if names.is_empty() {
            problems.push(format!(
                "line {} names no test; enforce the requirement, or stop stating it",
                index + 1
            ));
        }
        let unknown = names.iter().filter(|name| !tests.iter().any(|test| test == *name));
        problems.extend(unknown.map(|name| format!("line {} names `{name}`, which is not a test", index + 1)));
        named.extend(names);
    }
    let unstated = tests.iter().filter(|test| !named.contains(&test.as_str()));
    problems.extend(unstated.map(|test| format!("no row names `{test}`; add the requirement that it enforces")));
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_and_tests_must_cover_each_other() {
        let tests = ["recovers".to_owned(), "is_cheap".to_owned()];
        let check = |rows: &str| problems(&format!("| Requirement | Enforced by |\n|---|---|\n{rows}"), &tests);
        assert_eq!(check("| `x` is low | `recovers`, `is_cheap` |\n"), [""; 0]);
        assert_eq!(
            check("| a | `recovers` |\n| b | nothing |\n| c | `typo` |\n"),
            [
                "line 4 names no test; enforce the requirement, or stop stating it",
                "line 5 names `typo`, which is not a test",
                "no row names `is_cheap`; add the requirement that it enforces",
            ]
        );
    }
}
