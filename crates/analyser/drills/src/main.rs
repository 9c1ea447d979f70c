//! Judges an answer for `cargo learn`, and helps authors to record, tune and verify drills.

use anyhow::{Context, Result};
use clap::{Parser, Subcommand};
use cli_support::files::write_atomically;
use cli_support::term::{print_document, say, warn};
use drills::{Check, Drill, Files, Model, Pick, SEED};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Judges, records and verifies drills. Every command except `judge` reveals their answers.
#[derive(Parser)]
struct Arguments {
    /// The workbook's root folder
    #[arg(long, global = true, default_value = ".")]
    root: PathBuf,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Judge an answer file. Exits with 0 if it passes, 1 if it does not, and 2 on an error
    Judge {
        number: String,
        /// The answer, or - for standard input
        file: PathBuf,
        /// Print the verdict or the mistake as JSON
        #[arg(long)]
        json: bool,
    },
    /// Write the results, starter and solution of these drills, or of all
    Record { numbers: Vec<String> },
    /// Check the rivals and repairs of these drills, or of all
    Verify {
        numbers: Vec<String>,
        /// How many seeds to try (1 to 1,000). After the first, only problems are printed
        #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=1_000))]
        seeds: u64,
    },
    /// Print a dashboard and the objectives
    Show {
        number: String,
        /// Simulate this rival instead
        #[arg(long, conflicts_with = "changes")]
        cause: Option<String>,
        /// Apply these changes, such as app=10,timeout=700ms
        #[arg(long, value_delimiter = ',')]
        changes: Vec<String>,
    },
    /// Print the outcome of each of these repairs
    Try {
        number: String,
        /// Such as timeout=100ms or app=10,timeout=700ms
        #[arg(required = true)]
        repairs: Vec<String>,
    },
    /// Try every combination of changes that is within the budget, with the numbers in the listed repairs
    Sweep {
        number: String,
        /// The most changes to combine
        #[arg(long, default_value_t = 2)]
        size: usize,
    },
}

fn main() -> ExitCode {
    let Arguments { root, command } = Arguments::parse();
    let outcome = match command {
        Command::Judge { number, file, json } => judge(&root, &number, &file, json),
        Command::Record { numbers } => for_each(&root, numbers, |number, model| record(&root, number, model)),
        Command::Verify { numbers, seeds } => for_each(&root, numbers, |_, model| verify(model, seeds)),
        Command::Show { number, cause, changes } => {
            for_each(&root, vec![number], |_, model| show(model, cause.as_deref(), &changes))
        }
        Command::Sweep { number, size } => for_each(&root, vec![number], |_, model| {
            summarise(model, &model.affordable(size)?)
        }),
        Command::Try { number, repairs } => for_each(&root, vec![number], |_, model| {
            let picks = |repair: &String| model.picks(&repair.split(',').map(String::from).collect::<Vec<_>>());
            summarise(model, &repairs.iter().map(picks).collect::<Result<Vec<_>, _>>()?)
        }),
    };
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            warn(&format!("error: {error:#}\n"));
            ExitCode::from(2)
        }
    }
}

fn judge(root: &Path, number: &str, file: &Path, as_json: bool) -> Result<bool> {
    let result = if file == Path::new("-") {
        let answer = std::io::read_to_string(std::io::stdin()).context("cannot read the answer from standard input")?;
        Drill::load(root, number).and_then(|drill| drills::judge(&drill, &answer))
    } else {
        drills::check_file(root, number, file)
    };
    match (&result, as_json) {
        (Ok(verdict), true) => print_document(&json!({ "verdict": verdict }).to_string()),
        (Err(mistake), true) => print_document(&json!({ "mistake": mistake }).to_string()),
        (Ok(verdict), false) => say(&verdict.text()),
        (Err(_), false) => {}
    }
    Ok(result?.passed())
}

/// Runs `task` on these drills, or on all, and returns whether it succeeded on each.
fn for_each(root: &Path, numbers: Vec<String>, task: impl Fn(&str, &Model<'_>) -> Result<bool>) -> Result<bool> {
    let numbers = if numbers.is_empty() {
        drills::numbers(root)?
    } else {
        numbers
    };
    anyhow::ensure!(
        !numbers.is_empty(),
        "no drills found; run this in the workbook's root folder, or pass --root"
    );
    let mut succeeded = true;
    for number in numbers {
        let files = Files::read(root, &number)?;
        let spec = files.spec()?;
        say(&format!("Drill {number}: {}\n", spec.title));
        succeeded &= task(&number, &Model::new(&number, &files.system, &spec)?)?;
    }
    Ok(succeeded)
}

fn record(root: &Path, number: &str, model: &Model<'_>) -> Result<bool> {
    let write = |path: &str, text: &str| {
        let file = root.join(path);
        std::fs::create_dir_all(file.parent().unwrap_or(root))
            .with_context(|| format!("cannot create the folder for {path}"))?;
        write_atomically(&file, text).map(|()| say(&format!("  wrote {path}\n")))
    };
    write(
        &drills::path_of(number, "results.json"),
        &drills::results_json(&model.record()?),
    )?;
    let drill = Drill::load(root, number)?;
    let [answer, starter, solution] = ["exercises/drills", "exercises/drills/.starter", "solutions/drills"]
        .map(|folder| format!("{folder}/{number}.toml"));
    let read = |path: &str| cli_support::files::read_if_exists(&root.join(path));
    let current = read(&answer)?;
    if current.is_none() || current == read(&starter)? {
        write(&answer, &drill.starter())?;
    } else {
        say(&format!("  kept {answer}, which has been edited\n"));
    }
    write(&starter, &drill.starter())?;
    write(&solution, &drill.solution())?;
    Ok(true)
}

fn verify(model: &Model<'_>, seeds: u64) -> Result<bool> {
    let mut problems = 0;
    for seed in SEED..SEED + seeds {
        for Check { holds, text } in model.verify(seed)? {
            if !holds {
                problems += 1;
                say(&format!("  PROBLEM on seed {seed}: {text}\n"));
            } else if seed == SEED {
                say(&format!("  ok  {text}\n"));
            }
        }
    }
    say(&format!("  Seeds: {seeds}. Problems: {problems}.\n"));
    Ok(problems == 0)
}

fn show(model: &Model<'_>, cause: Option<&str>, changes: &[String]) -> Result<bool> {
    if let Some(cause) = cause {
        say(&model.rival_dashboard(cause, SEED)?.text());
        return Ok(true);
    }
    let picks = model.picks(changes)?;
    say(&format!(
        "{}\nSimulated at a scale of 1:{}.\n",
        model.dashboard(&picks, SEED)?.text(),
        model.scale()?
    ));
    for objective in model.trial(&picks, SEED)?.objectives() {
        say(&format!("{objective}\n"));
    }
    Ok(true)
}

fn summarise(model: &Model<'_>, repairs: &[Vec<Pick>]) -> Result<bool> {
    for picks in repairs {
        say(&format!(
            "  [{}] {}\n",
            drills::label(picks),
            model.trial(picks, SEED)?.summary()
        ));
    }
    Ok(true)
}
