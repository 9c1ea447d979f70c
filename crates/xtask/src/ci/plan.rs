//! The steps of the CI and nightly suites, in the order they are started. `docs/testing.md` describes them.

use super::coverage::Coverage::{Full, Sample};
use super::scheduler::Step;
use super::{
    book, browser, changed, examples, exercises, export, folder, generated, install, links, lint, newer_rust, parity,
    platforms, reality, step_runner, template, testing, traces, upgrade,
};
use crate::{features, released_answers, repo, speed};
use anyhow::Result;
use xshell::{Shell, cmd};

/// A prime, so that the nightly workflow reaches every shard even if only every second or third run starts.
const MUTANT_SHARDS: usize = 23;

const NEEDS_ARCHIVE: &[&str] = &["setup/programs", "folder/pack"];
const NEEDS_SITE: &[&str] = &["setup/npm", "setup/programs", "book/build"];

/// The steps of `cargo xtask ci --quick`, which need only Rust and git.
pub(super) const QUICK: &[&str] = &[
    "lint/format",
    "lint/features",
    "lint/unsafe",
    "lint/links",
    "lint/clippy",
    "exercises/static",
    "test/default",
    "test/tools",
];

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Suite {
    Ci,
    Nightly,
}

impl Suite {
    pub(super) fn command(self) -> &'static str {
        match self {
            Self::Ci => "ci",
            Self::Nightly => "nightly",
        }
    }
}

pub(super) fn steps(sh: &Shell, suite: Suite) -> Result<Vec<Step>> {
    match suite {
        Suite::Ci => ci_steps(sh),
        Suite::Nightly => nightly_steps(sh),
    }
}

/// Cheap checks come first, for early feedback. Cargo locks the target directory while it compiles, so `test/build`
/// comes next: it keeps every core busy, and leaves little for the later steps to compile or wait for.
fn ci_steps(sh: &Shell) -> Result<Vec<Step>> {
    let mut steps = vec![
        Step::new("lint/format", lint::format),
        Step::new("lint/features", features::check),
        Step::new("lint/unsafe", lint::unsafe_code),
        Step::new("lint/links", links::check),
        Step::new("lint/shell", lint::shell_scripts),
        xtask("exercises/static", "verify --texts"),
        Step::new("setup/npm", book::install_npm_packages),
        Step::new("lint/javascript", lint::javascript).after(&["setup/npm"]),
        Step::new("lint/workflows", lint::workflows).after(&["setup/npm"]),
        Step::new("lint/licences", lint::licences),
        Step::new("lint/clippy", lint::clippy),
        Step::new("exercises/upgrade", |sh| upgrade::check(sh, Sample)),
        cargo("test/build", "test-all --locked --no-run"),
        cargo("setup/book", "build --locked --package book"),
        Step::new("setup/programs", folder::build_programs),
        Step::new("setup/examples", examples::build),
        Step::new("labs/build", |sh| book::build_labs(sh, Suite::Ci)).after(&["setup/book"]),
        cargo("test/default", "test --locked --no-fail-fast").after(&["test/build"]),
        Step::new("test/tools", testing::tools).after(&["test/build"]),
        Step::new("book/build", |sh| book::build(sh, Suite::Ci)).after(&["labs/build"]),
        Step::new("book/check", book::check).after(&["book/build"]),
        Step::new("test/slow", |sh| testing::slow(sh, Sample)).after(&["test/build"]),
        Step::new("test/newer-rust", newer_rust::check)
            .after(&["test/build"])
            .apart_from(&["test", "browser"]),
        Step::new("labs/parity", |sh| parity::check_committed(sh, Sample)).after(&["setup/examples"]),
        Step::new("labs/verdicts", |sh| step_runner::parity(sh, Sample)).after(&["setup/examples"]),
        Step::new("folder/pack", |sh| folder::pack(sh, Sample)).after(&["book/build"]),
        Step::new("folder/update", |sh| folder::update(sh, Sample)).after(NEEDS_ARCHIVE),
        Step::new("folder/use", |sh| folder::first_session(sh, Sample)).after(NEEDS_ARCHIVE),
        Step::new("exercises/starters", exercises::starters_fail),
        Step::new("exercises/races", exercises::race_starters_fail),
        Step::new("exercises/library", exercises::library_test),
        Step::new("exercises/released", |sh| released_answers::check(sh, &[])),
        Step::new("lint/docs", |sh| lint::rustdoc(sh, Sample)),
    ];
    let verified = changed::designs_to_verify(sh)?;
    steps.push(run_released_answers(&verified));
    steps.extend(verified.iter().map(|number| verify_design(number)));
    // Compiled here, because nothing runs beside the checks themselves.
    steps.push(cargo("setup/reality", "build --locked --package reality"));
    steps.push(Step::new("browser/main", |sh| browser::check(sh, "main", Sample)).after(NEEDS_SITE));
    steps.push(Step::new("browser/webkit", |sh| browser::check(sh, "webkit", Sample)).after(NEEDS_SITE));
    steps.push(
        Step::new("reality", |sh| reality::real_servers(sh, Sample))
            .after(&["setup/reality"])
            .exclusive(),
    );
    Ok(steps)
}

fn nightly_steps(sh: &Shell) -> Result<Vec<Step>> {
    let mutants_shard = sh.var("DSR_SHARD").unwrap_or_else(|_| format!("0/{MUTANT_SHARDS}"));
    let mut steps = vec![
        Step::new("setup/npm", book::install_npm_packages),
        Step::new("labs/build", |sh| book::build_labs(sh, Suite::Nightly)),
        Step::new("book/build", |sh| book::build(sh, Suite::Nightly)).after(&["labs/build"]),
        Step::new("setup/programs", folder::build_programs),
        Step::new("setup/examples", examples::build),
        Step::new("folder/pack", |sh| folder::pack(sh, Full)).after(&["book/build"]),
        // The steps that CI runs with `Sample`, in full. A release must pass this part and `browser`.
        Step::new("release/tests", |sh| testing::slow(sh, Full)).apart_from(&["exercises"]),
        Step::new("release/use", |sh| folder::first_session(sh, Full)).after(NEEDS_ARCHIVE),
        Step::new("release/parity", |sh| parity::check_committed(sh, Full)).after(&["setup/examples"]),
        Step::new("release/verdicts", |sh| step_runner::parity(sh, Full)).after(&["setup/examples"]),
        Step::new("release/update", |sh| folder::update(sh, Full)).after(NEEDS_ARCHIVE),
        Step::new("release/docs", |sh| lint::rustdoc(sh, Full)),
        cargo("release/dsr", "check --locked --package dsr"),
        Step::new("release/upgrade", |sh| upgrade::check(sh, Full)),
        Step::new("book/export", export::whole_book).after(&["setup/npm", "book/build"]),
        xtask("mutants", &format!("mutants --engine {mutants_shard}")),
        Step::new("shuffled", testing::shuffled),
        Step::new("labs/parity", parity::check_built).after(&["labs/build", "setup/examples"]),
        Step::new("seeds", parity::check_many_seeds).after(&["labs/build", "setup/examples"]),
        analyser("seeds", "seeds::nightly_"),
        analyser("saturation", "nightly_verdicts_agree_with_long_runs"),
        analyser("comparison", "comparison::nightly_"),
        analyser("outages", "nightly_verdicts_on_availability"),
        analyser("advice", "nightly_advice_keeps_its_promises"),
        cargo(
            "drills/seeds",
            "test --locked --package drills -- --ignored --nocapture nightly_",
        ),
        Step::new("generated/labs", generated::modules).after(&["labs/build", "setup/examples"]),
        Step::new("generated/results", generated::results),
        Step::new("template/current", template::current),
        Step::new("template/released", template::released),
        Step::new("platforms", platforms::cross_check),
        Step::new("install/clone", install::fresh_clone),
        Step::new("install/package", install::package),
        Step::new("install/bundle", folder::offline_bundle).after(NEEDS_ARCHIVE),
        Step::new("install/own-workbook", install::own_workbook),
        Step::new("install/course", install::course_copy),
        Step::new("assets", book::third_party_assets).after(&["setup/npm"]),
        Step::new("traces", traces::import_from_sdk),
        Step::new("reality/sql", reality::sql_on_newest_postgresql).apart_from(&["exercises"]),
        Step::new("speed", |sh| speed::check(sh, false)),
        run_released_answers(&[]),
    ];
    let folders = repo::design_folders(sh, &[])?;
    let numbers = folders.iter().map(|folder| &folder[..2]);
    steps.extend(
        numbers
            .filter(|number| *number != changed::DEFAULT_DESIGN)
            .map(verify_design),
    );
    steps.extend(interpreter_steps(&folders));
    steps.push(Step::new("browser/main", |sh| browser::check(sh, "main", Full)).after(NEEDS_SITE));
    steps.push(Step::new("browser/webkit", |sh| browser::check(sh, "webkit", Full)).after(NEEDS_SITE));
    steps.push(Step::new("orca", |sh| browser::check(sh, "orca", Full)).after(NEEDS_SITE));
    steps.push(Step::new("release/reality", |sh| reality::real_servers(sh, Full)).exclusive());
    steps.push(Step::new("reality/shop", traces::predict_imported_shop).exclusive());
    steps.push(Step::new("reality/retry-libraries", reality::retry_libraries).exclusive());
    steps.push(Step::new("reality/outcomes", reality::recorded_outcomes).exclusive());
    steps.push(cargo("room/load", "room trial --people 300").exclusive());
    steps.push(cargo("room/crashes", "room trial --people 300 --kills 50").exclusive());
    Ok(steps)
}

fn cargo(name: &str, args: &'static str) -> Step {
    Step::new(name, move |sh| Ok(cmd!(sh, "cargo").args(args.split(' ')).run()?))
}

fn analyser(name: &str, test: &'static str) -> Step {
    Step::new(format!("analyser/{name}"), move |sh| {
        Ok(cmd!(
            sh,
            "cargo test --locked --package system-analyser -- --ignored --nocapture {test}"
        )
        .run()?)
    })
}

/// Calls this executable directly, because `cargo xtask` would wait for the build lock.
fn xtask(name: &str, args: &str) -> Step {
    let args = args.to_owned();
    Step::new(name, move |sh| {
        Ok(sh.cmd(std::env::current_exe()?).args(args.split_whitespace()).run()?)
    })
}

/// Runs the tests named `nightly_…`, which `test/slow` skips.
fn interpreter_steps(folders: &[String]) -> impl Iterator<Item = Step> {
    const ANSWERS: &str = "test --locked --package step-runner --test interpreted -- --ignored --nocapture";
    let mut steps = vec![
        cargo(
            "interpreter/language",
            "test --locked --package interpreter --test language -- --ignored nightly_",
        ),
        Step::new("interpreter/mutations", |sh| {
            Ok(cmd!(sh, "cargo").args(ANSWERS.split(' ')).arg("mutations::").run()?)
        }),
    ];
    steps.extend(folders.iter().cloned().map(|folder| {
        Step::new(format!("differential/{}", &folder[..2]), move |sh| {
            let tests = cmd!(sh, "cargo")
                .args(ANSWERS.split(' '))
                .args(["differential::nightly_", "examples::"]);
            Ok(tests.env("DSR_ONLY", &folder).run()?)
        })
    }));
    steps.into_iter().map(|step| step.apart_from(&["exercises"]))
}

/// `verify` deletes and rebuilds test executables, which would break a concurrent `cargo test`.
fn verify_design(number: &str) -> Step {
    xtask(&format!("exercises/{number}"), &format!("verify {number}")).apart_from(&["test", "shuffled", "exercises"])
}

/// Builds in the same way as [`verify_design`].
fn run_released_answers(designs: &[String]) -> Step {
    let args = format!("released-answers --run {}", designs.join(" "));
    xtask("exercises/released-verdicts", &args).apart_from(&["test", "shuffled", "exercises"])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shell() -> Shell {
        repo::shell(&cli_support::root::find().unwrap()).unwrap()
    }

    #[test]
    fn names_are_unique_and_prerequisites_come_first() {
        for suite in [Suite::Ci, Suite::Nightly] {
            let mut earlier = std::collections::BTreeSet::new();
            for step in steps(&shell(), suite).unwrap() {
                assert!(
                    step.prerequisites.iter().all(|&name| earlier.contains(name)),
                    "{}",
                    step.name
                );
                assert!(earlier.insert(step.name));
            }
        }
    }

    #[test]
    fn the_github_workflow_has_a_job_for_every_part() {
        let workflow = shell().read_file(".github/workflows/ci.yml").unwrap();
        let matrix = workflow
            .lines()
            .find_map(|line| line.trim().strip_prefix("part: "))
            .unwrap();
        let parts: Vec<String> = matrix.trim_matches(['[', ']']).split(", ").map(String::from).collect();
        let steps = ci_steps(&shell()).unwrap();
        assert_eq!(
            crate::ci::scheduler::select(&steps, &parts, true).unwrap().len(),
            steps.len()
        );
    }

    #[test]
    fn the_github_workflow_runs_every_nightly_step() {
        let workflow = shell().read_file(".github/workflows/nightly.yml").unwrap();
        let matrix = workflow.lines().map(str::trim).skip_while(|line| *line != "parts:");
        let jobs = matrix.skip(1).map_while(|line| line.strip_prefix("- "));
        let parts: Vec<String> = jobs.flat_map(str::split_whitespace).map(String::from).collect();
        // No parts would select every step.
        assert!(!parts.is_empty());
        let steps = nightly_steps(&shell()).unwrap();
        assert_eq!(
            crate::ci::scheduler::select(&steps, &parts, true).unwrap().len(),
            steps.len()
        );
    }

    #[test]
    fn the_github_workflow_reaches_every_shard_when_runs_are_cancelled() {
        let workflow = shell().read_file(".github/workflows/nightly.yml").unwrap();
        let choice = format!("DSR_SHARD=$((GITHUB_RUN_NUMBER % {MUTANT_SHARDS}))/{MUTANT_SHARDS} ");
        assert!(workflow.contains(&choice), "{choice}");
        for nights_per_run in 1..=7 {
            let shards = (0..MUTANT_SHARDS).map(|run| run * nights_per_run % MUTANT_SHARDS);
            assert_eq!(std::collections::BTreeSet::from_iter(shards).len(), MUTANT_SHARDS);
        }
    }

    #[test]
    fn a_release_waits_for_the_full_checks() {
        let workflow = shell().read_file(".github/workflows/release.yml").unwrap();
        for line in ["part: [release, browser]", "needs.checks.result == 'success'"] {
            assert!(workflow.contains(line), "{line}");
        }
    }

    #[test]
    fn the_quick_steps_are_part_of_ci() {
        let steps = ci_steps(&shell()).unwrap();
        for name in QUICK {
            assert!(steps.iter().any(|step| step.name == *name), "{name}");
        }
    }
}
