//! Finds the places where other code depends on a `verdicts/` folder.
//!
//! It reads formatted source as text, because parsing hundreds of files would take too long in an unoptimised test. It
//! goes by names alone, so it may report a use that is only a clash of names.

use crate::simulation::fingerprint::VERDICTS;
use std::collections::BTreeSet;

/// A Rust file.
pub(super) struct File {
    name: String,
    /// The name by which other crates refer to its crate.
    pub(super) package: String,
    pub(super) is_verdict: bool,
    /// Its text, without comments and unit tests.
    code: String,
}

impl File {
    pub(super) fn new(name: &str, text: &str) -> File {
        let (folder, _) = name.split_once("/src/").unwrap();
        let package = folder.rsplit('/').next().unwrap();
        let package = package
            .trim_start_matches(|c: char| !c.is_alphabetic())
            .replace('-', "_");
        let text = text.replace("\r\n", "\n");
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
        let lines = lines.map(|line| line.split("; //").next().unwrap_or_default());
        File {
            name: name.into(),
            package,
            is_verdict: name.starts_with(&format!("{folder}/{VERDICTS}/")),
            code: Vec::from_iter(lines).join("\n"),
        }
    }

    /// These two files export items from every layer.
    fn is_facade(&self) -> bool {
        self.name.ends_with("/src/lib.rs") || self.name.ends_with("/src/internal.rs")
    }

    /// Each `parent::child` in its `code`, with this crate's name in place of `crate` and `super`.
    fn steps<'a>(&'a self, code: &'a str) -> Vec<(&'a str, &'a str)> {
        let mut steps = Vec::new();
        for (at, _) in code.match_indices("::") {
            let (before, after) = (&code[..at], &code[at + 2..]);
            let parent = match before.rsplit(is_separator).next().unwrap_or_default() {
                "crate" | "super" => &self.package,
                parent => parent,
            };
            let children = match after.chars().next() {
                Some('{') => words(after.split(';').next().unwrap_or_default()).collect(),
                Some('*') => vec!["*"],
                _ => Vec::from_iter(words(after).next()),
            };
            steps.extend(children.into_iter().map(|child| (parent, child)));
        }
        steps
    }
}

fn is_separator(c: char) -> bool {
    !c.is_alphanumeric() && c != '_'
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(is_separator).filter(|word| !word.is_empty())
}

/// The word after each `keyword`, such as the names of the structs.
fn declared<'a>(code: &'a str, keyword: &'a str) -> impl Iterator<Item = &'a str> {
    code.split(keyword).skip(1).filter_map(|rest| words(rest).next())
}

/// The ways in which verdict code could affect the other files.
pub(super) fn uses_of_verdict_code(files: &[File]) -> Vec<String> {
    let names = verdict_names(files);
    let (methods, mut uses) = additions_to_other_types(files);
    for file in files.iter().filter(|file| !file.is_verdict) {
        // `verdict_names` has followed the exports, and only tests use the functions of `internal`.
        let code = match file.is_facade() {
            true if file.name.ends_with("/internal.rs") => String::new(),
            true => file
                .code
                .split(';')
                .filter(|item| !item.trim_start().starts_with("pub use "))
                .collect(),
            false => file.code.clone(),
        };
        for (parent, child) in file.steps(&code) {
            // In a crate's root, its modules need no prefix.
            let is_own_module = file.is_facade() && names.contains(&(&file.package, parent));
            let is_glob = child == "*" && names.iter().any(|(package, _)| *package == parent);
            if is_own_module || is_glob || names.contains(&(parent, child)) {
                uses.push(format!("{} uses {parent}::{child}", file.name));
            }
        }
        let called = |method: &&&str| code.contains(&format!(".{method}(")) || code.contains(&format!("::{method}"));
        uses.extend(
            methods
                .iter()
                .filter(called)
                .map(|method| format!("{} calls {method}", file.name)),
        );
    }
    uses
}

/// The `(crate, name)` of each `verdicts` module, and of whatever the crates export from one, directly or not.
fn verdict_names(files: &[File]) -> BTreeSet<(&str, &str)> {
    let verdicts = files.iter().filter(|file| file.is_verdict);
    let mut names: BTreeSet<_> = verdicts.map(|file| (&*file.package, "verdicts")).collect();
    loop {
        let known = names.len();
        for file in files.iter().filter(|file| file.is_facade()) {
            let module = if file.name.ends_with("/internal.rs") {
                "internal"
            } else {
                &file.package
            };
            for export in file.code.split("pub use ").skip(1) {
                let path = export.split(';').next().unwrap_or_default();
                let is_verdict = words(path).any(|word| word == "verdicts");
                let steps = file.steps(path).into_iter();
                let exported = Vec::from_iter(steps.filter(|step| is_verdict || names.contains(step)));
                names.extend(exported.into_iter().map(|(_, name)| (module, name)));
            }
            if module == "internal" {
                names.extend(declared(&file.code, "pub fn ").map(|name| (module, name)));
            }
        }
        if names.len() == known {
            return names;
        }
    }
}

/// An `impl` needs no import. Returns the methods that verdict code adds to other types, and a message for each other
/// trait that it implements for one.
fn additions_to_other_types(files: &[File]) -> (Vec<&str>, Vec<String>) {
    let verdicts = || files.iter().filter(|file| file.is_verdict);
    let traits: BTreeSet<_> = verdicts().flat_map(|file| declared(&file.code, "trait ")).collect();
    let types = verdicts().flat_map(|file| {
        let names = declared(&file.code, "struct ").chain(declared(&file.code, "enum "));
        names.map(|name| (&file.package, name))
    });
    let types: BTreeSet<_> = types.collect();
    let (mut methods, mut problems) = (Vec::new(), Vec::new());
    for file in verdicts() {
        let is_own = |name| traits.contains(name) || types.contains(&(&file.package, name));
        for (at, _) in file.code.match_indices("impl") {
            let block = file.code[at..].split("\n}").next().unwrap_or_default();
            let header = block.split('{').next().unwrap_or_default();
            let starts_line = at == 0 || file.code[..at].ends_with('\n');
            if !starts_line || words(header).any(is_own) {
                continue;
            }
            if header.contains(" for ") {
                problems.push(format!("{} has {header}", file.name));
            } else {
                methods.extend(declared(block, "fn "));
            }
        }
        let merged = declared(&file.code, "merge!").filter(|name| !is_own(name));
        problems.extend(merged.map(|name| format!("{} implements Merge for {name}", file.name)));
    }
    (methods, problems)
}
