//! Type-checks the learner's tools and the solutions for Windows and macOS by cross-compiling.

use crate::repo;
use anyhow::{Context, Result};
use std::path::Path;
use xshell::{Shell, cmd};

pub(super) fn cross_check(sh: &Shell) -> Result<()> {
    let mut packages = Vec::from(["dsr", "lab-runner", "learn"].map(String::from));
    for folder in repo::design_folders(sh, &[])? {
        packages.push(repo::package_name(sh, &format!("solutions/{folder}"))?);
    }
    // The room bundles SQLite, which needs a C cross-compiler. Debian has one for Windows but not for macOS.
    for (target, room) in [
        ("x86_64-pc-windows-gnu", Some("--package=room")),
        ("aarch64-apple-darwin", None),
    ] {
        let mut check = cmd!(
            sh,
            "cargo check --quiet --locked --tests --examples --target {target} {room...}"
        )
        .args(packages.iter().map(|package| format!("--package={package}")))
        .env("CARGO_TARGET_DIR", repo::target_dir(sh).join("cross"))
        .env("RUSTFLAGS", "-D warnings");
        if !Path::new(&cmd!(sh, "rustc --print target-libdir --target {target}").read()?).is_dir() {
            check = check
                // Debian's compiler is a few releases behind.
                .args(["-Zbuild-std", "--ignore-rust-version"])
                // The standard library's crates then count as unused dependencies of `workspace-hack` and `tools-hack`.
                .env("RUSTFLAGS", "-D warnings --force-warn unused_crate_dependencies")
                .env("RUSTC", "/usr/bin/rustc")
                .env("RUSTC_BOOTSTRAP", "1");
        }
        check.run().with_context(|| {
            format!(
                "cannot compile for {target} (this needs the rustup target, or Debian's rustc-web and rust-web-src)"
            )
        })?;
    }
    Ok(())
}
