//! `dsr import`: takes over answers from a clone, another folder, or what `cargo learn export` packed.
//!
//! It only reads there, and replaces only starters here. So it can be stopped at any moment, and done again.

use crate::archive::{self, Files};
use crate::folder::{self, Folder};
use crate::news;
use crate::release::{self, MANIFEST, Version};
use anyhow::{Result, bail};
use std::collections::BTreeSet;
use std::path::Path;

/// Exports of the first release do not say which one they are from.
const FIRST: Version = Version([0, 1, 0]);

pub(crate) fn import(folder: &Folder, from: &Path) -> Result<String> {
    if [".toml", ".toml.txt"]
        .iter()
        .any(|suffix| from.to_string_lossy().to_lowercase().ends_with(suffix))
    {
        bail!(
            "{} is a single file, not an export. To import a worksheet, run `cargo learn worksheet 01 --import FILE`, replacing 01 with the design's number",
            from.display()
        );
    }
    let files = match from.is_dir() {
        true => of_folder(from)?,
        false => archive::open(from)?,
    };
    if !files.keys().any(|name| name.starts_with("exercises/")) {
        bail!(
            "{} does not contain exercises/; pass a clone of the repository, a workbook folder, or a zip from `cargo learn export`",
            from.display()
        );
    }
    let (mut taken, mut same, mut beside, mut unknown) = (0, 0, Vec::new(), BTreeSet::new());
    let mut steps = BTreeSet::new();
    for (name, held) in &files {
        let Some(home) = home_of(name) else { continue };
        let starter = release::as_answer(name).map(|(_, file)| format!("{home}/.starter/{file}"));
        let mark = Some(release::mark(held));
        let their_starter = starter.as_ref().and_then(|starter| files.get(starter));
        if their_starter.map_or_else(|| is_blank_sheet(name, held), |held| Some(release::mark(held)) == mark) {
            continue;
        }
        if home != ".learn" && !folder.path(&home).is_dir() {
            unknown.insert(home);
            continue;
        }
        let now = folder.mark(name)?;
        let our_starter = starter.map(|starter| folder.mark(&starter)).transpose()?.flatten();
        if now == mark {
            same += 1;
        } else if now.is_none() || now == our_starter {
            folder::write_whole(&folder.path(name), held)?;
            steps.extend(release::step_of(name));
            taken += 1;
        } else {
            let file = name.rsplit('/').next().unwrap_or(name);
            let kept = folder.numbered(&format!("{home}/kept"), file, held)?;
            folder::write_whole(&folder.path(&kept), held)?;
            beside.push(kept);
        }
    }
    let mut text = format!("Imported {}", news::files(taken));
    text += &match same {
        0 => ".\n".to_owned(),
        1 => "; 1 file was already up to date.\n".to_owned(),
        _ => format!("; {same} files were already up to date.\n"),
    };
    text += &news::line("Imported answers", steps.clone());
    let two_records = beside.iter().any(|name| name.starts_with(".learn/kept/progress."));
    text += &news::line(
        "Some files were edited in both places. The versions in this folder are unchanged,\nand the imported versions were saved as",
        beside,
    );
    if two_records {
        text += "Run `cargo learn check --all` to add the steps that pass to this folder's progress.\n";
    }
    text += &news::line("Skipped exercises that are not in this release", unknown);
    if from.is_dir() {
        text += "\nOnly answers, worksheets, their backups and your progress records are imported. Copy anything else, such as notes or tests, manually.\n";
    }
    let (there, here) = (
        version_of(&files),
        folder.read(MANIFEST)?.and_then(|m| Version::of_manifest(&m)),
    );
    if here.is_some_and(|here| here < there) {
        text += &format!(
            "\nThese answers were written for release {there}, which is newer than this folder's release. They may not compile until you update the folder.\n"
        );
    }
    Ok(text + &news::verdict_changes(folder, there, &steps)?)
}

/// The folder that a learner's own file belongs to: an exercise's, or that of the records. `None` for any other file.
fn home_of(name: &str) -> Option<String> {
    if name.rsplit('/').next()?.starts_with('.') {
        return None;
    }
    if let Some(record) = name.strip_prefix(".learn/") {
        let own = record == "progress.toml" || record.starts_with("disputes/") || record.starts_with("kept/");
        return own.then(|| ".learn".into());
    }
    let (exercise, file) = name.strip_prefix("exercises/")?.split_once('/')?;
    let own = release::as_answer(name).is_some() || file.starts_with("kept/") || file == "DECISIONS.md";
    own.then(|| format!("exercises/{exercise}"))
}

/// What an export would hold, and the starters.
fn of_folder(from: &Path) -> Result<Files> {
    let mut names = archive::names_below(from, "exercises")?;
    names.extend(archive::names_below(from, ".learn")?);
    names.retain(|name| home_of(name).is_some() || name.contains("/.starter/"));
    let versions = [MANIFEST, "README.txt"].into_iter();
    names.extend(versions.filter(|name| from.join(name).is_file()).map(String::from));
    archive::read(from, names)
}

/// An export may have untouched worksheets, and has no starter. One in which no value was filled in should not bring back older questions.
fn is_blank_sheet(name: &str, held: &[u8]) -> bool {
    let unwritten = |line: &str| {
        ["#", "[", "design = ", "schema = "].iter().any(|s| line.starts_with(s))
            || line.is_empty()
            || line
                .split_once(" = ")
                .is_some_and(|(_, value)| ["[]", "\"\""].contains(&value))
    };
    name.ends_with("/worksheet.toml") && std::str::from_utf8(held).is_ok_and(|text| text.lines().all(unwritten))
}

/// The release that answers were written in.
fn version_of(files: &Files) -> Version {
    let of_export = || {
        let readme = String::from_utf8_lossy(files.get("README.txt")?);
        readme
            .lines()
            .find_map(|line| Version::parse(line.strip_prefix("Release: ")?))
    };
    let of_folder = files.get(MANIFEST).and_then(|m| Version::of_manifest(m));
    of_folder.or_else(of_export).unwrap_or(FIRST)
}
