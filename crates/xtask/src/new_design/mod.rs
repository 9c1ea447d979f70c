//! `cargo learn new-design`: the four places of a design, from a template that builds and fails properly.
//!
//! The template is a small design that works: a server with ten workers, three steps, a lab. An author replaces it piece by piece and
//! has something that builds all the while. What is text and cannot be made up stands there as an instruction that begins
//! with `AUTHOR:`; `cargo learn verify` counts those that are left.

mod register;
mod template;

use crate::Outcome;
use crate::Session;
use crate::files;
use crate::runner;
use crate::steps::Catalogue;
use crate::term::say;
use crate::verify;
use crate::workspace::Workspace;
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// What a design is called, in every form in which its name is written.
#[derive(Clone, Debug, PartialEq)]
struct Names {
    /// `9`.
    plain: u32,
    /// `some-store`, also the package.
    slug: String,
    /// `some_store`.
    name: String,
    /// `Some store`.
    title: String,
}

impl Names {
    /// Reads `NN-slug`.
    fn parse(wanted: &str) -> Result<Names> {
        let form = "use two digits followed by lower-case words joined with hyphens, for example `cargo learn new-design 18-job-scheduler`";
        let Some((number, slug)) = wanted.split_once('-') else {
            bail!("{wanted:?} has no slug; {form}");
        };
        let word = |w: &str| !w.is_empty() && w.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit());
        if number.len() != 2 || !number.chars().all(|c| c.is_ascii_digit()) || number == "00" {
            bail!("{number:?} is not a number from 01 to 99; {form}");
        }
        if !slug.split('-').all(word) || !slug.starts_with(|c: char| c.is_ascii_lowercase()) {
            bail!("{slug:?} is not a valid slug; {form}");
        }
        let words = slug.replace('-', " ");
        let title = words[..1].to_uppercase() + &words[1..];
        Ok(Names { plain: number.parse()?, slug: slug.to_owned(), name: slug.replace('-', "_"), title })
    }

    /// `09`.
    fn number(&self) -> String {
        format!("{:02}", self.plain)
    }

    /// `09-some-store`.
    fn folder(&self) -> String {
        format!("{}-{}", self.number(), self.slug)
    }

    /// A file of the template with the names filled in.
    fn fill(&self, text: &str) -> String {
        [
            ("{{number}}", self.number()),
            ("{{plain}}", self.plain.to_string()),
            ("{{folder}}", self.folder()),
            ("{{slug}}", self.slug.clone()),
            ("{{name}}", self.name.clone()),
            ("{{Title}}", self.title.clone()),
        ]
        .iter()
        .fold(text.to_owned(), |text, (mark, by)| text.replace(mark, by))
    }
}

/// The four places of a design.
fn places(place: &Workspace, names: &Names) -> [(&'static str, PathBuf); 4] {
    let at = |room: &str, folder: &str| place.root.join(room).join(folder);
    [
        ("chapter", at("src/designs", &names.folder())),
        ("exercise", at("exercises", &names.folder())),
        ("solution", at("solutions", &names.folder())),
        ("design", at("crates/designs/src", &names.name)),
    ]
}

/// `cargo learn new-design NN-slug`.
pub(crate) fn new_design(session: &Session, wanted: &str) -> Result<Outcome> {
    let names = Names::parse(wanted)?;
    free(&session.place, &session.catalogue, &names)?;
    let rooms = places(&session.place, &names);
    for (from, text) in template::FILES {
        let (room, below) = from.split_once('/').unwrap_or((from, ""));
        let (_, folder) = rooms
            .iter()
            .find(|(name, _)| *name == room)
            .with_context(|| format!("the template file {from} has no destination folder"))?;
        let to = folder.join(below);
        fs::create_dir_all(to.parent().unwrap_or(folder))
            .with_context(|| format!("cannot create {}", folder.display()))?;
        fs::write(&to, names.fill(text)).with_context(|| format!("cannot write {}", to.display()))?;
    }
    format(&rooms);
    // After formatting: both copies of a starter are the same.
    verify::accept_starters(&session.place, &names.folder())?;
    for (what, folder) in &rooms {
        say(&format!("created  {:<9} {}\n", what, session.place.shown(folder)));
    }
    let before = session
        .catalogue
        .entries
        .iter()
        .filter(|e| e.manifest.number < names.plain)
        .count();
    let path = session.place.root.join("crates/designs/src/lib.rs");
    let text = workbook::read_text(&path)?;
    enter(
        &session.place,
        &path,
        register::registry(&text, &names.name, before),
        &register::lines_of_registry(&names.name),
    )?;
    let path = session.place.root.join("Cargo.toml");
    let text = workbook::read_text(&path)?;
    enter(
        &session.place,
        &path,
        crate::members::add_design(&text, &names.folder()).ok(),
        &register::members_instructions(&names.folder()),
    )?;
    let path = session.place.root.join("src/SUMMARY.md");
    let text = workbook::read_text(&path)?;
    let (pages, teaching) = register::lines_of_summary(&names.number(), &names.title, &names.folder());
    let by_hand = format!("Under # Designs:\n{pages}Under # For instructors:\n{teaching}");
    enter(
        &session.place,
        &path,
        register::summary(&text, names.plain, &pages, &teaching),
        &by_hand,
    )?;
    lock(&session.place);
    say(&next(&names));
    Ok(Outcome::Done)
}

/// Nothing is overwritten, and no name is taken.
fn free(place: &Workspace, catalogue: &Catalogue, names: &Names) -> Result<()> {
    if let Some(e) = catalogue.entries.iter().find(|e| e.manifest.number == names.plain) {
        bail!(
            "number {} is already used by {}; choose another, because design numbers are permanent and never reused",
            names.number(),
            e.folder
        );
    }
    for (_, folder) in places(place, names) {
        if folder.exists() {
            bail!(
                "{} already exists and was left unchanged; choose another name, or remove that folder first",
                place.shown(&folder)
            );
        }
    }
    // A package, a module or a word of the language of that name would make errors that are hard to read.
    const WORDS: [&str; 12] = [
        "core", "crate", "self", "std", "super", "test", "type", "use", "loop", "match", "move", "static",
    ];
    let module = place.root.join("crates/designs/src").join(format!("{}.rs", names.name));
    if WORDS.contains(&names.name.as_str()) || module.exists() || place.root.join("crates").join(&names.slug).exists() {
        bail!(
            "{:?} clashes with an existing crate, module or Rust keyword; choose another slug",
            names.slug
        );
    }
    Ok(())
}

/// Formats what was written: how long a line is depends on the names. Without rustfmt it stays as it is, and `.ci/run checks` tells.
fn format(rooms: &[(&str, PathBuf)]) {
    let mut files = Vec::new();
    for (_, folder) in rooms {
        rust_below(folder, &mut files);
    }
    let rustfmt = PathBuf::from(runner::cargo()).with_file_name("rustfmt");
    let rustfmt = if rustfmt.is_file() { rustfmt } else { "rustfmt".into() };
    let done = Command::new(rustfmt).args(["--edition", "2024"]).args(&files).output();
    if !done.is_ok_and(|d| d.status.success()) {
        say("the new files were not formatted because rustfmt failed to run; run `cargo fmt --all` later\n");
    }
}

/// Enters the two packages in Cargo.lock: scripts that run with `--locked` would stop otherwise.
fn lock(place: &Workspace) {
    let done = Command::new(runner::cargo())
        .args(["metadata", "--offline", "--format-version", "1"])
        .current_dir(&place.root)
        .output();
    match done {
        Ok(d) if d.status.success() => say("updated  Cargo.lock\n"),
        _ => say("Cargo.lock was not updated; the next cargo command will add the new packages\n"),
    }
}

fn rust_below(folder: &std::path::Path, out: &mut Vec<PathBuf>) {
    for path in fs::read_dir(folder).into_iter().flatten().flatten().map(|e| e.path()) {
        if path.is_dir() {
            rust_below(&path, out);
        } else if path.extension().is_some_and(|e| e == "rs") {
            out.push(path);
        }
    }
}

/// Writes a file with the design entered, or says which lines to enter by hand.
fn enter(place: &Workspace, path: &std::path::Path, entered: Option<String>, by_hand: &str) -> Result<()> {
    match entered {
        Some(text) => {
            files::write_atomically(path, &text)?;
            say(&format!("updated  {}\n", place.shown(path)));
        }
        None => say(&format!(
            "could not update {} because its layout was not recognised. Add these lines by hand:\n{by_hand}",
            place.shown(path)
        )),
    }
    Ok(())
}

fn next(names: &Names) -> String {
    let n = names.number();
    format!(
        "\n\
         The new design builds, its starters fail and its solution passes. Next steps:\n\
         \x20 cargo learn verify {n}    run the checks and list what you still need to write\n\
         \x20 cargo xtask labs        build its lab for the browser\n\
         \x20 cargo book              preview its pages (`cargo book check` checks them)\n\
         Write the questions first, then the wrong answers, then the debrief, then a model that tells the answers apart. Write the brief last.\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_read_in_all_its_forms() {
        let names = Names::parse("09-some-store").unwrap();
        assert_eq!((names.number().as_str(), names.plain), ("09", 9));
        assert_eq!((names.slug.as_str(), names.name.as_str()), ("some-store", "some_store"));
        assert_eq!(
            (names.title.as_str(), names.folder().as_str()),
            ("Some store", "09-some-store")
        );
        for bad in [
            "", "9-x", "099-x", "ab-x", "00-x", "09", "09-", "09-X", "09-a--b", "09-a-", "09-1a", "09-a_b", "-9-x",
            "09-ä",
        ] {
            let said = Names::parse(bad).unwrap_err().to_string();
            assert!(
                said.contains("cargo learn new-design 18-job-scheduler"),
                "{bad}: {said}"
            );
        }
    }

    #[test]
    fn every_mark_of_the_template_is_filled() {
        let names = Names::parse("99-example").unwrap();
        for (from, text) in template::FILES {
            let filled = names.fill(text);
            for directive in [
                "figure",
                "given",
                "givens",
                "worksheet",
                "lab",
                "steps",
                "moral",
                "fact",
                "day",
                "objectives",
            ] {
                assert!(!filled.contains(&format!("{{{{{directive} {{{{")), "{from}");
            }
            for mark in ["number", "plain", "folder", "slug", "name", "Title"] {
                assert!(!filled.contains(&format!("{{{{{mark}}}}}")), "{from}: {mark}");
            }
            let room = from.split('/').next().unwrap();
            assert!(["chapter", "exercise", "solution", "design"].contains(&room), "{from}");
        }
    }

    /// A file that is added to the template and forgotten in the list would never be written.
    #[test]
    fn the_list_holds_the_whole_template() {
        fn walk(folder: &std::path::Path, out: &mut Vec<PathBuf>) {
            for path in fs::read_dir(folder).unwrap().flatten().map(|e| e.path()) {
                if path.is_dir() {
                    walk(&path, out)
                } else {
                    out.push(path)
                }
            }
        }
        let base = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("template");
        let mut found = Vec::new();
        walk(&base, &mut found);
        let mut found: Vec<String> = found
            .iter()
            .map(|p| {
                p.strip_prefix(&base)
                    .unwrap()
                    .to_string_lossy()
                    .replace('\\', "/")
                    .replace(".in", "")
            })
            .collect();
        let mut listed: Vec<String> = template::FILES.iter().map(|(from, _)| (*from).to_owned()).collect();
        found.sort();
        listed.sort();
        assert_eq!(found, listed);
    }
}
