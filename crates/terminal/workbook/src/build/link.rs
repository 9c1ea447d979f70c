//! Finds an exercise's dependencies, for callers that run rustc themselves.

use super::Message;
use crate::runner;
use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Stdio};

/// Builds `package`, and returns the rustc flags that link to the `designs` and `judge` libraries from that build.
pub fn link_flags(root: &Path, package: &str) -> Result<BTreeSet<String>> {
    let output = Command::new(runner::cargo())
        .args([
            "build",
            "--quiet",
            "--package",
            package,
            "--message-format=json-render-diagnostics",
        ])
        .current_dir(root)
        .stderr(Stdio::inherit())
        .output()
        .context("cannot start cargo")?;
    ensure!(
        output.status.success(),
        "cargo could not build the designs; see its output above"
    );
    let mut flags = BTreeSet::new();
    for message in serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Message>() {
        let Message { target, filenames, .. } = message?;
        for file in filenames.iter().filter(|_| !target.is("custom-build")) {
            flags.extend(file.parent().map(|folder| format!("-Ldependency={}", folder.display())));
            if ["designs", "judge"].contains(&target.name.as_str()) {
                flags.insert(format!("--extern={}={}", target.name, file.display()));
            }
        }
    }
    Ok(flags)
}
