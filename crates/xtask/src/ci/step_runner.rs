//! Runs the exercises' tests in WebAssembly under Node, and compares the verdicts with native ones.

use crate::{labs, repo};
use anyhow::{Context, Result, ensure};
use design_schema::belief;
use judge::Verdict;
use serde::Deserialize;
use walkdir::WalkDir;
use xshell::{Shell, cmd};

/// The first line of the output. Each later line is the verdict of one of these checks.
#[derive(Deserialize)]
struct CheckList {
    checks: Vec<Check>,
}

#[derive(Deserialize)]
struct Check {
    answer: String,
}

/// Covers each design's reference solution and one wrong answer per step.
pub(super) fn parity(sh: &Shell, numbers: &[&str]) -> Result<()> {
    let numbers: Vec<String> = numbers.iter().map(|&number| number.into()).collect();
    let designs = repo::design_folders(sh, &numbers)?;
    let mut wrong_answers = Vec::new();
    for design in &designs {
        wrong_answers.extend(first_wrong_answers(sh, design)?);
    }
    let answers = [&designs[..], &wrong_answers].concat().join(",");
    let mut features = vec!["--no-default-features".to_owned()];
    for design in &designs {
        features.push(format!("--features=designs/{}", &design["NN-".len()..]));
    }

    let root = sh.current_dir();
    let mut build = labs::build_command(&root, "step-runner")?;
    labs::output(build.args(&features).env("STEP_RUNNER_ANSWERS", &answers))?;
    let wasm = cmd!(sh, "node .ci/steps-node.mjs")
        .arg(labs::built_module(&root, "step_runner"))
        .read()?;
    let native = cmd!(
        sh,
        "cargo run --quiet --locked --package step-runner --example verdicts"
    )
    .args(&features)
    .env("STEP_RUNNER_ANSWERS", &answers)
    .read()?;

    for (native, wasm) in native.lines().zip(wasm.lines()).filter(|(native, wasm)| native != wasm) {
        println!("native: {native}\nwasm:   {wasm}");
    }
    ensure!(
        native == wasm,
        "the verdicts differ; look for platform maths, hash order or thread-local state in the judging code"
    );
    check_outcomes(&wasm, &wrong_answers)
}

/// Each step's first wrong answer that has a misconception, as a path relative to `solutions/`.
fn first_wrong_answers(sh: &Shell, design: &str) -> Result<Vec<String>> {
    let folder = sh.current_dir().join(format!("solutions/{design}/misconceptions"));
    let mut answers = Vec::new();
    for step in WalkDir::new(folder).min_depth(1).max_depth(1).sort_by_file_name() {
        let step = step?;
        let files = workbook::answers::rust_files(step.path());
        let mut names = files.iter().filter_map(|file| file.file_stem()?.to_str());
        if let Some(name) = names.find(|name| !belief::is_outside(name)) {
            let step = step.file_name().display();
            answers.push(format!("{design}/misconceptions/{step}/{name}.rs"));
        }
    }
    ensure!(
        !answers.is_empty(),
        "solutions/{design}/misconceptions has no wrong answers"
    );
    Ok(answers)
}

/// Equal output could be equally wrong, so the solutions must also pass and the wrong answers be diagnosed.
fn check_outcomes(output: &str, wrong_answers: &[String]) -> Result<()> {
    let mut lines = output.lines();
    let CheckList { checks } = serde_json::from_str(lines.next().context("the module printed nothing")?)?;
    let mut diagnosed = Vec::new();
    for (Check { answer }, line) in checks.iter().zip(lines) {
        let verdict: Verdict = serde_json::from_str(line).with_context(|| format!("not a verdict: {line}"))?;
        ensure!(
            verdict.passed || answer != "solution",
            "the reference solution fails:{verdict}"
        );
        if verdict.belief.as_ref() == Some(answer) {
            diagnosed.push(format!(
                "{}/misconceptions/{}/{answer}.rs",
                verdict.design, verdict.step
            ));
        }
    }
    for answer in wrong_answers {
        ensure!(
            diagnosed.contains(answer),
            "solutions/{answer} was not diagnosed with its misconception; run `cargo xtask verify` on its design"
        );
    }
    println!(
        "{} verdicts are identical natively and in WebAssembly, and {} wrong answers are diagnosed",
        checks.len(),
        wrong_answers.len()
    );
    Ok(())
}
