//! Compares the results of the lab, calculator and system modules with those of native code.

use super::book;
use super::coverage::Coverage;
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
    check(sh, coverage)
}

/// Checks the nightly run's modules, in which the stale ones are compiled again.
pub(super) fn check_built(sh: &Shell) -> Result<()> {
    book::use_built_labs(sh);
    check(sh, Coverage::Full)
}

fn check(sh: &Shell, coverage: Coverage) -> Result<()> {
    coverage.export(sh);
    let native = cmd!(sh, "cargo run --quiet --locked --example results").read()?;
    compare(&native, &cmd!(sh, "node .ci/labs-node.mjs").read()?)
}

/// What to do about modules that disagree with native code.
pub(super) fn advice(modules: &[&str]) -> String {
    format!(
        "WebAssembly and native results differ for {}. If you intended to change them, run \
         `cargo xtask regenerate {}` and commit the result. If they still differ, look for platform maths, hash order \
         or a clock in simulated code",
        modules.join(", "),
        modules.join(" ")
    )
}

/// Each line is one result, and starts with its module's name.
fn compare(native: &str, wasm: &str) -> Result<()> {
    ensure!(!native.is_empty(), "the native run produced no results");
    let [native, wasm] = [native, wasm].map(|results| BTreeSet::from_iter(results.lines()));
    let differing: Vec<&str> = native.symmetric_difference(&wasm).copied().collect();
    for line in differing.iter().take(20) {
        println!("{} {line}", if native.contains(line) { "native:" } else { "wasm:  " });
    }
    println!("{} native results, {} from WebAssembly", native.len(), wasm.len());
    let mut modules: Vec<_> = differing.iter().filter_map(|line| line.split(' ').next()).collect();
    modules.dedup();
    ensure!(modules.is_empty(), advice(&modules));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_modules_with_a_changed_missing_or_extra_result_are_named() {
        let native = "01 a\n01 b\n02 a\n03 a\ncalculators a\nsystem a";
        assert!(compare(native, native).is_ok());
        let error = compare(native, "01 a\n02 a\n03 x\ncalculators a\nsystem a\nsystem b").unwrap_err();
        assert!(
            error.to_string().contains("`cargo xtask regenerate 01 03 system`"),
            "{error}"
        );
    }
}
