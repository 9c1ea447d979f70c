//! Content fingerprints of the sources behind the generated files, used to detect stale labs and cached results.
//!
//! The crates that count are found by following path dependencies in the manifests. Files are normalised before they
//! are hashed, so editing a comment or rewrapping a line makes nothing stale. Modification times are never consulted.

mod normalise;
#[cfg(test)]
mod tests;

use anyhow::{Context, Result};
use cli_support::hash::fnv64;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use toml::{Table, Value};
use walkdir::WalkDir;

/// The program that computes a design's results.
pub const LAB_RUNNER: &str = "lab-runner";
/// The program that recomputes the ledger.
pub const LEDGER: &str = "ledger";

const DESIGNS: &str = "crates/designs/src/";
const LEDGER_ENTRIES: &str = "data/ledger";

/// The fingerprint of everything that is compiled into the WebAssembly modules.
///
/// # Errors
/// Fails if a manifest or source file cannot be read.
pub fn labs(root: &Path) -> Result<String> {
    Ok(FileHashes::of_package(root, "labs")?.combine(|_| true))
}

/// A snapshot of the sources that cached results depend on.
#[derive(Clone, Debug, PartialEq)]
pub struct Snapshot {
    lab_runner: FileHashes,
    ledger: FileHashes,
}

impl Snapshot {
    /// Hashes the sources in the workspace at `root`.
    ///
    /// # Errors
    /// Fails if a manifest or source file cannot be read.
    pub fn read(root: &Path) -> Result<Self> {
        let mut ledger = FileHashes::of_package(root, LEDGER)?;
        ledger.add_folder(root, LEDGER_ENTRIES)?;
        Ok(Self { lab_runner: FileHashes::of_package(root, LAB_RUNNER)?, ledger })
    }

    /// The fingerprint of one design's results: the shared code, and the design's own module in `folder`.
    pub fn design(&self, folder: &str) -> String {
        let files = &self.lab_runner;
        files.combine(|name| files.design_of(name).is_none_or(|design| design == folder))
    }

    /// The fingerprint of the recomputed ledger. Only designs that have experiments count.
    pub fn ledger(&self) -> String {
        let files = &self.ledger;
        let has_experiments = |design| files.0.contains_key(&format!("{DESIGNS}{design}/experiments.rs"));
        files.combine(|name| files.design_of(name).is_none_or(has_experiments))
    }

    /// The fingerprint of each crate on its own, by package name.
    pub fn crates(&self) -> BTreeMap<String, String> {
        let mut crates = BTreeMap::new();
        for files in [&self.lab_runner, &self.ledger] {
            for folder in files.0.keys().filter_map(|name| name.strip_suffix("Cargo.toml")) {
                let package = folder.trim_start_matches("crates/").trim_end_matches('/');
                crates.insert(package.to_owned(), files.combine(|name| name.starts_with(folder)));
            }
        }
        crates
    }
}

/// `package` and the workspace crates it depends on, each with the parts of its manifest that affect its code.
///
/// Target-specific dependencies are not followed: simulated code is the same on every platform, so they only serve
/// command-line front ends.
///
/// # Errors
/// Fails if a manifest cannot be read, which includes a crate that is not in `crates/<package name>`.
pub fn dependency_closure(root: &Path, package: &str) -> Result<BTreeMap<String, String>> {
    let workspace = read_manifest(&root.join("Cargo.toml"))?;
    let mut closure = BTreeMap::new();
    let mut pending = vec![package.to_owned()];
    while let Some(package) = pending.pop() {
        // `cli-support` computes no results, and following it would make the ledger stale after any edit to `dsr`.
        if package == "cli-support" || closure.contains_key(&package) {
            continue;
        }
        let manifest = read_manifest(&root.join("crates").join(&package).join("Cargo.toml"))?;
        let mut settings: Vec<String> = manifest.get("features").iter().map(ToString::to_string).collect();
        for (name, own) in manifest
            .get("dependencies")
            .and_then(Value::as_table)
            .into_iter()
            .flatten()
        {
            let inherited = own
                .get("workspace")
                .and_then(|_| workspace.get("workspace")?.get("dependencies")?.get(name));
            let source = inherited.unwrap_or(own);
            if source.get("path").is_some() {
                pending.push(source.get("package").and_then(Value::as_str).unwrap_or(name).to_owned());
            }
            settings.push(format!("{name} {own} {source}"));
        }
        closure.insert(package, settings.join("\n"));
    }
    Ok(closure)
}

fn read_manifest(file: &Path) -> Result<Table> {
    let text = fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
    text.parse().with_context(|| format!("cannot parse {}", file.display()))
}

/// Hashes of normalised files, keyed by their path from the workspace root.
#[derive(Clone, Debug, Default, PartialEq)]
struct FileHashes(BTreeMap<String, String>);

impl FileHashes {
    fn of_package(root: &Path, package: &str) -> Result<Self> {
        let mut files = Self::default();
        for (name, settings) in dependency_closure(root, package)? {
            files
                .0
                .insert(format!("crates/{name}/Cargo.toml"), fnv64(settings.as_bytes()));
            files.add_folder(root, &format!("crates/{name}/src"))?;
        }
        Ok(files)
    }

    fn add_folder(&mut self, root: &Path, folder: &str) -> Result<()> {
        let entries = WalkDir::new(root.join(folder)).into_iter();
        for entry in entries.filter_entry(|entry| is_source(&entry.file_name().to_string_lossy())) {
            let path = entry?.into_path();
            if path.is_file() {
                let name = path.strip_prefix(root)?.to_string_lossy().replace('\\', "/");
                let contents = fs::read(&path).with_context(|| format!("cannot read {name}"))?;
                let hash = normalise::hash_file(&name, contents);
                self.0.insert(name, hash);
            }
        }
        Ok(())
    }

    /// The module name of the design that a file belongs to, or `None` for shared code.
    fn design_of<'a>(&self, name: &'a str) -> Option<&'a str> {
        let (folder, _) = name.strip_prefix(DESIGNS)?.split_once('/')?;
        self.0
            .contains_key(&format!("{DESIGNS}{folder}/design.toml"))
            .then_some(folder)
    }

    fn combine<'a>(&'a self, include: impl Fn(&'a str) -> bool) -> String {
        let included = self.0.iter().filter(|(name, _)| include(name));
        let listing: String = included.map(|(name, hash)| format!("{name} {hash}\n")).collect();
        fnv64(listing.as_bytes())
    }
}

/// Excludes editors' temporary files, and the two kinds of file that the book reads afresh on every build.
fn is_source(file_name: &str) -> bool {
    !file_name.starts_with('.')
        && !file_name.ends_with('~')
        && ![crate::pictures::FILE, "worker.js"].contains(&file_name)
}
