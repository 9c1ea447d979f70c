//! The release format: an uncompressed zip inside one xz stream, so that content shared by files is stored once.

use anyhow::{Result, ensure};
use cli_support::zip::Compression;
use lzma_rust2::{XzOptions, XzReader, XzWriter};
use std::collections::BTreeMap;
use std::io::{Read, Write};

/// File contents by relative path, with `/` as the separator.
pub(super) type Files = BTreeMap<String, Vec<u8>>;

// xz's presets.
pub(super) const FAST: u32 = 0;
pub(super) const SMALL: u32 = 6;

pub(super) fn zip(files: &Files) -> Result<Vec<u8>> {
    cli_support::zip::write(files, Compression::Stored, None)
}

pub(super) fn write(files: &Files, preset: u32) -> Result<Vec<u8>> {
    let mut options = XzOptions::with_preset(preset);
    // The print page repeats every other page, so the dictionary has to span the whole book.
    options.lzma_options.dict_size = 32 << 20;
    let mut writer = XzWriter::new(Vec::new(), options)?;
    writer.write_all(&zip(files)?)?;
    Ok(writer.finish()?)
}

pub(super) fn read(compressed: &[u8]) -> Result<Files> {
    let mut bytes = Vec::new();
    XzReader::new(compressed, false).read_to_end(&mut bytes)?;
    let mut files = Files::new();
    cli_support::unzip::for_each(&bytes, bytes.len(), |name, contents, _| {
        files.insert(name.into(), contents?);
        Ok(())
    })?;
    Ok(files)
}

/// Rejects renames that `dsr update` cannot apply: between a file and a folder, or in letter case alone.
pub(super) fn reject_collisions<'a>(names: impl IntoIterator<Item = &'a str>) -> Result<()> {
    let mut seen = BTreeMap::new();
    for name in names {
        let parents = name.match_indices('/').map(|(index, _)| &name[..=index]);
        for path in parents.chain([name]) {
            let other = *seen.entry(path.trim_end_matches('/').to_lowercase()).or_insert(path);
            ensure!(
                other == path,
                "{other} and {path} would collide in an update from the last release; choose another name"
            );
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_survive_a_round_trip() {
        let files = Files::from([("a/Übung.rs".into(), vec![0, 255, 7]), ("empty".into(), vec![])]);
        for preset in [FAST, SMALL] {
            assert_eq!(read(&write(&files, preset).unwrap()).unwrap(), files);
        }
    }

    #[test]
    fn changes_of_case_or_file_type_are_rejected() {
        assert!(reject_collisions(["a/b.rs", "a/b/mod.rs", "a/b.rs"]).is_ok());
        for names in [["a/b", "a/b/c"], ["a/b", "a/B"], ["a/b", "A/c"]] {
            assert!(reject_collisions(names).is_err(), "{names:?}");
        }
    }
}
