//! Static checks: formatters, linters and licences.

use super::coverage::Coverage;
use crate::{repo, test_all};
use anyhow::{Context, Result, ensure};
use regex::Regex;
use xshell::{Shell, cmd};

/// `.ci/prerequisites` reads this, so choose a version that conda-forge has.
const CARGO_DENY_VERSION: &str = "0.19.0";
/// The WebAssembly ABI, two allocators, and a check that has the keyword in its test data.
const UNSAFE_ALLOWED: [&str; 4] = [
    "crates/browser/labs/src/abi.rs",
    "crates/browser/step-runner/src/allocator.rs",
    "crates/sim/tests/allocations.rs",
    "crates/xtask/src/verify/rust_level.rs",
];

pub(super) fn format(sh: &Shell) -> Result<()> {
    cmd!(sh, "cargo fmt --all --check")
        .run()
        .context("format the files above with `cargo fmt --all`")?;
    // These belong to none of the workspace's targets.
    let patterns = [
        "solutions/*/libraries/*.rs",
        "solutions/*/misconceptions/*.rs",
        "solutions/*/styles/*.rs",
        "tests/retry-libraries/*.rs",
    ];
    let files = repo::tracked_files(sh, &patterns)?;
    let status = std::process::Command::from(cmd!(sh, "rustfmt --check --edition 2024 {files...}")).status()?;
    ensure!(
        status.success(),
        "format the files above with `rustfmt --edition 2024 FILE`"
    );
    Ok(())
}

pub(super) fn clippy(sh: &Shell) -> Result<()> {
    Ok(cmd!(
        sh,
        "cargo clippy --locked --workspace --all-targets --keep-going -- -D warnings"
    )
    .run()?)
}

/// The sample is the crates with a public API of their own.
pub(super) fn rustdoc(sh: &Shell, coverage: Coverage) -> Result<()> {
    let packages = match coverage {
        Coverage::Sample => Vec::from(["--package=sim", "--package=models", "--package=judge"].map(String::from)),
        Coverage::Full => test_all::packages(sh)?,
    };
    Ok(cmd!(sh, "cargo doc --locked --no-deps --keep-going {packages...}")
        .env("RUSTDOCFLAGS", "-D warnings")
        .run()?)
}

pub(super) fn licences(sh: &Shell) -> Result<()> {
    let deny = repo::cargo_plugin(sh, "cargo-deny", CARGO_DENY_VERSION)?;
    cmd!(
        sh,
        "{deny} --locked --workspace check -D warnings licenses bans sources"
    )
    .run()
    .context("see .cargo/deny.toml for what is allowed")
}

/// Catches what the `unsafe_code` lint cannot: local `allow` attributes and files outside any cargo target.
pub(super) fn unsafe_code(sh: &Shell) -> Result<()> {
    let keyword = Regex::new(r"(?-u)\bunsafe\s*(fn|impl|trait|extern|\{|\()")?;
    for file in repo::tracked_files(sh, &["*.rs"])? {
        let allowed = UNSAFE_ALLOWED.contains(&file.as_str());
        ensure!(
            allowed || !keyword.is_match(&sh.read_file(&file)?),
            "{file} contains unsafe code; use safe Rust"
        );
    }
    Ok(())
}

pub(super) fn shell_scripts(sh: &Shell) -> Result<()> {
    let scripts = cmd!(sh, "git grep -lIE '^#!.*(bash|/sh)$' -- :!*.rs :!*.md").read()?;
    Ok(cmd!(sh, "shellcheck --severity warning").args(scripts.lines()).run()?)
}

pub(super) fn javascript(sh: &Shell) -> Result<()> {
    cmd!(sh, "npm run --silent format:check")
        .run()
        .context("format the files above with `npm run format`")?;
    cmd!(sh, "npm run --silent lint").run()?;
    cmd!(sh, "npm run --silent bundle:check").run()?;
    cmd!(sh, "npm run --silent test:unit").run()?;
    Ok(cmd!(sh, "npm run --silent types").run()?)
}

pub(super) fn workflows(sh: &Shell) -> Result<()> {
    let validator = sh.current_dir().join("node_modules/.bin/action-validator");
    for workflow in repo::tracked_files(sh, &[".github/workflows/*.yml"])? {
        cmd!(sh, "{validator} {workflow}").run()?;
    }
    Ok(())
}
