//! Records which sources each artifact was compiled from, and evicts the artifacts that no longer match.
//!
//! The records live in `learn/` in the target directory, behind a file lock. Losing them only costs a rebuild.
//! Staleness is detected from cargo's JSON messages; knowledge of its directory layout only saves time.

use super::sources::{self, Snapshot, modified};
use super::{Build, Message, cannot_start};
use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, SystemTime};
use tempfile::TempDir;

const RECORDS: &str = "artifacts.json";
/// The age at which executables left behind by a killed process are deleted.
const ABANDONED_AFTER: Duration = Duration::from_secs(24 * 3600);

#[derive(Deserialize)]
struct Metadata {
    packages: Vec<Package>,
    target_directory: PathBuf,
    build_directory: Option<PathBuf>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    manifest_path: PathBuf,
    dependencies: Vec<Dependency>,
}

impl Package {
    /// What the package's library is compiled from: `src`, and the TOML data files beside the manifest.
    fn library_sources(&self) -> Vec<PathBuf> {
        let folder = self.manifest_path.with_file_name("");
        let is_data = |path: &PathBuf| path.extension().is_some_and(|e| e == "toml") && *path != self.manifest_path;
        let mut paths: Vec<_> = entries(&folder).filter(is_data).chain([folder.join("src")]).collect();
        paths.sort();
        paths
    }
}

#[derive(Deserialize)]
struct Dependency {
    name: String,
    kind: Option<String>,
    optional: bool,
}

/// What an artifact was compiled from. Its size and time reveal whether another cargo command has replaced it since.
#[derive(PartialEq, Serialize, Deserialize)]
struct Record {
    package: String,
    sources: u64,
    size: u64,
    written: SystemTime,
}

/// The artifact records of one target directory.
pub(super) struct Cache<'a> {
    build: &'a Build<'a>,
    /// The selected packages and the workspace members they may depend on, whichever features are enabled.
    packages: Vec<Package>,
    target: PathBuf,
    folder: PathBuf,
    lock: File,
    /// Stale artifacts that an earlier attempt has already tried to evict.
    evicted: BTreeSet<PathBuf>,
}

impl<'a> Cache<'a> {
    pub(super) fn open(build: &'a Build<'a>) -> Result<Self> {
        let mut command = build.cargo(&["metadata", "--quiet", "--no-deps", "--format-version=1"]);
        let output = command.stderr(Stdio::inherit()).output().with_context(cannot_start)?;
        ensure!(
            output.status.success(),
            "cargo could not read the workspace; see its output above"
        );
        let mut metadata: Metadata =
            serde_json::from_slice(&output.stdout).context("cannot read the output of `cargo metadata`")?;

        let mut packages = Vec::new();
        let mut pending: Vec<String> = build.packages.iter().map(ToString::to_string).collect();
        while let Some(name) = pending.pop() {
            let selected = build.packages.contains(&name.as_str());
            for package in metadata.packages.extract_if(.., |p| p.name == name) {
                let used = package
                    .dependencies
                    .iter()
                    .filter(|d| selected || d.kind.as_deref() != Some("dev"));
                pending.extend(used.map(|d| d.name.clone()));
                packages.push(package);
            }
        }
        let target = metadata.build_directory.unwrap_or(metadata.target_directory);
        let folder = target.join("learn");
        let lock = fs::create_dir_all(&folder)
            .and_then(|()| {
                File::options()
                    .create(true)
                    .write(true)
                    .truncate(false)
                    .open(folder.join("lock"))
            })
            .with_context(|| cannot_write(&folder))?;
        for path in entries(&folder).filter(|path| path.is_dir()) {
            if modified(&path).and_then(|time| time.elapsed().ok()) > Some(ABANDONED_AFTER) {
                let _ = fs::remove_dir_all(path);
            }
        }
        Ok(Cache { build, packages, target, folder, lock, evicted: BTreeSet::new() })
    }

    /// Returns false while another check is building. Like cargo, carries on if the file system has no locks.
    pub(super) fn try_lock(&self) -> bool {
        !matches!(self.lock.try_lock(), Err(TryLockError::WouldBlock))
    }

    /// Hashes the sources and evicts what is already known to be stale, so that one attempt is usually enough.
    pub(super) fn begin(&mut self) -> Result<Attempt<'_, 'a>> {
        let stored = fs::read(self.folder.join(RECORDS)).unwrap_or_default();
        let mut attempt = Attempt {
            before: self.packages.iter().map(|p| self.snapshot(p)).collect(),
            records: serde_json::from_slice(&stored).unwrap_or_default(),
            executables: tempfile::tempdir_in(&self.folder).with_context(|| cannot_write(&self.folder))?,
            compiled: BTreeSet::new(),
            stale: Vec::new(),
            cache: self,
        };
        for package in 0..attempt.before.len() {
            // This build may not use it, and its artifacts are validated when cargo reports them anyway.
            if attempt.cache.is_optional(&attempt.cache.packages[package]) {
                continue;
            }
            for artifact in attempt.known_artifacts(package) {
                if !attempt.validate(package, &artifact) {
                    attempt.evict(&artifact);
                }
            }
        }
        Ok(attempt)
    }

    fn is_selected(&self, package: &Package) -> bool {
        self.build.packages.contains(&package.name.as_str())
    }

    /// Whether the package is only compiled if a feature enables it, as each design is.
    fn is_optional(&self, package: &Package) -> bool {
        let dependencies = self.packages.iter().flat_map(|p| &p.dependencies);
        !self.is_selected(package) && dependencies.filter(|d| d.name == package.name).all(|d| d.optional)
    }

    fn snapshot(&self, package: &Package) -> Snapshot {
        if self.is_selected(package) {
            Snapshot::of(&[&[package.manifest_path.with_file_name("")], self.build.extra_sources].concat())
        } else {
            Snapshot::of(&package.library_sources())
        }
    }

    /// Whether a dependency that plain cargo compiled can be reused, which saves compiling the simulator twice.
    ///
    /// It must be in this folder's own target directory and name this folder's sources in its metadata, and those must
    /// be untouched since its compilation began. Any missing evidence means a rebuild.
    fn can_adopt(&self, package: &Package, library: &Path) -> bool {
        let evidence = || {
            let src = package.manifest_path.with_file_name("src").canonicalize().ok()?;
            let owner = self.target.parent()?.canonicalize().ok()?;
            let (_, id) = library.file_stem()?.to_str()?.rsplit_once('-')?;
            let stamp = format!(".fingerprint/{}-{id}/invoked.timestamp", package.name);
            let started = modified(&library.parent()?.with_file_name(stamp))?.min(modified(library)?);
            let metadata = fs::read(library.with_extension("rmeta")).ok()?;
            Some(
                owner.join("Cargo.toml").is_file()
                    && src.starts_with(owner)
                    && package
                        .library_sources()
                        .iter()
                        .all(|path| sources::untouched_since(path, started))
                    && String::from_utf8_lossy(&metadata).contains(src.to_str()?),
            )
        };
        !self.is_selected(package) && evidence() == Some(true)
    }
}

/// Tracks one run of cargo. Packages are identified by their index in [`Cache::packages`].
pub(super) struct Attempt<'c, 'a> {
    cache: &'c mut Cache<'a>,
    before: Vec<Snapshot>,
    records: BTreeMap<PathBuf, Record>,
    executables: TempDir,
    compiled: BTreeSet<usize>,
    stale: Vec<(usize, PathBuf)>,
}

impl Attempt<'_, '_> {
    /// Records or validates the artifact in `message`, and points the message at a private copy of its executable.
    pub(super) fn observe(&mut self, message: &mut Message) -> Result<()> {
        let package = self
            .cache
            .packages
            .iter()
            .position(|p| p.manifest_path == message.manifest_path);
        let artifact = message.executable.as_ref().or(message.filenames.first()).cloned();
        let (Some(package), Some(artifact)) = (package, artifact) else {
            return Ok(());
        };
        // Only workspace-hack has a build script, and it generates nothing.
        if message.target.is("custom-build") {
            return Ok(());
        }
        // Builds with different features take turns at one path, but each has its own original.
        let artifact = original(&artifact).unwrap_or(artifact);
        if let Some(executable) = &mut message.executable {
            let copy = self.executables.path().join(executable.file_name().unwrap_or_default());
            // Unix linkers replace their output instead of overwriting it, so a hard link is enough there.
            if !(cfg!(unix) && fs::hard_link(&artifact, &copy).is_ok()) {
                fs::copy(&artifact, &copy).with_context(|| cannot_write(&copy))?;
            }
            *executable = copy;
        }
        if !message.fresh {
            self.compiled.insert(package);
            self.records
                .extend(self.record(package, &artifact).map(|record| (artifact, record)));
        } else if !self.validate(package, &artifact) {
            self.stale.push((package, artifact));
        }
        Ok(())
    }

    /// Saves the records. Returns the folder of executables, or `None` if the build has to be repeated.
    pub(super) fn finish(mut self) -> Result<Option<TempDir>> {
        let mut current = self.stale.is_empty();
        for (package, artifact) in std::mem::take(&mut self.stale) {
            self.evict(&artifact);
            if !self.cache.evicted.insert(artifact) {
                // Cargo restored it from a copy that we did not find.
                let arguments = ["clean", "--quiet", "--package", &self.cache.packages[package].name];
                self.cache.build.cargo(&arguments).status().with_context(cannot_start)?;
            }
        }
        for (index, package) in self.cache.packages.iter().enumerate() {
            let was_read = self.compiled.contains(&index) || self.cache.is_selected(package);
            if was_read && self.cache.snapshot(package) != self.before[index] {
                // A file was saved during the build, and the compiler may have seen either version.
                self.records.retain(|_, record| record.package != package.name);
                current = false;
            }
        }
        let path = self.cache.folder.join(RECORDS);
        fs::write(&path, serde_json::to_vec(&self.records)?).with_context(|| cannot_write(&path))?;
        Ok(current.then_some(self.executables))
    }

    /// The package's recorded artifacts or, if there are none, the libraries that plain cargo has left.
    fn known_artifacts(&self, package: usize) -> Vec<PathBuf> {
        let name = &self.cache.packages[package].name;
        let recorded = self.records.iter().filter(|(_, record)| record.package == *name);
        let mut artifacts: Vec<_> = recorded.map(|(path, _)| path.clone()).collect();
        if artifacts.is_empty() {
            let files = crate_files(&self.cache.target.join("debug/deps"), &format!("lib{name}"));
            artifacts.extend(
                files
                    .into_iter()
                    .filter(|path| path.extension().is_some_and(|e| e == "rlib")),
            );
        }
        artifacts
    }

    fn record(&self, package: usize, artifact: &Path) -> Option<Record> {
        let metadata = artifact.metadata().ok()?;
        Some(Record {
            package: self.cache.packages[package].name.clone(),
            sources: self.before[package].hash,
            size: metadata.len(),
            written: metadata.modified().ok()?,
        })
    }

    /// Whether `artifact` was compiled from the package's current sources. If so, it is recorded.
    fn validate(&mut self, package: usize, artifact: &Path) -> bool {
        let Some(expected) = self.record(package, artifact) else {
            return false;
        };
        let valid = match self.records.get(artifact) {
            Some(record) if record.written == expected.written => *record == expected,
            _ => self.cache.can_adopt(&self.cache.packages[package], artifact),
        };
        if valid {
            self.records.insert(artifact.to_owned(), expected);
        }
        valid
    }

    /// Deletes an artifact, which makes cargo rebuild it. If that fails, the next validation finds it stale again.
    fn evict(&mut self, artifact: &Path) {
        self.records.remove(artifact);
        // `cargo build` reports a link to, or a copy of, the original in `deps`.
        let name = artifact.file_stem().unwrap_or_default().to_string_lossy();
        let size = |path: &Path| path.metadata().ok().map(|metadata| metadata.len());
        for original in crate_files(&artifact.with_file_name("deps"), &name) {
            if size(&original) == size(artifact) {
                let _ = fs::remove_file(original);
            }
        }
        let _ = fs::remove_file(artifact);
    }
}

/// The file in `deps` that `cargo build` has linked or copied to `artifact`.
fn original(artifact: &Path) -> Option<PathBuf> {
    let identity = |path: &Path| Some((path.metadata().ok()?.len(), modified(path)?));
    let wanted = identity(artifact)?;
    let candidates = crate_files(&artifact.with_file_name("deps"), artifact.file_stem()?.to_str()?);
    candidates.into_iter().find(|path| identity(path) == Some(wanted))
}

/// The files in `folder` that are called `NAME` or `NAME-HASH`, with any extension.
fn crate_files(folder: &Path, name: &str) -> Vec<PathBuf> {
    let name = name.replace('-', "_");
    let matches = |path: &PathBuf| path.file_stem().and_then(|stem| stem.to_str()?.split('-').next()) == Some(&name);
    entries(folder).filter(matches).collect()
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> {
    fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path())
}

fn cannot_write(path: &Path) -> String {
    format!(
        "cannot write to {}; check its permissions and the free disk space",
        path.display()
    )
}
