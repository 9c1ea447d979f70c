//! Upgrades learners' and authors' clones to the current commit, with the commands that the book gives.

mod own_design;

use super::coverage::Coverage;
use super::expect;
use super::sandbox::Sandbox;
use crate::repo::{self, Release};
use anyhow::{Context, Result, anyhow, ensure};
use cli_support::files::with_slashes;
use std::collections::{BTreeMap, BTreeSet};
use walkdir::WalkDir;
use xshell::{Shell, cmd};

const PAGE: &str = "src/upgrading.md";
const OLDEST: &str = "0.9.0";
const ANSWERS: [&str; 4] = [
    ":(glob)exercises/*/src/step*.rs",
    ":(glob)exercises/*/worksheet.toml",
    ":(glob)exercises/drills/[0-9]*.toml",
    ":(glob)exercises/races/src/*_[0-9].rs",
];

/// The contents of files, by path.
type Files = BTreeMap<String, String>;

pub(super) fn check(repo: &Shell, coverage: Coverage) -> Result<()> {
    let page = repo.read_file(PAGE)?;
    let [recipe, clean] = &commands(&page, "Upgrading a clone")?;
    let sandbox = Sandbox::new()?;
    let (sh, root) = (&sandbox.sh, repo.current_dir());
    for role in ["AUTHOR", "COMMITTER"] {
        sh.set_var(format!("GIT_{role}_NAME"), "CI");
        sh.set_var(format!("GIT_{role}_EMAIL"), "ci@example.invalid");
    }
    cmd!(sh, "git clone --quiet --shared --bare {root} upstream").run()?;
    cmd!(sh, "git -C upstream update-ref refs/heads/main HEAD").run()?;
    for release in coverage.releases(repo::releases_since(OLDEST)) {
        upgrade(sh, release, recipe, clean).with_context(|| format!("{} did not upgrade cleanly", release.version))?;
    }
    merge_into_oldest(sh, &page).context("the steps for a modified clone don't work in the oldest release")?;
    change_every_starter(sh, &page, recipe).context("answers in today's clone would not survive a new starter")?;
    own_design::check(sh, &page, recipe)
}

/// Upgrades clones of the current commit to a simulated release, which covers the answers that no release has yet.
fn change_every_starter(sh: &Shell, page: &str, recipe: &str) -> Result<()> {
    let [start, finish] = &commands(page, "Upgrading a modified clone")?;
    cmd!(sh, "git clone --quiet --shared --bare upstream next/upstream").run()?;
    let _directory = sh.push_dir("next");
    let release = &clone(sh, "release", "origin/main")?;
    let today = &cmd!(release, "git rev-parse HEAD").read()?;
    for file in repo::tracked_files(release, &ANSWERS)? {
        release.write_file(&file, format!("\n{}", release.read_file(&file)?))?;
    }
    cmd!(release, "git commit --quiet --all -m Starters").run()?;
    cmd!(release, "git push --quiet origin HEAD:main").run()?;

    let learner = &clone(sh, "learner", today)?;
    let answers = write_answers(learner)?;
    run(learner, recipe)?;
    expect_upgraded(learner, &answers, |_| false)?;

    let author = &clone(sh, "author", today)?;
    let answers = write_answers(author)?;
    expect::failure(cmd!(author, "sh -ec {start}"), "Merge conflict in exercises/")?;
    run(author, finish)?;
    expect_upgraded(author, &answers, |_| false)
}

/// The oldest clones have no `.gitattributes` entries to protect their answers from an ordinary merge.
fn merge_into_oldest(sh: &Shell, page: &str) -> Result<()> {
    let [start, finish] = &commands(page, "Upgrading a modified clone")?;
    let sh = &clone(sh, "merged", repo::release(OLDEST)?.commit)?;
    let answers = write_answers(sh)?;
    expect::failure(cmd!(sh, "sh -ec {start}"), "Merge conflict in exercises/")?;
    run(sh, finish)?;
    expect_upgraded(sh, &answers, |_| false)
}

/// Each `console` block under a heading, as a script.
fn commands<const N: usize>(page: &str, heading: &str) -> Result<[String; N]> {
    let (_, rest) = page
        .split_once(&format!("\n## {heading}\n"))
        .with_context(|| format!("{PAGE} has no section “{heading}”"))?;
    let section = rest.split_once("\n##").map_or(rest, |(section, _)| section);
    let blocks = section.split("```").filter_map(|block| block.strip_prefix("console"));
    let scripts: Vec<String> = blocks.map(|block| block.replace("\n$ ", "\n")).collect();
    scripts
        .try_into()
        .map_err(|_| anyhow!("{PAGE} should have {N} blocks of commands under “{heading}”"))
}

fn run(sh: &Shell, script: &str) -> Result<()> {
    Ok(cmd!(sh, "sh -ec {script}").ignore_stdout().run()?)
}

fn upgrade(sh: &Shell, Release { version, commit, .. }: &Release, recipe: &str, clean: &str) -> Result<()> {
    let sh = &clone(sh, version, commit)?;
    let answers = write_answers(sh)?;
    // Cargo rewrites this file when a learner adds a dependency.
    append(sh, "Cargo.lock", "\n")?;
    run(sh, recipe)?;
    expect_upgraded(sh, &answers, |_| false)?;
    sh.write_file("crates/learn/src/.DS_Store", "")?;
    run(sh, clean)?;
    expect_upgraded(sh, &answers, |_| false)?;
    println!("{version}: kept {} answers and updated everything else", answers.len());
    Ok(())
}

/// Clones `upstream` into `directory`, and returns a shell there, on a branch that starts at `commit`.
fn clone(sh: &Shell, directory: &str, commit: &str) -> Result<Shell> {
    cmd!(sh, "git clone --quiet --shared --no-checkout upstream {directory}").run()?;
    let sh = sh.clone();
    sh.change_dir(directory);
    cmd!(sh, "git checkout --quiet -b my-answers {commit}").run()?;
    Ok(sh)
}

fn append(sh: &Shell, file: &str, text: &str) -> Result<()> {
    Ok(sh.write_file(file, sh.read_file(file)? + text)?)
}

fn write_answers(sh: &Shell) -> Result<Files> {
    let mut answers = Files::new();
    for (index, file) in repo::tracked_files(sh, &ANSWERS)?.into_iter().enumerate() {
        // By default, a solution tends to conflict with a new starter, and a small edit is merged with it silently.
        let answer = match index % 3 {
            0 => sh.read_file(file.replacen("exercises", "solutions", 1))?,
            1 => sh.read_file(&file)? + "\n",
            _ => continue,
        };
        sh.write_file(&file, &answer)?;
        answers.insert(file, answer);
    }
    Ok(answers)
}

/// Checks that the `own` files are unchanged, and that every other file and every directory under `crates/` is the
/// release's. The caller checks the files that are `merged` from both.
fn expect_upgraded(sh: &Shell, own: &Files, merged: impl Fn(&str) -> bool) -> Result<()> {
    cmd!(sh, "git merge-base --is-ancestor origin/main HEAD")
        .quiet()
        .run()?;
    let status = cmd!(sh, "git status --porcelain").read()?;
    ensure!(status.is_empty(), "these files are not committed:\n{status}");
    for (file, text) in own {
        ensure!(sh.read_file(file)? == *text, "{file} changed");
    }
    let changed = cmd!(sh, "git diff --name-only --no-renames origin/main").read()?;
    for file in changed.lines() {
        ensure!(own.contains_key(file) || merged(file), "{file} was not updated");
    }
    // Git's status omits a directory that is empty or has only ignored files.
    let tracked = cmd!(sh, "git ls-tree -r -d --name-only HEAD crates").read()?;
    let (tracked, root): (BTreeSet<&str>, _) = (tracked.lines().collect(), sh.current_dir());
    for entry in WalkDir::new(root.join("crates"))
        .into_iter()
        .filter_entry(|entry| entry.file_type().is_dir())
    {
        let directory = with_slashes(entry?.path().strip_prefix(&root)?);
        ensure!(tracked.contains(directory.as_str()), "{directory} was left behind");
    }
    Ok(())
}
