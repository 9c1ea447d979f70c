//! Compiles `lab-runner` and `ledger` on demand and runs them as subprocesses. Each design has its own `lab-runner`.
//!
//! Cargo detects changes by modification time, so it misses a file that was replaced with an older one. The old
//! program's results would then be cached under the new fingerprint. To rule that out, the programs are built in a
//! target directory that nothing else uses, and a crate is cleaned from it whenever its fingerprint changes.

use super::{cache, locked};
use crate::fingerprint::Snapshot;
use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, OnceLock};

/// A program that computes results.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Program {
    /// `lab-runner`, compiled with one design.
    LabRunner {
        /// The design's slug.
        slug: String,
    },
    /// `ledger`.
    Ledger,
}

impl Program {
    /// The name of both the package and its binary.
    pub fn package(&self) -> &'static str {
        match self {
            Self::LabRunner { .. } => "lab-runner",
            Self::Ledger => "ledger",
        }
    }

    fn build_arguments(&self) -> Vec<String> {
        let mut arguments = vec!["--package".into(), self.package().into()];
        if let Self::LabRunner { slug } = self {
            arguments.extend(["--no-default-features".into(), format!("--features=designs/{slug}")]);
        }
        arguments
    }

    /// A file name that no build with other features uses.
    fn file_name(&self) -> String {
        match self {
            Self::LabRunner { slug } => format!("lab-runner-{slug}{EXE_SUFFIX}"),
            Self::Ledger => format!("ledger{EXE_SUFFIX}"),
        }
    }
}

/// An executable that is built once, while other threads that need it wait.
type SharedExecutable = Arc<OnceLock<Result<PathBuf, String>>>;

pub(super) struct Programs {
    root: PathBuf,
    executables: Mutex<BTreeMap<Program, SharedExecutable>>,
    /// Held during a build.
    building: Mutex<()>,
    pub(super) build_error: Arc<OnceLock<String>>,
}

impl Programs {
    pub(super) fn new(root: PathBuf) -> Self {
        Self {
            root,
            executables: Mutex::default(),
            building: Mutex::default(),
            build_error: Arc::default(),
        }
    }

    /// Runs a program and returns its JSON output on one line.
    pub(super) fn run(&self, program: &Program, args: &[&str]) -> Result<String, String> {
        let path = self.executable(program)?;
        let program = program.package();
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

    fn executable(&self, program: &Program) -> Result<PathBuf, String> {
        let build = || {
            let _building = locked(&self.building);
            // An error in shared code would otherwise be printed once per design.
            if let Some(error) = self.build_error.get() {
                return Err(error.clone());
            }
            self.build(program)
                .map_err(|e| self.build_error.get_or_init(|| format!("{e:#}")).clone())
        };
        let slot = locked(&self.executables).entry(program.clone()).or_default().clone();
        slot.get_or_init(build).clone()
    }

    fn build(&self, program: &Program) -> Result<PathBuf> {
        let (package, arguments) = (program.package(), program.build_arguments());
        let folder = self.root.join(cache::LOCAL).join("bin");
        let lock = fs::create_dir_all(&folder)
            .and_then(|()| fs::File::create(folder.join("lock")))
            .with_context(|| format!("cannot write to {}", folder.display()))?;
        // Excludes any other `cargo book`. Like cargo, carry on if the file system has no locks.
        let _ = lock.lock();
        self.clean_changed_crates()?;
        let output = self
            .cargo()
            .args(["build", "--message-format=json-render-diagnostics"])
            .args(&arguments)
            .output()
            .with_context(|| format!("cannot start cargo to compile {package}"))?;
        let executable = |line: &str| {
            let message: serde_json::Value = serde_json::from_str(line).ok()?;
            let path = message["executable"].as_str()?;
            (message["target"]["name"] == package).then(|| PathBuf::from(path))
        };
        let built = String::from_utf8_lossy(&output.stdout).lines().find_map(executable);
        let built = built.filter(|_| output.status.success()).with_context(|| {
            format!(
                "{package} does not compile; see cargo’s output above. To reproduce: cargo build {}",
                arguments.join(" ")
            )
        })?;
        // The next design's build will use the same path. Cargo restores a missing file without recompiling.
        let kept = folder.join(program.file_name());
        fs::rename(built, &kept).with_context(|| format!("cannot write {}", kept.display()))?;
        Ok(kept)
    }

    fn clean_changed_crates(&self) -> Result<()> {
        let folder = self.root.join(cache::LOCAL);
        let record = folder.join("compiled-crates.json");
        let compiled: BTreeMap<String, String> =
            serde_json::from_slice(&fs::read(&record).unwrap_or_default()).unwrap_or_default();
        let snapshot = Snapshot::read(&self.root)?;
        let current = snapshot.crates();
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
        cli_support::files::write_atomically(&record, &serde_json::to_string(current)?)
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
