//! The example programs that give the native results for the comparisons with WebAssembly.

use crate::{repo, test_all};
use anyhow::Result;
use std::env::consts::EXE_SUFFIX;
use std::path::PathBuf;
use xshell::{Shell, cmd};

/// Selects the packages of `cargo test-all`, so that cargo reuses that build.
pub(super) fn build(sh: &Shell) -> Result<()> {
    let packages = test_all::packages(sh)?;
    Ok(cmd!(
        sh,
        "cargo build --locked {packages...} --example respond --example results"
    )
    .run()?)
}

/// Where [`build`] leaves an example.
pub(super) fn path(sh: &Shell, name: &str) -> PathBuf {
    repo::target_dir(sh).join(format!("debug/examples/{name}{EXE_SUFFIX}"))
}
