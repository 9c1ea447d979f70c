//! End-to-end checks of the designs that `new-design` creates, from today's template and from a released one.

use super::sandbox::{Sandbox, commit_all};
use super::{exercises, expect, lint};
use crate::repo::{self, OLDEST_SUPPORTED};
use anyhow::{Context, Result, ensure};
use xshell::{Shell, cmd};

/// The template, and the module that lists and embeds its files.
const TEMPLATE: [&str; 2] = ["crates/xtask/template", "crates/xtask/src/new_design/template.rs"];

const EXPECTED_CHANGES: [&str; 12] = [
    ".cargo/config.toml",
    "Cargo.lock",
    "Cargo.toml",
    "crates/designs/99-example/",
    "crates/designs/Cargo.toml",
    "crates/designs/src/lib.rs",
    "crates/designs/tests/simulations/example/",
    "crates/designs/tests/simulations/main.rs",
    "exercises/99-example/",
    "solutions/99-example/",
    "src/SUMMARY.md",
    "src/designs/99-example/",
];

/// What `verify` must tell the author is still to be written.
const REMAINING_WORK: [&str; 5] = [
    "instructions to the author",
    "a correct answer reaches",
    "at least 8 misconceptions",
    "wrong answers that match no misconception",
    "at least 3 alternative solutions",
];

/// A new design builds, its starters fail and nothing else changes.
pub(super) fn current(source: &Shell) -> Result<()> {
    let sandbox = Sandbox::with_working_tree(source)?;
    sandbox.set_designs_opt_level(1)?;
    let sh = &sandbox.sh;

    cmd!(sh, "cargo xtask new-design 99-example").run()?;
    check_changed_files(sh)?;
    commit_all(sh)?;
    expect::failure(cmd!(sh, "cargo xtask new-design 99-example"), "already used")?;
    expect::failure(
        cmd!(sh, "cargo xtask new-design 98-example"),
        "the slug example is already used",
    )?;

    lint::format(sh)?;
    cmd!(
        sh,
        "cargo clippy --quiet -p example-design -p example -p example-solution --all-targets -- -D warnings"
    )
    .run()?;
    test_design(sh)?;

    let report = expect::failure(cmd!(sh, "cargo learn verify 99"), "to fix")?;
    ensure!(
        report.matches("\n  ✗").count() == 3,
        "{report}\nonly the static checks and the two files of recorded results should fail"
    );
    for item in REMAINING_WORK {
        expect::contains(&report, item)?;
    }

    let book = sandbox.path().join("book");
    cmd!(sh, "cargo book build --dest {book}").run()?;
    for page in ["index", "evaluate", "discuss", "exercise", "debrief", "facilitate"] {
        expect::contains(
            &sh.read_file(book.join(format!("designs/99-example/{page}.html")))?,
            "Example",
        )?;
    }
    sandbox.expect_no_stray_files()?;

    cmd!(sh, "cargo book sync").run()?;
    for page in ["debrief", "discuss"] {
        expect::contains(&cmd!(sh, "cargo learn {page} 99 --anyway").read()?, "Example")?;
    }
    Ok(())
}

/// A course's design from the oldest supported release's template works unchanged with today's crates.
pub(super) fn released(source: &Shell) -> Result<()> {
    let sandbox = Sandbox::with_working_tree(source)?;
    sandbox.set_designs_opt_level(0)?;
    let sh = &sandbox.sh;

    for path in TEMPLATE {
        ensure!(sh.path_exists(path), "{path} has moved, so it can't be replaced");
        sh.remove_path(path)?;
    }
    repo::release(OLDEST_SUPPORTED)?.extract(source, &TEMPLATE, &sh.current_dir())?;
    cmd!(sh, "cargo xtask new-design 99-example").run()?;
    commit_all(sh)?;
    test_design(sh).with_context(|| format!("a design from {OLDEST_SUPPORTED}'s template no longer works"))
}

/// The starters must fail. The solution, the design's own tests and the tests of every design's structure must pass.
fn test_design(sh: &Shell) -> Result<()> {
    exercises::starter_fails(sh, "99-example")?;
    cmd!(sh, "cargo test --quiet --package example-solution").run()?;
    let filters = ["imports::", "manifests::", "maps::", "example::"];
    Ok(cmd!(
        sh,
        "cargo test --quiet --package designs --test chapters --test simulations -- {filters...}"
    )
    .run()?)
}

fn check_changed_files(sh: &Shell) -> Result<()> {
    let status = cmd!(sh, "git status --porcelain").read()?;
    let mut changed: Vec<_> = status.lines().map(|line| &line["XY ".len()..]).collect();
    changed.sort_unstable();
    ensure!(
        changed == EXPECTED_CHANGES,
        "expected changes to {EXPECTED_CHANGES:?}, but found:\n{status}"
    );
    for (file, added) in [
        (".cargo/config.toml", 1),
        ("Cargo.toml", 7),
        ("crates/designs/Cargo.toml", 3),
        ("crates/designs/src/lib.rs", 5),
        ("crates/designs/tests/simulations/main.rs", 3),
        ("src/SUMMARY.md", 6),
    ] {
        let counts = cmd!(sh, "git diff --numstat {file}").read()?;
        ensure!(
            counts.starts_with(&format!("{added}\t0\t")),
            "expected only {added} added lines, but found {counts}"
        );
    }
    Ok(())
}
