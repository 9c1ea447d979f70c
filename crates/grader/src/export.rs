//! The answers in an export, a clone or a workbook folder.

use crate::entry::Entry;
use crate::files;
use anyhow::{Result, anyhow, ensure};
use cli_support::form;
use cli_support::unzip::is_safe_path;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::SystemTime;
use workbook::progress::Progress;
use workbook::{claims, drills};

const MAX_FILE_BYTES: usize = 1_000_000;
const MAX_TOTAL_BYTES: usize = 20_000_000;
/// Leaves room for the temporary folder within every platform's limit on a path.
const MAX_PATH_BYTES: usize = 150;

#[derive(Default)]
pub(crate) struct Export {
    /// The assignment's answers by their paths in `exercises/`, or why they could not be read.
    answers: BTreeMap<String, Result<Vec<u8>, String>>,
    bytes: usize,
    /// The paths of all the files that the student could have written, for any design.
    paths: BTreeSet<String>,
    pub(crate) modified: Option<SystemTime>,
    pub(crate) release: Option<String>,
    /// The student's own record. A clone usually has none.
    pub(crate) progress: Option<Progress>,
}

impl Export {
    /// The entries at the top of an export.
    pub(crate) const PARTS: [&str; 3] = ["exercises", ".learn", "README.txt"];

    /// Reads the answers in the `assigned` folders of `exercises/`.
    pub(crate) fn read(parts: Vec<Entry>, assigned: &BTreeSet<&str>) -> Result<Export> {
        let mut export = Export::default();
        for part in parts.into_iter().filter(|part| !part.is_link()) {
            match part.name.as_str() {
                "exercises" => export.add_folder(part, "", assigned)?,
                ".learn" => export.progress = progress(part),
                _ => export.release = release(&part),
            }
        }
        Ok(export)
    }

    fn add_folder(&mut self, folder: Entry, prefix: &str, assigned: &BTreeSet<&str>) -> Result<()> {
        for entry in folder.list()? {
            if entry.name.starts_with('.') || ["kept", "tests", "target"].contains(&entry.name.as_str()) {
                continue;
            }
            let path = format!("{prefix}{}", entry.name);
            if entry.is_folder() && !entry.is_link() {
                self.add_folder(entry, &format!("{path}/"), assigned)?;
                continue;
            }
            if assigned.contains(folder_of(&path)) && (is_answer(&path) || entry.is_link()) {
                let contents = contents(&entry).map_err(|error| format!("{error:#}"));
                self.bytes += contents.as_ref().map_or(0, Vec::len);
                ensure!(self.bytes <= MAX_TOTAL_BYTES, "its answers exceed the 20 MB limit");
                self.answers.insert(path.clone(), contents);
            }
            self.modified = self.modified.max(entry.modified());
            self.paths.insert(path);
        }
        Ok(())
    }

    pub(crate) fn folders(&self) -> impl Iterator<Item = &str> {
        self.paths.iter().map(|path| folder_of(path))
    }

    pub(crate) fn has_answers(&self) -> bool {
        !self.answers.is_empty()
    }

    pub(crate) fn has_same_answers(&self, other: &Export) -> bool {
        self.answers == other.answers
    }

    /// An answer in this export that `other` has nothing to replace with.
    pub(crate) fn work_missing_from(&self, other: &Export) -> Option<&str> {
        let theirs: BTreeSet<&str> = other.started().map(part_of).collect();
        self.started().find(|path| !theirs.contains(part_of(path)))
    }

    /// The paths of the answers, except for the blank forms that an export may include.
    fn started(&self) -> impl Iterator<Item = &str> {
        self.answers
            .iter()
            .filter(|(_, contents)| !contents.as_deref().is_ok_and(form::is_blank))
            .map(|(path, _)| path.as_str())
    }

    /// Writes the answers below `exercises`.
    pub(crate) fn copy_answers(&self, exercises: &Path) -> Result<()> {
        for (path, contents) in &self.answers {
            if let Ok(contents) = contents {
                files::write(&exercises.join(path), contents)?;
            }
        }
        Ok(())
    }

    /// Says why an answer was not read, if it is damaged or seems to have been saved under another name.
    pub(crate) fn unread(&self, folder: &str, file: &str) -> Option<String> {
        let wanted = format!("{folder}/{file}");
        // Any step may use the student's own modules.
        let is_module = |path: &str| folder_of(path) == folder && path.ends_with(".rs") && !path.contains("/step");
        let is_needed = |path: &str| Path::new(&wanted).starts_with(path) || (file.ends_with(".rs") && is_module(path));
        let mut failures = self.answers.iter().filter(|(_, contents)| contents.is_err());
        if let Some((path, Err(reason))) = failures.find(|(path, _)| is_needed(path)) {
            return Some(format!("{path} was not read, because {reason}. Ask for a new export."));
        }
        let slug = folder.trim_start_matches(|c: char| c.is_ascii_digit() || c == '-');
        let stem = Path::new(file).file_stem()?.to_str()?;
        let renamed = self
            .paths
            .iter()
            .filter(|path| **path != wanted && !files::is_document(path))
            .find(|path| {
                let path = path.to_lowercase();
                folder_of(&path).contains(slug) && files::name(Path::new(&path)).starts_with(stem)
            })?;
        Some(format!(
            "{renamed} was not read. Rename it to {wanted}, or remove it, and grade again."
        ))
    }
}

fn folder_of(path: &str) -> &str {
    path.split_once('/').map_or(path, |(folder, _)| folder)
}

/// What a resubmission replaces as a whole: a worksheet, a drill, or a design's code and claims.
fn part_of(path: &str) -> &str {
    match path.split_once('/') {
        Some((folder, file)) if folder != drills::FOLDER && file != "worksheet.toml" => folder,
        _ => path,
    }
}

fn is_answer(path: &str) -> bool {
    let is_portable = is_safe_path(path) && path.len() <= MAX_PATH_BYTES;
    is_portable
        && path.split_once('/').is_some_and(|(folder, file)| {
            // Design reviews are stored beside the drills, but earn no points.
            let is_drill = folder == drills::FOLDER && !file.starts_with("review-");
            is_drill || file.starts_with("src/") || ["worksheet.toml", claims::FILE].contains(&file)
        })
}

fn contents(file: &Entry) -> Result<Vec<u8>> {
    ensure!(!file.is_link(), "it is a link");
    file.read(MAX_FILE_BYTES)
}

fn text(file: &Entry) -> Result<String> {
    judge::text::decode(contents(file)?).map_err(|why| anyhow!(why))
}

fn progress(records: Entry) -> Option<Progress> {
    let file = records
        .list()
        .ok()?
        .into_iter()
        .find(|file| file.name == "progress.toml")?;
    toml::from_str(&text(&file).ok()?).ok()
}

fn release(readme: &Entry) -> Option<String> {
    text(readme)
        .ok()?
        .lines()
        .find_map(|line| line.strip_prefix("Release: "))
        .map(String::from)
}
