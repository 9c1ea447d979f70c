//! Protects users' files from being overwritten: generated files have a marker near the start.

use anyhow::{Result, bail};
use std::fs::File;
use std::io::{ErrorKind, Read};
use std::path::Path;

/// How many bytes to search for the marker.
const SEARCH_BYTES: u64 = 2048;

/// Succeeds if `path` does not exist or contains the marker. `advice` is appended to any error.
pub fn may_replace(path: &Path, mark: &str, advice: &str) -> Result<()> {
    let shown = path.display();
    // Open only regular files: a FIFO would block.
    match std::fs::metadata(path) {
        // If a parent is not a directory, the write will report it.
        Err(e) if matches!(e.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => return Ok(()),
        Ok(existing) if existing.is_file() => {}
        _ => bail!("{shown} is not a regular file and cannot be overwritten; {advice}"),
    }
    let mut head = Vec::new();
    File::open(path)
        .and_then(|f| f.take(SEARCH_BYTES).read_to_end(&mut head))
        .map_err(|e| anyhow::anyhow!("{shown} already exists and cannot be read ({e}); {advice}"))?;
    if !String::from_utf8_lossy(&head).contains(mark) {
        bail!("{shown} already exists and was not created by this command, so it was not overwritten; {advice}");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn only_marked_files_may_be_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.html");
        let may = || may_replace(&path, "<!-- ours -->", "name another with --out");
        assert!(may().is_ok());
        fs::write(&path, "<!doctype html><!-- ours --><p>").unwrap();
        assert!(may().is_ok());
        for other in [&b"mine"[..], b"", b"\xff\xfe\x00", &[b' '; 5000]] {
            fs::write(&path, other).unwrap();
            let error = may().unwrap_err().to_string();
            assert!(
                error.contains("a.html") && error.ends_with("name another with --out"),
                "{error}"
            );
        }
        assert!(may_replace(folder.path(), "x", "y").is_err());
    }
}
