//! Upgrades a clone in which an author has added a design, from the oldest supported release.

use super::{Files, append, clone, commands, expect_upgraded, run, write_answers};
use crate::ci::expect;
use crate::ci::sandbox::commit_all;
use crate::members::{self, DESIGN_PROFILES};
use crate::repo::{self, OLDEST_SUPPORTED};
use crate::{Session, new_design};
use anyhow::{Context, Result, ensure};
use regex::{Captures, Regex};
use workbook::workspace::Workspace;
use xshell::{Shell, cmd};

const DESIGN: &str = "99-example";
/// The files in which `new-design` registers a design, apart from `Cargo.lock`.
const REGISTRIES: [&str; 6] = [
    ".cargo/config.toml",
    "Cargo.toml",
    "crates/designs/Cargo.toml",
    "crates/designs/src/lib.rs",
    "crates/designs/tests/simulations/main.rs",
    "src/SUMMARY.md",
];

/// What happened before the author found the right section of the book.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Earlier {
    Nothing,
    /// The learners' recipe kept the old `Cargo.toml`.
    RecipeFinished,
    /// The author gave up on a merge that had conflicts.
    MergeAborted,
}

pub(super) fn check(sh: &Shell, page: &str, recipe: &str) -> Result<()> {
    let upgrade = |name: &str, earlier: Earlier| {
        upgrade(sh, name, earlier, page, recipe)
            .with_context(|| format!("the clone {name}, which has its own design, did not upgrade cleanly"))
    };
    publish_later_release(sh)?;
    upgrade("design", Earlier::Nothing)?;
    upgrade("design-after-recipe", Earlier::RecipeFinished)?;
    upgrade("design-after-conflict", Earlier::MergeAborted)
}

/// Adds a design at the same lines as the author's, and rebuilds a module that the author rebuilt too.
fn publish_later_release(sh: &Shell) -> Result<()> {
    let sh = &clone(sh, "later", "origin/main")?;
    add_design(sh, "98-example-too")?;
    sh.write_file("crates/browser/labs/prebuilt/steps.wasm", "the release's")?;
    commit_all(sh)?;
    Ok(cmd!(sh, "git push --quiet origin HEAD:main").run()?)
}

fn add_design(sh: &Shell, folder: &str) -> Result<()> {
    let root = sh.current_dir();
    let session = Session::new(Workspace { records: root.join(".learn"), root })?;
    new_design::new_design(&session, folder)?;
    // `new-design` leaves `Cargo.lock` alone unless every dependency has been downloaded.
    Ok(cmd!(sh, "cargo update --workspace --quiet").run()?)
}

fn upgrade(sh: &Shell, name: &str, earlier: Earlier, page: &str, recipe: &str) -> Result<()> {
    let [start, finish] = &commands(page, "Upgrading a modified clone")?;
    let [abort, find_merge, remove_merge] = &commands(page, "Undoing an upgrade")?;
    let commit = repo::release(OLDEST_SUPPORTED)?.commit;
    let sh = &clone(sh, name, commit)?;
    let mut own = write_answers(sh)?;
    add_design(sh, DESIGN)?;
    for file in cmd!(sh, "git ls-files --others --exclude-standard").read()?.lines() {
        own.insert(file.into(), sh.read_file(file)?);
    }
    let registered = added_lines(sh, commit)?;
    for file in [
        "site/book/cache/99.tsv",
        "browser/labs/prebuilt/99.wasm",
        "browser/labs/prebuilt/steps.wasm",
    ] {
        sh.write_file(format!("crates/{file}"), "the author's")?;
    }
    append(
        sh,
        "crates/browser/labs/prebuilt/fingerprint.txt",
        "99 0123456789abcdef\n",
    )?;

    match earlier {
        Earlier::Nothing => {}
        Earlier::RecipeFinished => {
            commit_all(sh)?;
            run(sh, recipe)?;
            write_note(sh, &mut own, "committed since")?;
            commit_all(sh)?;
            write_note(sh, &mut own, "not committed")?;
            let merge = cmd!(sh, "sh -ec {find_merge}").read()?;
            let word_after = |label: &str| {
                let mut words = merge.split_whitespace().skip_while(|word| *word != label);
                words.nth(1).context("there is no merge to undo")
            };
            let (hash, parent) = (word_after("commit")?, word_after("Merge:")?);
            run(sh, &remove_merge.replace("HASH", hash).replace("PARENT", parent))?;
        }
        Earlier::MergeAborted => {
            expect::failure(cmd!(sh, "sh -ec {start}"), "CONFLICT")?;
            run(sh, abort)?;
        }
    }
    expect::failure(cmd!(sh, "sh -ec {start}"), "Merge conflict in Cargo.toml")?;
    for file in REGISTRIES {
        resolve_conflicts(sh, file, commit)?;
    }
    run(sh, finish)?;

    expect_upgraded(sh, &own, |file| REGISTRIES.contains(&file))?;
    let merged = added_lines(sh, "origin/main")?;
    ensure!(
        merged == registered,
        "the design was registered with\n{registered:#?}\nbut the clone now differs from the release by\n{merged:#?}"
    );
    expect_members(sh)?;
    println!("{name}: kept {} files and the design's registration", own.len());
    Ok(())
}

fn write_note(sh: &Shell, own: &mut Files, text: &str) -> Result<()> {
    let file = format!("exercises/{DESIGN}/DECISIONS.md");
    sh.write_file(&file, text)?;
    own.insert(file, text.into());
    Ok(())
}

/// The lines that the registries have gained since `commit`, apart from blank ones. They must have lost none.
fn added_lines(sh: &Shell, commit: &str) -> Result<Vec<String>> {
    let diff = cmd!(
        sh,
        "git diff --output-indicator-new=> --output-indicator-old=< {commit} -- {REGISTRIES...}"
    )
    .read()?;
    ensure!(!diff.contains("\n<"), "lines of {commit} are missing:\n{diff}");
    let added = diff.lines().filter_map(|line| line.strip_prefix('>'));
    Ok(added.filter(|line| !line.is_empty()).map(String::from).collect())
}

/// Does what the book asks of the author: keeps the release's lines, then the author's that `base` didn't have.
fn resolve_conflicts(sh: &Shell, file: &str, base: &str) -> Result<()> {
    let original = cmd!(sh, "git show {base}:{file}").read()?;
    let is_added = |line: &&str| line.trim().is_empty() || !original.contains(line);
    let conflict = Regex::new(r"(?ms)^<{7} [^\n]*\n(?<ours>.*?)^={7}\n(?<theirs>.*?)^>{7} [^\n]*\n")?;
    let text = sh.read_file(file)?;
    let resolved = conflict.replace_all(&text, |sides: &Captures| {
        let added: String = sides["ours"].split_inclusive('\n').filter(is_added).collect();
        sides["theirs"].to_owned() + &added
    });
    Ok(sh.write_file(file, &*resolved)?)
}

/// Checks that cargo accepts the workspace and its lock file, with the design's packages and profile settings.
fn expect_members(sh: &Shell) -> Result<()> {
    // Unlike `cargo metadata`, this resolves the dependencies without needing the sources for every platform.
    cmd!(sh, "cargo update --workspace --offline --quiet").run()?;
    let metadata = cmd!(sh, "cargo metadata --offline --locked --no-deps --format-version 1").read()?;
    let metadata: serde_json::Value = serde_json::from_str(&metadata)?;
    for parent in ["crates/designs", "exercises", "solutions"] {
        expect::contains(
            &metadata["workspace_members"].to_string(),
            &format!("/{parent}/{DESIGN}#"),
        )?;
    }
    let manifest: toml::Value = repo::read_toml(sh, "Cargo.toml")?;
    let package = members::design_package(DESIGN);
    for (profile, _) in DESIGN_PROFILES {
        ensure!(
            manifest["profile"][profile]["package"].get(&package).is_some(),
            "{package} is missing from [profile.{profile}.package]"
        );
    }
    Ok(())
}
