//! The on-disk result cache: one TSV file per design and one for the ledger.
//!
//! Each line is a query and its JSON result. The fingerprints of the files' sources are [`recorded`] beside them.

use crate::simulation::fingerprint::recorded;
use anyhow::Result;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The committed cache, relative to the workspace root. Only `cargo book compute` writes to it.
pub(super) const COMMITTED: &str = "crates/site/book/cache";
/// Where an ordinary build stores the results that it had to compute.
pub(super) const LOCAL: &str = "target/book-results";

/// How a build uses cached results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CacheMode {
    /// Uses results whose fingerprint matches, and computes the rest into `target/`.
    Checked,
    /// Like [`Self::Checked`], but fails if a result differs from the committed one or is not committed.
    Compared,
    /// Uses the committed results even if they are stale, and computes only the missing ones into `target/`.
    Trusted,
    /// Uses the committed results whose fingerprint matches, computes the rest, and replaces the committed cache.
    Update,
    /// [`Self::Update`] for the named cache files, and [`Self::Trusted`] for the rest.
    UpdateOnly(Vec<String>),
    /// Computes every result and replaces the committed cache.
    Refresh,
}

impl CacheMode {
    /// [`Self::Trusted`] if `DSR_TRUST_CACHE=1`, otherwise [`Self::Checked`].
    pub(crate) fn from_env() -> Self {
        if std::env::var_os("DSR_TRUST_CACHE").is_some_and(|value| value == "1") {
            Self::Trusted
        } else {
            Self::Checked
        }
    }

    /// The mode for reading results again, once a build in this mode has saved them.
    pub(crate) fn after_saving(&self) -> Self {
        match self {
            Self::Trusted | Self::UpdateOnly(_) => Self::Trusted,
            Self::Checked | Self::Compared | Self::Update | Self::Refresh => Self::Checked,
        }
    }

    /// Whether this file's committed results are used whatever their fingerprint.
    pub(super) fn trusts(&self, file: &str) -> bool {
        matches!(self, Self::Trusted | Self::UpdateOnly(_)) && !self.replaces(file)
    }

    /// Whether the build rewrites this committed file.
    pub(super) fn replaces(&self, file: &str) -> bool {
        match self {
            Self::Update | Self::Refresh => true,
            Self::UpdateOnly(files) => files.iter().any(|name| name == file),
            Self::Checked | Self::Compared | Self::Trusted => false,
        }
    }
}

/// The contents of one cache file.
#[derive(Clone, Default)]
pub(super) struct CacheFile {
    pub(super) fingerprint: String,
    pub(super) results: BTreeMap<String, String>,
}

impl CacheFile {
    /// Reads a file, treating a missing or unreadable one as empty.
    pub(super) fn read(folder: &Path, name: &str) -> Self {
        let fingerprint = recorded::read(folder).remove(name).unwrap_or_default();
        let text = fs::read_to_string(path(folder, name)).unwrap_or_default();
        let rows = text.lines().filter_map(|line| line.split_once('\t'));
        Self { fingerprint, results: rows.map(|(query, result)| (query.into(), result.into())).collect() }
    }

    /// Writes atomically, so that a concurrent build never reads half a file.
    pub(super) fn write(&self, folder: &Path, name: &str) -> Result<()> {
        let rows: String = self
            .results
            .iter()
            .map(|(query, result)| format!("{query}\t{result}\n"))
            .collect();
        // An interrupted write must not leave the new results under the old fingerprint.
        let mut fingerprints = recorded::read(folder);
        fingerprints.remove(name);
        recorded::write(folder, &fingerprints)?;
        cli_support::files::write_atomically(&path(folder, name), &rows)?;
        fingerprints.insert(name.into(), self.fingerprint.clone());
        recorded::write(folder, &fingerprints)
    }
}

pub(super) fn path(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}.tsv"))
}
