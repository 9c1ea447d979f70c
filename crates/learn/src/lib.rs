//! `cargo learn`: the guided path through the exercises.
//!
//! It finds the learner's place, runs one step, shows one verdict, and remembers. It never judges: that is done by the
//! exercise's own tests, which work just as well with `cargo test`. See `docs/decisions/0004-learner-interface.md`.

mod board;
mod calibration;
mod check;
mod cli;
mod dispute;
mod doctor;
mod export;
mod git;
mod keys;
mod lab;
mod list;
mod page;
mod replay;
mod report;
mod reset;
mod show;
mod solution;
mod watch;
mod worksheet;

use cli_support::{Outcome, term};
use std::process::ExitCode;
use workbook::progress;

/// Does what the command line says.
pub fn run() -> ExitCode {
    match cli::run() {
        // It did what was asked, with a record that began anew: the message stands above.
        Ok(Outcome::Done) if progress::was_damaged() => ExitCode::from(2),
        Ok(outcome) => outcome.into(),
        Err(error) => {
            // The cause stands on the same line, unless a terminal is too narrow for it: a reader who pastes one line
            // into an issue pastes all of it.
            term::warn(&format!("error: {error:#}"));
            ExitCode::from(2)
        }
    }
}
