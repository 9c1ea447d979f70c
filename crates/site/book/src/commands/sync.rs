//! `cargo book sync`: updates the files that repeat the book's text for people who read them outside the book.
//!
//! It doesn't build the book, and it trusts the cached results even if they are stale, so it takes seconds.

mod deck;
mod library_test;
mod pages;
mod questions;
mod readmes;
#[cfg(test)]
mod tests;

use crate::content::catalogue::Catalogue;
use crate::simulation::simulator::{CacheMode, Simulator};
use crate::support::finding::{Finding, Findings};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};

/// What is out of date. Paths are relative to the book's root.
#[derive(Debug, Default)]
pub(super) struct Plan {
    /// Each file to rewrite, with its new text.
    pub updates: Vec<(PathBuf, String)>,
    /// Passages that may need the same change, which only the author can judge.
    pub reminders: Vec<Finding>,
}

impl Plan {
    /// Compares every copy with its source, and writes nothing.
    ///
    /// # Errors
    /// Reports every source or copy that is invalid.
    pub(super) fn new(root: &Path) -> Result<Self> {
        let mut plan = Self::default();
        let mut errors = Findings::default();
        let catalogue = Catalogue::load(root)?;
        for design in &catalogue.designs {
            questions::plan(root, &design.manifest, &mut plan, &mut errors)?;
            library_test::plan(root, design, &mut plan, &mut errors)?;
        }
        let simulator = Simulator::new(root, CacheMode::Trusted);
        pages::plan(root, &catalogue, &simulator, &mut plan, &mut errors)?;
        readmes::plan(root, &catalogue, &simulator, &mut plan, &mut errors)?;
        errors.into_result()?;
        Ok(plan)
    }

    /// Writes the updates in order.
    pub(super) fn apply(&self, root: &Path) -> Result<()> {
        for (file, text) in &self.updates {
            let path = root.join(file);
            let folder = path.parent().unwrap_or(root);
            std::fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
            cli_support::files::write_atomically(&path, text)?;
        }
        Ok(())
    }
}

/// Reads a file that git may have checked out with Windows line endings.
fn read_text(root: &Path, file: &Path) -> Result<Option<String>> {
    Ok(read_if_exists(root, file)?.map(|text| text.replace("\r\n", "\n")))
}

/// Reads a file that may be absent, as the solutions are from a course's copy.
fn read_if_exists(root: &Path, file: &Path) -> Result<Option<String>> {
    let bytes = cli_support::files::read_if_exists(&root.join(file))?;
    let text = bytes.map(String::from_utf8).transpose();
    text.with_context(|| format!("{} is not UTF-8; save it in that encoding", file.display()))
}
