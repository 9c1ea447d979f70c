//! `cargo learn system import`: streams trace files into a draft description.

use super::progress;
use anyhow::{Context, Result, ensure};
use cli_support::term::{Term, Tone, say};
use cli_support::{Outcome, files};
use command_args::system::ImportArgs;
use indicatif::ProgressBar;
use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};
use system_analyser::import::SelfCheck;
use trace_import::{Draft, Importer};
use walkdir::WalkDir;

const CHUNK_BYTES: usize = 256 * 1024;
/// Only the busiest of the routes that match are listed. Every warning is.
const MAX_MATCHES: usize = 3;
/// Limits on the search of a folder, which the page shares. They stop it early if it was given a whole disk by mistake.
const MAX_FOLDER_DEPTH: usize = 8;
const MAX_FOLDER_ENTRIES: usize = 100_000;
const EXTENSIONS: [&str; 3] = ["json", "jsonl", "ndjson"];

pub(crate) fn run(args: &ImportArgs, term: &Term) -> Result<Outcome> {
    if let Some(output) = &args.output {
        ensure!(
            !output.exists(),
            "{} already exists and was not changed; choose another name for --output",
            output.display()
        );
    }
    let draft = import(&expand_folders(&args.files)?)?;
    let check = SelfCheck::of(&draft);
    let text = check.annotate(&draft.text);
    let path = match &args.output {
        Some(path) => files::write_new(path, text.as_bytes()).map(|()| path.clone())?,
        None => {
            let name = |number| {
                if number == 1 {
                    "imported.toml".into()
                } else {
                    format!("imported-{number}.toml")
                }
            };
            let path = files::write_numbered(Path::new("."), name, text.as_bytes())?;
            path.strip_prefix(".").unwrap_or(&path).into()
        }
    };
    let found = format!("Wrote {} with {}.", path.display(), draft.summary);
    let advice = "Traces do not show the true request rate, the SLO, replicas, concurrency, timeouts or prices, and \
        times measured under load include queueing. No target counts as met until you replace the values marked ASSUMED \
        that have a `guessed` line, or delete that line. Then run:";
    for line in [&found].into_iter().chain(&draft.notes) {
        say(&term.hang("", 0, line));
    }
    print_check(&check, term);
    let path = path.display().to_string();
    let quote = if path.contains(char::is_whitespace) { "\"" } else { "" };
    say(&format!(
        "\n{}  cargo learn system {quote}{path}{quote}\n",
        term.hang("", 0, advice)
    ));
    Ok(Outcome::Done)
}

fn print_check(check: &SelfCheck, term: &Term) {
    say(&format!("\n{}", term.hang("", 0, &check.summary())));
    let print = |tone, label: &str, text| say(&term.hang(&term.tone(tone, &format!("{label:9}")), 9, text));
    for warning in check.all_warnings() {
        print(Tone::Bad, "WARNING", warning);
    }
    for route in check.matches.iter().take(MAX_MATCHES) {
        print(Tone::Good, "MATCHES", route);
    }
}

/// Replaces each folder with its trace files, because shells on Windows do not expand wildcards.
fn expand_folders(paths: &[PathBuf]) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        if path.is_dir() {
            files.append(&mut trace_files_in(path)?);
        } else {
            files.push(path.clone());
        }
    }
    Ok(files)
}

/// Skips hidden files and folders, and links to folders, which could form a loop.
fn trace_files_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let walk = WalkDir::new(folder).sort_by_file_name().into_iter();
    let entries =
        walk.filter_entry(|entry| entry.depth() == 0 || !entry.file_name().as_encoded_bytes().starts_with(b"."));
    let (name, mut files) = (folder.display(), Vec::new());
    for (count, entry) in entries.enumerate() {
        let entry = entry.with_context(|| format!("cannot read {name}"))?;
        ensure!(
            count <= MAX_FOLDER_ENTRIES,
            "the folder {name} has more than 100,000 files and subfolders; name the one that holds the traces"
        );
        ensure!(
            entry.depth() <= MAX_FOLDER_DEPTH || !entry.file_type().is_dir(),
            "the folder {name} has more than {MAX_FOLDER_DEPTH} levels of subfolders; name the one that holds the traces"
        );
        let extension = entry.path().extension().unwrap_or_default();
        if EXTENSIONS.iter().any(|known| extension.eq_ignore_ascii_case(known)) && entry.path().is_file() {
            files.push(entry.into_path());
        }
    }
    ensure!(
        !files.is_empty(),
        "the folder {name} has no .json, .jsonl or .ndjson files, even in its subfolders; name the trace files themselves"
    );
    Ok(files)
}

fn import(paths: &[PathBuf]) -> Result<Draft> {
    let mut bytes = 0;
    for path in paths {
        let metadata = path
            .metadata()
            .with_context(|| format!("cannot read {}", path.display()))?;
        bytes += metadata.len();
    }
    trace_import::check_size(bytes).with_context(|| format!("cannot import {} MB", bytes.div_ceil(1 << 20)))?;
    let bar = progress::bar("Reading traces {wide_bar} {percent}%");
    bar.set_length(bytes);
    let mut names = BTreeMap::new();
    for path in paths {
        *names.entry(path.file_name()).or_default() += 1;
    }
    let mut importer = Importer::default();
    for path in paths {
        read(path, &short_name(path, &names), &mut importer, &bar)
            .with_context(|| format!("cannot import {}", path.display()))?;
    }
    importer.finish().context("cannot import the traces")
}

/// The file's name, as on the page, unless another file has the same one. `names` counts the files with each name.
fn short_name(path: &Path, names: &BTreeMap<Option<&OsStr>, usize>) -> String {
    let name = path.file_name().filter(|name| names[&Some(*name)] == 1);
    name.unwrap_or(path.as_os_str()).to_string_lossy().into()
}

fn read(path: &Path, name: &str, importer: &mut Importer, bar: &ProgressBar) -> Result<()> {
    let mut file = bar.wrap_read(File::open(path)?);
    let mut chunk = vec![0; CHUNK_BYTES];
    loop {
        match file.read(&mut chunk)? {
            0 => return Ok(importer.end_file(name)?),
            length => importer.feed(&chunk[..length])?,
        }
    }
}
