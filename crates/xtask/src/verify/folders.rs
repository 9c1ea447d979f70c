//! Checks exercise and solution directories for missing and stray files.

use super::{Problem, requirements};
use crate::backup;
use crate::steps::Entry;
use crate::verdict::tests_in_order;
use crate::workspace::Workspace;
use cli_support::files::with_slashes;
use design_schema::manifest::StepKind;
use std::fs;
use std::path::{Path, PathBuf};

/// Operating system metadata files, which git also ignores.
const IGNORED: [&str; 2] = [".DS_Store", "Thumbs.db"];

/// Reports missing files, stray files and test files without tests.
pub(super) fn check(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) {
    let exercise = workspace.exercise(&entry.folder);
    let solution = workspace.root.join("solutions").join(&entry.folder);
    missing(workspace, entry, &exercise, &solution, out);
    strays(workspace, entry, &exercise, &solution, out);
    for test in tests(entry) {
        let path = exercise.join(format!("tests/{test}.rs"));
        if fs::read_to_string(&path).is_ok_and(|t| tests_in_order(&t).is_empty()) {
            out.push(format!(
                "{}: no #[test] found, so any answer would pass this step; add a test",
                workspace.display_path(&path)
            ));
        }
    }
}

/// The steps by the names of their tests, in order.
fn tests(entry: &Entry) -> Vec<String> {
    (0..entry.manifest.steps.len()).map(|i| entry.test(i)).collect()
}

/// The steps that are written in Rust.
fn written(entry: &Entry) -> impl Iterator<Item = String> + '_ {
    let steps = entry.manifest.steps.iter().enumerate();
    steps
        .filter(|(_, s)| s.kind != StepKind::Predict)
        .map(|(i, _)| entry.test(i))
}

fn missing(workspace: &Workspace, entry: &Entry, exercise: &Path, solution: &Path, out: &mut Vec<Problem>) {
    let mut must = |path: &Path| {
        if !path.is_file() {
            out.push(format!(
                "{} is missing; for an example, see another design or the output of `cargo xtask new-design`",
                workspace.display_path(path)
            ));
        }
    };
    for name in ["Cargo.toml", "worksheet.toml", "src/lib.rs"] {
        must(&exercise.join(name));
        must(&solution.join(name));
    }
    must(&exercise.join("README.md"));
    must(&solution.join("steps.rs"));
    for test in tests(entry) {
        must(&exercise.join(format!("tests/{test}.rs")));
    }
    for step in written(entry) {
        must(&exercise.join(format!("src/{step}.rs")));
        must(&solution.join(format!("src/{step}.rs")));
    }
}

/// Reports unused files, such as renamed steps, misplaced answers and editor backups.
fn strays(workspace: &Workspace, entry: &Entry, exercise: &Path, solution: &Path, out: &mut Vec<Problem>) {
    let tests = tests(entry);
    let manifest = fs::read_to_string(exercise.join("Cargo.toml")).unwrap_or_default();
    let manifest = manifest.parse().unwrap_or_default();
    for (folder, is_solution) in [(exercise, false), (solution, true)] {
        let given = modules(folder);
        for path in files_under(folder, |name| IGNORED.contains(&name)) {
            let name = with_slashes(path.strip_prefix(folder).unwrap_or(&path));
            let known = if is_solution {
                in_solution(&name, entry, &given)
            } else {
                in_exercise(&name, entry, &given)
            };
            if !known && !is_of_optional_test(&name, &manifest) {
                out.push(format!(
                    "{}: nothing reads this file; the steps are {}. Remove it, or name it after a step. If it is a personal file, verify in a clean clone",
                    workspace.display_path(&path),
                    tests.join(", ")
                ));
            }
        }
    }
}

/// Whether this is a test that isn't a step, or its settings. The exercise's manifest declares such a test.
fn is_of_optional_test(name: &str, manifest: &toml::Table) -> bool {
    let declared = manifest.get("test").and_then(toml::Value::as_array);
    let mut tests = declared
        .into_iter()
        .flatten()
        .filter_map(|test| test.get("name")?.as_str());
    let source = name.strip_prefix(".starter/").unwrap_or(name);
    tests.any(|test| name == format!("tests/{test}.rs") || source == format!("src/{test}_settings.rs"))
}

/// The modules declared in a crate's `lib.rs`.
fn modules(folder: &Path) -> Vec<String> {
    let text = fs::read_to_string(folder.join("src/lib.rs")).unwrap_or_default();
    text.lines()
        .filter_map(|l| {
            l.trim()
                .trim_start_matches("pub ")
                .strip_prefix("mod ")?
                .strip_suffix(';')
        })
        .map(str::to_owned)
        .collect()
}

fn in_exercise(name: &str, entry: &Entry, modules: &[String]) -> bool {
    // `.starter/` mirrors the layout of the editable files.
    let (name, pristine) = match name.strip_prefix(".starter/") {
        Some(rest) => (rest, true),
        None => (name, false),
    };
    match name {
        "worksheet.toml" => true,
        "Cargo.toml" | "README.md" | "debate.toml" | "lab-goal.toml" | workbook::claims::FILE => !pristine,
        // Backups of the learner's files.
        _ if name.split_once('/').is_some_and(|(first, _)| first == backup::FOLDER) => !pristine,
        _ => is_source(name, modules) || (!pristine && is_one_of(name, "tests/", tests(entry))),
    }
}

fn in_solution(name: &str, entry: &Entry, modules: &[String]) -> bool {
    let answer = |directory: &str| {
        let below = name
            .strip_prefix(directory)
            .and_then(|rest| rest.strip_suffix(".rs")?.split_once('/'));
        below.is_some_and(|(step, file)| !file.contains('/') && written(entry).any(|s| s == step))
    };
    matches!(
        name,
        "Cargo.toml" | "steps.rs" | "worksheet.toml" | "mutants.toml" | "misconceptions/README.md"
    ) || name == requirements::FILE
        || is_source(name, modules)
        || answer("misconceptions/")
        || answer("styles/")
        || answer("libraries/")
}

fn is_source(name: &str, modules: &[String]) -> bool {
    name == "src/lib.rs" || is_one_of(name, "src/", modules.iter().cloned())
}

fn is_one_of(name: &str, directory: &str, stems: impl IntoIterator<Item = String>) -> bool {
    let stem = name.strip_prefix(directory).and_then(|rest| rest.strip_suffix(".rs"));
    stem.is_some_and(|stem| stems.into_iter().any(|s| s == stem))
}

/// Lists the files under `folder` in path order, leaving out files and directories whose name matches `skip`.
pub(super) fn files_under(folder: &Path, skip: fn(&str) -> bool) -> Vec<PathBuf> {
    walkdir::WalkDir::new(folder)
        .min_depth(1)
        .sort_by_file_name()
        .into_iter()
        .filter_entry(|entry| !skip(&entry.file_name().to_string_lossy()))
        .flatten()
        .filter(|entry| !entry.file_type().is_dir())
        .map(walkdir::DirEntry::into_path)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::steps::Catalogue;

    #[test]
    fn only_a_declared_test_may_be_outside_the_steps() {
        let manifest = "[[test]]\nname = 'dotnet'".parse().unwrap();
        for (name, expected) in [
            ("tests/dotnet.rs", true),
            (".starter/src/dotnet_settings.rs", true),
            (".starter/tests/dotnet.rs", false),
            ("src/grpc_settings.rs", false),
        ] {
            assert_eq!(is_of_optional_test(name, &manifest), expected, "{name}");
        }
    }

    #[test]
    fn only_known_files_are_accepted() {
        let catalogue = Catalogue::load(&crate::workspace::source_root()).unwrap();
        let entry = &catalogue.entries[catalogue.design("02").unwrap()];
        let modules = ["step2_calculate".to_owned(), "step4_operate".to_owned()];
        let exercise = |name: &str| in_exercise(name, entry, &modules);
        for good in [
            "Cargo.toml",
            "worksheet.toml",
            "src/lib.rs",
            "src/step4_operate.rs",
            "tests/step1_predict.rs",
            "kept/step4_operate.1.rs",
            ".starter/worksheet.toml",
            ".starter/src/step2_calculate.rs",
        ] {
            assert!(exercise(good), "{good}");
        }
        for stray in [
            "notes.txt",
            "src/step9_old.rs",
            "tests/step4_other.rs",
            ".starter/Cargo.toml",
            ".starter/tests/step1_predict.rs",
            "src/.step4_operate.rs.swp",
            "styles/step4_operate/x.rs",
        ] {
            assert!(!exercise(stray), "{stray}");
        }
        let solution = |name: &str| in_solution(name, entry, &modules);
        for good in [
            "mutants.toml",
            "styles/step4_operate/x.rs",
            "misconceptions/step2_calculate/y.rs",
        ] {
            assert!(solution(good), "{good}");
        }
        for stray in [
            "README.md",
            "styles/step1_predict/x.rs",
            "styles/x.rs",
            "misconceptions/step4_operate/x.txt",
            "misconceptions/step4_operate/deep/x.rs",
        ] {
            assert!(!solution(stray), "{stray}");
        }
    }
}
