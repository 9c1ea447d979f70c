//! Translates the path of an answer or a test, as a shell completes it or a compiler prints it, into its name.

use crate::drills;
use crate::steps::{Catalogue, Entry, RACES, StepId};
use anyhow::{Result, bail};
use std::path::{Component, Path, PathBuf};

/// The name of what `typed` stands for: `19`, `19/operate`, `races/leases_1` or `drills/01`.
///
/// Anything that isn't a path is returned unchanged, for the caller to look up.
pub fn to_name(root: &Path, catalogue: &Catalogue, typed: &str) -> Result<String> {
    let here = std::env::current_dir().unwrap_or_else(|_| root.to_owned());
    to_name_from(&here, root, catalogue, typed)
}

fn to_name_from(here: &Path, root: &Path, catalogue: &Catalogue, typed: &str) -> Result<String> {
    // A number is a design or a drill, whatever the current directory is.
    if catalogue.target(typed).is_ok() || typed.trim().chars().all(|c| c.is_ascii_digit()) {
        return Ok(typed.to_owned());
    }
    let text = without_position(typed.trim()).replace('\\', "/");
    let (path, exercises) = (Path::new(&text), root.join("exercises"));
    // A file that exists must not be taken for another one of the same name.
    let exists = here.join(path).exists();
    let mut bases = vec![here.to_owned()];
    if !exists {
        let current_exercise = parts_below(&exercises, here).and_then(|parts| Some(exercises.join(parts.first()?)));
        bases.extend(current_exercise);
        bases.extend([root.to_owned(), exercises.clone()]);
    }
    let mut places = bases
        .iter()
        .filter_map(|base| parts_below(&exercises, &base.join(path)));
    if let Some(name) = places.find_map(|parts| name_of(catalogue, &parts)) {
        return Ok(name);
    }
    if !(exists || path.has_root() || text.contains('.') || text.starts_with("exercises/")) {
        return Ok(typed.to_owned());
    }
    let full = normalised(
        &if exists || !path.starts_with("exercises") {
            here
        } else {
            root
        }
        .join(path),
    );
    bail!(
        "{typed} is not a step of this workbook; {}",
        advice(catalogue, &exercises, &full)
    )
}

/// Removes the `:12`, `:12:5` or `:12:5:` that follows a path in a message.
fn without_position(path: &str) -> &str {
    let mut path = path.strip_suffix(':').unwrap_or(path);
    while let Some((before, number)) = path.rsplit_once(':')
        && number.parse::<u32>().is_ok()
    {
        path = before;
    }
    path
}

/// Resolves `.` and `..` without the file system, because `reset` is given files that have been deleted.
fn normalised(path: &Path) -> PathBuf {
    let mut out = PathBuf::new();
    for component in path.components() {
        match component {
            Component::ParentDir => _ = out.pop(),
            other => out.push(other),
        }
    }
    out
}

/// The components of `path` after `folder`, which it may reach through a symbolic link.
fn parts_below(folder: &Path, path: &Path) -> Option<Vec<String>> {
    let (path, real) = (normalised(path), folder.canonicalize().ok()?);
    let is_folder = |ancestor: &&Path| ancestor.canonicalize().is_ok_and(|ancestor| ancestor == real);
    let below = path.strip_prefix(path.ancestors().find(is_folder)?).ok()?;
    Some(below.iter().map(|part| part.to_string_lossy().into_owned()).collect())
}

/// The name of the file or folder with these components below `exercises/`.
fn name_of(catalogue: &Catalogue, parts: &[String]) -> Option<String> {
    let parts: Vec<&str> = parts.iter().map(String::as_str).collect();
    let without = |extension: &str, file: &str| {
        let stem = file.strip_suffix(extension).unwrap_or(file);
        (!stem.contains('.')).then(|| format!("{}/{stem}", parts[0]))
    };
    match parts[..] {
        [] => None,
        [folder @ (RACES | drills::FOLDER)] => Some(folder.to_owned()),
        [RACES, file] | [RACES, "src", file] => without(".rs", file),
        [drills::FOLDER, file] => without(".toml", file),
        [folder, ref rest @ ..] => {
            let design = catalogue.design(folder).ok()?;
            let entry = &catalogue.entries[design];
            let step = match rest {
                [] => return Some(entry.number()),
                [file] => step_of_file(entry, file).or_else(|| entry.find_step(file))?,
                _ => {
                    let file: PathBuf = rest.iter().collect();
                    (0..entry.manifest.steps.len()).find(|&i| entry.file(i) == file || entry.tests(i) == file)?
                }
            };
            Some(catalogue.short(StepId { design, step }))
        }
    }
}

/// The step whose answer or test has this file name.
fn step_of_file(entry: &Entry, name: &str) -> Option<usize> {
    (0..entry.manifest.steps.len()).find(|&i| entry.file(i).ends_with(name) || entry.tests(i).ends_with(name))
}

/// What to type instead of a path that names nothing.
fn advice(catalogue: &Catalogue, exercises: &Path, path: &Path) -> String {
    let file = path.file_name().unwrap_or_default().to_string_lossy();
    let has_folder = |entry: &Entry| path.iter().any(|part| *part == *entry.folder);
    if let Some(design) = catalogue.entries.iter().position(has_folder) {
        let entry = &catalogue.entries[design];
        if let Some(step) = step_of_file(entry, &file) {
            return format!("did you mean {}?", catalogue.short(StepId { design, step }));
        }
        let steps: Vec<_> = catalogue.of_design(design).map(|at| catalogue.short(at)).collect();
        return format!(
            "name design {}, or one of its steps: {}",
            entry.number(),
            steps.join(", ")
        );
    }
    let below = parts_below(exercises, path).unwrap_or_default();
    match below.first().map(String::as_str) {
        Some(RACES) => return "name a race, as in races/leases_1".into(),
        Some(drills::FOLDER) => return "name a drill, as in `cargo learn drill check 01`".into(),
        Some(folder) if below.len() > 1 => {
            if let Err(unknown) = catalogue.design(folder) {
                return unknown.to_string();
            }
        }
        _ => {}
    }
    let mut designs = catalogue.entries.iter().enumerate();
    match designs.find_map(|(design, entry)| Some(StepId { design, step: step_of_file(entry, &file)? })) {
        Some(at) => format!("include its design, as in {}", catalogue.short(at)),
        None => "give the path of a step's file in exercises/, or a name from `cargo learn list`".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::source_root;

    const DESIGN: &str = "exercises/19-live-migration";
    const SOURCES: &str = "exercises/19-live-migration/src";

    fn resolver() -> impl Fn(&str, &str) -> Result<String> {
        let root = source_root();
        let catalogue = Catalogue::chosen(&root, "02, 19").unwrap();
        move |here, typed| to_name_from(&root.join(here), &root, &catalogue, typed)
    }

    #[test]
    fn a_path_becomes_a_name() {
        let name = resolver();
        let absolute = source_root().join(SOURCES).join("step3_operate.rs");
        for (here, typed) in [
            ("", "exercises/19-live-migration/src/step3_operate.rs"),
            ("", "./exercises/19-live-migration/src/step3_operate.rs:12"),
            ("", "exercises/19-live-migration/src/step3_operate.rs:12:5"),
            ("", "exercises/19-live-migration/tests/step3_operate.rs:12:5:"),
            ("", "exercises/19-live-migration/tests/../src/step3_operate.rs"),
            ("", r".\exercises\19-live-migration\src\step3_operate.rs:3"),
            ("", "exercises/19-live-migration/operate"),
            ("", "19-live-migration/src/step3_operate.rs"),
            ("", r"19\operate"),
            ("docs", "exercises/19-live-migration/src/step3_operate.rs"),
            ("docs", absolute.to_str().unwrap()),
            (
                "exercises/02-fan-out-search",
                "../19-live-migration/src/step3_operate.rs",
            ),
            ("exercises/races", "exercises/19-live-migration/src/step3_operate.rs"),
            (DESIGN, "src/step3_operate.rs"),
            (DESIGN, "step3_operate.rs"),
            (DESIGN, "operate"),
            (SOURCES, "step3_operate.rs"),
            (SOURCES, "tests/step3_operate.rs"),
        ] {
            assert_eq!(name(here, typed).unwrap(), "19/operate", "{typed} in {here}");
        }
        for (here, typed, expected) in [
            ("", "exercises/19-live-migration/", "19"),
            (DESIGN, ".", "19"),
            (SOURCES, "..", "19"),
            (SOURCES, "../worksheet.toml:25", "19/predict"),
            (SOURCES, "worksheet.toml", "19/predict"),
            (DESIGN, "tests/step1_predict.rs", "19/predict"),
            ("", "exercises/races/src/leases_1.rs:4:1", "races/leases_1"),
            ("exercises/races", "leases_1.rs", "races/leases_1"),
            ("", "exercises/drills/01.toml", "drills/01"),
            ("exercises/drills", "01.toml", "drills/01"),
        ] {
            assert_eq!(name(here, typed).unwrap(), expected, "{typed} in {here}");
        }
    }

    #[test]
    fn a_name_is_unchanged_wherever_it_is_typed() {
        let name = resolver();
        for typed in ["02", "3", "02/operate", "02/operat", "races/leases_1", "drills/01", ""] {
            for here in ["", DESIGN, "exercises/races", "exercises/drills"] {
                assert_eq!(name(here, typed).unwrap(), typed, "in {here}");
            }
        }
    }

    #[test]
    fn a_path_that_is_no_step_gets_advice() {
        let name = resolver();
        let steps = "name design 19, or one of its steps: 19/predict, 19/calculate, 19/operate, 19/attack";
        let meant = "did you mean 19/operate?";
        for (here, typed, advice) in [
            ("", "exercises/19-live-migration/src/lib.rs", steps),
            (DESIGN, "src", steps),
            (DESIGN, "src/step9_operate.rs", steps),
            ("", "solutions/19-live-migration/src/step3_operate.rs", meant),
            ("", "/another/exercises/19-live-migration/src/step3_operate.rs", meant),
            ("exercises/19-live-migration/.starter/src", "step3_operate.rs", meant),
            (
                "",
                "exercises/19-live-migraton/worksheet.toml",
                "did you mean 19 (live-migration)?",
            ),
            ("", "tests/step3_operate.rs", "include its design, as in 19/operate"),
            ("", "exercises/races/tests/races.rs", "as in races/leases_1"),
            ("", "exercises/drills/README.md", "`cargo learn drill check 01`"),
            ("", "exercises", "`cargo learn list`"),
            ("", "README.md", "`cargo learn list`"),
        ] {
            let error = name(here, typed).unwrap_err().to_string();
            assert!(error.starts_with(typed) && error.ends_with(advice), "{error}");
        }
    }

    #[cfg(unix)]
    #[test]
    fn a_path_may_lead_through_a_symbolic_link() {
        let folder = tempfile::tempdir().unwrap();
        let link = folder.path().join("link");
        std::os::unix::fs::symlink(source_root(), &link).unwrap();
        assert_eq!(resolver()("", link.join(DESIGN).to_str().unwrap()).unwrap(), "19");
    }
}
