//! Writes zip archives in memory.

use anyhow::Result;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};
use std::io::Write;
use std::time::{SystemTime, UNIX_EPOCH};

/// 1 January 1980, the earliest date a zip can store, as a Unix timestamp.
const ZIP_EPOCH: u64 = 315_532_800;
const DEFLATE_LEVEL: u8 = 6;

/// How entries are compressed.
#[derive(Clone, Copy, Debug)]
pub enum Compression {
    /// Not at all, for an archive that will be compressed as a whole.
    Stored,
    /// With Deflate.
    Deflated,
}

/// Zips `(name, contents)` pairs in order. Without `modified`, entries are dated 1980 and the output is reproducible.
pub fn write(
    files: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<[u8]>)>,
    compression: Compression,
    modified: Option<SystemTime>,
) -> Result<Vec<u8>> {
    let elapsed = modified.and_then(|time| time.duration_since(UNIX_EPOCH).ok());
    let modified = UtcDateTime::from_unix(elapsed.unwrap_or_default().as_secs().max(ZIP_EPOCH).try_into()?);
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for (name, bytes) in files {
        let bytes = bytes.as_ref();
        let (method, data) = match compression {
            Compression::Stored => (CompressionMethod::STORE, bytes),
            Compression::Deflated => (
                CompressionMethod::DEFLATE,
                &miniz_oxide::deflate::compress_to_vec(bytes, DEFLATE_LEVEL)[..],
            ),
        };
        let file = zip.new_file(name.as_ref()).compression_method(method);
        let (mut entry, _) = file.last_modified(modified).unix_permissions(0o100_644).start()?;
        entry.write_all(data)?;
        entry.finish(DataDescriptorOutput::new(rawzip::crc32(bytes), bytes.len() as u64))?;
    }
    Ok(zip.finish()?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn entries_have_the_given_date_or_1980() {
        let later = UNIX_EPOCH + Duration::from_secs(1_000_000_000);
        for (modified, year) in [(None, 1980), (Some(UNIX_EPOCH), 1980), (Some(later), 2001)] {
            let bytes = write([("a.rs", "text")], Compression::Stored, modified).unwrap();
            let zip = rawzip::ZipArchive::from_slice(&bytes).unwrap();
            let entry = zip.entries().next().unwrap().unwrap();
            assert_eq!(entry.last_modified().year(), year);
            assert_eq!(zip.get_entry(entry.wayfinder()).unwrap().data(), b"text");
        }
    }
}
