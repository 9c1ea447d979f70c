//! Reads and edits `cargo test-all`, the alias that tests every crate except the exercises.
//!
//! Plain cargo commands select only `default-members`, so a check that must cover every crate takes its packages from
//! here. The alias lists what it leaves out, so that a new crate is tested without being added to it.

use crate::{members, repo};
use anyhow::{Context, Result};
use toml_edit::{DocumentMut, Value};
use xshell::Shell;

pub(crate) const CONFIG: &str = ".cargo/config.toml";
pub(crate) const ALIAS: &str = "test-all";

/// The arguments with which the alias selects its packages.
pub(crate) fn packages(sh: &Shell) -> Result<Vec<String>> {
    let config: toml::Table = repo::read_toml(sh, CONFIG)?;
    let alias = config.get("alias").and_then(|aliases| aliases.get(ALIAS)?.as_array());
    let alias = alias.with_context(|| format!("{CONFIG} has no list called `alias.{ALIAS}`"))?;
    let arguments = alias.iter().skip(1).filter_map(toml::Value::as_str);
    Ok(arguments.map(String::from).collect())
}

/// The further arguments that leave out what plain `cargo test` has tested.
pub(crate) fn without_default_members(sh: &Shell) -> Result<Vec<String>> {
    let folders = members::list(&sh.read_file("Cargo.toml")?.parse()?, "default-members")?;
    let names = folders.iter().map(|folder| repo::package_name(sh, folder));
    names.map(|name| Ok(exclusion(&name?))).collect()
}

pub(crate) fn exclusion(package: &str) -> String {
    format!("--exclude={package}")
}

/// The configuration with one more exercise left out, or `None` if it has no such alias.
pub(crate) fn exclude(config: &str, exercise: &str) -> Option<String> {
    let mut config: DocumentMut = config.parse().ok()?;
    let alias = config.get_mut("alias")?.get_mut(ALIAS)?.as_array_mut()?;
    alias.push_formatted(Value::from(exclusion(exercise)).decorated("\n    ", ""));
    Some(config.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use xshell::cmd;

    /// The folders of the packages that cargo selects, relative to the workspace.
    fn selected(sh: &Shell, arguments: &[String]) -> BTreeSet<String> {
        let cargo = workbook::runner::cargo();
        let tree = cmd!(sh, "{cargo} tree --offline --depth 0 {arguments...}")
            .read()
            .unwrap();
        let names = BTreeSet::from_iter(tree.lines().filter_map(|line| line.split(' ').next()));
        let mut folders = all_members(sh);
        folders.retain(|folder| names.contains(&*repo::package_name(sh, folder).unwrap()));
        folders
    }

    fn all_members(sh: &Shell) -> BTreeSet<String> {
        let manifest = sh.read_file("Cargo.toml").unwrap().parse().unwrap();
        BTreeSet::from_iter(members::list(&manifest, "members").unwrap())
    }

    #[test]
    fn ci_tests_every_crate_except_the_exercises_exactly_once() {
        let sh = &repo::shell(&cli_support::root::find().unwrap()).unwrap();
        let mut expected = all_members(sh);
        expected.retain(|folder| !folder.starts_with("exercises/"));
        let everything = packages(sh).unwrap();
        assert_eq!(
            selected(sh, &everything),
            expected,
            "`{ALIAS}` in {CONFIG} must have an `--exclude` for each exercise, and for nothing else"
        );
        let first = selected(sh, &[]);
        assert!(
            first.is_subset(&expected),
            "an exercise must not be in `default-members`"
        );
        let second = selected(sh, &[everything, without_default_members(sh).unwrap()].concat());
        assert_eq!(second, &expected - &first);
    }
}
