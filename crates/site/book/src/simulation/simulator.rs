//! Simulated results for the pages, served through a read-through cache.
//!
//! The cache is committed, so a fresh clone builds the book without compiling the simulator. On a miss, `lab-runner` or
//! `ledger` computes the result, which is stored under `target/`. Decision 0024 covers stale results.
//!
//! The programs are started for each query. A long-running one would need a protocol, and save only milliseconds.

mod cache;
mod programs;
#[cfg(test)]
mod tests;

pub(crate) use cache::CacheMode;
pub(crate) use programs::Program;

use crate::content::catalogue::{Catalogue, Entry, workspace};
use crate::content::pictures;
use crate::simulation::fingerprint::{Snapshot, recorded};
use anyhow::{Result, ensure};
use cache::{COMMITTED, CacheFile, LOCAL};
use design_schema::page::{Compared, Fact, Figure, Form};
use design_schema::published::Report;
use design_schema::samples::Samples;
use programs::Programs;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

/// The name of the ledger's cache file.
const LEDGER: &str = "ledger";

/// Runs a program with arguments and returns its JSON output.
type Runner = dyn Fn(&Program, &[&str]) -> Result<String, String> + Send + Sync;

/// A result that is computed once, while other threads that need it wait.
type SharedResult = Arc<OnceLock<Result<String, String>>>;

/// The pages' interface to the simulator. A query that fails returns the simulator's error message.
pub(crate) struct Simulator {
    run: Box<Runner>,
    build_error: Arc<OnceLock<String>>,
    /// The workspace that holds the cache. Without one, nothing is cached.
    root: Option<PathBuf>,
    mode: CacheMode,
    /// Taken at the first query that needs a fingerprint.
    snapshot: OnceLock<Option<Snapshot>>,
    /// By cache file: `02`, `ledger`.
    results: Mutex<BTreeMap<String, Arc<Results>>>,
}

/// The results that belong in one cache file.
#[derive(Default)]
struct Results {
    committed: CacheFile,
    /// The stored results that match the sources. Trusted results make it unnecessary to load them.
    fresh: OnceLock<CacheFile>,
    requested: Mutex<BTreeMap<String, SharedResult>>,
    missed: AtomicBool,
}

impl Results {
    /// Each query that succeeded in this build, with its result.
    fn used(&self) -> BTreeMap<String, String> {
        locked(&self.requested)
            .iter()
            .filter_map(|(key, result)| Some((key.clone(), result.get()?.clone().ok()?)))
            .collect()
    }
}

impl Simulator {
    /// The simulator of the workspace that the book at `root` belongs to.
    pub(crate) fn new(root: &Path, mode: CacheMode) -> Self {
        let root = workspace(root);
        let programs = Programs::new(root.clone());
        let build_error = Arc::clone(&programs.build_error);
        Self {
            build_error,
            root: Some(root),
            mode,
            ..Self::from_fn(move |program, args| programs.run(program, args))
        }
    }

    /// A simulator that calls `run` and caches nothing on disk.
    pub(crate) fn from_fn(run: impl Fn(&Program, &[&str]) -> Result<String, String> + Send + Sync + 'static) -> Self {
        Self {
            run: Box::new(run),
            build_error: Arc::default(),
            root: None,
            mode: CacheMode::Checked,
            snapshot: OnceLock::new(),
            results: Mutex::default(),
        }
    }

    /// The controls of a design's lab.
    pub(crate) fn form(&self, design: &Entry) -> Result<Form, String> {
        self.query_design(design, "form", "")
    }

    /// The facts that a design's pages quote.
    pub(crate) fn facts(&self, design: &Entry) -> Result<Vec<Fact>, String> {
        self.query_design(design, "facts", "")
    }

    /// The results of a design's lab with `knobs` (`name=value …`) changed from their defaults.
    pub(crate) fn lab_results(&self, design: &Entry, knobs: &str) -> Result<Vec<Fact>, String> {
        self.query_design(design, "shown", knobs)
    }

    /// Counts the seeds on which a comparison is true: `p50_hedge < p50_wait storm_factor=2`.
    pub(crate) fn compare(&self, design: &Entry, comparison: &str) -> Result<Compared, String> {
        self.query_design(design, "compare", comparison)
    }

    /// A figure, drawn at both widths.
    pub(crate) fn figure(&self, design: &Entry, name: &str, widths: [f64; 2]) -> Result<[Figure; 2], String> {
        self.query_design(design, "figure", &format!("{name} {} {}", widths[0], widths[1]))
    }

    /// The start of a lab run, for a live figure. The page's script reads it, so it stays as JSON.
    pub(crate) fn recording(&self, design: &Entry, until: u32, knobs: &str) -> Result<serde_json::Value, String> {
        self.query_design(design, "recorded", &format!("{until} {knobs}"))
    }

    /// The start of a lab run, for a live figure that draws the system.
    pub(crate) fn samples(&self, design: &Entry, until: u32, knobs: &str) -> Result<Samples, String> {
        self.query_design(design, "sampled", &format!("{until} {knobs}"))
    }

    /// The recomputed ledger.
    pub(crate) fn published(&self) -> Result<Report, String> {
        self.query(LEDGER, "published", &Program::Ledger, &["--format", "json"])
    }

    fn query_design<T: DeserializeOwned>(&self, design: &Entry, command: &str, rest: &str) -> Result<T, String> {
        let number = design.number();
        let mut args: Vec<&str> = [command].into_iter().chain(rest.split_whitespace()).collect();
        let key = args.join(" ");
        args.insert(1, &number);
        let program = Program::LabRunner { slug: design.manifest.slug.clone() };
        self.query(&number, &key, &program, &args)
    }

    fn query<T: DeserializeOwned>(&self, file: &str, key: &str, program: &Program, args: &[&str]) -> Result<T, String> {
        let load = || {
            let committed = self
                .root
                .as_ref()
                .map(|root| CacheFile::read(&root.join(COMMITTED), file));
            Arc::new(Results { committed: committed.unwrap_or_default(), ..Results::default() })
        };
        let results = locked(&self.results)
            .entry(file.to_owned())
            .or_insert_with(load)
            .clone();
        let slot = locked(&results.requested).entry(key.to_owned()).or_default().clone();
        let parse = |text: &str| serde_json::from_str::<T>(text);
        let result = slot.get_or_init(|| {
            let find = |file: &CacheFile| file.results.get(key).filter(|text| parse(text).is_ok()).cloned();
            if self.mode.trusts(file)
                && let Some(text) = find(&results.committed)
            {
                return Ok(text);
            }
            if let Some(text) = find(results.fresh.get_or_init(|| self.load_fresh(file, &results.committed))) {
                return Ok(text);
            }
            if !results.missed.swap(true, Ordering::Relaxed) && self.root.is_some() {
                let reason = if self.mode == CacheMode::Refresh {
                    ""
                } else {
                    ", because its model or text has changed"
                };
                eprintln!("  recomputing results for {file}{reason} …");
            }
            (self.run)(program, args)
        });
        let text = result.as_ref().map_err(Clone::clone)?;
        parse(text).map_err(|e| {
            format!(
                "cannot parse the output of `{} {}`: {e}",
                program.package(),
                args.join(" ")
            )
        })
    }

    /// The stored results that match the sources, and that this build may use.
    fn load_fresh(&self, file: &str, committed: &CacheFile) -> CacheFile {
        let Some(root) = &self.root else {
            return CacheFile::default();
        };
        // If the sources are unreadable, the attempt to compile them reports why.
        let Some(snapshot) = self.snapshot.get_or_init(|| Snapshot::read(root).ok()) else {
            return CacheFile::default();
        };
        let Some(fingerprint) = fingerprint(snapshot, file).map(String::from) else {
            return CacheFile::default();
        };
        let committed = (self.mode != CacheMode::Refresh).then(|| committed.clone());
        let local = (!self.mode.replaces(file)).then(|| CacheFile::read(&root.join(LOCAL), file));
        let results = committed
            .into_iter()
            .chain(local)
            .filter(|file| file.fingerprint == fingerprint)
            .flat_map(|file| file.results)
            .collect();
        CacheFile { fingerprint, results }
    }

    /// Why the simulator could not be compiled, if a query needed it.
    pub(crate) fn build_error(&self) -> Option<&str> {
        self.build_error.get().map(String::as_str)
    }

    /// Stores the computed results. The committed cache is replaced only if every page was expanded.
    ///
    /// # Errors
    /// Fails if the committed cache cannot be replaced, or fails the comparison of [`CacheMode::Compared`]. Other results
    /// that cannot be stored are just computed again next time.
    pub(crate) fn save(&self, all_pages_expanded: bool) -> Result<()> {
        if all_pages_expanded {
            self.save_to(COMMITTED)?;
        }
        let _ = self.save_to(LOCAL);
        if self.mode == CacheMode::Compared && all_pages_expanded {
            self.compare_with_committed()?;
        }
        Ok(())
    }

    fn compare_with_committed(&self) -> Result<()> {
        let (mut names, mut details) = (Vec::new(), String::new());
        for (name, results) in &*locked(&self.results) {
            let committed = &results.committed.results;
            let mut differing = results.used();
            differing.retain(|key, result| committed.get(key) != Some(result));
            for key in differing.keys() {
                let problem = if committed.contains_key(key) {
                    "has changed"
                } else {
                    "is missing"
                };
                details += &format!("  {name}.tsv: “{key}” {problem}\n");
            }
            if !differing.is_empty() {
                names.push(name.clone());
            }
        }
        ensure!(
            names.is_empty(),
            "The results in {COMMITTED} differ from the simulator’s:\n{details}If you intended that, run \
             `cargo book compute {}` and commit the result.",
            names.join(" ")
        );
        Ok(())
    }

    fn save_to(&self, folder: &str) -> Result<()> {
        let (Some(root), Some(Some(snapshot))) = (&self.root, self.snapshot.get()) else {
            return Ok(());
        };
        let all = locked(&self.results);
        // A committed file holds exactly what the pages use, so it can change without a miss.
        let is_committed = folder == COMMITTED;
        let changed: Vec<_> = all
            .iter()
            .filter(|(name, results)| {
                if is_committed {
                    self.mode.replaces(name)
                } else {
                    results.missed.load(Ordering::Relaxed)
                }
            })
            .collect();
        ensure!(
            changed.is_empty() || Snapshot::read(root)? == *snapshot,
            "the sources changed while the results were being computed; run the command again"
        );
        for (name, results) in changed {
            let mut file = results.fresh.get().cloned().unwrap_or_default();
            if is_committed {
                file.results.clear();
            }
            let mut used = results.used();
            // A trusted result may be stale, so it must not be stored under the current fingerprint.
            if self.mode.trusts(name) {
                used.retain(|key, result| results.committed.results.get(key) != Some(result));
            }
            file.results.extend(used);
            file.write(&root.join(folder), name)?;
        }
        Ok(())
    }
}

impl pictures::Lab for (&Simulator, &Entry) {
    fn figure(&self, name: &str, widths: [f64; 2], knobs: &str) -> Result<[Figure; 2], String> {
        self.0
            .query_design(self.1, "drawn", &format!("{name} {} {} {knobs}", widths[0], widths[1]))
    }

    fn sweep(&self, results: &str, knobs: &str) -> Result<Vec<Vec<Option<f64>>>, String> {
        self.0.query_design(self.1, "along", &format!("{results} {knobs}"))
    }
}

/// The names of the cache files: each design's number, and `ledger`.
pub(crate) fn file_names(designs: &[Entry]) -> impl Iterator<Item = String> {
    designs.iter().map(Entry::number).chain([LEDGER.into()])
}

/// A notice for the terminal if the book at `root` may show stale results because it trusts the committed ones.
pub(crate) fn stale_notice(root: &Path) -> Option<String> {
    let files = stale_files(&workspace(root), &Catalogue::load(root).ok()?.designs).ok()?;
    let names: Vec<_> = files.iter().filter_map(|file| file.file_stem()?.to_str()).collect();
    (!names.is_empty()).then(|| {
        format!(
            "Note: the simulated results for {} may be out of date, because the code has changed since they were \
             committed. If you are editing a model, use `cargo book --fresh` to recompute them.",
            names.join(", ")
        )
    })
}

/// The committed cache files that are missing or were computed from other sources.
///
/// # Errors
/// Fails if the sources cannot be read.
pub(crate) fn stale_files(root: &Path, designs: &[Entry]) -> Result<Vec<PathBuf>> {
    let snapshot = Snapshot::read(root)?;
    let folder = root.join(COMMITTED);
    let recorded = recorded::read(&folder);
    let is_stale = |name: &String| {
        let is_fresh = recorded
            .get(name)
            .is_some_and(|hash| fingerprint(&snapshot, name) == Some(hash));
        !(is_fresh && cache::path(&folder, name).is_file())
    };
    Ok(file_names(designs)
        .filter(is_stale)
        .map(|name| cache::path(Path::new(COMMITTED), &name))
        .collect())
}

/// The current fingerprint for a cache file, or `None` if its design is not registered.
fn fingerprint<'a>(snapshot: &'a Snapshot, file: &str) -> Option<&'a str> {
    if file == LEDGER {
        Some(snapshot.ledger())
    } else {
        snapshot.design(file)
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // Entries are inserted in one step, so a poisoned map is still consistent.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
