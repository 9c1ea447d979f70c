//! Selects the answers that the tests are compiled against.

use anyhow::{Context, Result, bail, ensure};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// A comma-separated list of design folders and stored answers, relative to `solutions/`.
const SELECTION: &str = "STEP_RUNNER_ANSWERS";

/// One answer to one step.
pub(crate) struct Answer {
    /// The design's folder: `04-retry-storm`.
    pub(crate) design: String,
    /// The stem of the test file: `step4_operate`.
    pub(crate) step: String,
    /// `solution`, or the stem of a stored answer's file.
    pub(crate) name: String,
    /// A module with the same public items as the step's starter file.
    pub(crate) source: PathBuf,
    /// The step's test file.
    pub(crate) tests: PathBuf,
}

/// The answers listed in `STEP_RUNNER_ANSWERS`, or else every reference solution.
pub(crate) fn selected(root: &Path) -> Result<Vec<Answer>> {
    println!("cargo::rerun-if-env-changed={SELECTION}");
    let entries = match env::var(SELECTION) {
        Ok(list) => list.split(',').map(|entry| entry.trim().to_owned()).collect(),
        Err(_) => solved_designs(root)?,
    };
    let mut answers = Vec::new();
    for entry in entries {
        match entry.split('/').collect::<Vec<_>>()[..] {
            [design] => answers.extend(solution(root, design)?),
            [design, "misconceptions" | "styles", step, file] => answers.push(Answer {
                design: design.into(),
                step: step.into(),
                name: file.trim_end_matches(".rs").into(),
                source: root.join("solutions").join(&entry),
                tests: tests_folder(root, design).join(format!("{step}.rs")),
            }),
            _ => bail!(
                "{SELECTION} lists {entry:?}; use a design's folder, such as 04-retry-storm, or a stored answer, such \
                 as 04-retry-storm/misconceptions/STEP/NAME.rs"
            ),
        }
    }
    for answer in &answers {
        ensure!(
            answer.source.is_file(),
            "{} does not exist; restore it or correct {SELECTION}",
            answer.source.display()
        );
    }
    Ok(answers)
}

/// The designs whose solutions are workspace members. A course copy has none.
fn solved_designs(root: &Path) -> Result<Vec<String>> {
    let manifest = root.join("Cargo.toml");
    println!("cargo::rerun-if-changed={}", manifest.display());
    let manifest = fs::read_to_string(manifest).context("cannot read the workspace's Cargo.toml")?;
    let mut designs = file_names(&root.join("exercises"))?;
    designs.retain(|design| manifest.contains(&format!("\"solutions/{design}\"")));
    Ok(designs)
}

/// The reference solution to each step, except for the worksheet, whose test reads a file.
fn solution(root: &Path, design: &str) -> Result<Vec<Answer>> {
    let folder = tests_folder(root, design);
    println!("cargo::rerun-if-changed={}", folder.display());
    let files = file_names(&folder)?;
    let steps = files.iter().filter_map(|file| file.strip_suffix(".rs"));
    Ok(steps
        .filter(|step| step.starts_with("step") && !step.ends_with("_predict"))
        .map(|step| Answer {
            design: design.into(),
            step: step.into(),
            name: "solution".into(),
            source: root.join(format!("solutions/{design}/src/{step}.rs")),
            tests: folder.join(format!("{step}.rs")),
        })
        .collect())
}

fn tests_folder(root: &Path, design: &str) -> PathBuf {
    root.join("exercises").join(design).join("tests")
}

fn file_names(folder: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("cannot list {}", folder.display()))? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.sort();
    Ok(names)
}
