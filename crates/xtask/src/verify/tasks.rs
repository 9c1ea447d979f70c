//! Checks that each task is short, has one source and describes its scenarios.

use super::Problem;
use crate::steps::Entry;
use crate::workspace::Workspace;
use anyhow::Result;
use design_schema::manifest::StepKind;
use std::path::PathBuf;
use workbook::{migrate, task};

/// The most words in a starter's comments. The aim is 150 to 300.
const MAX_WORDS: usize = 350;

pub(super) fn check(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let read = |path: PathBuf| workbook::read_text_or_empty(&path);
    let folder = &entry.folder;
    let page = format!("src/designs/{folder}/exercise.md");
    let markdown = read(workspace.root.join(&page))?;
    let mut tests = Vec::new();
    for (index, step) in entry.manifest.steps.iter().enumerate() {
        let name = entry.test(index);
        for (test, about) in task::scenarios(&read(workspace.exercise(folder).join(entry.tests(index)))?) {
            if step.kind.has_scorecard() && about.is_empty() {
                out.push(format!(
                    "{name}, {test}: add a doc comment that describes its scenario, for the page's list"
                ));
            }
            tests.push(test);
        }
        if step.kind == StepKind::Predict {
            continue;
        }
        let directive = format!("{{{{task {}.{}}}}}", entry.number(), step.kind.word());
        if !markdown.contains(&directive) {
            out.push(format!("{page}: add {directive}, which shows the starter's task"));
        }
        let words = comment_words(&read(workspace.pristine(folder).join(entry.file(index)))?);
        if words > MAX_WORDS {
            out.push(format!(
                "{name}: the starter's comments have {words} words, but the maximum is {MAX_WORDS}; state the goal, and leave the limits to the tests"
            ));
        }
    }
    for (old, new) in migrate::renamed_tests(folder) {
        if !tests.contains(&new) || tests.contains(&old) {
            out.push(format!(
                "renamed-tests.toml: `{old}` must be a former test of {folder}, and `{new}` a current one"
            ));
        }
    }
    Ok(())
}

fn comment_words(source: &str) -> usize {
    let comments = source.lines().filter_map(|line| Some(line.split_once("//")?.1));
    comments
        .flat_map(str::split_whitespace)
        .filter(|word| word.contains(char::is_alphanumeric))
        .count()
}
