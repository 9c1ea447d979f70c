//! Hashes the workspace's crates, and follows the path dependencies between them.
//!
//! Optional dependencies, such as the designs, are not followed: the caller names those that a build enables. Nor are
//! those for native targets, which only serve command-line front ends, because simulated code is the same everywhere.

use super::lock_file::LockFile;
use super::{DESIGNS, VERDICTS, normalise};
use anyhow::{Context, Result};
use cli_support::hash::fnv64;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use toml::{Table, Value};

/// Computes no results, and following it would make the ledger stale after any edit to `dsr`.
const CLI_SUPPORT: &str = "crates/support/cli-support";

/// The crates that have been read so far. Each is identified by its folder, relative to the workspace root.
pub(super) struct Crates<'a> {
    root: &'a Path,
    workspace: Table,
    lock_file: LockFile,
    loaded: BTreeMap<String, Crate>,
}

struct Crate {
    package: String,
    /// Covers the sources outside [`VERDICTS`], the parts of the manifest that affect the code, and the versions of
    /// `third_party`.
    hash: String,
    /// Covers the sources in [`VERDICTS`].
    verdicts_hash: String,
    /// The folders of its required path dependencies.
    dependencies: Vec<String>,
    /// The names of the third-party packages that it uses, directly or not.
    third_party: Vec<String>,
}

/// How much of each crate a fingerprint covers.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Scope {
    Everything,
    WithoutVerdicts,
}

/// A design that is registered in the `designs` crate.
pub(super) struct Design {
    pub(super) folder: String,
    pub(super) number: String,
    slug: String,
    /// Whether it has `model/`, `lab/` and `verdicts/`, which a course's own design need not.
    pub(super) is_layered: bool,
}

impl<'a> Crates<'a> {
    pub(super) fn new(root: &'a Path) -> Result<Self> {
        Ok(Self {
            root,
            workspace: read_manifest(root)?,
            lock_file: LockFile::read(root)?,
            loaded: BTreeMap::new(),
        })
    }

    /// The fingerprint of the crates in `folders`, everything they depend on, and their settings in a cargo `profile`.
    pub(super) fn fingerprint<'f>(
        &mut self,
        folders: impl IntoIterator<Item = &'f str>,
        scope: Scope,
        profile: Option<&str>,
    ) -> Result<String> {
        let closure = self.closure(folders)?;
        let mut inputs = String::new();
        for folder in &closure {
            inputs += &self.loaded[folder].hash;
            if scope == Scope::Everything {
                inputs += &self.loaded[folder].verdicts_hash;
            }
        }
        inputs.extend(profile.map(|profile| self.profile_settings(profile, &closure)));
        Ok(fnv64(inputs.as_bytes()))
    }

    /// The settings of `profile` and its ancestors that apply to the crates in `closure`.
    fn profile_settings(&self, profile: &str, closure: &BTreeSet<String>) -> String {
        let mut inputs = String::new();
        let is_used = |name: &str| {
            let mut crates = closure.iter().map(|folder| &self.loaded[folder]);
            crates.any(|used| used.package == name || used.third_party.iter().any(|other| other == name))
        };
        let profiles = self.workspace.get("profile").and_then(Value::as_table);
        let mut profiles = profiles.cloned().unwrap_or_default();
        let mut next = profiles.remove(profile);
        while let Some(mut settings) = next {
            if let Some(overrides) = settings.get_mut("package").and_then(Value::as_table_mut) {
                overrides.retain(|name, _| name == "*" || is_used(name));
            }
            inputs += &settings.to_string();
            next = settings
                .get("inherits")
                .and_then(|parent| profiles.remove(parent.as_str()?));
        }
        inputs
    }

    /// The fingerprint of the crate in `folder`, which runs these designs but judges no answers.
    pub(super) fn fingerprint_with_designs(
        &mut self,
        folder: &str,
        designs: &[Design],
        profile: Option<&str>,
    ) -> Result<String> {
        // Nothing stops a design without layers from computing its results with any crate's verdict code.
        let scope = if designs.iter().all(|design| design.is_layered) {
            Scope::WithoutVerdicts
        } else {
            Scope::Everything
        };
        let folders = designs.iter().map(|design| &*design.folder).chain([folder]);
        self.fingerprint(folders, scope, profile)
    }

    /// The same with just one design enabled, by design number.
    pub(super) fn fingerprint_with_each_design(
        &mut self,
        folder: &str,
        profile: Option<&str>,
    ) -> Result<BTreeMap<String, String>> {
        let designs = self.designs()?.into_iter();
        designs
            .map(|design| {
                Ok((
                    design.number.clone(),
                    self.fingerprint_with_designs(folder, &[design], profile)?,
                ))
            })
            .collect()
    }

    /// `folders` and the folders of everything they depend on.
    pub(super) fn closure<'f>(&mut self, folders: impl IntoIterator<Item = &'f str>) -> Result<BTreeSet<String>> {
        let mut closure = BTreeSet::new();
        let mut pending: Vec<String> = folders.into_iter().map(String::from).collect();
        while let Some(folder) = pending.pop() {
            if folder == CLI_SUPPORT || !closure.insert(folder.clone()) {
                continue;
            }
            if !self.loaded.contains_key(&folder) {
                self.loaded.insert(folder.clone(), self.load(&folder)?);
            }
            pending.extend_from_slice(&self.loaded[&folder].dependencies);
        }
        Ok(closure)
    }

    /// Every design: the optional dependencies of `designs`, each in a folder called `NN-slug`.
    pub(super) fn designs(&self) -> Result<Vec<Design>> {
        let manifest = read_manifest(&self.root.join(DESIGNS))?;
        let optional = dependencies(&manifest).filter(|(_, entry)| is_optional(entry));
        let design = |(name, entry): (&String, &Value)| {
            let path = entry.get("path").and_then(Value::as_str).unwrap_or_default();
            let (number, slug) = path
                .split_once('-')
                .with_context(|| format!("in {DESIGNS}/Cargo.toml, the path of {name} must have the form NN-slug"))?;
            let folder = join(DESIGNS, path);
            let has = |layer: &&str| self.root.join(&folder).join(layer).is_dir();
            let is_layered = ["src/model", "src/lab", VERDICTS].iter().all(has);
            Ok(Design { folder, number: number.into(), slug: slug.into(), is_layered })
        };
        optional.map(design).collect()
    }

    /// The designs that the crate in `folder` enables through its dependency on `designs`.
    pub(super) fn designs_enabled_by(&self, folder: &str) -> Result<Vec<Design>> {
        let manifest = read_manifest(&self.root.join(folder))?;
        let setting = |key| manifest.get("dependencies")?.get("designs")?.get(key);
        let mut designs = self.designs()?;
        if setting("default-features").and_then(Value::as_bool) == Some(false) {
            let features = setting("features").and_then(Value::as_array);
            designs.retain(|design| features.is_some_and(|list| list.contains(&design.slug.as_str().into())));
        }
        Ok(designs)
    }

    fn load(&self, folder: &str) -> Result<Crate> {
        let manifest = read_manifest(&self.root.join(folder))?;
        let package = manifest.get("package").and_then(|table| table.get("name")?.as_str());
        let package = package.with_context(|| format!("{folder}/Cargo.toml has no package name"))?;
        // The features and optional dependencies of `designs` only register designs, which affects no other design.
        let is_registry = folder == DESIGNS;
        let verdicts = format!("{folder}/{VERDICTS}");
        let mut sources = normalise::source_files(self.root, &format!("{folder}/src"))?;
        let verdicts = Vec::from_iter(sources.extract_if(.., |file| Path::new(file).starts_with(&verdicts)));
        let mut inputs = vec![folder.to_owned(), normalise::hash_files(self.root, &sources)?];
        inputs.extend(manifest.get("features").filter(|_| !is_registry).map(Value::to_string));
        let design_manifest = format!("{folder}/design.toml");
        if self.root.join(&design_manifest).is_file() {
            inputs.push(normalise::hash_file(self.root, &design_manifest)?);
        }

        let (mut required, mut direct) = (Vec::new(), Vec::new());
        for (name, own) in dependencies(&manifest).filter(|(_, own)| !(is_registry && is_optional(own))) {
            let inherited = own
                .get("workspace")
                .and_then(|_| self.workspace.get("workspace")?.get("dependencies")?.get(name));
            let (base, source) = inherited.map_or((folder, own), |source| ("", source));
            let path = source.get("path").and_then(Value::as_str).filter(|_| !is_optional(own));
            required.extend(path.map(|path| join(base, path)));
            direct.push(source.get("package").and_then(Value::as_str).unwrap_or(name));
            inputs.push(format!("{name} {own} {source}"));
        }
        let locked = self.lock_file.third_party(package, &direct);
        inputs.extend(locked.iter().map(|package| package.join(" ")));
        let third_party = locked.iter().map(|&[name, ..]| name.into()).collect();
        Ok(Crate {
            package: package.into(),
            hash: fnv64(inputs.join("\n").as_bytes()),
            verdicts_hash: normalise::hash_files(self.root, &verdicts)?,
            dependencies: required,
            third_party,
        })
    }
}

fn read_manifest(folder: &Path) -> Result<Table> {
    let file = folder.join("Cargo.toml");
    let text = fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.display()))?;
    text.parse().with_context(|| format!("cannot parse {}", file.display()))
}

fn dependencies(manifest: &Table) -> impl Iterator<Item = (&String, &Value)> {
    let wasm = manifest
        .get("target")
        .and_then(|targets| targets.get(r#"cfg(target_arch = "wasm32")"#));
    let tables = [
        manifest.get("dependencies"),
        wasm.and_then(|target| target.get("dependencies")),
    ];
    tables.into_iter().flatten().filter_map(Value::as_table).flatten()
}

fn is_optional(dependency: &Value) -> bool {
    dependency.get("optional").and_then(Value::as_bool) == Some(true)
}

/// Joins two relative paths and resolves `..`, so that a crate has one name however it is reached.
fn join(base: &str, path: &str) -> String {
    let mut parts = Vec::new();
    for part in base.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => {
                parts.pop();
            }
            _ => parts.push(part),
        }
    }
    parts.join("/")
}
