//! What to run after a step passes under plain `cargo test`. Paths are relative to the exercise, where tests run.
//!
//! The earlier steps may not have run, so this never says that the design is finished.

use crate::text;
use crate::verdict::{TestId, Verdict};
use std::fs;
use std::path::Path;
use toml::{Table, Value};

/// `after_pass` is empty, or paragraphs that each end with a blank line.
pub(super) fn text(verdict: &Verdict, package: &str, after_pass: &str) -> String {
    let Verdict { design, step, test, .. } = verdict;
    let short = TestId { step: step.clone(), test: test.clone() }.short(design);
    let mut steps = names_in(Path::new("tests"), is_step).into_iter();
    if let Some(next) = steps.find(|file| *file > format!("{step}.rs")) {
        let next = next.trim_end_matches(".rs");
        let gap = if after_pass.is_empty() { " " } else { "\n\n" };
        return format!("✓ {short} passes.{gap}{after_pass}The next step is:\ncargo test -p {package} --test {next}\n");
    }
    format!(
        "✓ {short} passes, and is this design's last step.\n\n{after_pass}{}\n{}",
        debrief(design),
        next_design(design)
    )
}

/// The commands that open the debrief, which is locked until the worksheet is committed.
fn debrief(design: &str) -> String {
    let number = design.split('-').next().unwrap_or(design);
    let sheet = read_table(Path::new("worksheet.toml"));
    let name = debrief_name(Path::new("."));
    let mut text = String::new();
    if needs_verdict(Path::new(".")) && !has_verdict(&sheet) {
        text += &format!(
            "The debrief needs your verdict, so first fill in `decision` and `reverses_when`\n\
             in exercises/{design}/worksheet.toml.\n"
        );
    }
    if is_committed(&sheet) {
        text += &format!("Read the {name}:\n");
    } else {
        text += &format!(
            "Commit your predictions to see the simulated values, and then read the {name}:\ncargo learn check {number}/predict\n"
        );
    }
    text + &format!("cargo learn debrief {number}\n")
}

/// What readers call the page that `cargo learn debrief` shows for the exercise in this folder. Only an assessed
/// design, whose page waits for a verdict, has a debrief rather than an essay.
pub fn debrief_name(exercise: &Path) -> &'static str {
    if needs_verdict(exercise) { "debrief" } else { "essay" }
}

fn next_design(design: &str) -> String {
    let designs = names_in(Path::new(".."), is_design);
    let mut later = designs.iter().filter(|folder| folder.as_str() > design);
    match later.find_map(|folder| folder.split_once('-')) {
        Some((number, package)) => format!(
            "Design {number} is next. Read exercises/{number}-{package}/README.md, and run:\ncargo test -p {package}\n"
        ),
        None => "There is no later design. exercises/README.md lists any that you skipped, and\n\
                 links to the drills and races.\n"
            .into(),
    }
}

/// A file that can't be read counts as empty, and `cargo learn check` then says what is wrong with it.
fn read_table(path: &Path) -> Table {
    let source = text::read(path).unwrap_or_default();
    text::plain_blanks(&source).parse().unwrap_or_default()
}

/// The exercise's manifest repeats this part of the debrief's lock, because a learner's folder keeps its pages zipped.
fn needs_verdict(exercise: &Path) -> bool {
    let manifest = read_table(&exercise.join("Cargo.toml"));
    let flag = || {
        manifest
            .get("package")?
            .get("metadata")?
            .get("debrief-needs-verdict")?
            .as_bool()
    };
    flag() == Some(true)
}

fn has_verdict(sheet: &Table) -> bool {
    let field = |key: &str| sheet.get("verdict")?.get(key)?.as_str();
    ["decision", "reverses_when"]
        .iter()
        .all(|key| field(key).is_some_and(|text| !text.trim().is_empty()))
}

fn is_committed(sheet: &Table) -> bool {
    let answers = sheet.get("answers").and_then(Value::as_table);
    answers.is_some_and(|answers| !answers.is_empty() && answers.values().all(|answer| answer.get("first").is_some()))
}

/// The sorted names of a folder's entries that `is_wanted` accepts.
pub(super) fn names_in(folder: &Path, is_wanted: fn(&Path, &str) -> bool) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
    let mut names: Vec<_> = names.filter(|name| is_wanted(&folder.join(name), name)).collect();
    names.sort();
    names
}

pub(super) fn is_step(_: &Path, name: &str) -> bool {
    name.starts_with("step") && name.ends_with(".rs")
}

/// A copy such as `05-look-aside-cache copy` is not a design, because its package has another name.
pub(super) fn is_design(path: &Path, name: &str) -> bool {
    let manifest = text::read(&path.join("Cargo.toml")).unwrap_or_default();
    name.split_once('-').is_some_and(|(number, package)| {
        number.parse::<u8>().is_ok() && manifest.contains(&format!("name = \"{package}\""))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ending_knows_everything_that_locks_each_debrief() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        for design in names_in(&root.join("exercises"), is_design) {
            let page = fs::read(root.join(format!("data/pages/{design}/debrief.json"))).unwrap();
            let page: serde_json::Value = serde_json::from_slice(&page).unwrap();
            let expected = match needs_verdict(&root.join("exercises").join(&design)) {
                true => serde_json::json!(["predictions", "verdict"]),
                false => serde_json::json!(["predictions"]),
            };
            assert_eq!(
                page["requires"], expected,
                "see `debrief-needs-verdict` in exercises/17-capstone/Cargo.toml"
            );
        }
    }
}
