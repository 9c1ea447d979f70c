//! Checks what a learner sees when running plain `cargo test` on an unsolved exercise.

use super::expect;
use crate::repo;
use anyhow::{Context, Result, ensure};
use xshell::{Shell, cmd};

/// The most rows of an 80-column terminal that a starter's verdict may take, with the advice below it.
const MAX_VERDICT_ROWS: usize = 52;
/// The same for all of a step's output, in which the harness lists each failing test twice.
const MAX_STEP_ROWS: usize = 85;

pub(super) fn starters_fail(sh: &Shell) -> Result<()> {
    for folder in repo::design_folders(sh, &[])? {
        let output = starter_fails(sh, &folder)?;
        // A trial drops an example whose code panics, so its absence is the only symptom.
        let has_example = output.lines().any(|line| line.starts_with("example: "));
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

/// Design 04's optional test must fail with the library's defaults, and show the cost and the syntax once it passes.
pub(super) fn library_test(sh: &Shell) -> Result<()> {
    let test = |package: &str| cmd!(sh, "cargo test --locked --package {package} --test dotnet -- --ignored");
    let output = expect::failure(test("retry-storm"), "5 of 9 scenarios failed")?;
    expect::contains(&output, "✗ with one shard down")?;
    expect::contains(&output, "(limit: at most 2.50; defaults: ")?;
    ensure!(
        !output.contains("options.Retry"),
        "{output}\nsettings that fail must not be shown as code"
    );
    let output = test("retry-storm-solution").read()?;
    for part in [
        "All 9 scenarios pass.",
        "The defaults serve",
        "options.Retry.Delay = TimeSpan.FromMilliseconds(200);",
    ] {
        expect::contains(&output, part)?;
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
    let all_steps = test().arg("--no-fail-fast").env_remove("RUST_BACKTRACE");
    let output = expect::failure(all_steps, "targets failed")?;
    let failed = output
        .lines()
        .filter(|line| line.trim_start().starts_with('`') && line.contains("--test step"))
        .count();
    let steps = repo::tracked_files(sh, &[&format!(":(glob)exercises/{folder}/tests/step*.rs")])?.len();
    ensure!(
        failed == steps,
        "{output}\n{folder}: the starter fails {failed} of its {steps} steps, but must fail all"
    );
    // Cargo's own messages follow the last summary, because they go to standard error.
    let blocks = output.split_inclusive("; finished in ");
    let blocks = Vec::from_iter(blocks.filter(|text| text.contains("\nrunning ")));
    // The library's block is empty until a learner adds a test to an answer file.
    ensure!(
        blocks.len() == 1 + steps && blocks[0].contains("running 0 tests"),
        "{output}\n{folder}: `cargo test` must run the library's tests and then only the steps; \
         under [lib] in the exercise's Cargo.toml, set `doctest = false` but not `test = false`"
    );
    for step in &blocks[1..] {
        check_first_failure(step).with_context(|| format!("{step}\n{folder}: see the output above"))?;
    }
    Ok(output)
}

/// One step's output must have one verdict, which fits on a screen.
fn check_first_failure(output: &str) -> Result<()> {
    let is_headline = |line: &&str| line.starts_with("✗ ");
    let verdicts = output.lines().filter(is_headline).count();
    ensure!(verdicts == 1, "a step shows {verdicts} verdicts, but must show one");
    let verdict = output.lines().skip_while(|line| !is_headline(line));
    let verdict = verdict.take_while(|line| !line.starts_with("test "));
    for (what, rows, limit) in [
        ("the verdict", rows(verdict), MAX_VERDICT_ROWS),
        ("the step's output", rows(output.lines()), MAX_STEP_ROWS),
    ] {
        ensure!(
            rows <= limit,
            "{what} takes {rows} rows of 80 columns; shorten it to {limit}"
        );
    }
    Ok(())
}

fn rows<'a>(lines: impl Iterator<Item = &'a str>) -> usize {
    lines.map(|line| line.chars().count().div_ceil(80).max(1)).sum()
}
