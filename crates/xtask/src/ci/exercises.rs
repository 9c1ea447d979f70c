//! Checks what a learner sees when running plain `cargo test` on an unsolved exercise.

use super::expect;
use crate::repo;
use anyhow::{Context, Result, ensure};
use xshell::{Shell, cmd};

pub(super) fn starters_fail(sh: &Shell) -> Result<()> {
    for folder in repo::design_folders(sh, &[])? {
        let output = starter_fails(sh, &folder)?;
        // A trial drops an example whose code panics, so its absence is the only symptom.
        let has_example = output.lines().any(|line| line.trim_start().starts_with("example  "));
        let operate = repo::tracked_files(sh, &[&format!("exercises/{folder}/tests/*_operate.rs")])?;
        ensure!(
            has_example || operate.is_empty(),
            "{output}\n{folder}: the operate starter fails without showing an example"
        );
    }
    drill_starters_fail(sh)
}

/// Every race's file must equal its starter, and have a test of the same name that fails. `test/default` runs those
/// tests on the solutions.
pub(super) fn race_starters_fail(sh: &Shell) -> Result<()> {
    cmd!(sh, "diff --recursive exercises/races/.starter/src exercises/races/src")
        .run()
        .context("make the same change to both copies of a race's starter")?;
    let output = expect::failure(cmd!(sh, "cargo test --locked --package races"), "FAILED. 0 passed")?;
    for race in repo::races(sh, "exercises/races".as_ref())? {
        expect::contains(&output, &format!("test {race} ... FAILED"))
            .with_context(|| format!("{race} needs a test in exercises/races/tests/races.rs"))?;
    }
    Ok(())
}

/// Every drill must have a test, which fails because the starter is unsolved rather than unreadable.
fn drill_starters_fail(sh: &Shell) -> Result<()> {
    let output = expect::failure(
        cmd!(sh, "cargo test --locked --package drill-exercises"),
        "FAILED. 0 passed",
    )?;
    for path in repo::tracked_files(sh, &["data/drills/*/drill.toml"])? {
        let number = path.trim_start_matches("data/drills/").trim_end_matches("/drill.toml");
        expect::contains(&output, &format!("{number}.toml is not solved yet"))
            .with_context(|| format!("drill {number} needs a test in exercises/drills/tests/drills.rs"))?;
        cmd!(
            sh,
            "cmp exercises/drills/{number}.toml exercises/drills/.starter/{number}.toml"
        )
        .run()?;
    }
    Ok(())
}

/// `cargo test` must stop at the worksheet, and `--no-fail-fast` must list every step as failed. Returns the
/// latter's output.
pub(super) fn starter_fails(sh: &Shell, folder: &str) -> Result<String> {
    let test = || cmd!(sh, "cargo test --locked --manifest-path exercises/{folder}/Cargo.toml");
    expect::failure(test(), "not committed: 0 of")?;
    let output = expect::failure(test().arg("--no-fail-fast"), "targets failed")?;
    let failed = output
        .lines()
        .filter(|line| line.trim_start().starts_with('`') && line.contains("--test step"))
        .count();
    let steps = repo::tracked_files(sh, &[&format!(":(glob)exercises/{folder}/tests/step*.rs")])?.len();
    ensure!(
        failed == steps,
        "{output}\n{folder}: the starter fails {failed} of its {steps} steps, but must fail all"
    );
    Ok(output)
}
