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

    #[test]
    fn the_alias_tests_every_crate_except_the_exercises() {
        let sh = &repo::shell(&cli_support::root::find().unwrap()).unwrap();
        let manifest = sh.read_file("Cargo.toml").unwrap().parse().unwrap();
        let mut exercises = members::list(&manifest, "members").unwrap();
        exercises.retain(|folder| folder.starts_with("exercises/"));
        let names = exercises.iter().map(|folder| repo::package_name(sh, folder).unwrap());
        let mut expected = Vec::from_iter(names.map(|name| exclusion(&name)).chain(["--workspace".into()]));
        let mut found = packages(sh).unwrap();
        expected.sort();
        found.sort();
        assert_eq!(
            found, expected,
            "`{ALIAS}` in {CONFIG} must exclude each exercise, and nothing else"
        );
    }

    #[test]
    fn ci_leaves_out_only_what_cargo_test_has_tested() {
        let sh = &repo::shell(&cli_support::root::find().unwrap()).unwrap();
        let exclusions = without_default_members(sh).unwrap();
        let is_left_out = |package| exclusions.contains(&exclusion(package));
        assert_eq!(
            ["sim", "retry-storm-design", "learn"].map(is_left_out),
            [true, true, false]
        );
    }
}
