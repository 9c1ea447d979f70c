//! Compares the results of the lab, calculator and system modules with those of native code.

use super::coverage::Coverage;
use super::{book, examples, outdated};
use crate::labs::PREBUILT;
use anyhow::{Result, ensure};
use std::collections::BTreeSet;
use xshell::{Shell, cmd};

pub(super) fn check_many_seeds(sh: &Shell) -> Result<()> {
    sh.set_var("DSR_SEEDS", sh.var("DSR_SEEDS").unwrap_or_else(|_| "1000".into()));
    check_built(sh)
}

/// Checks the modules that a clone serves, stale or not.
pub(super) fn check_committed(sh: &Shell, coverage: Coverage) -> Result<()> {
    sh.set_var("DSR_LABS_DIR", sh.current_dir().join(PREBUILT));
    outdated::report(sh, &differing_modules(sh, coverage)?)
}

/// Checks the nightly run's modules, in which the stale ones are compiled again.
pub(super) fn check_built(sh: &Shell) -> Result<()> {
    book::use_built_labs(sh);
    let differing = differing_modules(sh, Coverage::Full)?;
    ensure!(differing.is_empty(), outdated::advice(&differing));
    Ok(())
}

fn differing_modules(sh: &Shell, coverage: Coverage) -> Result<Vec<String>> {
    coverage.export(sh);
    let native = sh.cmd(examples::path(sh, "results")).read()?;
    compare(&native, &cmd!(sh, "node .ci/labs-node.mjs").read()?)
}

/// Returns the modules that differ. Each line is one result, and starts with its module's name.
fn compare(native: &str, wasm: &str) -> Result<Vec<String>> {
    ensure!(!native.is_empty(), "the native run produced no results");
    let [native, wasm] = [native, wasm].map(|results| BTreeSet::from_iter(results.lines()));
    let differing: Vec<&str> = native.symmetric_difference(&wasm).copied().collect();
    for line in differing.iter().take(20) {
        println!("{} {line}", if native.contains(line) { "native:" } else { "wasm:  " });
    }
    println!("{} native results, {} from WebAssembly", native.len(), wasm.len());
    let mut modules: Vec<_> = differing.iter().filter_map(|line| line.split(' ').next()).collect();
    modules.dedup();
    Ok(modules.into_iter().map(String::from).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_modules_with_a_changed_missing_or_extra_result_are_named() {
        let native = "01 a\n01 b\n02 a\n03 a\ncalculators a\nsystem a";
        assert!(compare(native, native).unwrap().is_empty());
        let differing = compare(native, "01 a\n02 a\n03 x\ncalculators a\nsystem a\nsystem b").unwrap();
        assert_eq!(differing, ["01", "03", "system"]);
    }
}
