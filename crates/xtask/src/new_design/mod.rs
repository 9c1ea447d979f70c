//! `cargo xtask new-design`: scaffolds a design's chapter, exercise, solution and model from a template.
//!
//! The template is a small working design (a server with ten workers, three steps and a lab), so it keeps building as
//! the author replaces it. Text still to be written is marked `AUTHOR:`, and `verify` counts the remaining markers.

mod register;
mod template;

use crate::Outcome;
use crate::Session;
use crate::files;
use crate::members;
use crate::runner;
use crate::steps::Catalogue;
use crate::term::say;
use crate::test_all;
use crate::verify;
use crate::workspace::Workspace;
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use walkdir::{DirEntry, WalkDir};

/// The test program that has a module for each design.
const SIMULATION_TESTS: &str = "crates/designs/tests/simulations";

/// A design's name in each form that the template uses.
#[derive(Clone, Debug, PartialEq)]
struct Names {
    /// `9`.
    number: u32,
    /// `some-store`, also the package.
    slug: String,
    /// `some_store`.
    name: String,
    /// `Some store`.
    title: String,
}

impl Names {
    /// Reads `NN-slug`.
    fn parse(input: &str) -> Result<Names> {
        let form = "use two digits followed by lower-case words joined with hyphens, for example `cargo xtask new-design 50-job-scheduler`";
        let Some((number, slug)) = input.split_once('-') else {
            bail!("{input:?} has no slug; {form}");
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
        Ok(Names { number: number.parse()?, slug: slug.to_owned(), name: slug.replace('-', "_"), title })
    }

    /// `09`.
    fn number(&self) -> String {
        format!("{:02}", self.number)
    }

    /// `09-some-store`.
    fn folder(&self) -> String {
        format!("{}-{}", self.number(), self.slug)
    }

    /// Substitutes the names for a template file's placeholders.
    fn fill(&self, text: &str) -> String {
        [
            ("{{number}}", self.number()),
            ("{{plain}}", self.number.to_string()),
            ("{{folder}}", self.folder()),
            ("{{slug}}", self.slug.clone()),
            ("{{name}}", self.name.clone()),
            ("{{Title}}", self.title.clone()),
        ]
        .iter()
        .fold(text.to_owned(), |text, (placeholder, by)| text.replace(placeholder, by))
    }
}

/// The destination of each of the template's folders.
fn destinations(workspace: &Workspace, names: &Names) -> [(&'static str, PathBuf); 5] {
    let at = |parent: &str, folder: &str| workspace.root.join(parent).join(folder);
    [
        ("chapter", at("src/designs", &names.folder())),
        ("exercise", at("exercises", &names.folder())),
        ("solution", at("solutions", &names.folder())),
        ("design", at("crates/designs", &names.folder())),
        ("tests", at(SIMULATION_TESTS, &names.name)),
    ]
}

/// `cargo xtask new-design NN-slug`.
pub(crate) fn new_design(session: &Session, input: &str) -> Result<Outcome> {
    let names = Names::parse(input)?;
    ensure_available(&session.place, &session.catalogue, &names)?;
    let folders = destinations(&session.place, &names);
    for (from, text) in template::FILES {
        let (kind, relative) = from.split_once('/').unwrap_or((from, ""));
        let (_, folder) = folders
            .iter()
            .find(|(name, _)| *name == kind)
            .with_context(|| format!("the template file {from} has no destination folder"))?;
        let to = folder.join(relative);
        fs::create_dir_all(to.parent().unwrap_or(folder))
            .with_context(|| format!("cannot create {}", folder.display()))?;
        fs::write(&to, names.fill(text)).with_context(|| format!("cannot write {}", to.display()))?;
    }
    format_sources(&folders);
    // This comes after formatting, so that both copies of each starter are identical.
    verify::accept_starters(&session.place, &names.folder())?;
    for (what, folder) in &folders {
        say(&format!(
            "created  {:<9} {}\n",
            what,
            session.place.display_path(folder)
        ));
    }
    let before = session
        .catalogue
        .entries
        .iter()
        .filter(|e| e.manifest.number < names.number)
        .count();
    let path = session.place.root.join("crates/designs/src/lib.rs");
    let text = workbook::read_text(&path)?;
    write_or_explain(
        &session.place,
        &path,
        register::registry(&text, &names, before),
        &register::registry_instructions(&names),
    )?;
    let path = session.place.root.join("crates/designs/Cargo.toml");
    let text = workbook::read_text(&path)?;
    write_or_explain(
        &session.place,
        &path,
        register::facade_manifest(&text, &names),
        &register::facade_manifest_instructions(&names),
    )?;
    let path = session.place.root.join(SIMULATION_TESTS).join("main.rs");
    let module = register::test_module(&names);
    let updated = workbook::read_text(&path)? + &module;
    write_or_explain(&session.place, &path, Some(updated), &module)?;
    let path = session.place.root.join("Cargo.toml");
    let text = workbook::read_text(&path)?;
    write_or_explain(
        &session.place,
        &path,
        crate::members::add_design(&text, &names.folder()).ok(),
        &register::members_instructions(&names.folder()),
    )?;
    let path = session.place.root.join(test_all::CONFIG);
    let text = workbook::read_text(&path)?;
    write_or_explain(
        &session.place,
        &path,
        test_all::exclude(&text, &names.slug),
        &format!("In {}: \"{}\",\n", test_all::ALIAS, test_all::exclusion(&names.slug)),
    )?;
    let path = session.place.root.join("src/SUMMARY.md");
    let text = workbook::read_text(&path)?;
    let (pages, teaching) = register::summary_lines(&names.number(), &names.title, &names.folder());
    let instructions = format!("Under # Designs:\n{pages}Under # Teach:\n{teaching}");
    write_or_explain(
        &session.place,
        &path,
        register::summary(&text, names.number, &pages, &teaching),
        &instructions,
    )?;
    update_lock_file(&session.place);
    say(&next_steps(&names));
    Ok(Outcome::Done)
}

/// Fails if the number or slug is taken, or if anything would be overwritten.
fn ensure_available(workspace: &Workspace, catalogue: &Catalogue, names: &Names) -> Result<()> {
    if let Some(e) = catalogue.entries.iter().find(|e| e.manifest.number == names.number) {
        bail!(
            "number {} is already used by {}; choose another, because design numbers are permanent and never reused",
            names.number(),
            e.folder
        );
    }
    if let Some(e) = catalogue.entries.iter().find(|e| e.manifest.slug == names.slug) {
        bail!(
            "the slug {} is already used by {}; choose another",
            names.slug,
            e.folder
        );
    }
    for (_, folder) in destinations(workspace, names) {
        if folder.exists() {
            bail!(
                "{} already exists and was left unchanged; choose another name, or remove that folder first",
                workspace.display_path(&folder)
            );
        }
    }
    // A clash with a package, module or keyword would cause confusing compiler errors.
    const RESERVED: [&str; 18] = [
        "core", "crate", "self", "std", "super", "test", "type", "use", "loop", "match", "move", "static", "lab",
        "main", "playback", "replay", "slices", "units",
    ];
    let manifest = workbook::read_text(&workspace.root.join("Cargo.toml"))?.parse()?;
    // Without the list, registration prints the lines to add by hand.
    let members = members::list(&manifest, "members").unwrap_or_default();
    if RESERVED.contains(&names.name.as_str()) || members::crate_folder(&members, &names.slug).is_some() {
        bail!(
            "{:?} clashes with an existing crate, module or Rust keyword; choose another slug",
            names.slug
        );
    }
    Ok(())
}

/// Runs rustfmt on the new files, because line lengths depend on the substituted names.
fn format_sources(folders: &[(&str, PathBuf)]) {
    let entries = folders.iter().flat_map(|(_, folder)| WalkDir::new(folder)).flatten();
    let files = entries
        .map(DirEntry::into_path)
        .filter(|path| path.extension().is_some_and(|e| e == "rs"));
    let rustfmt = PathBuf::from(runner::cargo()).with_file_name("rustfmt");
    let rustfmt = if rustfmt.is_file() { rustfmt } else { "rustfmt".into() };
    let output = Command::new(rustfmt).args(["--edition", "2024"]).args(files).output();
    if !output.is_ok_and(|d| d.status.success()) {
        say("the new files were not formatted because rustfmt failed to run; run `cargo fmt --all` later\n");
    }
}

/// Adds the new packages to Cargo.lock, so that commands with `--locked` keep working.
fn update_lock_file(workspace: &Workspace) {
    let output = Command::new(runner::cargo())
        .args(["metadata", "--offline", "--format-version", "1"])
        .current_dir(&workspace.root)
        .output();
    match output {
        Ok(d) if d.status.success() => say("updated  Cargo.lock\n"),
        _ => say("Cargo.lock was not updated; the next cargo command will add the new packages\n"),
    }
}

/// Writes the updated file, or prints the lines to add by hand if it could not be updated.
fn write_or_explain(
    workspace: &Workspace,
    path: &std::path::Path,
    updated: Option<String>,
    instructions: &str,
) -> Result<()> {
    match updated {
        Some(text) => {
            files::write_atomically(path, &text)?;
            say(&format!("updated  {}\n", workspace.display_path(path)));
        }
        None => say(&format!(
            "could not update {} because its layout was not recognised. Add these lines by hand:\n{instructions}",
            workspace.display_path(path)
        )),
    }
    Ok(())
}

fn next_steps(names: &Names) -> String {
    let n = names.number();
    format!(
        "\n\
         The new design builds, its starters fail and its solution passes. Next steps:\n\
         \x20 cargo xtask verify {n}          run the checks and list what you still need to write\n\
         \x20 cargo learn lab {n} --anyway    run its lab in the terminal\n\
         \x20 cargo book sync                generate the exercise's README and its terminal pages\n\
         \x20 cargo book                     preview its pages (`cargo book check` checks them)\n\
         Write the questions first, then the wrong answers, then the essay, then a model that tells the \
         answers apart. Write the brief last. docs/authoring.md is the guide.\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_parsed_and_validated() {
        let names = Names::parse("09-some-store").unwrap();
        assert_eq!((names.number().as_str(), names.number), ("09", 9));
        assert_eq!((names.slug.as_str(), names.name.as_str()), ("some-store", "some_store"));
        assert_eq!(
            (names.title.as_str(), names.folder().as_str()),
            ("Some store", "09-some-store")
        );
        for bad in [
            "", "9-x", "099-x", "ab-x", "00-x", "09", "09-", "09-X", "09-a--b", "09-a-", "09-1a", "09-a_b", "-9-x",
            "09-ä",
        ] {
            let message = Names::parse(bad).unwrap_err().to_string();
            assert!(
                message.contains("cargo xtask new-design 50-job-scheduler"),
                "{bad}: {message}"
            );
        }
    }

    #[test]
    fn every_placeholder_is_substituted() {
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
            for placeholder in ["number", "plain", "folder", "slug", "name", "Title"] {
                assert!(
                    !filled.contains(&format!("{{{{{placeholder}}}}}")),
                    "{from}: {placeholder}"
                );
            }
            let kind = from.split('/').next().unwrap();
            assert!(
                ["chapter", "exercise", "solution", "design", "tests"].contains(&kind),
                "{from}"
            );
        }
    }

    /// A template file that is missing from the list would never be written.
    #[test]
    fn every_template_file_is_listed() {
        let base = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("template");
        let mut found: Vec<String> = WalkDir::new(&base)
            .into_iter()
            .map(|entry| entry.unwrap().into_path())
            .filter(|path| path.is_file())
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
