//! Compresses modules for their scripts. That takes seconds, so the results are kept between runs.

use base64::prelude::{BASE64_STANDARD, Engine};
use cli_support::{files::write_atomically, hash::fnv64};
use flate2::{Compression, write::GzEncoder};
use lzma_rust2::{XzOptions, XzWriter};
use std::fs;
use std::io::{self, Write};
use std::path::Path;

const LEVEL: u32 = 6;

#[derive(Clone, Copy, Debug)]
pub(super) enum Format {
    Gzip,
    Xz,
}

impl Format {
    /// The compressed module in base64. `cache` is a file that holds the latest result.
    pub(super) fn encode(self, wasm: &[u8], cache: &Path) -> String {
        let header = format!("{self:?} {LEVEL} {}\n", fnv64(wasm));
        if let Some(encoded) = fs::read_to_string(cache).unwrap_or_default().strip_prefix(&header) {
            return encoded.into();
        }
        let encoded = BASE64_STANDARD.encode(self.compress(wasm).expect("writing to a Vec cannot fail"));
        // An unwritable cache only makes the next build slower.
        let _ = write_atomically(cache, &(header + &encoded));
        encoded
    }

    fn compress(self, wasm: &[u8]) -> io::Result<Vec<u8>> {
        match self {
            Self::Gzip => {
                let mut gzip = GzEncoder::new(Vec::new(), Compression::new(LEVEL));
                gzip.write_all(wasm)?;
                gzip.finish()
            }
            Self::Xz => {
                let mut xz = XzWriter::new(Vec::new(), XzOptions::with_preset(LEVEL))?;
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
    fn a_result_is_reused_only_for_the_same_module_and_format() {
        for (format, wasm, is_reused) in [
            (Format::Gzip, b"one", true),
            (Format::Gzip, b"two", false),
            (Format::Xz, b"one", false),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let cache = folder.path().join("02");
            let first = Format::Gzip.encode(b"one", &cache);
            fs::write(&cache, fs::read_to_string(&cache).unwrap().replace(&first, "cached")).unwrap();
            assert_eq!(format.encode(wasm, &cache) == "cached", is_reused);
        }
    }
}
