//! Compares the dependencies between our crates with what the manual says about them.

use crate::repository::metadata;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use workbook::workspace::source_root;

struct Package {
    /// Its name in `crates/README.md`, where the designs, exercises and solutions each share one row.
    row: String,
    /// Its folder in the drawing in `docs/architecture.md`.
    folder: String,
    /// The names of the packages that it depends on, other than for tests or build scripts.
    uses: Vec<String>,
}

/// The workspace's members, by package name.
fn packages() -> BTreeMap<String, Package> {
    let all = metadata(&source_root());
    let root = all["workspace_root"].as_str().unwrap();
    let read = |package: &serde_json::Value| {
        let name = package["name"].as_str().unwrap();
        let manifest = Path::new(package["manifest_path"].as_str().unwrap());
        let parts = manifest.strip_prefix(root).unwrap().iter();
        let parts: Vec<_> = parts.map(|part| part.to_str().unwrap()).collect();
        let (row, folder) = match parts[..] {
            ["crates", "designs", _, _] => ("<slug>-design", "designs"),
            ["crates", folder, ..] => (name, folder),
            _ => (parts[0], parts[0]),
        };
        let dependencies = package["dependencies"].as_array().unwrap().iter();
        let normal = dependencies.filter(|dependency| dependency["kind"].is_null());
        let uses = normal
            .map(|dependency| dependency["name"].as_str().unwrap().into())
            .collect();
        (name.into(), Package { row: row.into(), folder: folder.into(), uses })
    };
    all["packages"].as_array().unwrap().iter().map(read).collect()
}

#[test]
fn the_list_of_crates_matches_the_manifests() {
    let quoted = |cell: &'static str| cell.split('`').skip(1).step_by(2);
    let mut listed: BTreeMap<&str, BTreeSet<&str>> = include_str!("../../../../README.md")
        .lines()
        .filter_map(|line| match line.split('|').collect::<Vec<_>>()[..] {
            ["", name, _job, uses, ""] => Some((quoted(name).next()?, quoted(uses).collect())),
            _ => None,
        })
        .collect();
    // A course copy has no solutions.
    listed.retain(|row, _| *row != "solutions" || source_root().join(row).exists());

    let packages = packages();
    let mut declared: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for package in packages.values() {
        let uses = package.uses.iter().filter_map(|name| packages.get(name));
        declared
            .entry(&package.row)
            .or_default()
            .extend(uses.map(|used| &*used.row));
    }
    assert_eq!(
        declared, listed,
        "left: the manifests, right: the tables in crates/README.md. Update the tables, or remove the dependency"
    );
}

#[test]
fn folders_depend_only_on_lower_lines_of_the_drawing() {
    let (_, section) = include_str!("../../../../../docs/architecture.md")
        .split_once("\n## Crates\n")
        .unwrap();
    let drawing = section.split("```").nth(1).unwrap();
    let line_of = |folder: &str| {
        // Three spaces separate a line's folders from its caption.
        let has_folder = |line: &str| line.split("   ").next().unwrap().split(' ').any(|name| name == folder);
        let line = drawing.lines().position(has_folder);
        line.unwrap_or_else(|| panic!("add {folder} to the drawing in docs/architecture.md"))
    };
    let packages = packages();
    for (name, package) in &packages {
        for used in package.uses.iter().filter_map(|name| packages.get(name)) {
            assert!(
                package.folder == used.folder || line_of(&package.folder) < line_of(&used.folder),
                "{name} uses {}, but docs/architecture.md doesn't draw {} above {}. Move a crate, or remove the dependency",
                used.row,
                package.folder,
                used.folder
            );
        }
    }
}
