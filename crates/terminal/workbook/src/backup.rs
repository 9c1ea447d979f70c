//! Backs up a learner's file before it is replaced.
//!
//! Backups go in `exercises/NN-slug/kept/`, as `step4_operate.1.rs` or `worksheet.2.toml`. There they are easy to find
//! and tracked by git (unlike `.learn/`), while cargo, rust-analyzer, the watcher and `verify` ignore them.

use crate::workspace::Workspace;
use anyhow::Result;
use cli_support::files;
use std::path::{Path, PathBuf};

/// The backup folder inside an exercise.
pub const FOLDER: &str = "kept";

/// Durably saves a numbered backup of `path`'s contents. Backups are never overwritten or duplicated.
pub fn save(exercise: &Path, path: &Path, contents: &[u8]) -> Result<PathBuf> {
    let part = |p: Option<&std::ffi::OsStr>| p.unwrap_or_default().to_string_lossy().into_owned();
    let (stem, end) = (part(path.file_stem()), part(path.extension()));
    let kept = exercise.join(FOLDER);
    for folder in [exercise, &exercise.join("src"), &kept] {
        files::sweep_old(folder);
    }
    files::write_numbered(&kept, |n| format!("{stem}.{n}.{end}"), contents)
}

/// The shell command that restores a backup.
pub fn restore_command(workspace: &Workspace, kept: &Path, path: &Path) -> String {
    let copy = if cfg!(windows) { "copy" } else { "cp" };
    format!(
        "{copy} {} {}",
        shell_quote(&workspace.display_path(kept)),
        shell_quote(&workspace.display_path(path))
    )
}

/// Quotes a path for the shell.
fn shell_quote(path: &str) -> String {
    if path.contains(char::is_whitespace) {
        format!("\"{path}\"")
    } else {
        path.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_restore_command_quotes_paths() {
        let workspace = Workspace { root: "/some where".into(), records: "/some where/.learn".into() };
        let command = restore_command(&workspace, Path::new("/some where/kept/a.1.rs"), Path::new("/x/a.rs"));
        assert!(command.ends_with(" \"/some where/kept/a.1.rs\" /x/a.rs"), "{command}");
    }
}
