//! Content fingerprints of the sources behind the generated files, used to detect stale labs and cached results.
//!
//! A generated file's fingerprint covers the crates that produce it and their locked dependencies, but no other design.
//! A module's also covers its cargo profile. Files are normalised before they are hashed, so editing a comment or
//! rewrapping a line makes nothing stale. Modification times are never consulted.
//!
//! A design's lab and the cached results judge no answers, so their fingerprints skip each crate's `src/verdicts/`.
//! `tests/verdicts.rs` checks that the remaining code uses nothing from those folders.

mod crates;
mod lock_file;
mod normalise;
pub(crate) mod recorded;
#[cfg(test)]
mod tests;

use anyhow::Result;
use cli_support::hash::fnv64;
use crates::{Crates, Scope};
use std::collections::BTreeMap;
use std::path::Path;

const DESIGNS: &str = "crates/designs";
const LABS: &str = "crates/browser/labs";
const LAB_RUNNER: &str = "crates/terminal/lab-runner";
const LEDGER: &str = "crates/evidence/ledger";
const STEP_RUNNER: &str = "crates/browser/step-runner";
/// The `system` module contains this crate and the analyser, which it depends on.
const DRILLS: &str = "crates/analyser/drills";
/// The `calculators` module contains this crate.
const FEEDBACK: &str = "crates/kit/feedback";
const LEDGER_ENTRIES: &str = "data/ledger";
/// The folder, within a crate, of the code that only judges answers.
const VERDICTS: &str = "src/verdicts";

/// The fingerprint of each WebAssembly module, by name: `01`, `02`, …, `calculators`, `steps` and `system`.
///
/// # Errors
/// Fails if a manifest or source file cannot be read.
pub(crate) fn labs(root: &Path) -> Result<BTreeMap<String, String>> {
    let mut crates = Crates::new(root)?;
    let profile = Some("wasm");
    let mut modules = crates.fingerprint_with_each_design(LABS, profile)?;
    for (name, contents) in [("calculators", FEEDBACK), ("system", DRILLS)] {
        modules.insert(
            name.into(),
            crates.fingerprint([LABS, contents], Scope::Everything, profile)?,
        );
    }
    modules.insert("steps".into(), steps(root, &mut crates)?);
    Ok(modules)
}

/// The exercise runner contains every design, and is also compiled from files outside its crates' `src` folders.
fn steps(root: &Path, crates: &mut Crates<'_>) -> Result<String> {
    let designs = crates.designs()?;
    let folders = designs.iter().map(|design| &*design.folder).chain([STEP_RUNNER]);
    let mut hashes = crates.fingerprint(folders, Scope::Everything, Some("steps"))?;
    let mut inputs = vec![format!("{STEP_RUNNER}/build"), format!("{LABS}/src/abi.rs")];
    for design in &designs {
        let exercise = design.folder.replacen(DESIGNS, "exercises", 1);
        inputs.push(format!("{}/reached.toml", design.folder));
        inputs.extend(["tests", ".starter/src"].map(|folder| format!("{exercise}/{folder}")));
    }
    for input in inputs.iter().filter(|input| root.join(input).exists()) {
        hashes += &normalise::hash_folder(root, input)?;
    }
    Ok(fnv64(hashes.as_bytes()))
}

/// The folders, relative to `root`, of every crate that a lab module or a cached result is compiled from.
///
/// # Errors
/// Fails if a manifest or source file cannot be read.
pub(crate) fn crate_folders(root: &Path) -> Result<Vec<String>> {
    let mut crates = Crates::new(root)?;
    let designs = crates.designs()?;
    let programs = [LABS, LAB_RUNNER, LEDGER, DRILLS, FEEDBACK];
    let folders = crates.closure(designs.iter().map(|design| &*design.folder).chain(programs))?;
    Ok(folders.into_iter().collect())
}

/// A snapshot of the sources that cached results depend on.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Snapshot {
    designs: BTreeMap<String, String>,
    ledger: String,
}

impl Snapshot {
    /// Hashes the sources in the workspace at `root`.
    ///
    /// # Errors
    /// Fails if a manifest or source file cannot be read.
    pub(crate) fn read(root: &Path) -> Result<Self> {
        let mut crates = Crates::new(root)?;
        let designs = crates.fingerprint_with_each_design(LAB_RUNNER, None)?;
        let with_experiments = crates.designs_enabled_by(LEDGER)?;
        let code = crates.fingerprint_with_designs(LEDGER, &with_experiments, None)?;
        let entries = normalise::hash_folder(root, LEDGER_ENTRIES)?;
        Ok(Self { designs, ledger: fnv64((code + &entries).as_bytes()) })
    }

    /// The fingerprint of the results of the design with this two-digit number, if it is registered.
    pub(crate) fn design(&self, number: &str) -> Option<&str> {
        self.designs.get(number).map(String::as_str)
    }

    /// The fingerprint of the recomputed ledger. Its manifest enables only the designs that have experiments.
    pub(crate) fn ledger(&self) -> &str {
        &self.ledger
    }
}
