//! Runs a design's simulation and prints the result as JSON, using the types in [`design_schema`].
//!
//! ```text
//! lab NN [NAME=VALUE …]                         knobs, scenarios and overrides              lab::Lab
//! run NN SEED [NAME=VALUE …]                    one complete run                            lab::Run
//! truths NN                                     answers to current and former questions     [lab::Truth]
//! form NN                                       the lab's form                              page::Form
//! facts NN                                      the facts that the chapter quotes           [page::Fact]
//! shown NN [NAME=VALUE …]                       results with the default seed               [page::Fact]
//! along NN RESULT,… [NAME=VALUES …]             selected results of several runs            rows of numbers
//! compare NN A < B [NAME=VALUE …] [with …]      how many seeds satisfy the inequality       page::Compared
//! figure NN NAME WIDTH …                        a design's figure at each CSS pixel width   [page::Figure]
//! drawn NN NAME WIDE NARROW [NAME=VALUE …]      a lab run's figure at two widths            [page::Figure]
//! recorded NN UNTIL [NAME=VALUE …]              the start of a run, for a live figure       recording::Recording
//! sampled NN UNTIL [NAME=VALUE …]               the same, for a figure of the system        samples::Samples
//! sweep NN SEEDS [NAME=VALUES …] [--shard I/N]  results over seeds and settings             CSV
//! ```
//!
//! `cargo learn` uses the first three commands. `cargo book` uses the rest, except `sweep`, and caches the results.
//! This is a separate binary so that the designs are compiled only when a simulation is needed; see
//! `docs/decisions/0008-learn-without-the-simulator.md`. It contains every design by default, but both commands build
//! it with only the designs they need.

mod compare;
mod describe;
mod page;
#[cfg(test)]
mod proptests;
mod sweep;

use design_schema::lab as schema;
use design_schema::manifest::{Manifest, Question, ever};
use designs::Design;
use designs::lab::{Lab, LabRun, Picture, read_knobs};
use serde::Serialize;
use std::io::Write as _;
use std::process::ExitCode;

/// Events per batch. This does not affect the result.
const EVENTS: u64 = 1_000_000;
/// Rendering width. Only the picture's text and numbers are output.
const WIDTH: f64 = 720.0;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match answer(&words) {
        // Exit quietly on a broken pipe.
        Ok(text) => match writeln!(std::io::stdout(), "{text}") {
            Ok(()) => ExitCode::SUCCESS,
            Err(_) => ExitCode::from(1),
        },
        Err(why) => {
            eprintln!("lab-runner: {why}");
            ExitCode::from(2)
        }
    }
}

/// Runs a command and returns its JSON or CSV output.
fn answer(words: &[&str]) -> Result<String, String> {
    match words {
        ["lab", name, knobs @ ..] => json(&lab(design(name)?.0.lab, knobs)),
        ["run", name, seed, knobs @ ..] => {
            let seed = seed
                .parse()
                .map_err(|_| format!("{seed:?} is not a valid seed; use a whole number"))?;
            json(&run(design(name)?.0.lab, knobs, seed)?)
        }
        ["truths", name] => {
            let (design, manifest) = design(name)?;
            json(&truths(design, &manifest))
        }
        ["sweep", words @ ..] => {
            let cores = std::thread::available_parallelism().map_or(1, usize::from);
            Ok(sweep::Sweep::read(words)?.table(cores))
        }
        _ => page::answer(words).unwrap_or_else(|| {
            Err(
                "expected one of these commands: lab NN [NAME=VALUE …]; run NN SEED [NAME=VALUE …]; truths NN; form NN; facts NN; \
                 shown NN [NAME=VALUE …]; figure NN NAME WIDTH …; recorded NN UNTIL [NAME=VALUE …]; \
                 sampled NN UNTIL [NAME=VALUE …]; sweep NN SEEDS [NAME=VALUES …] [--shard I/N]. \
                 For example: cargo run -p lab-runner -- run 02 7. For human-readable output, use `cargo learn lab`"
                    .into(),
            )
        }),
    }
}

fn json(value: &impl Serialize) -> Result<String, String> {
    serde_json::to_string(value).map_err(|e| e.to_string())
}

fn design(name: &str) -> Result<(&'static Design, Manifest), String> {
    designs::find(name).ok_or_else(|| {
        format!(
            "no design {name:?} in this build; check the enabled features, and DESIGNS in crates/designs/src/lib.rs"
        )
    })
}

/// Parses `name=value` arguments into a value for every knob.
fn read(lab: &dyn Lab, knobs: &[&str]) -> Result<Vec<f64>, String> {
    let pair = |text: &&str| match text.split_once('=') {
        Some((name, value)) => Ok((name.to_owned(), value.to_owned())),
        None => Err(format!("{text:?} is not a parameter setting; write name=value")),
    };
    let pairs: Vec<(String, String)> = knobs.iter().map(pair).collect::<Result<_, _>>()?;
    read_knobs(lab, pairs.iter().map(|(name, value)| (name.as_str(), value.as_str())))
}

fn lab(lab: &dyn Lab, knobs: &[&str]) -> schema::Lab {
    schema::Lab {
        title: lab.title().into(),
        setup: lab.setup().into(),
        knobs: lab.knobs().iter().map(describe::knob).collect(),
        scenarios: describe::scenarios(lab),
        overrides: read(lab, knobs).map(|values| describe::overrides(lab, &values)),
    }
}

fn run(lab: &dyn Lab, knobs: &[&str], seed: u64) -> Result<schema::Run, String> {
    let picture = finish(&mut *lab.start(&read(lab, knobs)?, seed));
    Ok(schema::Run {
        summary: picture.summary,
        facts: picture.facts.iter().map(|f| [f.label.clone(), f.text()]).collect(),
        table: picture.table,
    })
}

/// Runs a lab to its end.
fn finish(run: &mut dyn LabRun) -> Picture {
    while run.advance(EVENTS) {}
    run.picture(WIDTH)
}

fn truths(design: &Design, manifest: &Manifest) -> Vec<schema::Truth> {
    let questions: Vec<&Question> = ever(&manifest.questions).collect();
    let of = questions.iter().zip(design.truths(&questions));
    of.map(|(question, value)| schema::Truth { id: question.id.clone(), value: value.to_string() })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn run_output_matches_the_lab() {
        let text = answer(&["run", "02", "3", "leaves=20", "hedge_after=20"]).unwrap();
        let schema: schema::Run = serde_json::from_str(&text).unwrap();
        let lab = design("02").unwrap().0.lab;
        let mut run = lab.start(&read(lab, &["leaves=20", "hedge_after=20"]).unwrap(), 3);
        while run.advance(12_345) {}
        let picture = run.picture(300.0);
        assert_eq!((&schema.summary, &schema.table), (&picture.summary, &picture.table));
        let facts: Vec<[String; 2]> = picture.facts.iter().map(|f| [f.label.clone(), f.text()]).collect();
        assert_eq!(schema.facts, facts);
    }

    #[test]
    #[ignore = "slow: simulates every design"]
    fn truths_keep_full_precision() {
        let text = answer(&["truths", "02"]).unwrap();
        let schema: Vec<schema::Truth> = serde_json::from_str(&text).unwrap();
        let (design, manifest) = design("02").unwrap();
        let values: Vec<f64> = schema.iter().map(|t| t.value.parse().unwrap()).collect();
        let questions: Vec<&Question> = ever(&manifest.questions).collect();
        assert_eq!(values, design.truths(&questions));
        assert!(schema.iter().zip(&questions).all(|(t, q)| t.id == q.id));
    }

    #[test]
    fn invalid_arguments_give_descriptive_errors() {
        for (words, says) in [
            (&[][..], "truths NN"),
            (&["truths", "00"], "no design \"00\""),
            (&["run", "02", "x"], "not a valid seed"),
            (&["run", "02", "7", "leaves"], "name=value"),
            (&["run", "02", "7", "nope=1"], "it has"),
        ] {
            let why = answer(words).unwrap_err();
            assert!(why.contains(says), "{words:?}: {why}");
        }
        let text = answer(&["lab", "02", "nope=1"]).unwrap();
        let lab: schema::Lab = serde_json::from_str(&text).unwrap();
        assert!(lab.overrides.unwrap_err().contains("nope"));
    }
}
