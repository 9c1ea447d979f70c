//! Reads zip archives from untrusted sources, with a size limit and path validation.

use anyhow::{Context, Result, bail, ensure};
use percent_encoding::{CONTROLS, percent_encode};
use rawzip::time::{UtcDateTime, ZipDateTimeKind};
use rawzip::{CompressionMethod, ZipArchive, ZipSliceEntry};
use std::io;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

const NOT_A_ZIP: &str = "it is not a zip file, or it is truncated";
const ENTRY_SIGNATURE: &[u8] = b"PK\x03\x04";

/// Calls `visit` with each file's name, contents and modification time, unpacking at most `limit` bytes.
///
/// The contents are an error if the entry is corrupted or too large, or its name is not a safe path.
pub fn for_each(
    bytes: &[u8],
    limit: usize,
    mut visit: impl FnMut(&str, Result<Vec<u8>>, SystemTime) -> Result<()>,
) -> Result<()> {
    for_each_unchecked(bytes, limit, |name, contents, modified| {
        let contents = contents.and_then(|contents| {
            ensure!(is_safe_path(name), "the entry {name:?} is not a safe relative path");
            Ok(contents)
        });
        visit(name, contents, modified)
    })
}

/// Like [`for_each`], but allows unsafe paths. Check a name with [`is_safe_path`] before using it as a path.
pub fn for_each_unchecked(
    bytes: &[u8],
    limit: usize,
    mut visit: impl FnMut(&str, Result<Vec<u8>>, SystemTime) -> Result<()>,
) -> Result<()> {
    let zip = ZipArchive::from_slice(bytes).ok().context(NOT_A_ZIP)?;
    // A zip is read from its end, so in a truncated one the library may find a nested zip. Entries then precede it.
    let mut start = zip.eocd_offset();
    for entry in zip.entries() {
        start = start.min(entry.ok().context(NOT_A_ZIP)?.local_header_offset());
    }
    let before = bytes.get(..start.try_into()?).context(NOT_A_ZIP)?;
    ensure!(!before.windows(4).any(|four| four == ENTRY_SIGNATURE), NOT_A_ZIP);

    let mut remaining = limit;
    for entry in zip.entries() {
        let entry = entry?;
        let name = name_of(entry.file_path().as_bytes());
        let name = name.trim_start_matches("./");
        // Skip directories and macOS Finder metadata.
        if name.is_empty() || name.ends_with('/') || name.starts_with("__MACOSX/") {
            continue;
        }
        let size = usize::try_from(entry.uncompressed_size_hint())?;
        let mut read = || {
            remaining = remaining
                .checked_sub(size)
                .with_context(|| format!("the contents exceed the {} MB limit", limit / 1_000_000))?;
            contents(
                &zip.get_entry(entry.wayfinder())?,
                entry.compression_method(),
                size,
                name,
            )
        };
        visit(name, read(), system_time(&entry.last_modified()).unwrap_or(UNIX_EPOCH))?;
    }
    Ok(())
}

/// An entry's name, with forward slashes. The UTF-8 flag is ignored, because macOS and some learning management systems
/// don't set it. Windows can use a code page that the zip doesn't name, so such a name is percent-encoded instead.
fn name_of(path: &[u8]) -> String {
    let name = match str::from_utf8(path) {
        Ok(name) => name.to_owned(),
        Err(_) => percent_encode(path, CONTROLS).to_string(),
    };
    name.replace('\\', "/")
}

fn contents(entry: &ZipSliceEntry, method: CompressionMethod, size: usize, name: &str) -> Result<Vec<u8>> {
    let contents = match method {
        CompressionMethod::STORE => Some(entry.data().to_vec()),
        CompressionMethod::DEFLATE => miniz_oxide::inflate::decompress_to_vec_with_limit(entry.data(), size + 1).ok(),
        other => {
            bail!("the entry {name} uses unsupported compression ({other}); recreate the archive as a standard zip")
        }
    };
    contents
        .filter(|contents| io::copy(&mut entry.verifying_reader(&contents[..]), &mut io::sink()).is_ok())
        .with_context(|| format!("the entry {name} is corrupted"))
}

/// Treats a local time as UTC, because a zip does not record its time zone.
fn system_time(at: &ZipDateTimeKind) -> Option<SystemTime> {
    let utc = UtcDateTime::from_components(at.year(), at.month(), at.day(), at.hour(), at.minute(), at.second(), 0)?;
    UNIX_EPOCH.checked_add(Duration::from_secs(utc.to_unix().try_into().ok()?))
}

/// Whether `name` is a relative path that cannot escape its folder on any platform.
pub fn is_safe_path(name: &str) -> bool {
    let odd = |c: char| c.is_control() || c == ':' || c == '\\';
    !name.contains(odd) && name.split('/').all(|part| !["", ".", ".."].contains(&part))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::zip::{self, Compression};

    const LIMIT: usize = 1_000_000;

    fn stored(files: &[(&str, &[u8])]) -> Vec<u8> {
        zip::write(files.iter().copied(), Compression::Stored, None).unwrap()
    }

    /// Each entry's name, or its error.
    fn list(bytes: &[u8]) -> Result<Vec<String>> {
        let mut listed = Vec::new();
        for_each(bytes, LIMIT, |name, contents, _| {
            listed.push(contents.map_or_else(|error| error.to_string(), |_| name.into()));
            Ok(())
        })?;
        Ok(listed)
    }

    fn replace(mut bytes: Vec<u8>, from: &[u8], to: &[u8]) -> Vec<u8> {
        while let Some(at) = bytes.windows(from.len()).position(|found| found == from) {
            bytes[at..at + to.len()].copy_from_slice(to);
        }
        bytes
    }

    #[test]
    fn a_truncated_zip_is_rejected_even_if_it_contains_whole_zips() {
        let (inner, empty) = (stored(&[("exercises/a.rs", b"text")]), stored(&[]));
        // Deflate copies data that it can't shrink, so a compressed zip can contain whole zips too.
        let noise: Vec<u8> = (0..500_u32)
            .flat_map(|n| rawzip::crc32(&n.to_le_bytes()).to_le_bytes())
            .collect();
        let noisy = stored(&[("noise", &noise)]);
        let files = [
            ("a.zip", &inner),
            ("empty.zip", &empty),
            ("b.zip", &inner),
            ("c.zip", &noisy),
        ];
        for compression in [Compression::Stored, Compression::Deflated] {
            let outer = zip::write(files, compression, None).unwrap();
            assert_eq!(list(&outer).unwrap(), files.map(|(name, _)| name));
            for length in 0..outer.len() {
                assert_eq!(
                    list(&outer[..length]).unwrap_err().to_string(),
                    NOT_A_ZIP,
                    "cut at {length}"
                );
            }
        }
    }

    #[test]
    fn a_whole_zip_may_be_empty_or_have_other_data_around_it() {
        assert!(list(&stored(&[])).unwrap().is_empty());
        let padded = [b"\r\n", &stored(&[("a.rs", b"text")])[..], b"\0\0\0"].concat();
        assert_eq!(list(&padded).unwrap(), ["a.rs"]);
    }

    #[test]
    fn a_corrupted_entry_does_not_affect_the_others() {
        let bytes = replace(stored(&[("a.rs", b"text"), ("b.rs", b"more")]), b"text", b"next");
        assert_eq!(list(&bytes).unwrap(), ["the entry a.rs is corrupted", "b.rs"]);
    }

    #[test]
    fn the_limit_covers_all_entries_together() {
        let half = vec![0; LIMIT / 2];
        let listed = list(&stored(&[("a", &half), ("b", &half), ("c", b"1")])).unwrap();
        assert_eq!(listed, ["a", "b", "the contents exceed the 1 MB limit"]);
    }

    #[test]
    fn names_are_utf8_even_without_the_flag() {
        // The writer sets the flag only for names that aren't ASCII.
        let named = |name: &[u8]| list(&replace(stored(&[("M~~ller/a", b""), ("b", b"")]), b"M~~", name)).unwrap();
        assert_eq!(named("Mü".as_bytes()), ["Müller/a", "b"]);
        assert_eq!(named(b"M\x81e"), ["M%81eller/a", "b"]);
    }

    #[test]
    fn unsafe_paths_are_rejected() {
        assert!(is_safe_path(".cargo/config.toml") && is_safe_path("a b/..c"));
        for name in ["../a", "a/../../b", "/a", "C:/a", "a\\b", "a//b", "a\nb", ""] {
            assert!(!is_safe_path(name), "{name:?}");
        }
    }
}
