//! Reads releases, bundles and exports into memory, with size limits and path validation.

use crate::zip;
use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use walkdir::WalkDir;

/// File contents by relative path, with `/` as the separator.
pub(crate) type Files = BTreeMap<String, Vec<u8>>;

/// Maximum bytes to read or unpack, about five times the size of a bundle.
const LIMIT: usize = 500_000_000;
const TOO_LARGE: &str = "the contents exceed the 500 MB limit";
/// The xz magic number.
const XZ: &[u8] = b"\xfd7zXZ\0";

/// Reads and unpacks an archive.
pub(crate) fn open(path: &Path) -> Result<Files> {
    let read = || {
        // Opening a FIFO would block.
        let found = fs::metadata(path)?;
        ensure!(found.is_file(), "it is not a regular file");
        ensure!(found.len() <= LIMIT as u64, TOO_LARGE);
        unpack(&read_limited(File::open(path)?)?)
    };
    read().with_context(|| format!("cannot read {}", path.display()))
}

/// Unpacks a zip or an xz-compressed zip, stripping a common top-level folder.
pub(crate) fn unpack(bytes: &[u8]) -> Result<Files> {
    if bytes.starts_with(XZ) {
        let zip = read_limited(lzma_rust2::XzReader::new(bytes, false));
        return unzip(&zip.context("it is truncated or corrupted; download it again")?);
    }
    unzip(bytes)
}

fn read_limited(from: impl Read) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    from.take(LIMIT as u64 + 1).read_to_end(&mut bytes)?;
    ensure!(bytes.len() <= LIMIT, TOO_LARGE);
    Ok(bytes)
}

fn unzip(bytes: &[u8]) -> Result<Files> {
    zip::read(bytes, LIMIT).map(without_common_folder)
}

fn without_common_folder(files: Files) -> Files {
    let first = files.keys().next().and_then(|name| name.split_inclusive('/').next());
    let prefix = first.filter(|f| f.ends_with('/') && *f != "exercises/" && files.keys().all(|n| n.starts_with(f)));
    let length = prefix.map_or(0, str::len);
    files
        .into_iter()
        .map(|(n, contents)| (n[length..].into(), contents))
        .collect()
}

/// Lists a folder recursively, relative to `root`, without following symbolic links to folders.
pub(crate) fn list_files(root: &Path, folder: &str) -> Result<Vec<String>> {
    let path = root.join(folder);
    let mut names = Vec::new();
    if !path.is_dir() {
        return Ok(names);
    }
    for entry in WalkDir::new(&path) {
        let entry = entry.with_context(|| format!("cannot list the files in {}", path.display()))?;
        if entry.path().is_file() {
            let name = entry.path().strip_prefix(root)?.to_str();
            let name = name.with_context(|| format!("the name of {:?} is not UTF-8; rename it", entry.path()))?;
            names.push(name.replace(std::path::MAIN_SEPARATOR, "/"));
        }
    }
    names.sort();
    Ok(names)
}

/// Reads the named files, relative to `root`.
pub(crate) fn read(root: &Path, names: Vec<String>) -> Result<Files> {
    let (mut files, mut remaining) = (Files::new(), LIMIT);
    for name in names {
        let path = root.join(&name);
        let mut one = || {
            let contents = read_limited(File::open(&path)?)?;
            remaining = remaining.checked_sub(contents.len()).context(TOO_LARGE)?;
            anyhow::Ok(contents)
        };
        files.insert(name, one().with_context(|| format!("cannot read {}", path.display()))?);
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unpacking_strips_the_top_level_folder() {
        let files = Files::from([("a b/größe.rs".into(), b"one".to_vec()), ("empty".into(), Vec::new())]);
        assert_eq!(unpack(&zip::write("day", &files).unwrap()).unwrap(), files);
    }
}
