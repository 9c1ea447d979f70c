//! Compresses modules for their scripts. That takes seconds, so the results are kept between runs.

use base64::prelude::{BASE64_STANDARD, Engine};
use cli_support::{files::write_atomically, hash::fnv64};
use flate2::{Compression, write::GzEncoder};
use lzma_rust2::{XzOptions, XzWriter};
use serde::{Deserialize, Serialize};
use std::fs;
use std::io::{self, Write};
use std::path::Path;

/// How hard to compress.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd, Deserialize, Serialize)]
pub(crate) enum Effort {
    /// For a book that is served to this machine, where the size of a download hardly matters.
    Quick,
    /// For a book that may be published.
    Thorough,
}

impl Effort {
    fn level(self) -> u32 {
        match self {
            Self::Quick => 1,
            Self::Thorough => 6,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Format {
    Gzip,
    Xz,
}

impl Format {
    /// The compressed module in base64. `cache` is a file that holds the latest result.
    pub(super) fn encode(self, wasm: &[u8], effort: Effort, cache: &Path) -> String {
        let level = effort.level();
        let header = format!("{self:?} {level} {}\n", fnv64(wasm));
        if let Some(encoded) = fs::read_to_string(cache).unwrap_or_default().strip_prefix(&header) {
            return encoded.into();
        }
        let encoded = BASE64_STANDARD.encode(self.compress(wasm, level).expect("writing to a Vec cannot fail"));
        // An unwritable cache only makes the next build slower.
        let _ = write_atomically(cache, &(header + &encoded));
        encoded
    }

    fn compress(self, wasm: &[u8], level: u32) -> io::Result<Vec<u8>> {
        match self {
            Self::Gzip => {
                let mut gzip = GzEncoder::new(Vec::new(), Compression::new(level));
                gzip.write_all(wasm)?;
                gzip.finish()
            }
            Self::Xz => {
                let mut xz = XzWriter::new(Vec::new(), XzOptions::with_preset(level))?;
                xz.write_all(wasm)?;
                xz.finish()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_reused_only_for_the_same_module_format_and_effort() {
        for (format, wasm, effort, is_reused) in [
            (Format::Gzip, b"one", Effort::Quick, true),
            (Format::Gzip, b"two", Effort::Quick, false),
            (Format::Xz, b"one", Effort::Quick, false),
            (Format::Gzip, b"one", Effort::Thorough, false),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let cache = folder.path().join("02");
            let first = Format::Gzip.encode(b"one", Effort::Quick, &cache);
            fs::write(&cache, fs::read_to_string(&cache).unwrap().replace(&first, "cached")).unwrap();
            assert_eq!(format.encode(wasm, effort, &cache) == "cached", is_reused);
        }
    }
}
