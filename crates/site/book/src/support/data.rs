//! Loads data files such as `sources.toml` from `data/`, falling back to the book's root.

use crate::support::finding::{Finding, Findings};
use std::path::{Path, PathBuf};

/// The folder of data files.
pub(crate) const FOLDER: &str = "data";

/// A data file's path relative to the book's root.
fn locate(root: &Path, name: &str) -> PathBuf {
    let ours = Path::new(FOLDER).join(name);
    if root.join(&ours).is_file() { ours } else { name.into() }
}

/// Loads a data file, or returns the default value if it is missing.
///
/// # Errors
/// Fails if the file is unreadable or invalid.
pub(crate) fn load<T: Default>(
    root: &Path,
    name: &str,
    parse: impl Fn(&str) -> Result<T, Findings>,
) -> Result<T, Findings> {
    let file = locate(root, name);
    let text = match std::fs::read_to_string(root.join(&file)) {
        Ok(text) => text,
        Err(e) if e.kind() == std::io::ErrorKind::NotFound => return Ok(T::default()),
        Err(e) => return Err(Finding::of(file, format!("cannot be read: {e}")).into()),
    };
    parse(&text).map_err(|errors| {
        let mut all = Findings::default();
        all.extend(
            errors
                .iter()
                .map(|found| Finding { file: file.clone(), ..found.clone() }),
        );
        all
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::sources::Sources;

    #[test]
    fn the_data_folder_takes_precedence_over_the_root() {
        let book = tempfile::tempdir().unwrap();
        let root = book.path();
        let errors = || Sources::load(root).unwrap_err().to_string();
        assert!(Sources::load(root).is_ok(), "a book without sources cites nothing");
        std::fs::write(root.join("sources.toml"), "[a]\nnota = 1\n").unwrap();
        assert!(errors().starts_with("sources.toml:2: "), "{}", errors());
        std::fs::create_dir(root.join(FOLDER)).unwrap();
        assert!(errors().starts_with("sources.toml:2: "), "{}", errors());
        std::fs::write(root.join("data/sources.toml"), "\n[a]\nnota = 1\n").unwrap();
        assert!(errors().starts_with("data/sources.toml:3: "), "{}", errors());
    }
}
