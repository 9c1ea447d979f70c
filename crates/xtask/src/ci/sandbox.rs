//! A temporary directory with an empty home, for end-to-end checks that act as a new user.

use crate::{members, repo};
use anyhow::{Context, Result, ensure};
use std::path::Path;
use tempfile::TempDir;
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

    /// Trades simulation speed for compile time, for checks that simulate little.
    pub(super) fn set_designs_opt_level(&self, level: u8) -> Result<()> {
        let folders = repo::design_folders(&self.sh, &[])?;
        self.set_opt_level(folders.iter().map(|folder| members::design_package(folder)), level)
    }

    /// Overrides every package that the manifest optimises, for checks that would spend most of their time on that.
    pub(super) fn disable_optimisation(&self) -> Result<()> {
        let manifest: toml::Value = repo::read_toml(&self.sh, "Cargo.toml")?;
        let overrides = manifest["profile"]["dev"]["package"].as_table().into_iter().flatten();
        let optimised = overrides.filter(|(_, settings)| settings.get("opt-level").is_some());
        self.set_opt_level(optimised.map(|(package, _)| package.clone()), 0)
    }

    fn set_opt_level(&self, packages: impl Iterator<Item = String>, level: u8) -> Result<()> {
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
