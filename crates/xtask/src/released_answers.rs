//! `cargo xtask released-answers`: checks that the supported releases' answers compile without warnings against the
//! current tests, which replace theirs on an update.
//!
//! It extracts them from the git history and type-checks them as the modules of one generated crate. The races'
//! solutions take milliseconds to check, so it runs those too.

use crate::repo::{self, OLDEST_SUPPORTED};
use anyhow::{Context, Result, ensure};
use regex::Regex;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use walkdir::WalkDir;
use xshell::{Shell, cmd};

const RACE_SOLUTIONS: &str = "solutions/races";
/// Starts a generated manifest. Without debug information, it shares the workspace's builds of third-party crates.
const WORKSPACE: &str = "[workspace]\n[profile.dev]\ndebug = false\nincremental = false\n";

pub(crate) fn check(sh: &Shell, designs: &[String]) -> Result<()> {
    let folders = repo::design_folders(sh, designs)?;
    let target = repo::target_dir(sh);
    let package = target.join("released-answers");
    sh.remove_path(&package)?;
    let (mut modules, mut seen) = (Vec::new(), BTreeSet::new());
    for release in repo::releases_since(OLDEST_SUPPORTED) {
        let extracted = package.join(release.version);
        release.extract(sh, &["exercises", "solutions"], &extracted)?;
        if designs.is_empty() {
            // Every release uses one folder. Given a second package of this name, cargo would reuse the first's build.
            races_still_win(sh, &extracted.join(RACE_SOLUTIONS), &package.join("races"))
                .with_context(|| format!("a race's answer from {} no longer wins", release.version))?;
        }
        for folder in folders
            .iter()
            .filter(|folder| extracted.join("solutions").join(folder).exists())
        {
            let name = format!("v{}_{folder}", release.version).replace(['.', '-'], "_");
            sh.write_file(
                package.join(format!("src/{name}.rs")),
                design_module(sh, &extracted, folder, &mut seen)?,
            )?;
            modules.push(format!("pub mod {name};\n"));
        }
    }
    ensure!(!modules.is_empty(), "no release contains {}", folders.join(" or "));
    sh.write_file(
        package.join("src/lib.rs"),
        format!("#![deny(warnings)]\n{}", modules.concat()),
    )?;
    let mut manifest = format!("{WORKSPACE}[package]\nname = 'released-answers'\nedition = '2024'\n[dependencies]\n");
    for name in ["designs", "judge"] {
        let path = toml::Value::try_from(sh.current_dir().join("crates").join(name))?;
        manifest += &format!("{name}.path = {path}\n");
    }
    sh.write_file(package.join("Cargo.toml"), manifest)?;
    sh.copy_file("Cargo.lock", &package)?;
    let _directory = sh.push_dir(&package);
    cmd!(sh, "cargo check --quiet --tests --target-dir {target}")
        .run()
        .context("a released answer no longer compiles; restore the name that it uses")?;
    println!("{} released exercises compile without warnings", modules.len());
    Ok(())
}

/// Creates `package` from the current exercise with the answers in `solutions`, as an update would, and tests those.
fn races_still_win(sh: &Shell, solutions: &Path, package: &Path) -> Result<()> {
    for file in repo::tracked_files(sh, &["exercises/races/src", "exercises/races/tests"])? {
        let name = file.trim_start_matches("exercises/races/");
        sh.write_file(package.join(name), sh.read_file(&file)?)?;
    }
    let races = repo::races(sh, solutions)?;
    for file in races.iter().map(|race| format!("src/{race}.rs")) {
        sh.write_file(package.join(&file), sh.read_file(solutions.join(&file))?)?;
    }
    let models = toml::Value::try_from(sh.current_dir().join("crates/race-models"))?;
    let manifest = package.join("Cargo.toml");
    sh.write_file(
        &manifest,
        format!(
            "{WORKSPACE}[package]\nname = 'races'\nedition = '2024'\n\
             [dependencies]\nrace-models.path = {models}\n[lints.rust]\nunused_imports = 'allow'\n"
        ),
    )?;
    let (target, all_pass) = (repo::target_dir(sh), format!("ok. {} passed", races.len()));
    let test = cmd!(
        sh,
        "cargo test --manifest-path {manifest} --target-dir {target} --test races"
    );
    let output = test.args(["--", "--exact"]).args(&races).ignore_status().read()?;
    ensure!(
        output.contains(&all_pass),
        "{output}\nkeep every released race, and its moves' names"
    );
    Ok(())
}

/// Declares one design's released answers and current tests as modules, omitting stored answers already `seen`.
fn design_module(sh: &Shell, release: &Path, folder: &str, seen: &mut BTreeSet<String>) -> Result<String> {
    let declare = |name: &str, path: &Path| format!("#[path = {path:?}]\npub mod {name};\n");
    let steps = |directory| rust_files(directory).filter(|(stem, _)| stem.starts_with("step"));
    let solution = release.join("solutions").join(folder);
    let mut source: String = steps(solution.join("src"))
        .map(|(stem, path)| declare(&stem, &path))
        .collect();
    let starters = steps(release.join("exercises").join(folder).join("src"));
    let stored = starters
        .chain(rust_files(solution.join("misconceptions")))
        .chain(rust_files(solution.join("styles")));
    for (index, (_, path)) in stored.enumerate() {
        if !seen.insert(sh.read_file(&path)?) {
            continue;
        }
        // Starters and wrong answers leave things unused on purpose.
        source += "#[allow(unused)]\n";
        source += &declare(&format!("answer_{index}"), &path);
    }
    // A test refers to its exercise as a crate; here the exercise is the parent module.
    let library = Regex::new(&format!(r"(^|[^\w:]){}::", folder["NN-".len()..].replace('-', "_")))?;
    for (stem, path) in steps(sh.current_dir().join("exercises").join(folder).join("tests")) {
        let copy = release.join("current-tests").join(folder).join(format!("{stem}.rs"));
        sh.write_file(&copy, &*library.replace_all(&sh.read_file(&path)?, "${1}super::"))?;
        source += &declare(&format!("test_{stem}"), &copy);
    }
    Ok(source)
}

/// The stem and path of every Rust file under a directory, which need not exist.
fn rust_files(directory: PathBuf) -> impl Iterator<Item = (String, PathBuf)> {
    let entries = WalkDir::new(directory).sort_by_file_name().into_iter().flatten();
    entries.filter_map(|entry| {
        Some((
            entry.file_name().to_str()?.strip_suffix(".rs")?.to_owned(),
            entry.into_path(),
        ))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow: compiles the races"]
    fn released_races_must_win_with_the_current_models() -> Result<()> {
        let (sh, scratch) = (repo::shell(&cli_support::root::find()?)?, tempfile::tempdir()?);
        sh.set_var("CARGO_TARGET_DIR", scratch.path().join("target"));
        let package = scratch.path().join("races");
        races_still_win(&sh, RACE_SOLUTIONS.as_ref(), &package)?;
        assert!(races_still_win(&sh, "exercises/races/.starter".as_ref(), &package).is_err());
        Ok(())
    }
}
