//! Builds a package's test binaries and collects diagnostics from cargo's JSON messages.

use crate::runner::{self, Ran};
use anyhow::{Context, Result};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

/// The timeout for one step's tests.
const TIMEOUT: Duration = Duration::from_secs(600);
/// The optimised profile for bulk runs, and its timeout.
pub(super) const BULK_PROFILE: &str = "many";
const BULK_TIMEOUT: Duration = Duration::from_secs(3 * 3600);

/// A package's test binaries.
#[derive(Debug, Default)]
pub(super) struct TestBinaries {
    by_test: BTreeMap<String, PathBuf>,
    timeout: Duration,
    /// Warnings in the package, as the compiler renders them.
    pub(super) warnings: Vec<String>,
    /// Compiler errors.
    pub(super) errors: Vec<String>,
}

impl TestBinaries {
    /// Compiles the tests of `package` in the workspace at `root`; `target` is the target folder, if not the usual one.
    pub(super) fn compile(root: &Path, package: &str, target: Option<&Path>) -> Result<TestBinaries> {
        TestBinaries::compile_as("test", root, package, target)
    }

    /// Like [`Self::compile`], with a specific cargo profile.
    pub(super) fn compile_as(profile: &str, root: &Path, package: &str, target: Option<&Path>) -> Result<TestBinaries> {
        let mut command = Command::new(runner::cargo());
        command
            .args([
                "test",
                "--no-run",
                "--quiet",
                "--tests",
                "--message-format=json",
                "--package",
                package,
                "--profile",
                profile,
            ])
            .current_dir(root)
            .stdin(Stdio::null())
            .stderr(Stdio::piped());
        if let Some(target) = target {
            command.env("CARGO_TARGET_DIR", target);
        }
        let done = command
            .output()
            .with_context(|| format!("cannot start {}", runner::cargo().to_string_lossy()))?;
        let mut binaries = read(&String::from_utf8_lossy(&done.stdout), package);
        binaries.timeout = if profile == BULK_PROFILE { BULK_TIMEOUT } else { TIMEOUT };
        if !done.status.success() && binaries.errors.is_empty() {
            binaries
                .errors
                .push(String::from_utf8_lossy(&done.stderr).trim().to_owned());
        }
        Ok(binaries)
    }

    /// Runs one test binary.
    pub(super) fn run(
        &self,
        test: &str,
        folder: &Path,
        arguments: &[&str],
        settings: &[(&str, String)],
    ) -> Result<Ran> {
        let program = self
            .by_test
            .get(test)
            .with_context(|| format!("cargo built no test binary for tests/{test}.rs"))?;
        let run = || runner::run(program, folder, arguments, settings, self.timeout, &|| false);
        let ran = run()?;
        // Retry a timeout once, since a loaded machine can cause one. An infinite loop will time out again.
        let given_up = ran.verdicts.iter().any(|v| v.kind == judge::Kind::Timeout);
        if given_up { run() } else { Ok(ran) }
    }

    /// Whether a test binary has this name.
    pub(super) fn has(&self, test: &str) -> bool {
        self.by_test.contains_key(test)
    }
}

fn read(messages: &str, package: &str) -> TestBinaries {
    let mut binaries = TestBinaries::default();
    for message in messages.lines().filter_map(|l| serde_json::from_str::<Value>(l).ok()) {
        // `path+file:///…/folder#name@0.1.0`, or `…/name#0.1.0` where folder and name are the same.
        let id = message["package_id"].as_str().unwrap_or_default();
        let ours = id.contains(&format!("#{package}@")) || id.contains(&format!("/{package}#"));
        match message["reason"].as_str() {
            Some("compiler-artifact") if ours => {
                let name = message["target"]["name"].as_str().unwrap_or_default();
                let is_test = message["target"]["kind"][0] == "test";
                if let (true, Some(program)) = (is_test, message["executable"].as_str()) {
                    binaries.by_test.insert(name.to_owned(), program.into());
                }
            }
            Some("compiler-message") => {
                let text = message["message"]["rendered"]
                    .as_str()
                    .unwrap_or_default()
                    .trim()
                    .to_owned();
                match message["message"]["level"].as_str() {
                    Some("warning") if ours && !text.is_empty() && !binaries.warnings.contains(&text) => {
                        binaries.warnings.push(text)
                    }
                    Some(level) if level.starts_with("error") && !binaries.errors.contains(&text) => {
                        binaries.errors.push(text)
                    }
                    _ => {}
                }
            }
            _ => {}
        }
    }
    binaries
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn separates_binaries_warnings_and_errors() {
        let line = |reason: &str, id: &str, rest: &str| {
            format!("{{\"reason\":\"{reason}\",\"package_id\":\"{id}\",{rest}}}\n")
        };
        let ours = "path+file:///x/starter#wanted@0.1.0";
        let note = |level: &str| format!("\"message\":{{\"level\":\"{level}\",\"rendered\":\"{level} text\"}}");
        let text = [
            line(
                "compiler-artifact",
                ours,
                r#""target":{"name":"step1_predict","kind":["test"]},"executable":"/t/a""#,
            ),
            line(
                "compiler-artifact",
                ours,
                r#""target":{"name":"wanted","kind":["lib"]},"executable":"/t/b""#,
            ),
            line("compiler-message", ours, &note("warning")),
            line("compiler-message", ours, &note("warning")),
            line("compiler-message", "path+file:///x/other#0.1.0", &note("warning")),
            line("compiler-message", "path+file:///x/other#0.1.0", &note("error")),
        ]
        .concat();
        let p = read(&text, "wanted");
        assert!(p.has("step1_predict") && !p.has("wanted"));
        assert_eq!((p.warnings.len(), p.errors.len()), (1, 1));
    }
}
