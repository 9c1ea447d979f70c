//! Static checks of a design's files, which need no compilation.

use super::{Problem, alternatives, feedback, folders, hints, manifest, matrix, matrix_page, requirements, rust_level};
use crate::steps::Entry;
use crate::workspace::Workspace;
use anyhow::Result;
use design_schema::manifest::StepKind;
use judge::worksheet::Sheet;
use std::path::Path;

/// Runs all static checks for one design.
pub(super) fn check(workspace: &Workspace, entry: &Entry) -> Result<Vec<Problem>> {
    let mut out = Vec::new();
    manifest::design(workspace, entry, &mut out)?;
    manifest::packages(workspace, entry, &mut out)?;
    instructions(workspace, entry, &mut out);
    let solution = workspace.root.join("solutions").join(&entry.folder);
    let starter = super::starters::folder(workspace, entry);
    folders::check(workspace, entry, &mut out);
    let numbers: String = entry.manifest.given.iter().map(|g| format!("{}\n", g.value)).collect();
    worksheets(workspace, entry, &starter, &solution, &mut out)?;
    for (i, step) in entry.manifest.steps.iter().enumerate() {
        if step.kind != StepKind::Predict {
            let test = entry.test(i);
            rust(workspace, &starter, &solution, step.kind, &test, &mut out)?;
            let text = |path: &Path| workbook::read_text_or_empty(path);
            let name = format!("src/{test}.rs");
            let (given, answer) = (text(&starter.join(&name))?, text(&solution.join(&name))?);
            let tests = text(&workspace.exercise(&entry.folder).join(format!("tests/{test}.rs")))?;
            let known = [given.as_str(), &tests, &step.task, &numbers].join("\n");
            out.extend(hints::spoilers(step.kind.word(), &step.hints, &given, &answer, &known));
        }
    }
    super::tasks::check(workspace, entry, &mut out)?;
    feedback::check(entry, &mut out);
    requirements::check(workspace, entry, &mut out)?;
    matrix::headers(workspace, entry, &mut out)?;
    alternatives::headers(workspace, entry, &mut out)?;
    matrix_page::check(workspace, entry, &mut out)?;
    Ok(out)
}

/// Reports leftover `AUTHOR:` instructions from the template.
fn instructions(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) {
    let visible = |folder: &Path| folders::files_under(folder, |name| name.starts_with('.'));
    let mut files = Vec::new();
    for directory in ["src/designs", "exercises", "solutions", "crates/designs"] {
        files.extend(visible(&workspace.root.join(directory).join(&entry.folder)));
    }
    for path in files {
        let text = std::fs::read_to_string(&path).unwrap_or_default();
        let mut lines = text.lines().enumerate().filter(|(_, l)| l.contains("AUTHOR:"));
        if let Some((first, _)) = lines.next() {
            out.push(format!(
                "{}:{}: this file still contains instructions to the author (AUTHOR: …), {} in total; follow each one, then remove it",
                workspace.display_path(&path),
                first + 1,
                1 + lines.count()
            ));
        }
    }
}

fn worksheets(
    workspace: &Workspace,
    entry: &Entry,
    starter: &Path,
    solution: &Path,
    out: &mut Vec<Problem>,
) -> Result<()> {
    let questions = &entry.manifest.questions;
    for (folder, whole) in [(starter, false), (solution, true)] {
        let path = folder.join("worksheet.toml");
        if !path.exists() {
            continue;
        }
        let text = workbook::read_text(&path)?;
        let sheet = match Sheet::read(&text, &entry.folder, questions) {
            Ok(sheet) => sheet,
            Err(e) => {
                out.push(format!("{}: {e}; fix that line", workspace.display_path(&path)));
                continue;
            }
        };
        let mut from = 0;
        for q in questions {
            match text[from..].find(&format!("[answers.{}]", q.id)) {
                Some(at) => from += at,
                None => out.push(format!(
                    "{}: [answers.{}] is missing or not in the same order as in design.toml; add or move it",
                    workspace.display_path(&path),
                    q.id
                )),
            }
        }
        if whole {
            out.extend(sheet.refusals(questions).into_iter().map(|why| {
                format!(
                    "{}: {why}; the reference worksheet must answer every question",
                    workspace.display_path(&path)
                )
            }));
            if sheet.answers.iter().all(|a| a.mechanism.is_empty()) {
                out.push(format!("{}: no mechanism is selected; make the reference worksheet miss at least one question and explain the miss, so that explanations are tested too", workspace.display_path(&path)));
            }
        } else if sheet.answered() > 0
            || sheet
                .answers
                .iter()
                .any(|a| !a.reason.is_empty() || !a.mechanism.is_empty())
        {
            out.push(format!("{}: a pristine worksheet must have no answers; clear them in exercises/{}, then run `cargo xtask verify {} --accept-starters`", workspace.display_path(&path), entry.folder, entry.number()));
        }
    }
    Ok(())
}

fn rust(
    workspace: &Workspace,
    starter: &Path,
    solution: &Path,
    kind: StepKind,
    test: &str,
    out: &mut Vec<Problem>,
) -> Result<()> {
    let name = format!("src/{test}.rs");
    let (a, b) = (starter.join(&name), solution.join(&name));
    if !a.exists() || !b.exists() {
        return Ok(()); // already reported
    }
    let (a, b) = (workbook::read_text(&a)?, workbook::read_text(&b)?);
    if !kind.has_scorecard() && !a.contains("todo!(") {
        out.push(format!(
            "{}: no todo! found; add one to mark what the learner must write",
            workspace.display_path(&starter.join(&name))
        ));
    }
    let path = workspace.display_path(&solution.join(&name));
    let lines = rust_level::written_code(&a, &b);
    if lines.len() > rust_level::MAX_LINES {
        out.push(format!(
            "{path}: the learner must write {} lines, but the maximum is {}; provide more in the starter",
            lines.len(),
            rust_level::MAX_LINES
        ));
    }
    for (line, what) in rust_level::advanced_features(&b) {
        if lines.contains(&line) {
            out.push(format!(
                "{path}:{}: uses {what}, which learners should not need; move it into the code the starter provides, or avoid it",
                line + 1
            ));
        }
    }
    Ok(())
}
