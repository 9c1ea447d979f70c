//! What holds for the whole house: the arrows between the crates are those that docs/architecture.md lists, and a file is short enough
//! to be read at once.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

type Arrows = BTreeMap<String, BTreeSet<String>>;

/// The table “crate | uses”.
fn drawn(page: &str) -> Arrows {
    let rows = page.lines().skip_while(|l| !l.starts_with("| crate | uses |")).skip(2);
    let names = |cell: &str| {
        cell.split('`')
            .skip(1)
            .step_by(2)
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    rows.map_while(|l| l.strip_prefix("| ")?.split_once(" | "))
        .flat_map(|(who, uses)| {
            let uses: BTreeSet<String> = names(uses).into_iter().collect();
            names(who).into_iter().map(move |who| (who, uses.clone()))
        })
        .collect()
}

/// What the manifests say, tests' own dependencies left out; exercises and solutions are one kind each.
fn built(root: &Path) -> Arrows {
    let cargo = std::env::var("CARGO").unwrap_or_else(|_| "cargo".into());
    let out = Command::new(cargo)
        .args(["metadata", "--no-deps", "--offline", "--format-version", "1"])
        .current_dir(root)
        .output()
        .unwrap();
    let all: serde_json::Value = serde_json::from_slice(&out.stdout).unwrap();
    let packages = all["packages"].as_array().unwrap();
    let ours: BTreeSet<&str> = packages.iter().filter_map(|p| p["name"].as_str()).collect();
    let mut arrows = Arrows::new();
    for package in packages {
        let manifest = package["manifest_path"].as_str().unwrap().replace('\\', "/");
        let room = manifest.rsplit('/').nth(2).unwrap();
        let name = if room == "crates" {
            package["name"].as_str().unwrap()
        } else {
            room
        };
        let uses = package["dependencies"].as_array().unwrap().iter();
        let uses = uses.filter(|d| d["kind"].is_null()).filter_map(|d| d["name"].as_str());
        let to = arrows.entry(name.to_owned()).or_default();
        to.extend(uses.filter(|d| ours.contains(d)).map(str::to_owned));
    }
    arrows
}

#[test]
fn the_arrows_are_those_that_are_drawn() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let page = std::fs::read_to_string(root.join("docs/architecture.md")).unwrap();
    let mut expected = drawn(&page);
    // A course copy has no solutions.
    expected.retain(|name, _| name != "solutions" || root.join(name).exists());
    assert_eq!(
        built(&root),
        expected,
        "left: the manifests, right: the table in docs/architecture.md. Is the new arrow wanted, enter it there; else take the dependency out"
    );
}

/// Lines that a file of Rust may have without saying why.
const LONG: usize = 500;
/// What its head says if it is longer, and the reason after it.
const REASON: &str = "//! Long because ";

/// The files of Rust below a folder; those that a learner has put aside are left out.
fn sources(folder: &Path, found: &mut Vec<PathBuf>) {
    let entries = walkdir::WalkDir::new(folder).into_iter();
    let entries = entries.filter_entry(|entry| entry.file_name() != "kept" && entry.file_name() != "target");
    found.extend(
        entries
            .map(|entry| entry.unwrap().into_path())
            .filter(|path| path.extension().is_some_and(|e| e == "rs")),
    );
}

/// Is a text too long, and has no reason for it?
fn too_long(text: &str) -> bool {
    let mut head = text.lines().take_while(|line| line.starts_with("//!"));
    text.lines().count() > LONG && !head.any(|line| line.starts_with(REASON))
}

#[test]
fn a_long_file_says_why() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut all = Vec::new();
    for folder in ["crates", "exercises", "solutions"]
        .map(|name| root.join(name))
        .iter()
        .filter(|folder| folder.exists())
    {
        sources(folder, &mut all);
    }
    all.retain(|path| too_long(&std::fs::read_to_string(path).unwrap()));
    let names: Vec<_> = all
        .iter()
        .map(|path| path.strip_prefix(&root).unwrap().display())
        .collect();
    assert!(
        names.is_empty(),
        "over {LONG} lines: {names:#?}\nMove each concept into a module of its own. Is it all one thing, its head says so, on a line `{REASON}…`"
    );
}

#[test]
fn only_a_reason_in_the_head_excuses_length() {
    let lines = "let a = 1;\n".repeat(LONG);
    assert!(!too_long(&lines));
    assert!(too_long(&format!("//! Head.\n{lines}")));
    assert!(too_long(&format!("{lines}{REASON}of its end.\n")));
    assert!(!too_long(&format!("//! Head.\n//!\n{REASON}it is a table.\n{lines}")));
}
