//! Checks that each generated file with a current fingerprint really matches the sources. CI trusts a fresh result.

use super::coverage::Coverage;
use super::output_dir;
use super::sandbox::Sandbox;
use crate::labs;
use anyhow::{Result, ensure};
use xshell::{Shell, cmd};

const RESULTS: &str = "crates/site/book/cache";
const ADVICE: &str = "run `cargo xtask regenerate --all`";

/// Compiles every module, and compares the committed ones with them.
///
/// A module's bytes depend on the toolchain, so this compares results.
pub(super) fn modules(sh: &Shell) -> Result<()> {
    let (rebuilt, scratch) = (output_dir(sh).join("rebuilt-labs"), tempfile::tempdir()?);
    let xtask = std::env::current_exe()?;
    sh.remove_path(&rebuilt)?;
    cmd!(sh, "{xtask} labs --out {rebuilt}").run()?;
    Coverage::Full.export(sh);
    let (committed, current) = (scratch.path(), labs::recorded_fingerprints(&rebuilt));
    // The rebuilt modules stand in for stale ones.
    labs::copy_fresh(&rebuilt, committed, &current)?;
    let fresh = labs::copy_fresh(&sh.current_dir().join(labs::PREBUILT), committed, &current)?;
    for name in current.keys().filter(|name| !fresh.contains(name)) {
        println!("SKIPPED {name}.wasm: the committed module is stale");
    }
    let results = |folder: &std::path::Path| cmd!(sh, "node .ci/labs-node.mjs {folder}").read();
    let (old, new) = (results(committed)?, results(&rebuilt)?);
    ensure!(
        old == new,
        "{}\nthe committed labs give other results; {ADVICE}",
        added_lines(&old, &new)
    );
    // The script leaves out the exercise runner, so both builds of it are compared with native verdicts.
    super::step_runner::check_module(sh, &committed.join("steps.wasm"))?;
    super::step_runner::check_module(sh, &rebuilt.join("steps.wasm"))
}

/// Compares the committed cache files with newly computed ones.
pub(super) fn results(sh: &Shell) -> Result<()> {
    let sandbox = Sandbox::with_working_tree(sh)?;
    cmd!(sandbox.sh, "cargo book compute").run()?;
    let [recorded, current] = [sh, &sandbox.sh].map(|sh| labs::recorded_fingerprints(&sh.current_dir().join(RESULTS)));
    for (name, fingerprint) in current {
        let file = format!("{RESULTS}/{name}.tsv");
        if recorded.get(&name) != Some(&fingerprint) {
            println!("SKIPPED {file}: it is stale");
            continue;
        }
        let (old, new) = (sh.read_file(&file)?, sandbox.sh.read_file(&file)?);
        // A removed line is only a result that no page uses any more.
        let added = added_lines(&old, &new);
        ensure!(
            added.is_empty(),
            "{added}\n{file} does not contain these results; {ADVICE}"
        );
    }
    Ok(())
}

fn added_lines(old: &str, new: &str) -> String {
    let added = new.lines().filter(|line| !old.lines().any(|other| other == *line));
    Vec::from_iter(added).join("\n")
}
