//! `cargo learn export`: what the learner wrote, in one file to take along.

use crate::check::Session;
use crate::reset;
use anyhow::{Context, Result, bail};
use cli_support::Outcome;
use cli_support::files;
use cli_support::term::{Tone, say};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use workbook::answers;
use workbook::backup;

/// Effort of compressing, 0 to 10: texts of some kilobytes take no time at any.
const EFFORT: u8 = 6;

const README: &str = concat!("\
Your answers to the workbook Distributed Systems Reasoning, exported by `cargo learn export`.

exercises/NN-slug/worksheet.toml   your predictions, reasons and verdict; `first` is your first commit
exercises/NN-slug/src/             your answers, one file per step, plus any files you added; unchanged starter files are omitted
exercises/NN-slug/kept/            earlier versions, saved by `reset` or by a worksheet import
exercises/NN-slug/DECISIONS.md     your decision log, if you keep one
.learn/progress.toml               solved steps and their dates, attempts, hints and first commits
.learn/disputes/                   reports written by `cargo learn dispute`

To continue on another machine, run `dsr import` on this zip file there. You can also unpack it over a clone that has these designs.

Release: ", env!("CARGO_PKG_VERSION"), "\n");

/// `cargo learn export`.
pub(crate) fn export(session: &Session, file: &Path) -> Result<Outcome> {
    // Said before any work; the writing itself takes care, too.
    if fs::symlink_metadata(file).is_ok() {
        bail!(
            "{} already exists and was not overwritten; choose another name, for example `cargo learn export my-answers-2.zip`",
            file.display()
        );
    }
    let mut pack = Pack::default();
    pack.pieces.insert("README.txt".into(), README.into());
    for (nth, entry) in session.catalogue.entries.iter().enumerate() {
        let exercise = session.workspace.exercise(&entry.folder);
        let pristine = session.workspace.pristine(&entry.folder);
        let below = format!("exercises/{}", entry.folder);
        let mut answers = answers::of(&exercise);
        below_src(&exercise, Path::new("src"), &mut answers);
        for name in answers {
            let starter = fs::read_to_string(pristine.join(&name)).ok();
            // One sheet in any case, so that it can be graded. More blank ones would break an older clone that lacks their designs.
            let sheet = nth == 0 && name == Path::new("worksheet.toml");
            let changed = |bytes: &[u8]| sheet || starter.as_deref().is_none_or(|s| !reset::same(bytes, s));
            let inside = format!("{below}/{}", name.to_string_lossy().replace('\\', "/"));
            pack.file(inside, &exercise.join(&name), &changed);
        }
        pack.file(format!("{below}/DECISIONS.md"), &exercise.join("DECISIONS.md"), &|_| {
            true
        });
        pack.folder(&format!("{below}/{}", backup::FOLDER), &exercise.join(backup::FOLDER));
    }
    let records = &session.workspace.records;
    pack.file(".learn/progress.toml".into(), &records.join("progress.toml"), &|_| true);
    pack.folder(".learn/disputes", &records.join("disputes"));

    files::write_new(file, &pack.zip().context("cannot create the zip file")?)?;
    let count = pack.pieces.len() - 1;
    let pieces = if count == 1 {
        "1 file"
    } else {
        &format!("{count} files")
    };
    say(&format!(
        "{}  exported {pieces}, plus a README that describes the contents\n",
        file.display()
    ));
    if pack.left_out.is_empty() {
        return Ok(Outcome::Done);
    }
    let mut out = format!(
        "{} skipped the following, which could not be read:\n",
        session.term.tone(Tone::Bad, "✗")
    );
    for (path, why) in &pack.left_out {
        out += &format!("  {}: {why}\n", session.workspace.shown(path));
    }
    say(&out);
    Ok(Outcome::NotYet)
}

/// What a learner added below `src`, in folders too: without it an answer that uses it does not compile elsewhere.
fn below_src(exercise: &Path, folder: &Path, out: &mut Vec<PathBuf>) {
    for found in fs::read_dir(exercise.join(folder)).into_iter().flatten().flatten() {
        if found.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        let path = folder.join(found.file_name());
        // Links are not followed: they could lead anywhere, or in a circle.
        match found.file_type() {
            Ok(kind) if kind.is_dir() => below_src(exercise, &path, out),
            Ok(kind) if kind.is_file() => out.push(path),
            _ => {}
        }
    }
}

/// What goes into the zip, in order of name, so that the same answers give the same bytes.
#[derive(Default)]
struct Pack {
    pieces: BTreeMap<String, Vec<u8>>,
    left_out: Vec<(PathBuf, std::io::Error)>,
}

impl Pack {
    /// Takes a file in when it is there and `wanted` says so of its content.
    fn file(&mut self, inside: String, path: &Path, wanted: &dyn Fn(&[u8]) -> bool) {
        match fs::read(path) {
            Ok(bytes) if wanted(&bytes) => drop(self.pieces.insert(inside, bytes)),
            Ok(_) => {}
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => {}
            Err(e) => self.left_out.push((path.to_owned(), e)),
        }
    }

    /// Takes in the files of a folder, when there is one.
    fn folder(&mut self, inside: &str, folder: &Path) {
        let entries = match fs::read_dir(folder) {
            Ok(entries) => entries,
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => return,
            Err(e) => return self.left_out.push((folder.to_owned(), e)),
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

    /// The zip's bytes. All in it bears the first day that a zip knows: when a step was solved stands in the record.
    fn zip(&self) -> Result<Vec<u8>> {
        let mut zip = ZipArchiveWriter::new(Vec::new());
        let first_day =
            UtcDateTime::from_components(1980, 1, 1, 0, 0, 0, 0).context("the date is out of range for a zip file")?;
        for (name, bytes) in &self.pieces {
            let file = zip.new_file(name).compression_method(CompressionMethod::DEFLATE);
            let (mut inside, _) = file.last_modified(first_day).unix_permissions(0o100_644).start()?;
            inside.write_all(&miniz_oxide::deflate::compress_to_vec(bytes, EFFORT))?;
            inside.finish(DataDescriptorOutput::new(rawzip::crc32(bytes), bytes.len() as u64))?;
        }
        Ok(zip.finish()?)
    }
}
