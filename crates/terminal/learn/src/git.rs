//! Runs git, which is optional for learners.

use std::path::Path;
use std::process::{Command, Stdio};

/// Returns git's output, or its error message.
pub(crate) fn git(root: &Path, arguments: &[&str]) -> Result<String, String> {
    let done = Command::new("git")
        .args(arguments)
        .current_dir(root)
        .stdin(Stdio::null())
        .output()
        .map_err(|e| format!("git cannot be started: {e}"))?;
    if done.status.success() {
        return Ok(String::from_utf8_lossy(&done.stdout).trim_end().to_owned());
    }
    let stderr = String::from_utf8_lossy(&done.stderr);
    let stderr: Vec<&str> = stderr.lines().map(str::trim).filter(|l| !l.is_empty()).collect();
    Err(if stderr.is_empty() {
        format!("git {} failed with {}", arguments.join(" "), done.status)
    } else {
        stderr.join(" ")
    })
}

/// Whether `root` is itself a clone, rather than a folder inside another repository.
pub(crate) fn is_clone(root: &Path) -> bool {
    root.join(".git").exists()
}
