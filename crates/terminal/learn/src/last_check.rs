//! Remembers which version of each answer was last judged, so that `export` can warn about later edits.
//!
//! The hashes in `.learn/checked/` are a cache. They are not exported, and losing one only loses that warning.

use cli_support::{files, hash};
use std::fs;
use std::path::{Path, PathBuf};
use workbook::workspace::Workspace;

const FOLDER: &str = "checked";

pub(crate) fn record(workspace: &Workspace, answer: &Path) {
    let _ = fs::create_dir_all(workspace.records.join(FOLDER));
    let _ = fs::write(hash_file(workspace, answer), files::content_hash(answer));
}

/// Whether an answer is known to have changed since it was judged.
pub(crate) fn is_outdated(workspace: &Workspace, answer: &Path) -> bool {
    fs::read_to_string(hash_file(workspace, answer)).is_ok_and(|hash| hash != files::content_hash(answer))
}

fn hash_file(workspace: &Workspace, answer: &Path) -> PathBuf {
    let name = answer.strip_prefix(&workspace.root).unwrap_or(answer).to_string_lossy();
    workspace.records.join(FOLDER).join(hash::fnv64(name.as_bytes()))
}
