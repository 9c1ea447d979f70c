//! `cargo learn export`: writes the learner's answers and progress to a zip file.

mod warnings;

use crate::check::Session;
use crate::{conflicts, races, reset};
use anyhow::{Context, Result, bail};
use cli_support::Outcome;
use cli_support::files;
use cli_support::term::{Tone, say};
use cli_support::zip;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use walkdir::WalkDir;
use workbook::answers;
use workbook::backup;
use workbook::claims;
use workbook::drills;
use workbook::workspace::Workspace;

const README: &str = concat!("\
Your answers to the workbook Distributed Systems Reasoning, exported by `cargo learn export`.

exercises/NN-slug/worksheet.toml   your predictions, reasons and verdict; `first` is your first commit
exercises/NN-slug/src/             your answers, one file per step, plus any files you added; unchanged starter files are omitted
exercises/NN-slug/claims.toml      your committed claims and their results
exercises/NN-slug/debate.toml      your votes and note in the debate, which earn no points
exercises/NN-slug/lab-goal.toml    when and how you reached the lab's goal, which earns no points
exercises/NN-slug/kept/            earlier versions, saved by `reset` or by a worksheet import
exercises/NN-slug/DECISIONS.md     your decision log, if you keep one
exercises/drills/                  your answers to the drills, with earlier versions in kept/
exercises/drills/review-NN.toml    your comments in a design review, which earn no points
exercises/drills/reality-checks.toml  your predictions in the reality checks, which earn no points
exercises/drills/race-wins.toml    the races that you won in the book, which earn no points
exercises/races/                   your answers to the races, which earn no points, with earlier versions in kept/
.learn/progress.toml               solved steps and their dates, attempts, hints and first commits
.learn/disputes/                   reports written by `cargo learn dispute`

To continue on another machine, run `dsr import` on this zip file there. You can also unpack it over a clone that has these designs.

Release: ", env!("CARGO_PKG_VERSION"), "\n");

/// `cargo learn export`.
pub(crate) fn export(session: &Session, file: &Path) -> Result<Outcome> {
    // Fail early. `write_new` checks again.
    if fs::symlink_metadata(file).is_ok() {
        bail!(
            "{} already exists and was not overwritten; choose another name, for example `cargo learn export my-answers-2.zip`",
            file.display()
        );
    }
    let mut contents = Archive::default();
    contents.pieces.insert("README.txt".into(), README.into());
    for (nth, entry) in session.catalogue.entries.iter().enumerate() {
        // Grading needs at least one worksheet. More blank ones would break an older clone that lacks their designs.
        contents.exercise(&session.workspace, &entry.folder, nth == 0);
    }
    contents.exercise(&session.workspace, races::FOLDER, false);
    contents.drills(&session.workspace);
    let records = &session.workspace.records;
    contents.file(".learn/progress.toml".into(), &records.join("progress.toml"), &|_| true);
    contents.folder(".learn/disputes", &records.join("disputes"));

    // Old timestamps would make plain `cargo test` ignore the unpacked files.
    let archive = zip::write(&contents.pieces, zip::Compression::Deflated, Some(SystemTime::now()));
    files::write_new(file, &archive.context("cannot create the zip file")?)?;
    let count = contents.pieces.len() - 1;
    let pieces = if count == 1 {
        "1 file"
    } else {
        &format!("{count} files")
    };
    say(&format!(
        "{}  exported {pieces}, plus a README that describes the contents\n",
        file.display()
    ));
    say(&warnings::text(session, &contents.drill_numbers()));
    let conflicts = conflicts::find(&session.workspace);
    if let Some(found) = &conflicts {
        let term = &session.term;
        say(&term.hang(&format!("{} ", term.tone(Tone::Bad, "✗")), 2, &found.summary));
        say(&term.hang("", 2, &format!("Fix them and export again: {}", found.advice)));
    }
    if contents.skipped.is_empty() {
        return Ok(conflicts.map_or(Outcome::Done, |_| Outcome::Failed));
    }
    let mut out = format!(
        "{} skipped the following, which could not be read:\n",
        session.term.tone(Tone::Bad, "✗")
    );
    for (path, why) in &contents.skipped {
        out += &format!("  {}: {why}\n", session.workspace.display_path(path));
    }
    say(&out);
    Ok(Outcome::Failed)
}

/// Every file under `src`, including modules that the learner added. Symbolic links are not followed.
fn source_files(exercise: &Path) -> impl Iterator<Item = PathBuf> {
    WalkDir::new(exercise.join("src"))
        .into_iter()
        .filter_entry(|entry| !entry.file_name().to_string_lossy().starts_with('.'))
        .flatten()
        .filter(|entry| entry.file_type().is_file())
        .filter_map(move |entry| Some(entry.path().strip_prefix(exercise).ok()?.to_owned()))
}

/// The files to export, by their name in the archive.
#[derive(Default)]
struct Archive {
    pieces: BTreeMap<String, Vec<u8>>,
    skipped: Vec<(PathBuf, std::io::Error)>,
}

impl Archive {
    /// Adds a file if it exists and `wanted` accepts its contents.
    fn file(&mut self, inside: String, path: &Path, wanted: &dyn Fn(&[u8]) -> bool) {
        match fs::read(path) {
            Ok(bytes) if wanted(&bytes) => drop(self.pieces.insert(inside, bytes)),
            Ok(_) => {}
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => {}
            Err(e) => self.skipped.push((path.to_owned(), e)),
        }
    }

    /// Adds an exercise's answers that differ from their starters, with its records and backups.
    fn exercise(&mut self, workspace: &Workspace, folder: &str, include_blank_worksheet: bool) {
        let (exercise, pristine) = (workspace.exercise(folder), workspace.pristine(folder));
        let below = format!("exercises/{folder}");
        let mut answers = answers::list(&exercise);
        answers.extend(source_files(&exercise));
        for name in answers {
            let starter = fs::read_to_string(pristine.join(&name)).ok();
            let sheet = include_blank_worksheet && name == Path::new("worksheet.toml");
            let changed = |bytes: &[u8]| sheet || starter.as_deref().is_none_or(|s| !reset::same_text(bytes, s));
            let inside = format!("{below}/{}", files::with_slashes(&name));
            self.file(inside, &exercise.join(&name), &changed);
        }
        for name in ["DECISIONS.md", "debate.toml", "lab-goal.toml", claims::FILE] {
            self.file(format!("{below}/{name}"), &exercise.join(name), &|_| true);
        }
        self.folder(&format!("{below}/{}", backup::FOLDER), &exercise.join(backup::FOLDER));
    }

    /// Adds the drill answers that differ from their starters, the book's records that are stored beside them, and
    /// their backups.
    fn drills(&mut self, workspace: &Workspace) {
        let (exercise, below) = (
            workspace.exercise(drills::FOLDER),
            format!("exercises/{}", drills::FOLDER),
        );
        // List the answers rather than the drills, so that work on a withdrawn drill is exported too.
        for entry in fs::read_dir(&exercise).into_iter().flatten().flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            let is_review = name.starts_with("review-") && name.ends_with(".toml");
            if is_review || ["reality-checks.toml", "race-wins.toml"].contains(&&*name) {
                self.file(format!("{below}/{name}"), &entry.path(), &|_| true);
            } else if name
                .strip_suffix(".toml")
                .is_some_and(|stem| stem.parse::<u8>().is_ok())
            {
                let starter = fs::read_to_string(workspace.pristine(drills::FOLDER).join(&name)).unwrap_or_default();
                self.file(format!("{below}/{name}"), &entry.path(), &|bytes| {
                    !reset::same_text(bytes, &starter)
                });
            }
        }
        self.folder(&format!("{below}/{}", backup::FOLDER), &exercise.join(backup::FOLDER));
    }

    /// The drills whose answers were added.
    fn drill_numbers(&self) -> Vec<&str> {
        let below = format!("exercises/{}/", drills::FOLDER);
        let stems = self
            .pieces
            .keys()
            .filter_map(|name| name.strip_prefix(&below)?.strip_suffix(".toml"));
        stems.filter(|stem| stem.parse::<u8>().is_ok()).collect()
    }

    /// Adds a folder's files, if it exists.
    fn folder(&mut self, inside: &str, folder: &Path) {
        let entries = match fs::read_dir(folder) {
            Ok(entries) => entries,
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => return,
            Err(e) => return self.skipped.push((folder.to_owned(), e)),
        };
        let mut paths: Vec<PathBuf> = entries.flatten().map(|e| e.path()).collect();
        paths.sort();
        for path in paths {
            let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
            if !name.starts_with('.') {
                self.file(format!("{inside}/{name}"), &path, &|_| true);
            }
        }
    }
}
