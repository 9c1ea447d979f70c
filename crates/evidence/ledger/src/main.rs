//! `cargo run -p ledger`: recomputes published numbers.

use clap::{Parser, Subcommand, ValueEnum};
use ledger::{Finding, Ledger};
use serde::Serialize;
use std::path::PathBuf;
use std::process::ExitCode;

/// Recomputes published numbers with the models and designs of this repository, and reports which ones agree.
///
/// The exit code is 0 when every entry is reproduced or marked as not reproduced, 1 when a value is out of
/// tolerance, and 2 when the input cannot be read.
#[derive(Parser)]
#[command(name = "ledger", version, args_conflicts_with_subcommands = true, after_help = EXAMPLES)]
struct Cli {
    /// Recompute the entries in this file instead of the repository's; can be repeated
    #[arg(long, value_name = "FILE")]
    file: Vec<PathBuf>,
    /// Only recompute entries with TEXT in their id, title, source, pages or models
    #[arg(long, value_name = "TEXT")]
    filter: Option<String>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Table, global = true)]
    format: Format,
    #[command(subcommand)]
    command: Option<Command>,
}

const EXAMPLES: &str = "\
Examples:
  cargo run -p ledger                                              recompute every entry
  cargo run -p ledger -- --filter erlang                           recompute matching entries
  cargo run -p ledger -- --file mine.toml --format json            check your own entries, as JSON
  cargo run -p ledger -- models tails                              list models, inputs and units
  cargo run -p ledger -- eval tails.any_slow slow=1% parts=100     run one model on your own numbers";

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Table,
    Json,
}

#[derive(Subcommand)]
enum Command {
    /// List models and experiments with inputs, units and ranges
    Models {
        /// Only list models that match TEXT, such as erlang, replicas or price
        #[arg(value_name = "TEXT", default_value = "")]
        text: String,
    },
    /// Run one model; values accept units, such as 10GB, 30min or 1%
    Eval {
        /// The model id, as listed by `models`
        #[arg(value_name = "ID")]
        id: String,
        /// A value for each of the model's inputs
        #[arg(value_name = "NAME=VALUE")]
        inputs: Vec<String>,
    },
}

fn main() -> ExitCode {
    match run(&Cli::parse()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(wrong) => {
            eprintln!("{wrong}");
            ExitCode::from(2)
        }
    }
}

fn run(cli: &Cli) -> Result<bool, String> {
    match &cli.command {
        Some(Command::Models { text }) => {
            let models = ledger::models_with(text)?;
            print(cli.format, &models, || ledger::list_models(&models))?;
            Ok(true)
        }
        Some(Command::Eval { id, inputs }) => {
            let answer = ledger::eval(id, inputs)?;
            print(cli.format, &answer, || answer.table())?;
            Ok(true)
        }
        None => {
            let mut ledger = read(&cli.file)?;
            if let Some(text) = &cli.filter {
                ledger.filter(text)?;
            }
            let report = ledger.recompute_on_all_cores();
            print(cli.format, &report, || ledger::table(&report))?;
            Ok(report.holds())
        }
    }
}

fn print(format: Format, answer: &impl Serialize, table: impl Fn() -> String) -> Result<(), String> {
    match format {
        Format::Table => print!("{}", table()),
        Format::Json => println!("{}", serde_json::to_string_pretty(answer).map_err(|e| e.to_string())?),
    }
    Ok(())
}

fn read(files: &[PathBuf]) -> Result<Ledger, String> {
    let render = |all: Vec<Finding>| all.iter().map(Finding::to_string).collect::<Vec<_>>().join("\n");
    if files.is_empty() {
        let here = std::env::current_dir().map_err(|e| format!("cannot read the current directory: {e}"))?;
        let root = cli_support::root::above(&here)
            .filter(|root| root.join(Ledger::FOLDER).is_dir())
            .ok_or(
                "no data/ledger/ directory with entries was found here or in a parent directory; run this inside the \
             repository, or name a file with --file",
            )?;
        return Ledger::load(&root).map_err(render);
    }
    let mut all = Ledger::default();
    for file in files {
        for entry in Ledger::open(file).map_err(render)?.entries {
            if all.entries.iter().any(|e| e.id == entry.id) {
                return Err(format!(
                    "{}:{}: the id “{}” is already in use; choose another",
                    file.display(),
                    entry.line,
                    entry.id
                ));
            }
            all.entries.push(entry);
        }
    }
    Ok(all)
}
