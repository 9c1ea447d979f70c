//! Finds the root of a clone, or of a folder created by `dsr new`.

use anyhow::{Context, Result};
use std::path::{Path, PathBuf};

/// Any of these identifies a root. An interrupted `dsr new` may have left only the last.
const MARKERS: &[&str] = &["crates/terminal/learn/Cargo.toml", ".dsr/release", ".dsr/next"];

/// Searches upwards from the current directory, then from where this program was compiled.
///
/// The current directory comes first because several clones can share one binary through a common target directory.
pub fn find() -> Result<PathBuf> {
    find_containing(MARKERS)
}

/// Like [`find`], for a tool that recognises its root by any one of `markers`, such as `book.toml`.
pub fn find_containing(markers: &[&str]) -> Result<PathBuf> {
    let current = std::env::current_dir().unwrap_or_default();
    let compiled = Path::new(env!("CARGO_MANIFEST_DIR"));
    nearest(&current, markers)
        .or_else(|| nearest(compiled, markers))
        .with_context(|| {
            format!(
                "{} is not inside a workbook folder or a clone of the repository; change to that folder and try again",
                current.display()
            )
        })
}

/// The nearest root at or above `folder`.
pub fn above(folder: &Path) -> Option<PathBuf> {
    nearest(folder, MARKERS)
}

fn nearest(folder: &Path, markers: &[&str]) -> Option<PathBuf> {
    folder
        .ancestors()
        .find(|f| markers.iter().any(|marker| f.join(marker).exists()))
        .map(Path::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_root_is_found_from_any_folder_below_it() {
        for marker in MARKERS {
            let root = tempfile::tempdir().unwrap();
            let (deep, marker) = (root.path().join("exercises/02-x/src"), root.path().join(marker));
            std::fs::create_dir_all(&deep).unwrap();
            assert_eq!(above(&deep), None);
            std::fs::create_dir_all(marker.parent().unwrap()).unwrap();
            std::fs::write(marker, "").unwrap();
            assert_eq!(above(&deep).as_deref(), Some(root.path()));
        }
    }
}
