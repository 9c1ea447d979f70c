//! A learner's folder: its exercises, worksheets and progress, and the cargo commands that check them.

pub mod answers;
pub mod backup;
pub mod build;
pub mod claims;
pub mod delegate;
pub mod drills;
pub mod junit;
pub mod migrate;
pub mod opt_in;
pub mod pages;
pub mod progress;
pub mod replay;
pub mod runner;
pub mod simulator;
pub mod step_run;
pub mod steps;
pub mod task;
pub mod typed_path;
pub mod verdict;
pub mod worksheet;
pub mod workspace;

use anyhow::{Context, Result};
use std::io::ErrorKind;
use std::path::Path;

/// Reads a text file in any encoding that [`judge::text::read`] accepts. The error names the file.
pub fn read_text(path: &Path) -> Result<String> {
    judge::text::read(path).with_context(|| format!("cannot read {}", path.display()))
}

/// As [`read_text`], but a missing file is empty.
pub fn read_text_or_empty(path: &Path) -> Result<String> {
    match judge::text::read(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(String::new()),
        result => result.with_context(|| format!("cannot read {}", path.display())),
    }
}
