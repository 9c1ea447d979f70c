//! Summarises an update, including the changelog entries that affect the learner's answers.

use crate::archive;
use crate::change::Change;
use crate::folder::Folder;
use crate::release::{self, Index, Version};
use anyhow::Result;
use std::collections::BTreeSet;

/// The prefix of changelog entries that can change a verdict.
const VERDICT_CHANGE: &str = "- *Verdict change*, ";

/// The summary printed after an update.
pub(crate) fn for_update(folder: &Folder, change: &Change) -> Result<String> {
    let (mut renewed, mut outdated, mut left, mut designs) = (Vec::new(), Vec::new(), Vec::new(), BTreeSet::new());
    let (mut answered, mut drills, mut races) = (BTreeSet::new(), Vec::new(), Vec::new());
    let known = |exercise: &str| {
        change
            .old
            .hashes
            .contains_key(&format!("exercises/{exercise}/Cargo.toml"))
    };
    for name in change.names() {
        let Some((exercise, _)) = release::as_answer(name) else {
            continue;
        };
        let (now, new) = (folder.content_hash(name)?, change.new.hashes.get(name));
        let called = release::step_of(name).unwrap_or_else(|| name.to_owned());
        if now.as_ref() != new {
            answered.extend(release::step_of(name));
            match new {
                None => left.push(name.to_owned()),
                Some(_) if change.touches(name) => outdated.push(called),
                Some(_) => {}
            }
        } else if exercise == release::DRILLS && !change.old.hashes.contains_key(name) {
            drills.push(called);
        } else if exercise == release::RACES && !change.old.hashes.contains_key(name) {
            races.extend(release::step_of(name));
        } else if new.is_some() && !known(exercise) {
            designs.insert(exercise.to_owned());
        } else if new.is_some() && change.touches(name) {
            renewed.extend(release::step_of(name));
        }
    }
    let (old, new) = (change.old.version, change.new.version);
    let mut text = match old == new {
        true => format!("Switched to a different edition of release {new}."),
        false => format!("Updated from release {old} to {new}."),
    };
    text += " Your answers and progress are unchanged.\n";
    text += &line("New designs", designs);
    text += &line("New drills", drills);
    text += &line("New races (see exercises/races/README.md)", races);
    text += &line("Updated starter files for steps you had not started", renewed);
    text += &line(
        "Answers that were kept, although their starter files have changed",
        outdated.clone(),
    );
    if let Some(step) = outdated.iter().find(|called| answered.contains(*called)) {
        let reset = match step.strip_prefix("drill ") {
            Some(number) => format!("drill reset {number}"),
            None => format!("reset {step}"),
        };
        text += &format!(
            "The new starter files are in each exercise's .starter/ folder. To switch to one, run `cargo learn {reset}`, which backs up your version first.\n"
        );
    }
    for name in outdated.iter().filter(|called| !answered.contains(*called)) {
        let starter = name.replacen("/src/", "/.starter/src/", 1);
        text += &format!("A new step may need an extra line in {name}. Compare that file with {starter}.\n");
    }
    text += &line(
        "These files of yours were kept, but are no longer part of an exercise",
        left,
    );
    text += &line(
        "This release changes files that you had also edited. Your versions were saved as",
        archive::list_files(&folder.0, &change.backup_path())?,
    );
    let has_libraries = |index: &Index| index.hashes.keys().any(|name| name.starts_with("vendor/"));
    if !has_libraries(&change.new) {
        if has_libraries(&change.old) {
            text += "\nThe bundled dependencies were removed, so the next `cargo learn` needs network access. To keep working offline, update from a newer bundle with `dsr update --from FILE.zip`.\n";
        } else if change.touches("Cargo.lock") {
            text += "\nThe next `cargo learn` will recompile and may need to download dependencies.\n";
        }
    }
    Ok(text + &verdict_changes(folder, old, &answered)?)
}

/// `1 file`, `2 files`.
pub(crate) fn files(count: usize) -> String {
    format!("{count} {}", if count == 1 { "file" } else { "files" })
}

/// Formats a heading and a list, or nothing if the list is empty.
pub(crate) fn line(heading: &str, names: impl IntoIterator<Item = String>) -> String {
    let names: Vec<String> = names.into_iter().collect();
    match names.is_empty() {
        true => String::new(),
        false => format!("\n{heading}:\n{}", indented(&names.join(", "), "  ")),
    }
}

/// The verdict changes to these steps in releases after `since`.
pub(crate) fn verdict_changes(folder: &Folder, since: Version, steps: &BTreeSet<String>) -> Result<String> {
    let changelog = folder.read_text("CHANGELOG.md")?.unwrap_or_default();
    let found = changes(&changelog, since, steps);
    if found.is_empty() {
        return Ok(String::new());
    }
    let lines: String = found.iter().map(|change| indented(change, "    ")).collect();
    let drills = check_drills_too(steps);
    let races = match steps.iter().any(|step| matches_step(release::RACES, step)) {
        true => " and `cargo test -p races`",
        false => "",
    };
    Ok(format!(
        "\nChanges that may affect the verdicts on your answers:\n{lines}Run `cargo learn check --all`{drills}{races} to recheck your answers.\n"
    ))
}

/// The words to add after `cargo learn check --all`, which leaves out drills.
pub(crate) fn check_drills_too(steps: &BTreeSet<String>) -> &'static str {
    match steps.iter().any(|step| step.starts_with("drill ")) {
        true => " and `cargo learn drill check`",
        false => "",
    }
}

fn changes<'a>(changelog: &'a str, since: Version, steps: &BTreeSet<String>) -> Vec<&'a str> {
    let is_known = |line: &str| {
        line.strip_prefix("## ")
            .and_then(Version::parse)
            .is_some_and(|v| v <= since)
    };
    let newer = changelog.lines().take_while(|line| !is_known(line));
    let concerns = |change: &&str| {
        let mut pattern = change.split(':').next().unwrap_or_default().split(", ");
        pattern.any(|pattern| steps.iter().any(|step| matches_step(pattern, step)))
    };
    let all = newer.filter_map(|line| line.strip_prefix(VERDICT_CHANGE));
    all.filter(concerns).collect()
}

/// Whether a pattern such as `02/operate`, `02`, `operate`, `drill 01` or `races` matches a step.
fn matches_step(pattern: &str, step: &str) -> bool {
    pattern == step || step.split('/').any(|part| part == pattern)
}

/// Wraps at 80 columns, indenting the first line by two spaces and the rest by `indent`.
fn indented(text: &str, indent: &str) -> String {
    let mut lines = vec![String::from(" ")];
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(last) if last.len() == 1 || last.chars().count() + word.chars().count() < 80 => {
                *last += &format!(" {word}")
            }
            _ => lines.push(format!("{indent}{word}")),
        }
    }
    lines.join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_newer_changes_of_answered_steps_are_named() {
        let changelog = "## Unreleased\n- *Verdict change*, 02: a\n## 0.3.0\n- *Verdict change*, 02/choose: b\n- 02/operate: c\n\
            - *Verdict change*, 04, operate: d\n- *Verdict change*, 04/operate: e\n## 0.2.0\n- *Verdict change*, 02/operate: f\n";
        let steps = BTreeSet::from(["02/operate".to_owned()]);
        assert_eq!(
            changes(changelog, Version([0, 2, 0]), &steps),
            ["02: a", "04, operate: d"]
        );
    }

    /// An entry that matches no step would never be shown.
    #[test]
    fn every_verdict_change_names_existing_steps() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let names = archive::list_files(&root, "exercises").unwrap();
        let steps: Vec<String> = names.iter().filter_map(|name| release::step_of(name)).collect();
        let changelog = std::fs::read_to_string(root.join("CHANGELOG.md")).unwrap();
        let lines = changelog.lines().filter(|line| line.contains("Verdict change"));
        for line in lines {
            let (pattern, _) = line
                .strip_prefix(VERDICT_CHANGE)
                .and_then(|l| l.split_once(':'))
                .expect(line);
            for pattern in pattern.split(", ") {
                assert!(
                    steps.iter().any(|step| matches_step(pattern, step)),
                    "{pattern:?} in {line}"
                );
            }
        }
    }
}
