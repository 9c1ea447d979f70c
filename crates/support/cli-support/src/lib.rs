//! Utilities shared by the command-line tools: terminal output, safe file access, zips, escaping and spelling suggestions.

pub mod book_address;
pub mod browse;
pub mod capture;
pub mod clock;
pub mod csv;
pub mod exit;
pub mod files;
pub mod form;
pub mod generated;
pub mod hash;
pub mod parallel;
pub mod root;
pub mod suggest;
pub mod term;
pub mod text;
pub mod unzip;
mod wrap;
pub mod zip;

use std::process::ExitCode;
// Recent Cargo warns about a dependency that no code names.
use tools_hack as _;

/// The result of a command that ran without an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The command succeeded, or every test passed: exit code 0.
    Done,
    /// At least one test failed: exit code 1.
    Failed,
}

impl From<Outcome> for ExitCode {
    fn from(outcome: Outcome) -> ExitCode {
        match outcome {
            Outcome::Done => ExitCode::SUCCESS,
            Outcome::Failed => ExitCode::from(1),
        }
    }
}
