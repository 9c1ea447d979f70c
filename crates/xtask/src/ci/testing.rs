//! Summarises test runs, and defines those that need more than one cargo command.

use super::coverage::Coverage;
use crate::test_all;
use anyhow::Result;
use xshell::{Shell, cmd};

/// The slow tests that a sample leaves out, as filters on their names.
const SLOWEST_TESTS: &[&str] = &[
    // Sweeps of seeds or settings.
    "a_rare_collapse_is_found_on_every_seed",
    "busy_queues_that_miss_their_slo_never_pass_by_chance",
    "inactive_knobs_have_no_effect",
    "sampled_answers_do_not_depend_on_the_seeds",
    "the_initial_result_depends_on_both_axes",
    "the_standard_error_is_a_quarter_of_a_millisecond",
    // Long runs of the analyser.
    "a_close_result_is_run_for_longer_and_shows_its_uncertainty",
    "a_storm_that_stops_the_run_is_never_met",
    "capstone_proposals_match_before_and_during_an_outage",
    "the_table_agrees_with_a_custom_fault_of_the_duration_that_it_states",
    // Generated systems, traces and programs.
    "any_spans_give_a_valid_description_in_many_cases",
    "brute_force::",
    "garbage_is_rejected_or_run_without_a_crash",
    "mutated_examples_are_rejected_or_analysed",
    "mutations::",
    // Recorded results. `cargo test-all` still checks the drills' dashboards.
    "every_drill_is_fair_and_its_results_are_current",
    "reference_reports_are_reproducible",
    // The sample grades week 3, and compares every week's command with its slides.
    "every_week_gives_full_marks_only_for_all_of_its_work",
    // `exercises/starters` judges them natively.
    "every_starter_file_is_unfinished_or_misses_a_limit",
    // The room and `dsr read` each take 30 s to time out.
    "a_client_that_stops_reading_is_dropped",
];

/// Runs what `cargo test-all` adds to `cargo test`.
pub(super) fn tools(sh: &Shell) -> Result<()> {
    let exclusions = test_all::without_default_members(sh)?;
    Ok(cmd!(sh, "cargo test-all --locked --no-fail-fast {exclusions...}").run()?)
}

/// Runs the ignored tests, except those named `nightly_…`, which have steps of their own, and the customers, of which
/// a solution must fail one.
pub(super) fn slow(sh: &Shell, coverage: Coverage) -> Result<()> {
    let left_out = if coverage == Coverage::Sample {
        SLOWEST_TESTS
    } else {
        &[]
    };
    let skips = left_out.iter().flat_map(|filter| ["--skip", filter]);
    Ok(cmd!(
        sh,
        "cargo test-all --locked --no-fail-fast --tests -- --ignored --skip nightly_ --skip ::customer_ {skips...}"
    )
    .run()?)
}

/// Reduces the output of `cargo test` to the name, count and result of each test binary that ran anything.
pub(super) fn report(output: &str) -> String {
    let mut report = String::new();
    let (mut binary, mut count) = ("", "");
    for line in output.lines() {
        if ["Running ", "Doc-tests "]
            .iter()
            .any(|start| line.trim_start().starts_with(start))
        {
            binary = line;
        } else if line.starts_with("running ") {
            count = line;
        } else if line.starts_with("test result: ") && !line.contains(" 0 passed; 0 failed") {
            report += &format!("{binary}\n{count}\n{line}\n");
        }
    }
    report
}

/// Runs the tests in random order, serially and in parallel, to find tests that depend on each other.
pub(super) fn shuffled(sh: &Shell) -> Result<()> {
    // --shuffle is unstable. Setting RUSTC_BOOTSTRAP only for the test binaries avoids a rebuild.
    let runner = "target.'cfg(all())'.runner = ['env', 'RUSTC_BOOTSTRAP=1']";
    for threads in [Some("--test-threads=1"), None] {
        cmd!(
            sh,
            "cargo test-all --locked --tests --config {runner} -- -Zunstable-options --shuffle {threads...}"
        )
        .run()?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_report_keeps_only_binaries_that_ran_tests() {
        let ran = "  Running tests/a.rs\nrunning 1 test\ntest result: ok. 1 passed; 0 failed\n";
        let empty = "  Doc-tests b\n\nrunning 0 tests\n\ntest result: ok. 0 passed; 0 failed\n";
        let output = format!(
            "  Compiling a\n{}{empty}",
            ran.replace("test\n", "test\ntest x ... ok\n")
        );
        assert_eq!(report(&output), ran);
    }
}
