//! Derives the cargo manifests of a learner's folder from the repository's, by walking the dependency graph.

use super::OVERLAY;
use crate::{members, repo, test_all};
use anyhow::{Context, Result};
use std::collections::{BTreeMap, BTreeSet};
use toml_edit::{DocumentMut, Item};
use xshell::Shell;

/// Manifests by the crate's folder, relative to the root.
type Crates = BTreeMap<String, DocumentMut>;

/// The `programs` and every workspace crate they depend on, without tests, benchmarks or examples.
pub(super) fn required_crates(sh: &Shell, programs: &[&str]) -> Result<Crates> {
    let members = members::list(&sh.read_file("Cargo.toml")?.parse()?, "members")?;
    let folder_of = |name: &str| members::crate_folder(&members, name).map(String::from);
    let mut crates = Crates::new();
    let mut pending = programs
        .iter()
        .map(|name| folder_of(name).with_context(|| format!("Cargo.toml has no member called {name}")))
        .collect::<Result<Vec<_>>>()?;
    while let Some(folder) = pending.pop() {
        let path = format!("{folder}/Cargo.toml");
        if crates.contains_key(&folder) {
            continue;
        }
        let overlay = format!("{OVERLAY}{path}.in");
        let mut manifest: DocumentMut = sh
            .read_file(if sh.path_exists(&overlay) { overlay } else { path })?
            .parse()?;
        manifest.retain(|key, _| !["dev-dependencies", "bench", "test", "example"].contains(&key));
        if let Some(targets) = manifest.get_mut("target").and_then(Item::as_table_mut) {
            for (_, target) in targets.iter_mut() {
                retain(target, |key| key != "dev-dependencies");
            }
        }
        pending.extend(dependencies(&manifest).filter_map(|(name, _)| folder_of(name)));
        if folder == "crates/designs" {
            let designs = repo::design_folders(sh, &[])?;
            pending.extend(designs.iter().map(|design| format!("{folder}/{design}")));
        }
        crates.insert(folder, manifest);
    }
    Ok(crates)
}

/// The root manifest, in which plain `cargo test` runs the exercises.
pub(super) fn workspace(sh: &Shell, crates: &Crates) -> Result<String> {
    let mut manifest: DocumentMut = sh.read_file("Cargo.toml")?.parse()?;
    let mut exercises = members::list(&manifest, "members")?;
    exercises.retain(|member| member.starts_with("exercises/"));
    let all = crates.keys().cloned().chain(exercises.clone());
    members::replace(&mut manifest, "members", all.collect())?;
    members::replace(&mut manifest, "default-members", exercises)?;

    // Cargo warns about an entry that no member inherits. The exercises inherit only `judge`, as `learn` does.
    let used = inherited(crates.values());
    retain(&mut manifest["workspace"]["dependencies"], |name| used.contains(name));
    retain(&mut manifest["profile"], |name| {
        !["bench", "steps", "wasm"].contains(&name)
    });
    Ok(manifest.to_string())
}

/// Drops the profile overrides for packages that aren't in the lock file, which cargo would warn about on every run.
pub(super) fn prune_overrides(manifest: &str, lock_file: &str) -> Result<String> {
    let mut manifest: DocumentMut = manifest.parse()?;
    retain(&mut manifest["profile"]["dev"]["package"], |name| {
        name == "*" || lock_file.contains(&format!("name = \"{name}\""))
    });
    Ok(manifest.to_string())
}

pub(super) fn cargo_config(sh: &Shell) -> Result<String> {
    let mut config: DocumentMut = sh.read_file(test_all::CONFIG)?.parse()?;
    retain(&mut config["alias"], |name| !["xtask", test_all::ALIAS].contains(&name));
    Ok(config.to_string())
}

/// The names of the dependencies that say `workspace = true`.
fn inherited<'a>(manifests: impl Iterator<Item = &'a DocumentMut>) -> BTreeSet<&'a str> {
    manifests
        .flat_map(dependencies)
        .filter(|(_, entry)| entry.get("workspace").is_some())
        .map(|(name, _)| name)
        .collect()
}

/// A crate's normal and build dependencies on any platform.
fn dependencies(manifest: &DocumentMut) -> impl Iterator<Item = (&str, &Item)> {
    let targets = entries(manifest.get("target")).map(|(_, target)| target);
    targets
        .chain([manifest.as_item()])
        .flat_map(|scope| entries(scope.get("dependencies")).chain(entries(scope.get("build-dependencies"))))
}

fn entries(table: Option<&Item>) -> impl Iterator<Item = (&str, &Item)> {
    table.and_then(Item::as_table).into_iter().flatten()
}

fn retain(table: &mut Item, keep: impl Fn(&str) -> bool) {
    if let Some(table) = table.as_table_mut() {
        table.retain(|key, _| keep(key));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overrides_for_absent_packages_are_dropped() {
        let kept = "[profile.dev.package.'*']\ndebug = false\n[profile.dev.package.sim]\nopt-level = 3\n";
        let manifest = format!("{kept}# Why.\n[profile.dev.package.absent]\nopt-level = 3\n");
        assert_eq!(
            prune_overrides(&manifest, "[[package]]\nname = \"sim\"\n").unwrap(),
            kept
        );
    }

    #[test]
    fn a_folder_keeps_only_the_workspace_dependencies_that_it_inherits() {
        let sh = repo::shell(&cli_support::root::find().unwrap()).unwrap();
        let manifest = "[dependencies]\nsim.workspace = true\ndesigns = { path = '../designs' }\n\
                        [target.'cfg(unix)'.dependencies]\nclap = { workspace = true, optional = true }";
        let crates = Crates::from([("crates/a".into(), manifest.parse().unwrap())]);
        let root: DocumentMut = workspace(&sh, &crates).unwrap().parse().unwrap();
        let kept = entries(root["workspace"].get("dependencies")).map(|(name, _)| name);
        assert_eq!(kept.collect::<Vec<_>>(), ["sim", "clap"]);
    }

    /// Recent Cargo warns about a member without one, before every command.
    #[test]
    fn every_member_of_a_clone_or_folder_has_a_lints_table() {
        let sh = repo::shell(&cli_support::root::find().unwrap()).unwrap();
        let pathspecs = [
            "crates/*/Cargo.toml*",
            "exercises/*/Cargo.toml",
            "solutions/*/Cargo.toml",
        ];
        let mut manifests = repo::tracked_files(&sh, &pathspecs).unwrap();
        assert!(manifests.iter().any(|path| path.starts_with(OVERLAY)));
        manifests.retain(|path| !sh.read_file(path).unwrap().contains("\n[lints"));
        assert!(
            manifests.is_empty(),
            "add a [lints] table, which may be empty, to {manifests:?}"
        );
    }

    #[test]
    fn a_folder_has_the_room_but_no_maintainer_tools() {
        let sh = repo::shell(&cli_support::root::find().unwrap()).unwrap();
        let crates = required_crates(&sh, crate::pack::PROGRAMS).unwrap();
        let text = workspace(&sh, &crates).unwrap() + &cargo_config(&sh).unwrap();
        for present in [
            "crates/classroom/room",
            "crates/terminal/board",
            "crates/dsr",
            "crates/kit/design-kit",
            "crates/designs/01-photo-store",
            "exercises/01-photo-store",
            "\nroom = \"run",
        ] {
            assert!(text.contains(present), "{present} is missing from:\n{text}");
        }
        for absent in [
            "package xtask",
            "test-all",
            "crates/xtask",
            "solutions/",
            "crates/support/test-support",
            "mdbook",
            "crates/evidence/ledger",
            "profile.wasm",
        ] {
            assert!(!text.contains(absent), "{absent} is in:\n{text}");
        }
        assert!(
            crates
                .values()
                .all(|manifest| !manifest.to_string().contains("dev-dependencies]"))
        );
    }
}
