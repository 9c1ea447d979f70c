//! Runs a design's simulation and tells the result in words, as one JSON document on standard output.
//!
//! ```text
//! simulate lab NN [NAME=VALUE …]          the lab, its knobs, and which of them are turned   (design_schema::lab::Lab)
//! simulate run NN SEED [NAME=VALUE …]     a complete run of the lab                          (design_schema::lab::Run)
//! simulate truths NN                      what it gives for each question, former ones too   (design_schema::lab::Truth, a list)
//! simulate form NN                        the lab before it runs                             (design_schema::page::Form)
//! simulate facts NN                       what the design's pages quote                      (design_schema::page::Fact, a list)
//! simulate shown NN [NAME=VALUE …]        the results of the lab's run with the first seed    (design_schema::page::Fact, a list)
//! simulate compare NN ONE < OTHER [NAME=VALUE …] [with NAME=VALUE …]   on how many seeds that holds       (design_schema::page::Compared)
//! simulate figure NN NAME WIDTH …         a drawing for each width, in CSS pixels            (design_schema::page::Figure, a list)
//! simulate sweep NN SEEDS [NAME=VALUES …] [--shard I/N]   the lab's results over seeds and settings, as CSV
//! ```
//!
//! `cargo learn` asks the first three and shows what they say, `cargo book` the next five and keeps the answers; the last is for who
//! designs or doubts a lab. It is a program of its own, so that who starts with the exercises, or reads the book, waits for the compiler
//! when a simulation is wanted and not before. See `docs/decisions/0008-learn-without-the-simulator.md`.

mod compare;
mod page;
#[cfg(test)]
mod random;
mod sweep;
mod words;

use design_schema::lab as told;
use design_schema::manifest::{Manifest, Question, ever};
use designs::Design;
use designs::lab::{Lab, Picture, Run, read_knobs};
use serde::Serialize;
use std::io::Write as _;
use std::process::ExitCode;

/// Simulated events in one go; the result does not depend on it.
const EVENTS: u64 = 1_000_000;
/// Width that a picture is drawn for; only its words and numbers are told.
const WIDTH: f64 = 720.0;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match answer(&words) {
        // A reader who closed the pipe has seen enough.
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

/// What is asked for, as JSON or CSV.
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
                 shown NN [NAME=VALUE …]; figure NN NAME WIDTH …; sweep NN SEEDS [NAME=VALUES …] [--shard I/N]. \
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
    designs::find(name).ok_or_else(|| format!("no design {name:?} in DESIGNS (crates/designs/src/lib.rs)"))
}

/// `name=value` words as one value a knob.
fn read(lab: &dyn Lab, knobs: &[&str]) -> Result<Vec<f64>, String> {
    let pair = |text: &&str| match text.split_once('=') {
        Some((name, value)) => Ok((name.to_owned(), value.to_owned())),
        None => Err(format!("{text:?} is not a parameter setting; write name=value")),
    };
    let pairs: Vec<(String, String)> = knobs.iter().map(pair).collect::<Result<_, _>>()?;
    read_knobs(lab, pairs.iter().map(|(name, value)| (name.as_str(), value.as_str())))
}

fn lab(lab: &dyn Lab, knobs: &[&str]) -> told::Lab {
    told::Lab {
        title: lab.title().into(),
        setup: lab.setup().into(),
        knobs: lab.knobs().iter().map(words::knob).collect(),
        scenes: words::scenes(lab),
        turned: read(lab, knobs).map(|values| words::turned(lab, &values)),
    }
}

fn run(lab: &dyn Lab, knobs: &[&str], seed: u64) -> Result<told::Run, String> {
    let picture = finish(&mut *lab.start(&read(lab, knobs)?, seed));
    Ok(told::Run {
        summary: picture.summary,
        facts: picture.facts.iter().map(|f| [f.label.clone(), f.text()]).collect(),
        table: picture.table,
    })
}

/// Runs a lab to its end.
fn finish(run: &mut dyn Run) -> Picture {
    while run.advance(EVENTS) {}
    run.picture(WIDTH)
}

fn truths(design: &Design, manifest: &Manifest) -> Vec<told::Truth> {
    let questions: Vec<&Question> = ever(&manifest.questions).collect();
    let of = questions.iter().zip(design.truths(&questions));
    of.map(|(question, value)| told::Truth { id: question.id.clone(), value: value.to_string() })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_is_told_as_the_lab_gives_it() {
        let text = answer(&["run", "02", "3", "leaves=20", "hedge_after=20"]).unwrap();
        let told: told::Run = serde_json::from_str(&text).unwrap();
        let lab = design("02").unwrap().0.lab;
        let mut run = lab.start(&read(lab, &["leaves=20", "hedge_after=20"]).unwrap(), 3);
        while run.advance(12_345) {}
        let picture = run.picture(300.0);
        assert_eq!((&told.summary, &told.table), (&picture.summary, &picture.table));
        let facts: Vec<[String; 2]> = picture.facts.iter().map(|f| [f.label.clone(), f.text()]).collect();
        assert_eq!(told.facts, facts);
    }

    #[test]
    #[ignore = "a slow proof: .ci/run runs it"]
    fn every_truth_arrives_whole() {
        let text = answer(&["truths", "02"]).unwrap();
        let told: Vec<told::Truth> = serde_json::from_str(&text).unwrap();
        let (design, manifest) = design("02").unwrap();
        let values: Vec<f64> = told.iter().map(|t| t.value.parse().unwrap()).collect();
        let questions: Vec<&Question> = ever(&manifest.questions).collect();
        assert_eq!(values, design.truths(&questions));
        assert!(told.iter().zip(&questions).all(|(t, q)| t.id == q.id));
    }

    #[test]
    fn what_is_wrong_is_said() {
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
        let lab: told::Lab = serde_json::from_str(&text).unwrap();
        assert!(lab.turned.unwrap_err().contains("nope"));
    }
}
