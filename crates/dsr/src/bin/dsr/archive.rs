//! Files by name, as a zip holds them: a release, a bundle, or what `cargo learn export` packed.

use anyhow::{Context, Result, bail, ensure};
use dsr::zip::Compression;
use rawzip::{CompressionMethod, ZipArchive};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use walkdir::WalkDir;

/// What each file holds, by its path below a folder, with `/` between the parts.
pub(crate) type Files = BTreeMap<String, Vec<u8>>;

/// The most that is read or unpacked, in bytes. A bundle unpacks to a fifth of it.
const LIMIT: usize = 500_000_000;
const TOO_LARGE: &str = "the contents exceed the 500 MB limit";
/// How a file begins that is compressed with xz.
const XZ: &[u8] = b"\xfd7zXZ\0";

/// The files of a zip on the disk.
pub(crate) fn open(path: &Path) -> Result<Files> {
    let read = || {
        // A pipe would wait for a writer.
        let found = fs::metadata(path)?;
        ensure!(found.is_file(), "it is not a regular file");
        ensure!(found.len() <= LIMIT as u64, TOO_LARGE);
        unpack(&all_of(File::open(path)?)?)
    };
    read().with_context(|| format!("cannot read {}", path.display()))
}

/// The files of a zip, which may be compressed with xz as a whole. One folder around them all is left out of their names.
pub(crate) fn unpack(bytes: &[u8]) -> Result<Files> {
    if bytes.starts_with(XZ) {
        let zip = all_of(lzma_rust2::XzReader::new(bytes, false));
        return unzip(&zip.context("it is truncated or corrupted; download it again")?);
    }
    unzip(bytes)
}

fn all_of(from: impl Read) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    from.take(LIMIT as u64 + 1).read_to_end(&mut bytes)?;
    ensure!(bytes.len() <= LIMIT, TOO_LARGE);
    Ok(bytes)
}

fn unzip(bytes: &[u8]) -> Result<Files> {
    let zip = ZipArchive::from_slice(bytes)
        .ok()
        .context("it is not a zip file, or it is truncated")?;
    let (mut files, mut room) = (Files::new(), LIMIT);
    for entry in zip.entries() {
        let entry = entry?;
        let name = String::from_utf8_lossy(entry.file_path().as_ref()).replace('\\', "/");
        let name = name.trim_start_matches("./");
        // The second is what the Finder adds.
        if name.is_empty() || name.ends_with('/') || name.starts_with("__MACOSX/") {
            continue;
        }
        ensure!(stays_inside(name), "the entry {name:?} is not a safe relative path");
        let size = usize::try_from(entry.uncompressed_size_hint())?;
        room = room.checked_sub(size).context(TOO_LARGE)?;
        let data = zip.get_entry(entry.wayfinder())?.data();
        let held = match entry.compression_method() {
            CompressionMethod::STORE => Some(data.to_vec()),
            CompressionMethod::DEFLATE => miniz_oxide::inflate::decompress_to_vec_with_limit(data, size + 1).ok(),
            other => {
                bail!("the entry {name} uses unsupported compression ({other}); recreate the archive as a standard zip")
            }
        };
        let whole = held.filter(|held| held.len() == size && rawzip::crc32(held) == entry.crc32());
        files.insert(
            name.into(),
            whole.with_context(|| format!("the entry {name} is corrupted"))?,
        );
    }
    Ok(without_common_folder(files))
}

/// Does this name a file below a folder, on every system?
pub(crate) fn stays_inside(name: &str) -> bool {
    let odd = |c: char| c.is_control() || c == ':' || c == '\\';
    !name.contains(odd) && name.split('/').all(|part| !["", ".", ".."].contains(&part))
}

fn without_common_folder(files: Files) -> Files {
    let first = files.keys().next().and_then(|name| name.split_inclusive('/').next());
    let around = first.filter(|f| f.ends_with('/') && *f != "exercises/" && files.keys().all(|n| n.starts_with(f)));
    let length = around.map_or(0, str::len);
    files.into_iter().map(|(n, held)| (n[length..].into(), held)).collect()
}

/// A zip of these files in one folder. The same files give the same bytes.
pub(crate) fn zip(folder: &str, files: &Files) -> Result<Vec<u8>> {
    let entries = files.iter().map(|(name, bytes)| (format!("{folder}/{name}"), bytes));
    dsr::zip::write(entries, Compression::Deflated, None)
}

/// The names of the files below a folder, as seen from `root`. Links to folders are not followed: they could lead in a circle.
pub(crate) fn names_below(root: &Path, folder: &str) -> Result<Vec<String>> {
    let path = root.join(folder);
    let mut names = Vec::new();
    if !path.is_dir() {
        return Ok(names);
    }
    for entry in WalkDir::new(&path) {
        let entry = entry.with_context(|| format!("cannot list the files in {}", path.display()))?;
        if entry.path().is_file() {
            let name = entry.path().strip_prefix(root)?.to_string_lossy();
            names.push(name.replace(std::path::MAIN_SEPARATOR, "/"));
        }
    }
    names.sort();
    Ok(names)
}

/// The files of these names below a folder.
pub(crate) fn read(root: &Path, names: Vec<String>) -> Result<Files> {
    let (mut files, mut room) = (Files::new(), LIMIT);
    for name in names {
        let path = root.join(&name);
        let mut one = || {
            let held = all_of(File::open(&path)?)?;
            room = room.checked_sub(held.len()).context(TOO_LARGE)?;
            anyhow::Ok(held)
        };
        files.insert(name, one().with_context(|| format!("cannot read {}", path.display()))?);
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_packed_is_unpacked_without_its_folder() {
        let files = Files::from([("a b/größe.rs".into(), b"one".to_vec()), ("empty".into(), Vec::new())]);
        assert_eq!(unpack(&zip("day", &files).unwrap()).unwrap(), files);
    }

    #[test]
    fn a_zip_that_is_cut_off_or_changed_is_refused() {
        let files = Files::from([("a.rs".into(), b"some text, some text".to_vec())]);
        let mut bytes = zip("day", &files).unwrap();
        let said = |bytes: &[u8]| unpack(bytes).unwrap_err().to_string();
        assert!(said(&bytes[..bytes.len() / 2]).contains("truncated"));
        let archive = ZipArchive::from_slice(&bytes).unwrap();
        let entry = archive.entries().next().unwrap().unwrap();
        let (data, _) = archive.get_entry(entry.wayfinder()).unwrap().compressed_data_range();
        bytes[data as usize + 3] ^= 0xff;
        assert_eq!(said(&bytes), "the entry day/a.rs is corrupted");
    }

    #[test]
    fn no_name_leads_out_of_a_folder() {
        assert!(stays_inside(".cargo/config.toml") && stays_inside("a b/..c"));
        for name in ["../a", "a/../../b", "/a", "C:/a", "a\\b", "a//b", "a\nb", ""] {
            assert!(!stays_inside(name), "{name:?}");
        }
    }
}
