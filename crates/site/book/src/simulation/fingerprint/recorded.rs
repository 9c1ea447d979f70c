//! The file that says which sources a folder's modules or results came from.
//!
//! Each line holds a name, a space and a fingerprint. Keeping them apart from the results means that an edit which
//! changes no result changes only this file.

use anyhow::Result;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const FILE: &str = "fingerprint.txt";

/// The fingerprints in `folder`, by name. A missing or unreadable file has none.
pub(crate) fn read(folder: &Path) -> BTreeMap<String, String> {
    let text = fs::read_to_string(folder.join(FILE)).unwrap_or_default();
    let lines = text.lines().filter_map(|line| line.split_once(' '));
    lines.map(|(name, hash)| (name.into(), hash.into())).collect()
}

/// Replaces the fingerprints in `folder`, which is created if necessary.
pub(crate) fn write(folder: &Path, fingerprints: &BTreeMap<String, String>) -> Result<()> {
    let lines: String = fingerprints
        .iter()
        .map(|(name, hash)| format!("{name} {hash}\n"))
        .collect();
    fs::create_dir_all(folder)?;
    cli_support::files::write_atomically(&folder.join(FILE), &lines)
}
