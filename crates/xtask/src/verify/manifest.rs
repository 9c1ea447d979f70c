//! Validates `design.toml` and the exercise's and solution's `Cargo.toml`.

use super::{Problem, hints};
use crate::steps::{Catalogue, Entry};
use crate::workspace::Workspace;
use anyhow::Result;
use std::collections::BTreeSet;

/// Maximum minutes for the in-class step.
const DAY_STEP: u32 = 15;

/// Validates `design.toml`.
pub(super) fn design(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let m = &entry.manifest;
    for step in &m.steps {
        let kind = step.kind.word();
        out.extend(hints::levels(kind, &step.hints));
        if step.task.trim().is_empty() {
            out.push(format!(
                "design.toml, step {kind}: the task is empty; describe in a few lines what the learner must write"
            ));
        }
        if step.minutes == 0 {
            out.push(format!(
                "design.toml, step {kind}: minutes is 0; measure how long the step takes"
            ));
        }
        if step.kind == m.day_step && step.minutes > DAY_STEP {
            out.push(format!(
                "design.toml, step {kind}: takes {} minutes, but the in-class step may take at most {DAY_STEP}; provide more in the starter, or choose another day-step",
                step.minutes
            ));
        }
    }
    let objectives = m.objectives.iter().map(|o| ("an objective", o));
    for (what, text) in [("title", &m.title), ("promise", &m.summary), ("moral", &m.takeaway)]
        .into_iter()
        .chain(objectives)
    {
        if text.trim().is_empty() {
            out.push(format!("design.toml: {what} is empty; fill it in"));
        }
    }
    let steps: u32 = m.steps.iter().map(|s| s.minutes).sum();
    if m.self_study_minutes < steps {
        out.push(format!(
            "design.toml: self-study-minutes = {}, but the steps alone take {steps}; increase it, or shorten a step",
            m.self_study_minutes
        ));
    }
    if !is_month(&m.as_of) {
        out.push(format!(
            "design.toml: as-of = {:?} is not a valid month; write it as YYYY-MM",
            m.as_of
        ));
    }
    duplicates("given", m.given.iter().map(|g| g.key.as_str()), out);
    duplicates("question", m.questions.iter().map(|q| q.id.as_str()), out);
    for q in &m.questions {
        let of = format!("question {}, mechanism", q.id);
        duplicates(&of, q.mechanisms.iter().map(|m| m.key.as_str()), out);
    }
    references(workspace, entry, out)
}

/// Reports duplicate keys.
fn duplicates<'a>(what: &str, keys: impl Iterator<Item = &'a str>, out: &mut Vec<Problem>) {
    let mut seen = BTreeSet::new();
    for key in keys.filter(|key| !seen.insert(*key)) {
        out.push(format!("design.toml: {what} {key:?} is defined twice; rename one"));
    }
}

fn is_month(text: &str) -> bool {
    let number = |t: &str, long: usize| (t.len() == long).then(|| t.parse::<u32>().ok()).flatten();
    text.split_once('-')
        .is_some_and(|(y, m)| number(y, 4).is_some() && number(m, 2).is_some_and(|m| (1..=12).contains(&m)))
}

/// Checks that referenced sources, building blocks and designs exist.
fn references(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let m = &entry.manifest;
    let blocks = workspace.root.join("src/blocks");
    // Include designs that `DSR_DESIGNS` filters out.
    let designs = Catalogue::all_in(&workspace.root)?;
    let pages = m.primers.iter().map(|b| (b, "blocks", true));
    for (slug, list, only_blocks) in pages.chain(m.needs.iter().map(|n| (n, "needs", false))) {
        let is_design = || designs.entries.iter().any(|e| e.manifest.slug == *slug);
        if !blocks.join(format!("{slug}.md")).is_file() && (only_blocks || !is_design()) {
            let page = workspace.display_path(&blocks.join(format!("{slug}.md")));
            out.push(format!(
                "design.toml, {list}: {slug:?} has no page {page}; write the page, or remove the name"
            ));
        }
    }
    let path = workspace.root.join("data/sources.toml");
    let text = workbook::read_text_or_empty(&path)?;
    match toml::from_str::<toml::Table>(&text) {
        Ok(known) => out.extend(m.sources.iter().filter(|s| !known.contains_key(*s)).map(|s| {
            format!(
                "design.toml, sources: {} has no {s:?}; add it there, or correct the key",
                workspace.display_path(&path)
            )
        })),
        Err(e) => out.push(format!(
            "{}: {}; fix this first, because the book build also reads the file",
            workspace.display_path(&path),
            e.message()
        )),
    }
    Ok(())
}

/// Checks both packages' names and dependencies, and that they share the same tests.
pub(super) fn packages(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let m = &entry.manifest;
    for (directory, name) in [
        ("exercises", m.slug.clone()),
        ("solutions", format!("{}-solution", m.slug)),
    ] {
        let path = workspace.root.join(directory).join(&entry.folder).join("Cargo.toml");
        if !path.exists() {
            continue; // already reported
        }
        let shown = workspace.display_path(&path);
        let table: toml::Table = match toml::from_str(&workbook::read_text(&path)?) {
            Ok(table) => table,
            Err(e) => {
                out.push(format!(
                    "{shown}: {}; fix this first, because cargo also reads the file",
                    e.message()
                ));
                continue;
            }
        };
        let of = |table: &str, key: &str, text: &toml::Table| {
            let value = text.get(table).and_then(|t| t.get(key)).and_then(toml::Value::as_str);
            value.unwrap_or_default().to_owned()
        };
        if of("package", "name", &table) != name {
            out.push(format!("{shown}: package.name must be {name:?}; change it"));
        }
        let depends = table.get("dependencies").and_then(toml::Value::as_table);
        let others = depends.into_iter().flatten().map(|(k, _)| k);
        for other in others.filter(|k| !["designs", "judge"].contains(&k.as_str())) {
            out.push(format!(
                "{shown}: depends on {other:?}; remove it, because depending only on designs and judge keeps a learner's first build short"
            ));
        }
        let designs = depends.and_then(|all| all.get("designs"));
        let setting = |key| designs.and_then(|designs| designs.get(key)).cloned();
        if setting("default-features") != Some(false.into()) || setting("features") != Some(vec![&*m.slug].into()) {
            out.push(format!(
                "{shown}: give the designs dependency `default-features = false, features = [{:?}]`, so that a learner \
                 compiles only this design",
                m.slug
            ));
        }
        if directory == "solutions" {
            let library = m.slug.replace('-', "_");
            if of("lib", "name", &table) != library {
                out.push(format!(
                    "{shown}: lib.name must be {library:?}, as in the exercise; change it so that the same tests run against both"
                ));
            }
            same_tests(workspace, entry, out)?;
        }
    }
    Ok(())
}

/// Checks that the solution's test binary includes the exercise's test files.
fn same_tests(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let path = workspace.root.join("solutions").join(&entry.folder).join("steps.rs");
    if !path.exists() {
        return Ok(()); // already reported
    }
    let text = workbook::read_text(&path)?;
    for test in (0..entry.manifest.steps.len()).map(|i| entry.test(i)) {
        let source = format!("#[path = \"../../exercises/{}/tests/{test}.rs\"]", entry.folder);
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        if !lines
            .windows(2)
            .any(|two| two == [source.as_str(), &format!("mod {test};")])
        {
            out.push(format!(
                "{}: missing the lines {source} and mod {test}; add them so that the solution runs the exercise's tests",
                workspace.display_path(&path)
            ));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn month_must_be_yyyy_mm() {
        assert!(is_month("2013-02"));
        for bad in ["2013", "2013-13", "2013-2", "13-02", "2013-02-01", "", "abcd-ef"] {
            assert!(!is_month(bad), "{bad}");
        }
    }

    #[test]
    fn duplicate_keys_are_reported() {
        let mut out = Vec::new();
        duplicates("given", ["a", "b", "a"].into_iter(), &mut out);
        assert_eq!(out, ["design.toml: given \"a\" is defined twice; rename one"]);
    }
}
