//! `cargo xtask pack`: builds the reproducible archive from which `dsr new` creates a learner's folder.
//!
//! It packs tracked files as they are in the working tree. See `docs/releasing.md`.

mod archive;
pub(crate) mod lab_scripts;
mod manifests;

use crate::repo;
use anyhow::{Context, Result, ensure};
use archive::Files;
use cli_support::files::with_slashes;
use regex::Regex;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use walkdir::WalkDir;
use xshell::{Shell, cmd};

/// The archive that is compiled into `dsr`.
pub(crate) const EMBEDDED_ARCHIVE: &str = "crates/dsr/release/workbook.zip.xz";
/// The crates.io size limit, less an allowance for dsr's own sources.
const MAX_EMBEDDED_BYTES: usize = 10_000_000 - 200_000;
/// Files that exist only in a learner's folder, or replace the repository's version there.
const OVERLAY: &str = "crates/dsr/folder/";
/// The programs that a learner's folder can run, and the library that the races' tests need. Their dependencies come
/// from the manifests.
const PROGRAMS: &[&str] = &[
    "book",
    "drills",
    "lab-runner",
    "learn",
    "race-models",
    "reality",
    "room",
    "system-analyser",
];
const COPIED_UNCHANGED: &[&str] = &[
    ".devcontainer",
    ".gitattributes",
    ".rustfmt.toml",
    ".vscode",
    "AGENTS.md",
    "CHANGELOG.md",
    "LICENSE-*",
    "data/drills",
];
/// These are zipped, to keep them out of a learner's search results.
const SOLUTIONS: &[&str] = &[
    ":(glob)solutions/*/src/step*.rs",
    ":(glob)solutions/*/styles/**",
    ":(glob)solutions/*/libraries/**",
    ":(glob)solutions/drills/[0-9]*.toml",
    ":(glob)solutions/races/src/*_[0-9].rs",
    workbook::pages::FOLDER,
];

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Write to this file, for `dsr new --from FILE` [default: the archive embedded in dsr]
    file: Option<PathBuf>,
    /// Write nothing, and fail unless dsr embeds exactly these files
    #[arg(long, conflicts_with = "file")]
    check: bool,
    /// Compress FILE lightly, which is quicker
    #[arg(long, requires = "file")]
    fast: bool,
    /// Include the handouts as PDF, which needs Chromium and takes minutes (also enabled by PDF=1)
    #[arg(long)]
    pdf: bool,
}

pub(crate) fn run(sh: &Shell, args: &Args) -> Result<()> {
    if args.file.is_none() {
        for variable in ["DSR_LABS_DIR", "DSR_TRUST_CACHE"] {
            ensure!(
                sh.var_os(variable).is_none(),
                "a release must use the committed labs and results; unset {variable}"
            );
        }
        cmd!(sh, "cargo run --quiet --locked --package book -- check-generated").run()?;
    }
    let mut files = source_files(sh)?;
    let lock_file = pruned_lock_file(sh, &files)?;
    let manifest = manifests::prune_overrides(str::from_utf8(&files["Cargo.toml"])?, &lock_file)?;
    files.insert("Cargo.toml".into(), manifest.into());
    files.insert("Cargo.lock".into(), lock_file.into());
    files.extend(built_book(sh, args)?);
    lab_scripts::extract_modules(&mut files)?;
    reject_local_paths(sh, &files)?;

    let embedded = archive::read(&sh.read_binary_file(EMBEDDED_ARCHIVE)?)?;
    let names: BTreeSet<&str> = files.keys().chain(embedded.keys()).map(String::as_str).collect();
    archive::reject_collisions(names.iter().copied())?;
    if args.check {
        let changed: Vec<_> = names
            .into_iter()
            .filter(|&name| files.get(name) != embedded.get(name))
            .take(10)
            .collect();
        ensure!(
            changed.is_empty(),
            "dsr's archive is out of date ({}); run `cargo xtask pack` and commit",
            changed.join(", ")
        );
        return Ok(());
    }
    let bytes = archive::write(&files, if args.fast { archive::FAST } else { archive::SMALL })?;
    let size = bytes.len();
    let destination = match &args.file {
        Some(file) => std::path::absolute(file)?,
        None => {
            ensure!(
                size <= MAX_EMBEDDED_BYTES,
                "the archive is {size} bytes; crates.io leaves room for {MAX_EMBEDDED_BYTES}"
            );
            EMBEDDED_ARCHIVE.into()
        }
    };
    sh.write_file(&destination, bytes)?;
    println!("{}: {} files in {size} bytes", destination.display(), files.len());
    Ok(())
}

fn read_tracked(sh: &Shell, pathspecs: &[&str]) -> Result<Files> {
    let names = repo::tracked_files(sh, pathspecs)?;
    names
        .into_iter()
        .map(|name| Ok((name.clone(), sh.read_binary_file(name)?)))
        .collect()
}

/// Everything in a learner's folder except the lock file and the book.
fn source_files(sh: &Shell) -> Result<Files> {
    let mut files = read_tracked(sh, COPIED_UNCHANGED)?;
    files.extend(without_answers(read_tracked(sh, &["exercises"])?));
    let crates = manifests::required_crates(sh, PROGRAMS)?;
    for (folder, manifest) in &crates {
        files.insert(format!("{folder}/Cargo.toml"), manifest.to_string().into());
        files.extend(match folder.as_str() {
            // The book is prebuilt, so `cargo book` is only dsr's server.
            "crates/site/book" => [(
                "crates/site/book/src/main.rs".into(),
                sh.read_binary_file("crates/dsr/examples/book.rs")?,
            )]
            .into(),
            "crates/dsr" => read_tracked(sh, &["crates/dsr/src", ":!crates/dsr/src/bin"])?,
            _ => {
                let paths = ["src", "build.rs", "pictures.toml", "comparisons.toml", "prices.toml"]
                    .map(|path| format!("{folder}/{path}"));
                read_tracked(sh, &paths.each_ref().map(String::as_str))?
            }
        });
    }
    for name in included_files(&files)? {
        let contents = sh.read_binary_file(&name)?;
        files.entry(name).or_insert(contents);
    }
    for (name, contents) in read_tracked(sh, &[OVERLAY])? {
        files.insert(
            name[OVERLAY.len()..]
                .trim_end_matches(".in")
                .replace("gitignore", ".gitignore"),
            contents,
        );
    }
    files.insert("Cargo.toml".into(), manifests::workspace(sh, &crates)?.into());
    files.insert(".cargo/config.toml".into(), manifests::cargo_config(sh)?.into());
    let solutions = read_tracked(sh, SOLUTIONS)?;
    files.insert(".dsr/solutions.zip".into(), archive::zip(&solutions)?);
    Ok(files)
}

/// Restores the starters, because the person packing may have solved some exercises.
fn without_answers(mut exercises: Files) -> Files {
    let personal = [
        "/kept/",
        "/DECISIONS.md",
        "/claims.toml",
        "/debate.toml",
        "/lab-goal.toml",
        "/drills/review-",
        "/drills/race-wins.toml",
        "/drills/reality-checks.toml",
    ];
    exercises.retain(|name, _| !personal.iter().any(|part| name.contains(part)));
    let starters = exercises.iter().filter(|(name, _)| name.contains("/.starter/"));
    let starters: Files = starters
        .map(|(name, contents)| (name.replace("/.starter/", "/"), contents.clone()))
        .collect();
    exercises.extend(starters);
    exercises
}

/// The files that the Rust sources embed from parent directories with `include!`, `include_str!` or `include_bytes!`.
fn included_files(files: &Files) -> Result<Vec<String>> {
    let include = Regex::new(r#"include(?:_str|_bytes)?!\(\s*"((?:\.\./)+)([^"]+)""#)?;
    let mut included = Vec::new();
    for (name, source) in files.iter().filter(|(name, _)| name.ends_with(".rs")) {
        for found in include.captures_iter(str::from_utf8(source)?) {
            let base = Path::new(name).ancestors().nth(1 + found[1].matches("../").count());
            let base = base.with_context(|| format!("{name} includes a file from outside the repository"))?;
            included.push(with_slashes(&base.join(&found[2])));
        }
    }
    Ok(included)
}

/// The repository's lock file with the same versions, less the packages that a learner's folder doesn't need.
fn pruned_lock_file(sh: &Shell, files: &Files) -> Result<String> {
    let scratch = tempfile::tempdir()?;
    sh.copy_file("Cargo.lock", scratch.path())?;
    let _directory = sh.push_dir(scratch.path());
    for (name, contents) in files {
        sh.write_file(name, contents)?;
    }
    cmd!(sh, "cargo update --quiet --workspace").run()?;
    Ok(sh.read_file("Cargo.lock")?)
}

fn built_book(sh: &Shell, args: &Args) -> Result<Files> {
    let pdf = args.pdf || sh.var("PDF").is_ok_and(|value| !value.is_empty());
    // Chromium installed as a snap cannot write to the system's temporary directory.
    let scratch = tempfile::Builder::new()
        .prefix("pack-")
        .tempdir_in(sh.create_dir("target")?)?;
    let (book, no_pdf) = (scratch.path(), (!pdf).then_some("--no-pdf"));
    let mut build = cmd!(
        sh,
        "cargo run --quiet --locked --package book -- handouts --dest {book} {no_pdf...}"
    );
    // The committed archive must be identical on GitHub and locally, so only book.toml may give it the repository URL.
    if args.file.is_none() {
        build = build.env_remove("GITHUB_REPOSITORY");
    }
    build.ignore_stdout().run()?;
    let mut files = Files::new();
    for entry in WalkDir::new(book) {
        let entry = entry?;
        if entry.file_type().is_file() && !entry.file_name().to_string_lossy().starts_with('.') {
            let name = with_slashes(entry.path().strip_prefix(book)?);
            files.insert(format!("book/{name}"), sh.read_binary_file(entry.path())?);
        }
    }
    Ok(files)
}

fn reject_local_paths(sh: &Shell, files: &Files) -> Result<()> {
    let paths = ["crates/", "src/", "target/"].map(|folder| sh.current_dir().join(folder).display().to_string());
    for (name, contents) in files {
        let text = String::from_utf8_lossy(contents);
        for path in &paths {
            ensure!(
                !text.contains(path),
                "{name} contains the local path {path}; a learner's folder must work anywhere"
            );
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn files(entries: &[(&str, &str)]) -> Files {
        entries.iter().map(|&(name, text)| (name.into(), text.into())).collect()
    }

    #[test]
    fn answers_are_replaced_with_starters() {
        let starter = ("e/.starter/src/a.rs", "todo");
        let solved = files(&[
            starter,
            ("e/src/a.rs", "42"),
            ("e/kept/a.rs", "41"),
            ("e/DECISIONS.md", "why"),
            ("e/claims.toml", "schema = 1"),
            ("e/drills/race-wins.toml", "schema = 1"),
        ]);
        assert_eq!(without_answers(solved), files(&[starter, ("e/src/a.rs", "todo")]));
    }

    #[test]
    fn a_folder_has_what_drills_and_races_need_and_no_loose_spoilers() {
        let files = source_files(&repo::shell(&cli_support::root::find().unwrap()).unwrap()).unwrap();
        for name in [
            "crates/analyser/drills/Cargo.toml",
            "crates/designs/04-retry-storm/library-test.rs",
            "crates/race-models/src/lib.rs",
            "data/drills/01/results.json",
            "exercises/drills/.starter/01.toml",
            "exercises/races/.starter/src/leases_1.rs",
        ] {
            assert!(files.contains_key(name), "{name}");
        }
        assert!(!files.keys().any(|name| name.starts_with("solutions/")));
        for solution in ["solutions/drills/01.toml", "solutions/races/src/leases_1.rs"] {
            assert!(String::from_utf8_lossy(&files[".dsr/solutions.zip"]).contains(solution));
        }
        for page in ["debrief", "discuss"].map(|page| format!("data/pages/17-capstone/{page}.json")) {
            assert!(!files.contains_key(&page), "{page}");
            assert!(String::from_utf8_lossy(&files[".dsr/solutions.zip"]).contains(&page));
        }
    }

    #[test]
    fn included_paths_are_relative_to_the_source_file() {
        let source = r#"include_str!("../pages/a.js"); include_bytes!( "../../../../theme/b.css")"#;
        let included = included_files(&files(&[("crates/classroom/room/src/lib.rs", source)])).unwrap();
        assert_eq!(included, ["crates/classroom/room/pages/a.js", "theme/b.css"]);
        assert!(included_files(&files(&[("src/lib.rs", source)])).is_err());
    }
}
