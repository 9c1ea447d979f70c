//! `cargo learn`: the command-line guide to the exercises.
//!
//! It finds the current step, runs its tests, shows one verdict and records progress. Verdicts come from the exercises'
//! own tests, which also run under `cargo test`. Subcommands are declared in `cli/args.rs` and dispatched in `cli.rs`.

mod board;
mod calibration;
mod check;
mod claim;
mod cli;
mod conflicts;
mod customers;
mod dispute;
mod doctor;
mod drill;
mod export;
mod git;
mod hint;
mod lab;
mod last_check;
mod list;
mod packed;
mod page;
mod pager;
mod passing;
mod price;
mod races;
mod reading;
mod replay;
mod report;
mod reset;
mod restore;
mod reveal;
mod scorecard;
mod show;
mod solution;
mod target;
mod watch;
mod worksheet;

use cli_support::{Outcome, term};
use std::process::ExitCode;
use workbook::progress;

/// Runs the command line and returns the exit code.
pub fn run() -> ExitCode {
    match cli::run() {
        // The command succeeded, but a damaged progress file was replaced and reported.
        Ok(Outcome::Done) if progress::was_damaged() => ExitCode::from(2),
        Ok(outcome) => outcome.into(),
        Err(error) => {
            // Keep the causes on one line, so that they are pasted into bug reports together.
            term::warn(&format!("error: {error:#}"));
            ExitCode::from(2)
        }
    }
}
