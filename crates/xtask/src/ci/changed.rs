//! Chooses the designs whose stored and released answers CI runs.

use crate::repo;
use anyhow::{Context, Result};
use std::cmp::Reverse;
use xshell::{Shell, cmd};

/// The design that is verified when no other has changed.
pub(super) const DEFAULT_DESIGN: &str = "04";
/// Each takes several minutes. The nightly suite verifies the rest.
const MAX_DESIGNS: usize = 2;
/// Names the commit that a pull request is based on.
pub(super) const BASE_VARIABLE: &str = "DSR_BASE";
/// The files beside a design's code that cannot affect a verdict.
const PRESENTATION: [&str; 7] = [
    ".md",
    "/deck.toml",
    "/goal.toml",
    "/layouts.toml",
    "/live.toml",
    "/pictures.toml",
    "/predictions.toml",
];

/// The commit that the pull request is based on, if this run checks one.
pub(super) fn pull_request_base(sh: &Shell) -> Option<String> {
    sh.var(BASE_VARIABLE).ok().filter(|base| !base.is_empty())
}

pub(super) fn designs_to_verify(sh: &Shell) -> Result<Vec<String>> {
    let changed = match pull_request_base(sh) {
        Some(base) => cmd!(sh, "git diff --name-only {base}...HEAD --")
            .read()
            .with_context(|| format!("cannot compare with {base}; fetch that commit, or unset {BASE_VARIABLE}"))?,
        None => String::new(),
    };
    Ok(most_changed(&repo::design_folders(sh, &[])?, &changed))
}

/// The numbers of the designs with the most code and answer files among the `changed` paths.
fn most_changed(folders: &[String], changed: &str) -> Vec<String> {
    let count = |folder: &str| {
        let prefixes = ["crates/designs", "exercises", "solutions"].map(|parent| format!("{parent}/{folder}/"));
        changed
            .lines()
            .filter(|path| prefixes.iter().any(|prefix| path.starts_with(prefix)))
            .filter(|path| !PRESENTATION.iter().any(|suffix| path.ends_with(suffix)))
            .count()
    };
    let mut folders: Vec<_> = folders.iter().filter(|folder| count(folder) > 0).collect();
    if folders.is_empty() {
        return vec![DEFAULT_DESIGN.into()];
    }
    folders.sort_by_key(|folder| Reverse(count(folder)));
    folders
        .iter()
        .take(MAX_DESIGNS)
        .map(|folder| folder[..2].into())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(changed: &[&str]) -> Vec<String> {
        most_changed(&["01-a", "02-b", "13-c"].map(String::from), &changed.join("\n"))
    }

    #[test]
    fn the_two_most_changed_designs_replace_the_default() {
        let changed = [
            "crates/designs/13-c/src/misconceptions.rs",
            "solutions/13-c/styles/short.rs",
            "exercises/01-a/tests/step2.rs",
            "solutions/02-b/worksheet.toml",
        ];
        assert_eq!(chosen(&changed[..1]), ["13"]);
        assert_eq!(chosen(&changed), ["13", "01"]);
    }

    #[test]
    fn prose_shared_code_and_deleted_designs_keep_the_default() {
        let changed = [
            "exercises/01-a/README.md",
            "crates/designs/02-b/predictions.toml",
            "crates/sim/src/lib.rs",
            "solutions/09-deleted/src/lib.rs",
        ];
        assert_eq!(chosen(&changed), [DEFAULT_DESIGN]);
    }
}
