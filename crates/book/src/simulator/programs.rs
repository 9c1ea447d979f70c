//! Compiles `lab-runner` and `ledger` on demand and runs them as subprocesses.
//!
//! Cargo detects changes by modification time, so it misses a file that was replaced with an older one. The old
//! program's results would then be cached under the new fingerprint. To rule that out, the programs are built in a
//! target directory that nothing else uses, and a crate is cleaned from it whenever its fingerprint changes.

use super::{cache, locked};
use crate::fingerprint::Snapshot;
use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, OnceLock};

pub(super) struct Programs {
    root: PathBuf,
    executables: Mutex<BTreeMap<String, Result<PathBuf, String>>>,
    pub(super) build_error: Arc<OnceLock<String>>,
}

impl Programs {
    pub(super) fn new(root: PathBuf) -> Self {
        Self { root, executables: Mutex::default(), build_error: Arc::default() }
    }

    /// Runs a program and returns its JSON output on one line.
    pub(super) fn run(&self, program: &str, args: &[&str]) -> Result<String, String> {
        let build = || {
            self.build(program)
                .map_err(|e| self.build_error.get_or_init(|| format!("{e:#}")).clone())
        };
        let path = locked(&self.executables)
            .entry(program.to_owned())
            .or_insert_with(build)
            .clone()?;
        let output = Command::new(&path)
            .args(args)
            .current_dir(&self.root)
            .stdin(Stdio::null())
            .output();
        let output = output.map_err(|e| format!("cannot start {}: {e}", path.display()))?;
        let text = |bytes| String::from_utf8_lossy(bytes).trim().to_owned();
        // The ledger exits with 1 when a value is out of tolerance, but still prints its report.
        match (text(&output.stdout), text(&output.stderr)) {
            (json, _) if !json.is_empty() => Ok(json.lines().map(str::trim_start).collect()),
            (_, error) if !error.is_empty() => Err(error.trim_start_matches(&format!("{program}: ")).to_owned()),
            _ => Err(format!(
                "`{program} {}` produced no output ({})",
                args.join(" "),
                output.status
            )),
        }
    }

    fn build(&self, program: &str) -> Result<PathBuf> {
        self.clean_changed_crates()?;
        let output = self
            .cargo()
            .args([
                "build",
                "--message-format=json-render-diagnostics",
                "--package",
                program,
            ])
            .output()
            .with_context(|| format!("cannot start cargo to compile {program}"))?;
        let executable = |line: &str| {
            let message: serde_json::Value = serde_json::from_str(line).ok()?;
            let path = message["executable"].as_str()?;
            (message["target"]["name"] == program).then(|| PathBuf::from(path))
        };
        let built = String::from_utf8_lossy(&output.stdout).lines().find_map(executable);
        built.filter(|_| output.status.success()).with_context(|| {
            format!(
                "{program} does not compile; see cargo’s output above. To reproduce: cargo build --package {program}"
            )
        })
    }

    fn clean_changed_crates(&self) -> Result<()> {
        let folder = self.root.join(cache::LOCAL);
        let record = folder.join("compiled-crates.json");
        let compiled: BTreeMap<String, String> =
            serde_json::from_slice(&fs::read(&record).unwrap_or_default()).unwrap_or_default();
        let current = Snapshot::read(&self.root)?.crates();
        let changed = current.keys().filter(|name| compiled.get(*name) != current.get(*name));
        let packages: Vec<_> = changed.map(|name| format!("--package={name}")).collect();
        if !packages.is_empty() && self.target_dir().exists() {
            let status = self
                .cargo()
                .args(["clean", "--quiet"])
                .args(packages)
                .status()
                .context("cannot start cargo")?;
            ensure!(
                status.success(),
                "`cargo clean` failed; delete {} and try again",
                folder.display()
            );
        }
        fs::create_dir_all(&folder)?;
        cli_support::files::write_atomically(&record, &serde_json::to_string(&current)?)
    }

    fn target_dir(&self) -> PathBuf {
        self.root.join(cache::LOCAL).join("build")
    }

    fn cargo(&self) -> Command {
        let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        cargo
            .current_dir(&self.root)
            .env("CARGO_TARGET_DIR", self.target_dir())
            .env("CARGO_BUILD_BUILD_DIR", self.target_dir())
            .stdin(Stdio::null())
            .stderr(Stdio::inherit());
        cargo
    }
}
