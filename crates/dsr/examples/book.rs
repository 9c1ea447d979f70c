//! `cargo book` in a learner's folder, where the book is prebuilt.
//!
//! It doesn't use `cli-support`, whose dependencies would delay the first page.

use anyhow::{Context, Result, bail};
use clap::{CommandFactory, Parser};
use std::process::ExitCode;

const PREBUILT: &str = "The book is already built. Its handouts.html page lists the class handouts.
To edit or rebuild the book, clone the repository.";

/// Serves this folder's copy of the book on 127.0.0.1
#[derive(Parser)]
#[command(bin_name = "cargo book", after_help = PREBUILT)]
struct Cli {
    #[arg(hide = true, default_value = "serve")]
    command: String,
    #[command(flatten)]
    server: dsr::server::Options,
    /// Open the book in the browser
    #[arg(long)]
    open: bool,
}

fn main() -> ExitCode {
    let Err(error) = run() else {
        return ExitCode::SUCCESS;
    };
    match error.downcast::<clap::Error>() {
        Ok(help) if !help.use_stderr() => help.exit(),
        Ok(usage) => drop(usage.print()),
        Err(error) => eprintln!("error: {error:#}"),
    }
    if cfg!(windows) {
        eprintln!("\nnote: ignore cargo's next line. On Windows, it calls any exit code but 0 an error.");
    }
    ExitCode::from(2)
}

fn run() -> Result<()> {
    // A clone's other commands have flags of their own, so explain before clap rejects those.
    let command = match std::env::args_os().nth(1).map(|word| word.display().to_string()) {
        Some(word) if !word.starts_with('-') => word,
        _ => Cli::try_parse()?.command,
    };
    match command.as_str() {
        "serve" => serve(&Cli::try_parse()?),
        "help" => Ok(Cli::command().print_help()?),
        other => bail!("`cargo book {other}` is not available in this folder\n\n{PREBUILT}"),
    }
}

fn serve(cli: &Cli) -> Result<()> {
    let here = std::env::current_dir()?;
    let root = here.ancestors().find(|folder| folder.join("crates/site/book").is_dir());
    let root = root.context("this is not a workbook folder; change to your workbook folder and try again")?;
    Ok(dsr::read::read(root, &cli.server, cli.open)?)
}
