//! `cargo xtask features`: checks that the everyday commands agree on each dependency's features.
//!
//! Cargo unifies features per invocation. When two commands disagree, the dependency and everything above it is
//! compiled twice. `workspace-hack` requests the union for the exercises' dependencies, and `tools-hack` for the rest.
//! This compares `cargo tree` outputs to find what they lack. Decision 0004 explains why we don't use cargo-hakari.

use crate::test_all;
use anyhow::{Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use xshell::{Shell, cmd};

/// The `cargo tree` arguments that select what each command builds, apart from the tests.
const COMMANDS: &[&str] = &[
    "--package photo-store",
    "--package drill-exercises",
    "--package drills --edges no-dev",
    "--package book --edges no-dev",
    "--package lab-runner --edges no-dev",
    "--package labs",
    "--package learn --edges no-dev",
    "--package ledger --edges no-dev",
    "--package reality --edges no-dev",
    "--package room --edges no-dev",
    "--package system-analyser --edges no-dev",
    "--package grader --edges no-dev",
    "--package xtask --edges no-dev",
];

const TARGETS: [&str; 3] = [
    "x86_64-unknown-linux-gnu",
    "aarch64-apple-darwin",
    "x86_64-pc-windows-msvc",
];

/// These packages' features select what a program contains. `book`, `learn` and `room` use neither.
const CONFIGURABLE: [&str; 2] = ["designs", "system-sim"];

/// Features that may differ, because they cost only `reality` or `xtask` a few seconds of compilation.
const EXEMPT: &[(&str, &[&str])] = &[
    ("form_urlencoded", &["default"]),
    ("http", &["default"]),
    ("regex-automata", &["dfa-build", "dfa-search"]),
];

const NORMAL: &str = "dependencies";
/// Dependencies of macros and build scripts are compiled separately, with their own features.
const BUILD: &str = "build-dependencies";

/// Features by `name@version` and the manifest section that would request them.
type Features = BTreeMap<(String, &'static str), BTreeSet<String>>;

pub(crate) fn check(sh: &Shell) -> Result<()> {
    let everything = test_all::packages(sh)?;
    let tools = [everything.clone(), test_all::without_default_members(sh)?].concat();
    let mut commands = vec![
        ("cargo test".into(), Vec::new()),
        ("cargo test-all".into(), everything),
        ("cargo xtask ci test/tools".into(), tools),
    ];
    for command in COMMANDS {
        commands.push((
            format!("cargo tree {command}"),
            command.split(' ').map(String::from).collect(),
        ));
    }
    TARGETS
        .into_iter()
        .try_for_each(|target| check_target(sh, &commands, target))
}

/// Each command has a name, and its arguments for `cargo tree`.
fn check_target(sh: &Shell, commands: &[(String, Vec<String>)], target: &str) -> Result<()> {
    let resolved = commands
        .iter()
        .map(|(_, args)| resolve(sh, args, target))
        .collect::<Result<Vec<_>>>()?;
    let mut union = Features::new();
    for (key, features) in resolved.iter().flatten() {
        union.entry(key.clone()).or_default().extend(features.iter().cloned());
    }
    let mut consistent = true;
    for ((command, _), dependencies) in commands.iter().zip(&resolved) {
        for (key @ (package, section), features) in dependencies {
            let missing: Vec<_> = union[key]
                .difference(features)
                .filter(|feature| !is_exempt(package, feature))
                .collect();
            if !missing.is_empty() {
                println!("✗ {package} in [{section}] lacks {missing:?} for `{command}`");
                consistent = false;
            }
        }
    }
    ensure!(
        consistent,
        "add the missing features for {target} to crates/support/tools-hack/Cargo.toml or, if an exercise compiles \
         that dependency, to crates/support/workspace-hack/Cargo.toml"
    );
    println!(
        "{target}: {} dependencies have consistent features across {} commands",
        union.len(),
        commands.len()
    );
    Ok(())
}

fn is_exempt(package: &str, feature: &str) -> bool {
    let name = package.split_once('@').map_or(package, |(name, _)| name);
    CONFIGURABLE.contains(&name)
        || EXEMPT
            .iter()
            .any(|(exempt, features)| name == *exempt && features.contains(&feature))
}

fn resolve(sh: &Shell, args: &[String], target: &str) -> Result<Features> {
    let format = "{p};{f}";
    let tree = cmd!(
        sh,
        "cargo tree {args...} --locked --target {target} --color never --charset ascii --format {format}"
    )
    .read()?;
    let features = parse_tree(&tree);
    ensure!(
        !features.is_empty(),
        "found no dependencies in the output of `cargo tree {}`",
        args.join(" ")
    );
    Ok(features)
}

fn parse_tree(tree: &str) -> Features {
    const INDENT: usize = 4;
    let mut features = Features::new();
    // For each ancestor of the current line, the section that its children are in.
    let mut sections = Vec::new();
    for line in tree.lines() {
        let entry = line.trim_start_matches(['|', '`', '-', ' ']);
        sections.truncate((line.len() - entry.len()) / INDENT);
        let section = if entry == "[build-dependencies]" || entry.contains(" (proc-macro)") {
            BUILD
        } else {
            sections.last().copied().unwrap_or(NORMAL)
        };
        sections.push(section);
        let Some((package, enabled)) = entry.trim_end_matches(" (*)").rsplit_once(';') else {
            continue;
        };
        // The brackets hold `proc-macro`, or the path of one of our crates.
        let package = package.split_once(" (").map_or(package, |(package, _)| package);
        let known = features.entry((package.replace(" v", "@"), section)).or_default();
        known.extend(enabled.split_terminator(',').map(String::from));
    }
    features
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dependencies_of_macros_and_build_scripts_are_kept_apart() {
        let tree = "\
ours v1 (/clone/ours);all
|-- derive v1 (proc-macro);
|   `-- syn v3;derive
`-- syn v3;full,visit
[build-dependencies]
`-- cc v1;
    `-- syn v3;derive (*)
[dev-dependencies]
`-- tester v1;std";
        let found = parse_tree(tree)
            .into_iter()
            .map(|((package, section), features)| format!("{package} {section} {features:?}"));
        assert_eq!(
            Vec::from_iter(found),
            [
                "cc@1 build-dependencies {}",
                "derive@1 build-dependencies {}",
                r#"ours@1 dependencies {"all"}"#,
                r#"syn@3 build-dependencies {"derive"}"#,
                r#"syn@3 dependencies {"full", "visit"}"#,
                r#"tester@1 dependencies {"std"}"#,
            ]
        );
    }
}
