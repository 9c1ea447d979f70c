//! Finds and hashes the source files of a package.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use walkdir::{DirEntry, WalkDir};

/// The state of a package's sources at one moment.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Snapshot {
    /// Hash of relative paths and contents. A Rust upgrade may change it, but also rebuilds everything.
    pub(super) hash: u64,
    /// Reveals an edit that was made and undone between two snapshots.
    written: Vec<Option<SystemTime>>,
}

impl Snapshot {
    pub(super) fn of(folders: &[PathBuf]) -> Snapshot {
        let mut hasher = DefaultHasher::new();
        let mut written = Vec::new();
        for folder in folders {
            for file in files(folder) {
                written.push(status_changed(&file).or_else(|| modified(&file)));
                (file.strip_prefix(folder).ok(), fs::read(&file).ok()).hash(&mut hasher);
            }
        }
        Snapshot { hash: hasher.finish(), written }
    }
}

/// The files below `folder` that the compiler may read, in a stable order: Rust files, `Cargo.toml`, and everything in
/// `src` and `tests`. Backups and editors' temporary files are left out.
pub fn files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    walk(folder)
        .filter(|entry| entry.file_type().is_file())
        .map(DirEntry::into_path)
        .filter(move |path| {
            path.extension().is_some_and(|e| e == "rs")
                || path == folder
                || folder.ends_with("src")
                || ["Cargo.toml", "src", "tests"]
                    .iter()
                    .any(|part| path.starts_with(folder.join(part)))
        })
}

/// Whether it is certain that nothing in `folder` has been written, moved or deleted since `time`.
pub(super) fn untouched_since(folder: &Path, time: SystemTime) -> bool {
    walk(folder).all(|entry| status_changed(entry.path()).is_some_and(|changed| changed < time))
}

fn walk(folder: &Path) -> impl Iterator<Item = DirEntry> {
    let in_package_root = !folder.ends_with("src");
    let is_ignored = move |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        name.starts_with(['.', '#'])
            || name.ends_with('~')
            || (in_package_root && entry.depth() == 1 && (name == "target" || name == crate::backup::FOLDER))
    };
    let entries = WalkDir::new(folder).follow_links(true).sort_by_file_name().into_iter();
    entries
        .filter_entry(move |entry| entry.depth() == 0 || !is_ignored(entry))
        .flatten()
}

pub(super) fn modified(path: &Path) -> Option<SystemTime> {
    path.metadata().ok()?.modified().ok()
}

/// The inode change time. Unlike the modification time, `mv`, `cp -p` and `unzip` cannot backdate it.
#[cfg(unix)]
fn status_changed(path: &Path) -> Option<SystemTime> {
    use std::os::unix::fs::MetadataExt;
    let metadata = path.metadata().ok()?;
    let (seconds, nanos) = (
        metadata.ctime().try_into().ok()?,
        metadata.ctime_nsec().try_into().ok()?,
    );
    SystemTime::UNIX_EPOCH.checked_add(std::time::Duration::new(seconds, nanos))
}

#[cfg(not(unix))]
fn status_changed(_: &Path) -> Option<SystemTime> {
    None
}
