//! Finds the designs and their files in the workspace.

use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// One design's files.
pub(crate) struct Design {
    root: PathBuf,
    /// `04-retry-storm`.
    pub(crate) folder: String,
    /// The name of its exercise crate, and of its module in `designs`: `retry_storm`.
    pub(crate) module: String,
}

impl Design {
    pub(crate) fn new(root: &Path, folder: &str) -> Result<Design> {
        let (_, slug) = folder
            .split_once('-')
            .with_context(|| format!("{folder:?} is not a design's folder, such as 04-retry-storm"))?;
        Ok(Design { root: root.into(), folder: folder.into(), module: slug.replace('-', "_") })
    }

    /// The stems of the test files, except for the worksheet's, whose test reads a file.
    pub(crate) fn steps(&self) -> Result<Vec<String>> {
        let folder = self.exercise().join("tests");
        println!("cargo::rerun-if-changed={}", folder.display());
        let files = file_names(&folder)?;
        let stems = files.iter().filter_map(|file| file.strip_suffix(".rs"));
        Ok(stems
            .filter(|step| step.starts_with("step") && !step.ends_with("_predict"))
            .map(String::from)
            .collect())
    }

    /// The folder of the design's crate.
    pub(crate) fn model(&self) -> PathBuf {
        self.root.join("crates/designs").join(&self.folder)
    }

    pub(crate) fn tests(&self, step: &str) -> PathBuf {
        self.exercise().join(format!("tests/{step}.rs"))
    }

    /// The pristine copy, because the one in `src/` may hold a learner's answer.
    pub(crate) fn starter(&self, step: &str) -> PathBuf {
        self.exercise().join(format!(".starter/src/{step}.rs"))
    }

    fn exercise(&self) -> PathBuf {
        self.root.join("exercises").join(&self.folder)
    }
}

/// The folders of the designs whose exercises are workspace members.
pub(crate) fn designs(root: &Path) -> Result<Vec<String>> {
    members(root, "exercises")
}

/// The folders of the designs whose solutions are workspace members. A course copy has none.
pub(crate) fn solved_designs(root: &Path) -> Result<Vec<String>> {
    members(root, "solutions")
}

fn members(root: &Path, parent: &str) -> Result<Vec<String>> {
    let manifest = root.join("Cargo.toml");
    println!("cargo::rerun-if-changed={}", manifest.display());
    let manifest = fs::read_to_string(manifest).context("cannot read the workspace's Cargo.toml")?;
    let mut designs = file_names(&root.join("exercises"))?;
    // The drills and the races have no number, and no steps.
    designs.retain(|design| design.starts_with(|c: char| c.is_ascii_digit()));
    designs.retain(|design| manifest.contains(&format!("\"{parent}/{design}\"")));
    Ok(designs)
}

/// The entries of a comma-separated environment variable, if it is set.
pub(crate) fn list_from_env(variable: &str) -> Option<Vec<String>> {
    println!("cargo::rerun-if-env-changed={variable}");
    let list = env::var(variable).ok()?;
    let entries = list.split(',').map(str::trim).filter(|entry| !entry.is_empty());
    Some(entries.map(String::from).collect())
}

fn file_names(folder: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("cannot list {}", folder.display()))? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.sort();
    Ok(names)
}
