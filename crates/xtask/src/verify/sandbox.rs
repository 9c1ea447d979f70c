//! Generates a workspace under `target/dsr-verify` with two crates: the pristine starter, and every wrong answer and
//! alternative solution as a module.
//!
//! This leaves the learner's folders untouched and compiles hundreds of answers in two builds.

use super::alternatives::{self, Alternative};
use super::comparisons::{self, Library};
use super::matrix::{self, WrongAnswer};
use super::starters;
use crate::answers;
use crate::files;
use crate::steps::Entry;
use crate::workspace::Workspace;
use anyhow::{Context, Result};
use cli_support::files::with_slashes;
use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};

/// The generated workspace of one design.
pub(super) struct Sandbox {
    /// Its root, `target/dsr-verify/02-fan-out-search`.
    pub(super) root: PathBuf,
    /// The project's own target folder.
    pub(super) target: PathBuf,
    /// The folders whose files the generated packages include by path.
    pub(super) sources: [PathBuf; 2],
    /// Package with the pristine starter.
    pub(super) starter: String,
    /// Package with the wrong answers and alternative solutions.
    pub(super) wrong: String,
    /// The wrong answers.
    pub(super) answers: Vec<WrongAnswer>,
    /// The alternative solutions.
    pub(super) alternatives: Vec<Alternative>,
    /// The models of real libraries.
    pub(super) libraries: Vec<Library>,
}

impl Sandbox {
    /// Writes a design's sandbox. Unchanged files are left alone to avoid rebuilds.
    pub(super) fn write(workspace: &Workspace, entry: &Entry) -> Result<Sandbox> {
        let (sandbox, manifest) = Sandbox::prepare(workspace, entry, &entry.folder)?;
        let wrong = sandbox.answers.iter().map(|a| (a.module(), &a.step, &a.path));
        let alternatives = sandbox.alternatives.iter().map(|a| (a.module(), &a.step, &a.path));
        let libraries = sandbox.libraries.iter().map(|a| (a.module(), &a.step, &a.path));
        let references = comparisons::references(workspace, entry);
        let references = references
            .iter()
            .map(|(step, path)| (comparisons::reference_module(step), step, path));
        let answers = wrong.chain(alternatives).chain(libraries).chain(references);
        sandbox.write_answers(workspace, entry, manifest, answers)?;
        Ok(sandbox)
    }

    /// Writes a separate sandbox, with released answers in place of the stored ones.
    pub(super) fn write_released<'a>(
        workspace: &Workspace,
        entry: &Entry,
        answers: impl Iterator<Item = (String, &'a String, &'a PathBuf)>,
    ) -> Result<Sandbox> {
        let (sandbox, manifest) = Sandbox::prepare(workspace, entry, &format!("{}-released", entry.folder))?;
        sandbox.write_answers(workspace, entry, manifest, answers)?;
        Ok(sandbox)
    }

    /// Writes everything except the package of answers, whose manifest it returns.
    fn prepare(workspace: &Workspace, entry: &Entry, name: &str) -> Result<(Sandbox, toml::Table)> {
        let target = workspace
            .root
            .join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()));
        let sandbox = Sandbox {
            root: target.join("dsr-verify").join(name),
            target,
            sources: ["exercises", "solutions"].map(|parent| workspace.root.join(parent).join(&entry.folder)),
            starter: format!("starter-{name}"),
            wrong: format!("wrong-{name}"),
            answers: matrix::read(workspace, entry)?,
            alternatives: alternatives::read(workspace, entry)?,
            libraries: comparisons::libraries(workspace, entry),
        };
        let crates = workspace.root.join("crates");
        // Cargo identifies a package by its workspace-relative path, so a symlink lets us reuse the project's build.
        // Without one, the crates are compiled again.
        let linked = link(&crates, &sandbox.root.join("crates"));
        let from = if linked {
            Path::new("")
        } else {
            workspace.root.as_path()
        };
        write_if_changed(
            &sandbox.root.join("Cargo.toml"),
            &workspace_manifest(&workbook::read_text(&workspace.root.join("Cargo.toml"))?, from)?,
        )?;
        // The versions that the project itself is locked to.
        if let Some(lock) = files::read_if_exists(&workspace.root.join("Cargo.lock"))? {
            let path = sandbox.root.join("Cargo.lock");
            // Cargo prunes the sandbox's lock file, so compare with an unmodified copy.
            let original = path.with_extension("lock.orig");
            if !path.exists() || files::read_if_exists(&original)?.as_ref() != Some(&lock) {
                let lock = String::from_utf8(lock)?;
                write_if_changed(&path, &lock)?;
                write_if_changed(&original, &lock)?;
            }
        }
        // The generated packages are one level below the sandbox's root.
        let designs = Path::new("..").join(from).join("crates/designs");
        let exercise_manifest = workbook::read_text(&workspace.exercise(&entry.folder).join("Cargo.toml"))?;
        let manifest = |package| package_manifest(&exercise_manifest, package, &designs);
        sandbox.write_starter(workspace, entry, manifest(&sandbox.starter)?)?;
        let answers = manifest(&sandbox.wrong)?;
        Ok((sandbox, answers))
    }

    fn write_starter(&self, workspace: &Workspace, entry: &Entry, mut manifest: toml::Table) -> Result<()> {
        let exercise = workspace.exercise(&entry.folder);
        let folder = self.root.join("starter");
        manifest.insert(
            "lib".into(),
            table([("name", library(entry).into()), ("doctest", false.into())]),
        );
        let mut tests = Vec::new();
        for i in 0..entry.manifest.steps.len() {
            let test = entry.test(i);
            let path = exercise.join(format!("tests/{test}.rs"));
            tests.push(table([("name", test.into()), ("path", with_slashes(&path).into())]));
        }
        manifest.insert("test".into(), tests.into());
        write_if_changed(&folder.join("Cargo.toml"), &toml::to_string(&manifest)?)?;
        let pristine = starters::folder(workspace, entry);
        for file in answers::list(&pristine) {
            write_if_changed(&folder.join(&file), &workbook::read_text(&pristine.join(&file))?)?;
        }
        Ok(())
    }

    /// Writes a package of answers, each a module with its step and its file.
    fn write_answers<'a>(
        &self,
        workspace: &Workspace,
        entry: &Entry,
        mut manifest: toml::Table,
        answers: impl Iterator<Item = (String, &'a String, &'a PathBuf)>,
    ) -> Result<()> {
        let exercise = workspace.exercise(&entry.folder);
        let (folder, package) = (self.root.join("wrong"), &self.wrong);
        let lib = package.replace('-', "_");
        manifest.insert(
            "lib".into(),
            table([("name", lib.clone().into()), ("doctest", false.into())]),
        );
        manifest.insert(
            "test".into(),
            vec![table([("name", "all".into()), ("path", "tests/all.rs".into())])].into(),
        );
        // Deliberately wrong answers may have unused code.
        manifest.insert("lints".into(), table([("rust", table([("warnings", "allow".into())]))]));
        write_if_changed(&folder.join("Cargo.toml"), &toml::to_string(&manifest)?)?;

        let mut modules = String::from("//! Generated by `cargo learn verify`.\n");
        let mut tests = modules.clone();
        for (module, step, path) in answers {
            let source = workbook::read_text(&exercise.join(format!("tests/{step}.rs")))?;
            let named = modules_named(&source, &library(entry));
            modules += &format!(
                "pub mod {module} {{\n    #[path = {:?}]\n    pub mod {step};\n",
                with_slashes(path)
            );
            // Take any other modules that the test uses from the solution.
            for other in named.iter().filter(|m| *m != step) {
                let path = workspace
                    .root
                    .join("solutions")
                    .join(&entry.folder)
                    .join(format!("src/{other}.rs"));
                if path.is_file() {
                    modules += &format!("    #[path = {:?}]\n    pub mod {other};\n", with_slashes(&path));
                }
            }
            modules += "}\n";
            // Keep the file name, because verdicts derive the step from it.
            let copy = folder.join("tests/all").join(&module).join(format!("{step}.rs"));
            write_if_changed(
                &copy,
                &replace_head(&source, &library(entry), &format!("{lib}::{module}")),
            )?;
            tests += &format!(
                "mod {module} {{\n    #[path = {:?}]\n    mod {step};\n}}\n",
                with_slashes(&copy)
            );
        }
        write_if_changed(&folder.join("src/lib.rs"), &modules)?;
        write_if_changed(&folder.join("tests/all.rs"), &tests)
    }
}

/// Name of the exercise's library.
fn library(entry: &Entry) -> String {
    entry.manifest.slug.replace('-', "_")
}

/// Replaces `library::` only where it starts a path.
fn replace_head(source: &str, library: &str, by: &str) -> String {
    let head = format!("{library}::");
    let mut out = String::with_capacity(source.len());
    let mut rest = source;
    while let Some(at) = rest.find(&head) {
        // `designs::fan_out_search::` and `my_fan_out_search::` are other paths.
        let before = &rest[..at];
        let own = !before.ends_with("::") && !before.ends_with(|c: char| c.is_alphanumeric() || c == '_');
        out += before;
        out += if own { by } else { library };
        out += "::";
        rest = &rest[at + head.len()..];
    }
    out + rest
}

/// The modules of the exercise that a test names.
fn modules_named(source: &str, library: &str) -> BTreeSet<String> {
    let mark = "\u{1}";
    replace_head(source, library, mark)
        .split(&format!("{mark}::"))
        .skip(1)
        .map(|rest| rest.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect())
        .collect()
}

/// Symlinks `at` to `folder` and returns whether that succeeded.
fn link(folder: &Path, at: &Path) -> bool {
    if fs::read_link(at).is_ok_and(|to| to == folder) {
        return true;
    }
    // Remove a stale link left by moving the clone.
    let _ = fs::remove_file(at);
    let _ = fs::create_dir_all(at.parent().unwrap_or(at));
    #[cfg(unix)]
    let sandbox = std::os::unix::fs::symlink(folder, at);
    // This requires administrator rights or Developer Mode.
    #[cfg(windows)]
    let sandbox = std::os::windows::fs::symlink_dir(folder, at);
    sandbox.is_ok()
}

/// Copies the root's profiles, package fields, lints and dependencies, with paths rebased on `folder`.
fn workspace_manifest(root: &str, folder: &Path) -> Result<String> {
    let mut root: toml::Table = toml::from_str(root).context("cannot parse the workspace's Cargo.toml")?;
    let mut workspace = match root.remove("workspace") {
        Some(toml::Value::Table(w)) => w,
        _ => toml::Table::new(),
    };
    workspace.retain(|k, _| ["package", "dependencies", "lints", "resolver"].contains(&k));
    workspace.insert(
        "members".into(),
        vec![toml::Value::from("starter"), "wrong".into()].into(),
    );
    if let Some(dependencies) = workspace.get_mut("dependencies").and_then(toml::Value::as_table_mut) {
        for (_, dependency) in dependencies.iter_mut() {
            let path = dependency.get_mut("path");
            if let Some(path) = path {
                *path = with_slashes(&folder.join(path.as_str().unwrap_or_default())).into();
            }
        }
    }
    // The sandbox uses few of the dependencies that it copies.
    if let Some(lints) = workspace.get_mut("lints").and_then(toml::Value::as_table_mut) {
        lints.insert(
            "cargo".into(),
            toml::toml! { unused_workspace_dependencies = "allow" }.into(),
        );
    }
    let mut out = toml::Table::new();
    out.insert("workspace".into(), workspace.into());
    out.extend(root.remove_entry("profile"));
    Ok(toml::to_string(&out)?)
}

/// An exercise's manifest under another name, and with a new path to the `designs` crate.
fn package_manifest(text: &str, name: &str, designs: &Path) -> Result<toml::Table> {
    let mut manifest: toml::Table = toml::from_str(text).context("cannot parse the exercise's Cargo.toml")?;
    manifest.remove("test");
    if let Some(package) = manifest.get_mut("package").and_then(toml::Value::as_table_mut) {
        package.insert("name".into(), name.into());
        package.insert("autotests".into(), false.into());
    }
    let dependency = manifest.get_mut("dependencies").and_then(|all| all.get_mut("designs"));
    if let Some(path) = dependency.and_then(|dependency| dependency.get_mut("path")) {
        *path = with_slashes(designs).into();
    }
    Ok(manifest)
}

fn table<const N: usize>(rows: [(&str, toml::Value); N]) -> toml::Value {
    rows.into_iter()
        .map(|(k, v)| (k.to_owned(), v))
        .collect::<toml::Table>()
        .into()
}

fn write_if_changed(path: &Path, text: &str) -> Result<()> {
    if fs::read(path).is_ok_and(|old| old == text.as_bytes()) {
        return Ok(());
    }
    let folder = path.parent().unwrap_or(Path::new("."));
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_path_head_is_replaced() {
        let text = "use designs::fan_out_search::scenario;\nrun(fan_out_search::step4_operate::answer)\n// my_fan_out_search::x\nuse fan_out_search::{a};";
        let out = replace_head(text, "fan_out_search", "wrong::one");
        assert!(out.contains("designs::fan_out_search::scenario"));
        assert!(out.contains("run(wrong::one::step4_operate::answer)"));
        assert!(out.contains("my_fan_out_search::x"));
        assert!(out.contains("use wrong::one::{a};"));
        assert_eq!(
            modules_named(text, "fan_out_search").into_iter().collect::<Vec<_>>(),
            ["", "step4_operate"]
        );
    }

    #[test]
    fn sandbox_inherits_root_profiles_and_paths() {
        let root = "[workspace]\nmembers = [\"x\"]\ndefault-members = [\"x\"]\n[workspace.dependencies]\nsim = { path = \"crates/sim\" }\nserde = \"1\"\n[profile.dev.package.sim]\nopt-level = 3\n[profile.bench]\nlto = true\n";
        let out: toml::Table = toml::from_str(&workspace_manifest(root, Path::new("/r")).unwrap()).unwrap();
        assert_eq!(
            out["workspace"]["dependencies"]["sim"]["path"].as_str(),
            Some("/r/crates/sim")
        );
        assert_eq!(out["workspace"]["dependencies"]["serde"].as_str(), Some("1"));
        assert!(out["workspace"].get("default-members").is_none());
        assert_eq!(
            out["profile"]["dev"]["package"]["sim"]["opt-level"].as_integer(),
            Some(3)
        );
        assert_eq!(out["profile"]["bench"]["lto"].as_bool(), Some(true));
    }
}
