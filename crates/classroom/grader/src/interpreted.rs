//! Judges a step with the interpreter. Each step gets a process, because a process runs only one test at a time.

use crate::deadline::{Deadline, OutOfTime};
use crate::grade::{State, StepResult};
use anyhow::{Context, Result};
use interpreter::{Error, ErrorKind};
use judge::Report;
use std::path::Path;
use std::time::Duration;
use std::{env, fs};

/// A backstop: the interpreter's own limits normally stop an answer first.
const TIMEOUT: Duration = Duration::from_secs(300);

#[derive(clap::Args)]
pub(crate) struct Args {
    design: String,
    step: String,
    /// Passed by the test runner, and ignored.
    #[arg(long = "color")]
    _color: Option<String>,
}

pub(crate) fn judge(design: &str, step: &str, exercise: &Path, deadline: Deadline) -> Result<StepResult> {
    let ran = workbook::runner::run(
        &env::current_exe()?,
        exercise,
        &["interpret", design, step],
        &[],
        TIMEOUT,
        &|| deadline.has_passed(),
    )?;
    Ok(match fs::read(exercise.join(format!("{step}.json"))) {
        Ok(json) => serde_json::from_slice(&json)?,
        Err(_) if ran.stopped => return Err(OutOfTime.into()),
        Err(_) if ran.timed_out => StepResult::stopped("timed out after 5 minutes"),
        Err(_) => StepResult::new(
            State::NotGraded,
            format!("The interpreter failed: {:.500}", ran.output.trim()),
        ),
    })
}

/// The child process, which runs in a folder with the answer and leaves its result there.
pub(crate) fn work(Args { design, step, .. }: &Args) -> Result<()> {
    let source = judge::text::read(Path::new(&format!("src/{step}.rs")))?;
    let found = step_runner::steps().find(|each| each.design == design && each.step == step);
    let result = run_tests(
        found.with_context(|| format!("this build has no {design}/{step}"))?,
        &source,
    )?;
    Ok(fs::write(format!("{step}.json"), serde_json::to_vec(&result)?)?)
}

fn run_tests(step: &'static step_runner::Step, source: &str) -> Result<StepResult> {
    let answer = match step.check(source) {
        Ok(answer) => answer,
        Err(error) => return Ok(rejected(&error)),
    };
    let mut reports = Vec::new();
    for test in step.tests.iter().filter(|test| !test.ignored) {
        let outcome = answer
            .run(test.name)
            .with_context(|| format!("{} gave no verdict", test.name))?;
        let report: Report = serde_json::from_str(&outcome.verdict)?;
        if !report.passed {
            return Ok(match outcome.fault {
                // An answer that exceeds the interpreter's limits may still pass when compiled.
                Some(error) if error.kind != ErrorKind::Panic => rejected(&error),
                _ => {
                    let mut result = StepResult::of_failure(report);
                    result.feedback.extend(
                        answer
                            .warnings()
                            .iter()
                            .map(|text| format!("\ncheck your Rust: {text}")),
                    );
                    result
                }
            });
        }
        reports.push(report);
    }
    Ok(StepResult::of_pass(&reports))
}

fn rejected(error: &Error) -> StepResult {
    let state = if error.kind == ErrorKind::Invalid {
        State::DoesNotCompile
    } else {
        State::NotGraded
    };
    match error.position.line {
        0 => StepResult::new(state, &error.message),
        line => StepResult::new(state, format!("Line {line}: {}", error.message)),
    }
}
