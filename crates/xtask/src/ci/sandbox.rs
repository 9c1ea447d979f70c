//! A temporary directory with an empty home, for end-to-end checks that act as a new user.

use crate::{members, repo};
use anyhow::{Context, Result, ensure};
use std::fs::File;
use std::path::Path;
use tempfile::TempDir;
use walkdir::WalkDir;
use xshell::{Shell, cmd};

pub(super) struct Sandbox {
    pub(super) sh: Shell,
    directory: TempDir,
}

impl Sandbox {
    /// Only the toolchain and cargo's downloads are shared with the real user.
    pub(super) fn new() -> Result<Self> {
        let directory = tempfile::Builder::new().prefix("dsr-ci-").tempdir()?;
        let sh = repo::shell(directory.path())?;
        let real_home = std::env::home_dir().context("cannot find the home directory")?;
        for (variable, default) in [("CARGO_HOME", ".cargo"), ("RUSTUP_HOME", ".rustup")] {
            sh.set_var(
                variable,
                sh.var_os(variable).unwrap_or_else(|| real_home.join(default).into()),
            );
        }
        let home = sh.create_dir("home")?;
        sh.set_var("XDG_CACHE_HOME", directory.path().join("cache"));
        sh.set_var("XDG_CONFIG_HOME", home.join(".config"));
        sh.set_var("HOME", home);
        if sh.var_os("CARGO_TARGET_DIR").is_some() {
            sh.set_var("CARGO_TARGET_DIR", "target");
        }
        Ok(Self { sh, directory })
    }

    /// Starts in a new git repository that holds the tracked files of `source`, including uncommitted edits.
    pub(super) fn with_working_tree(source: &Shell) -> Result<Self> {
        let sandbox = Self::new()?;
        let clone = sandbox.path().join("clone");
        for file in repo::tracked_files(source, &[])? {
            source.create_dir(clone.join(&file).with_file_name(""))?;
            source.copy_file(&file, clone.join(&file))?;
        }
        sandbox.sh.change_dir(clone);
        commit_all(&sandbox.sh)?;
        Ok(sandbox)
    }

    pub(super) fn path(&self) -> &Path {
        self.directory.path()
    }

    /// Copies compiled third-party crates from `source` into `./target`, to avoid a second cold build.
    ///
    /// Sharing the target directory would be unsound: cargo tells two copies of a workspace apart only by mtime.
    pub(super) fn reuse_dependencies(&self, source: &Shell) -> Result<()> {
        let members = members::list(&source.read_file("Cargo.toml")?.parse()?, "members")?;
        let ours = members
            .iter()
            .map(|member| repo::package_name(source, member))
            .collect::<Result<Vec<_>>>()?;
        let from = repo::target_dir(source).join("debug");
        let to = self.sh.create_dir("target/debug")?;
        let build_lock = File::create(from.join(".cargo-lock"))?;
        build_lock.lock()?;
        for folder in [".fingerprint", "build", "deps"] {
            let entries = WalkDir::new(from.join(folder)).into_iter().filter_entry(|entry| {
                let name = entry.file_name().to_string_lossy();
                let is_ours = name
                    .rsplit_once('-')
                    .is_some_and(|(package, _hash)| ours.iter().any(|own| own == package));
                let is_executable = entry.file_type().is_file() && entry.path().extension().is_none();
                entry.depth() != 1 || !(is_ours || is_executable)
            });
            for entry in entries {
                let entry = entry?;
                let copy = to.join(entry.path().strip_prefix(&from)?);
                if entry.file_type().is_dir() {
                    self.sh.create_dir(copy)?;
                } else {
                    self.sh.copy_file(entry.path(), &copy)?;
                    File::open(copy)?.set_modified(entry.metadata()?.modified()?)?;
                }
            }
        }
        Ok(())
    }

    /// Trades simulation speed for compile time, for checks that simulate little.
    pub(super) fn set_designs_opt_level(&self, level: u8) -> Result<()> {
        let folders = repo::design_folders(&self.sh, &[])?;
        let packages = folders.iter().map(|folder| members::design_package(folder));
        let config: String = packages
            .map(|package| format!("[profile.dev.package.{package}]\nopt-level = {level}\n"))
            .collect();
        Ok(self.sh.write_file(self.path().join(".cargo/config.toml"), config)?)
    }

    /// Fails if anything was written to the home directory, or to the current repository outside ignored paths.
    pub(super) fn expect_no_stray_files(&self) -> Result<()> {
        let changes = cmd!(self.sh, "git status --porcelain").read()?;
        ensure!(changes.is_empty(), "a command changed these files:\n{changes}");
        let mut home = self.sh.read_dir(self.path().join("home"))?;
        home.retain(|path| !path.ends_with(".cache"));
        ensure!(home.is_empty(), "a command wrote to the home directory: {home:?}");
        Ok(())
    }
}

/// Commits everything in a temporary directory, creating the repository if necessary.
pub(crate) fn commit_all(sh: &Shell) -> Result<()> {
    let settings = [
        "user.name=CI",
        "user.email=ci@example.invalid",
        "commit.gpgsign=false",
        "gc.auto=0",
    ];
    let settings = settings.into_iter().flat_map(|setting| ["-c", setting]);
    cmd!(sh, "git init --quiet").run()?;
    cmd!(sh, "git add --all").run()?;
    Ok(cmd!(sh, "git {settings...} commit --quiet --no-verify --message Snapshot").run()?)
}
