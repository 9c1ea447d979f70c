//! Lists the files of an exercise that the learner edits.

use std::path::{Path, PathBuf};

/// The worksheet and source files, in order, relative to an exercise or starter folder.
pub fn list(folder: &Path) -> Vec<PathBuf> {
    let worksheet = PathBuf::from("worksheet.toml");
    let worksheet = folder.join(&worksheet).is_file().then_some(worksheet);
    let sources = rust_files(&folder.join("src")).into_iter();
    let sources = sources.map(|file| Path::new("src").join(file.file_name().unwrap_or_default()));
    worksheet.into_iter().chain(sources).collect()
}

/// The Rust files in a folder, sorted by name.
pub fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let mut files: Vec<_> = std::fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|e| e.path())
        .filter(|p| p.extension().is_some_and(|e| e == "rs"))
        .collect();
    files.sort();
    files
}
