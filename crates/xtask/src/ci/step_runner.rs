//! Runs the exercise page's module under Node, and compares its verdicts with native ones.

use super::coverage::Coverage;
use super::{examples, outdated};
use crate::labs::PREBUILT;
use crate::repo;
use anyhow::{Context, Result, ensure};
use design_schema::comparisons::{COMPARISONS_FILE, Comparisons};
use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use xshell::{Shell, cmd};

/// Checks the committed module, stale or not.
pub(super) fn parity(sh: &Shell, coverage: Coverage) -> Result<()> {
    coverage.export(sh);
    if matches_native(sh, &sh.current_dir().join(PREBUILT).join("steps.wasm"))? {
        return Ok(());
    }
    outdated::report(sh, &["steps".into()])
}

/// Checks a module that must match, because it isn't stale.
pub(super) fn check_module(sh: &Shell, module: &Path) -> Result<()> {
    ensure!(
        matches_native(sh, module)?,
        "{} differs from native code",
        module.display()
    );
    Ok(())
}

/// Fails only if the comparison can't start. Needs the `respond` example from `setup/examples`.
fn matches_native(sh: &Shell, module: &Path) -> Result<bool> {
    // These already hold the native results of the slowest steps, and `verify` keeps them current.
    let mut recorded: BTreeMap<String, Comparisons> = BTreeMap::new();
    for design in repo::design_folders(sh, &[])? {
        let text = sh.read_file(format!("crates/designs/{design}/{COMPARISONS_FILE}"))?;
        recorded.insert(design, toml::from_str(&text)?);
    }
    let scratch = tempfile::tempdir()?;
    let comparisons = scratch.path().join("comparisons.json");
    sh.write_file(&comparisons, serde_json::to_string(&recorded)?)?;

    let native = examples::path(sh, "respond");
    ensure!(
        native.is_file(),
        "{} is missing; run the step setup/examples",
        native.display()
    );
    let tests = cmd!(
        sh,
        "node crates/browser/step-runner/tests/wasm.mjs {module} {native} {comparisons}"
    );
    Ok(Command::from(tests).status().context("cannot run node")?.success())
}
