//! Tests when results are computed and where they are stored.

use super::CacheMode::{Checked, Compared, Refresh, Trusted, Update, UpdateOnly};
use super::*;
use crate::fixture::{self, Workspace};
use std::sync::atomic::AtomicUsize;

const COMMITTED_FILE: &str = "crates/site/book/cache/02.tsv";
const FINGERPRINTS: &str = "crates/site/book/cache/fingerprint.txt";

/// Queries each setting twice, as a build might, and returns how often the program ran.
fn build(workspace: &Workspace, mode: CacheMode, settings: &[&str]) -> usize {
    let runs = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&runs);
    let run = move |program: &Program, args: &[&str]| {
        counter.fetch_add(1, Ordering::Relaxed);
        fixture::answer(program, args)
    };
    let simulator = Simulator { root: Some(workspace.root().into()), mode, ..Simulator::from_fn(run) };
    let design = &fixture::catalogue().designs[0];
    let failures = settings
        .iter()
        .chain(settings)
        .filter(|knobs| simulator.lab_results(design, knobs).is_err());
    simulator.save(failures.count() == 0).unwrap();
    runs.load(Ordering::Relaxed)
}

/// A workspace with two committed results and no `target/`.
fn fresh_clone() -> Workspace {
    let workspace = Workspace::new();
    assert_eq!(build(&workspace, Refresh, &["storm=2", ""]), 2);
    std::fs::remove_dir_all(workspace.root().join("target")).unwrap();
    workspace
}

/// The committed results of design 02, and the fingerprints.
fn read_committed(workspace: &Workspace) -> [String; 2] {
    [COMMITTED_FILE, FINGERPRINTS].map(|file| workspace.read(file))
}

fn change_the_model(workspace: &Workspace) {
    workspace.write("crates/sim/src/lib.rs", "pub const N: u8 = 2;");
}

#[test]
fn stale_and_new_results_are_computed_once_without_touching_the_committed_cache() {
    let workspace = fresh_clone();
    let committed = read_committed(&workspace);
    assert_eq!(build(&workspace, Checked, &["storm=2", ""]), 0);
    assert_eq!(build(&workspace, Checked, &["storm=3", ""]), 1);
    change_the_model(&workspace);
    assert_eq!(build(&workspace, Checked, &["storm=3", ""]), 2);
    assert_eq!(build(&workspace, Checked, &["storm=3", ""]), 0);
    assert_eq!(read_committed(&workspace), committed);
}

#[test]
fn trusted_results_are_never_recorded_as_fresh() {
    let workspace = fresh_clone();
    change_the_model(&workspace);
    assert_eq!(build(&workspace, Trusted, &["storm=2", "storm=3"]), 1);
    assert_eq!(build(&workspace, Checked, &["storm=2"]), 1);
}

#[test]
fn serving_computes_only_missing_results_and_each_only_once() {
    let workspace = fresh_clone();
    change_the_model(&workspace);
    assert_eq!(build(&workspace, Trusted, &["storm=2", ""]), 0);
    assert_eq!(build(&workspace, Trusted, &["storm=2", "storm=3"]), 1);
    assert_eq!(build(&workspace, Trusted, &["storm=2", "storm=3"]), 0);
}

#[test]
fn a_comparison_accepts_stale_results_unless_one_differs_or_is_missing() {
    let workspace = fresh_clone();
    change_the_model(&workspace);
    let compare = |knobs| {
        let simulator = Simulator { root: Some(workspace.root().into()), mode: Compared, ..fixture::simulator() };
        simulator.lab_results(&fixture::catalogue().designs[0], knobs).unwrap();
        simulator.save(true).map_err(|error| error.to_string())
    };
    assert_eq!(compare("storm=2"), Ok(()));
    assert!(
        compare("storm=3")
            .unwrap_err()
            .contains("02.tsv: “shown storm=3” is missing")
    );
    workspace.write(COMMITTED_FILE, "shown storm=2\t[]\n");
    let error = compare("storm=2").unwrap_err();
    assert!(
        error.contains("“shown storm=2” has changed") && error.contains("`cargo book compute 02`"),
        "{error}"
    );
}

#[test]
fn an_update_by_name_leaves_other_stale_files_alone() {
    let workspace = fresh_clone();
    let committed = read_committed(&workspace);
    change_the_model(&workspace);
    assert_eq!(build(&workspace, UpdateOnly(vec!["09".into()]), &["", "storm=3"]), 1);
    assert_eq!(read_committed(&workspace), committed);
    assert_eq!(build(&workspace, UpdateOnly(vec!["02".into()]), &[""]), 1);
    assert_ne!(read_committed(&workspace), committed);
}

#[test]
fn corrupt_lines_and_failed_queries_are_computed_again() {
    let workspace = fresh_clone();
    workspace.write(
        COMMITTED_FILE,
        &workspace.read(COMMITTED_FILE).replace("shown\t[", "shown\t"),
    );
    assert_eq!(build(&workspace, Checked, &["storm=2", "", "strom=2"]), 2);
    assert_eq!(build(&workspace, Checked, &["storm=2", "", "strom=2"]), 1);
}

#[test]
fn only_a_successful_refresh_drops_unused_results() {
    let workspace = fresh_clone();
    build(&workspace, Refresh, &["strom=2"]);
    assert_eq!(workspace.read(COMMITTED_FILE).lines().count(), 2);
    assert_eq!(build(&workspace, Refresh, &[""]), 1);
    assert_eq!(workspace.read(COMMITTED_FILE).lines().count(), 1);
}

#[test]
fn an_update_recomputes_only_stale_results_and_drops_unused_ones() {
    let workspace = fresh_clone();
    workspace.write("crates/designs/09-lease/src/lib.rs", "pub static DESIGN: u8 = 2;");
    assert_eq!(build(&workspace, Update, &[""]), 0);
    let committed = read_committed(&workspace);
    assert_eq!(committed[0].lines().count(), 1);
    workspace.write("crates/designs/02-search/src/lib.rs", "pub static DESIGN: u8 = 2;");
    assert_eq!(build(&workspace, Update, &[""]), 1);
    assert_ne!(read_committed(&workspace), committed);
}

#[test]
fn an_edit_that_changes_no_result_changes_only_its_own_fingerprint() {
    let workspace = fresh_clone();
    workspace.write(FINGERPRINTS, &(workspace.read(FINGERPRINTS) + "09 other\n"));
    let [results, fingerprints] = read_committed(&workspace);
    change_the_model(&workspace);
    assert_eq!(build(&workspace, Update, &["storm=2", ""]), 2);
    let [new_results, new_fingerprints] = read_committed(&workspace);
    assert_eq!(new_results, results);
    assert_ne!(new_fingerprints, fingerprints);
    assert!(new_fingerprints.ends_with("\n09 other\n"), "{new_fingerprints}");
}

#[test]
fn nothing_is_stored_if_a_source_changes_during_the_build() {
    for mode in [Checked, Update, Refresh] {
        let workspace = Workspace::new();
        let simulator = Simulator { root: Some(workspace.root().into()), mode, ..fixture::simulator() };
        simulator.facts(&fixture::catalogue().designs[0]).unwrap();
        change_the_model(&workspace);
        assert_eq!(simulator.save(true).is_err(), simulator.mode != Checked);
        assert!(!workspace.root().join(COMMITTED).exists() && !workspace.root().join(LOCAL).exists());
    }
}

#[test]
fn stale_files_are_listed() {
    let workspace = fresh_clone();
    let stale = || stale_files(workspace.root(), &fixture::catalogue().designs).unwrap();
    assert_eq!(stale(), [Path::new("crates/site/book/cache/ledger.tsv")]);
    change_the_model(&workspace);
    build(&workspace, Checked, &[""]);
    assert_eq!(stale()[0], Path::new(COMMITTED_FILE));
    build(&workspace, Update, &[""]);
    assert_eq!(stale().len(), 1);
    std::fs::remove_file(workspace.root().join(COMMITTED_FILE)).unwrap();
    assert_eq!(stale()[0], Path::new(COMMITTED_FILE));
}

#[test]
fn each_design_has_its_own_program_which_follows_backdated_edits() {
    let workspace = Workspace::new();
    workspace.write(
        "crates/terminal/lab-runner/src/main.rs",
        "fn main() { print!(\"{:?}\", designs::DESIGNS) }",
    );
    let run = || {
        let programs = Programs::new(workspace.root().into());
        ["search", "lease", "search"].map(|slug| programs.run(&Program::LabRunner { slug: slug.into() }, &[]).unwrap())
    };
    assert_eq!(run(), ["[1]", "[1]", "[1]"]);
    workspace.write("crates/designs/09-lease/src/lib.rs", "pub static DESIGN: u8 = 9;");
    assert_eq!(run(), ["[1]", "[9]", "[1]"]);
    change_the_model(&workspace);
    assert_eq!(run(), ["[2]", "[9]", "[2]"]);
}
