//! Edits the members of the workspace manifest with `toml_edit`, preserving comments and layout.

use anyhow::{Context, Result};
use toml_edit::{Array, DocumentMut, Item, Value};

/// The settings that a design's package needs in each profile.
pub(crate) const DESIGN_PROFILES: [(&str, &str); 2] = [
    ("dev", "{ opt-level = 3, codegen-units = 1, debug = false }"),
    ("wasm", "{ opt-level = 3 }"),
];

/// The package name of the design in the folder `NN-slug`.
pub(crate) fn design_package(folder: &str) -> String {
    format!("{}-design", &folder["NN-".len()..])
}

/// Adds a design's three packages and its optimisation settings. The exercise is not a default member, because the
/// starter's tests fail.
pub(crate) fn add_design(manifest: &str, folder: &str) -> Result<String> {
    let mut manifest: DocumentMut = manifest.parse()?;
    for (key, parent) in [
        ("members", "crates/designs"),
        ("members", "exercises"),
        ("members", "solutions"),
        ("default-members", "crates/designs"),
        ("default-members", "solutions"),
    ] {
        let list = list_mut(&mut manifest, key)?;
        let member = format!("{parent}/{folder}");
        let index = list.iter().take_while(|other| other.as_str() < Some(&member)).count();
        list.insert(index, member);
        one_per_line(list);
    }
    for (profile, settings) in DESIGN_PROFILES {
        let packages = manifest
            .get_mut("profile")
            .and_then(|profiles| profiles.get_mut(profile)?.get_mut("package")?.as_table_mut())
            .with_context(|| format!("Cargo.toml has no [profile.{profile}.package] table"))?;
        packages.insert(&design_package(folder), Item::Value(settings.parse::<Value>()?));
    }
    Ok(manifest.to_string())
}

pub(crate) fn remove_solutions(manifest: &str) -> Result<String> {
    let mut manifest: DocumentMut = manifest.parse()?;
    for key in ["members", "default-members"] {
        list_mut(&mut manifest, key)?
            .retain(|member| !member.as_str().is_some_and(|path| path.starts_with("solutions/")));
    }
    Ok(manifest.to_string())
}

/// Reads `members` or `default-members`.
pub(crate) fn list(manifest: &DocumentMut, key: &str) -> Result<Vec<String>> {
    let list = manifest
        .get("workspace")
        .and_then(|workspace| workspace.get(key)?.as_array());
    let list = list.with_context(|| format!("Cargo.toml has no `workspace.{key}` list"))?;
    Ok(list
        .iter()
        .filter_map(|member| member.as_str())
        .map(String::from)
        .collect())
}

/// The folder of the member under `crates/` whose package is `name`. It doesn't find designs, whose folders are
/// numbered.
pub(crate) fn crate_folder<'a>(members: &'a [String], name: &str) -> Option<&'a str> {
    let mut folders = members.iter().map(String::as_str);
    folders.find(|folder| folder.starts_with("crates/") && folder.rsplit('/').next() == Some(name))
}

/// Replaces a list, and drops the comment that described the old one.
pub(crate) fn replace(manifest: &mut DocumentMut, key: &str, members: Vec<String>) -> Result<()> {
    let mut list = Array::from_iter(members);
    one_per_line(&mut list);
    let workspace = manifest["workspace"]
        .as_table_mut()
        .context("Cargo.toml has no [workspace] table")?;
    workspace.insert(key, toml_edit::value(list));
    Ok(())
}

fn list_mut<'a>(manifest: &'a mut DocumentMut, key: &str) -> Result<&'a mut Array> {
    manifest
        .get_mut("workspace")
        .and_then(|workspace| workspace.get_mut(key)?.as_array_mut())
        .with_context(|| format!("Cargo.toml has no `workspace.{key}` list"))
}

fn one_per_line(list: &mut Array) {
    for member in list.iter_mut() {
        let prefix = member.decor().prefix().and_then(|prefix| prefix.as_str());
        if !prefix.is_some_and(|prefix| prefix.contains('\n')) {
            member.decor_mut().set_prefix("\n    ");
        }
    }
    list.set_trailing_comma(true);
    list.set_trailing("\n");
}

#[cfg(test)]
mod tests {
    use super::*;
    use cli_support::files::with_slashes;
    use std::fs;
    use walkdir::WalkDir;

    fn list(manifest: &str, key: &str) -> Vec<String> {
        super::list(&manifest.parse().unwrap(), key).unwrap()
    }

    #[test]
    fn a_design_is_inserted_in_sorted_order() {
        let before = "[workspace]\nmembers = [\n    # Why.\n    'exercises/08-b',\n    'solutions/08-b',\n]\n\
                      default-members = ['crates/sim']\n[profile.dev.package]\n[profile.wasm.package]\n";
        let after = add_design(before, "04-a").unwrap();
        assert_eq!(
            list(&after, "members"),
            [
                "crates/designs/04-a",
                "exercises/04-a",
                "exercises/08-b",
                "solutions/04-a",
                "solutions/08-b"
            ]
        );
        assert_eq!(
            list(&after, "default-members"),
            ["crates/designs/04-a", "crates/sim", "solutions/04-a"]
        );
        assert!(
            after.ends_with("[profile.wasm.package]\na-design = { opt-level = 3 }\n"),
            "{after}"
        );
        assert!(after.contains("# Why."));
        assert!(add_design("[workspace]\n", "04-a").is_err());
    }

    #[test]
    fn every_package_is_a_member_and_cargo_test_covers_the_designs_and_their_solutions() {
        let root = cli_support::root::find().unwrap();
        let mut expected = Vec::new();
        for entry in WalkDir::new(root.join("crates")).max_depth(2).into_iter().flatten() {
            let name = entry.file_name().to_string_lossy();
            // A stray copy of a crate has a folder name that differs from its package name.
            let manifest = fs::read_to_string(entry.path().join("Cargo.toml")).unwrap_or_default();
            if manifest.contains(&format!("name = \"{name}\"")) {
                expected.push(with_slashes(entry.path().strip_prefix(&root).unwrap()));
            }
        }
        for design in workbook::steps::Catalogue::load(&root).unwrap().entries {
            let packages =
                ["crates/designs", "exercises", "solutions"].map(|parent| format!("{parent}/{}", design.folder));
            expected.extend(
                packages
                    .into_iter()
                    .filter(|path| root.join(path).join("Cargo.toml").exists()),
            );
        }
        let unnumbered = [
            "exercises/drills",
            "exercises/races",
            "solutions/drills",
            "solutions/races",
        ]
        .into_iter();
        expected.extend(unnumbered.filter(|path| root.join(path).exists()).map(String::from));
        expected.sort();
        let manifest = fs::read_to_string(root.join("Cargo.toml")).unwrap();
        assert_eq!(list(&manifest, "members"), expected, "list every package, sorted");
        let defaults = list(&manifest, "default-members");
        assert!(defaults.is_sorted(), "sort `default-members`");
        assert!(!defaults.iter().any(|member| member.starts_with("exercises/")));
        for member in &expected {
            // The drills' solutions need the analyser.
            if member.starts_with("crates/designs") || member.starts_with("solutions/") && member != "solutions/drills"
            {
                assert!(defaults.contains(member), "add {member} to `default-members`");
            }
        }
    }
}
