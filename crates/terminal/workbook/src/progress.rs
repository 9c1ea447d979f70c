//! The learner's progress, stored in one TOML file that is updated atomically under a lock.

use crate::migrate;
use anyhow::{Context, Result, bail};
use cli_support::files::{self, Lock};
pub use design_schema::comparisons::Best;
use judge::worksheet::Interval;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

/// Set when a corrupted file is moved aside, so the exit code can report it.
static DAMAGED: AtomicBool = AtomicBool::new(false);

/// Whether this process moved a corrupted progress file aside.
pub fn was_damaged() -> bool {
    DAMAGED.load(Ordering::Relaxed)
}

/// Version of the file's format.
const SCHEMA: u32 = 1;

/// The whole record. Keys are `02-fan-out-search/operate` for steps and `02-fan-out-search` for designs.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    schema: u32,
    /// Key of the step that was worked on last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    last: Option<String>,
    #[serde(default)]
    steps: BTreeMap<String, StepRecord>,
    #[serde(default)]
    designs: BTreeMap<String, DesignRecord>,
}

/// Progress on one step. The serialised names are part of the file format.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct StepRecord {
    /// Attempts up to the first pass.
    #[serde(rename = "tries")]
    pub attempts: u32,
    /// Hash of the last answer checked. Checking it again does not count as an attempt.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub answer: String,
    /// Hints shown, 0 to 3.
    pub hints: u32,
    /// When the step was first solved. `None` while it is unsolved, including after a reset.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub solved: Option<String>,
    /// The step was solved, but the latest answer fails.
    #[serde(rename = "fallen", skip_serializing_if = "std::ops::Not::not")]
    pub now_failing: bool,
    /// The original `solved` time, held from a reset until the step is solved again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before_reset: Option<String>,
    /// The learner chose to see the solution before the step was solved.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub solution_shown: bool,
    /// The step was solved with its claim still to come. See [`migrate::pass_includes_claim`].
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub solved_without_claim: bool,
    /// The best result on each objective among the learner's passing answers.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub best: BTreeMap<String, Best>,
}

impl StepRecord {
    /// Records a verdict for the answer with this hash. Returns true if the step has just become solved.
    ///
    /// Attempts after the first pass are not counted.
    pub fn record_verdict(&mut self, passed: bool, answer: String, now: impl FnOnce() -> String) -> bool {
        if self.solved.is_some() {
            self.now_failing = !passed;
            return false;
        }
        if self.before_reset.is_none() && (self.attempts == 0 || self.answer != answer) {
            self.attempts += 1;
            self.answer = answer;
        }
        if passed {
            self.answer.clear();
            self.solved = self.before_reset.take().or_else(|| Some(now()));
        }
        passed
    }

    /// Whether the step still needs work.
    pub fn is_open(&self) -> bool {
        self.solved.is_none() || self.now_failing
    }

    /// Marks the step unsolved, keeping its attempts, hints and original completion time.
    pub fn reset(&mut self) {
        if let Some(when) = self.solved.take() {
            self.before_reset = Some(when);
            self.now_failing = false;
        }
    }
}

/// Progress on one design. The field names are part of the file format.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct DesignRecord {
    /// When the worksheet was committed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub committed: Option<String>,
    /// The learner chose to see results before committing.
    pub shown_anyway: bool,
    /// The learner took the short version, which opens the design's pages and results.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub short_version: bool,
    /// The first commit for each question, stored here so that it survives replacing the worksheet.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub first: BTreeMap<String, [f64; 2]>,
}

impl DesignRecord {
    /// The first commit of a question.
    pub fn first_of(&self, question: &str) -> Option<Interval> {
        self.first
            .get(question)
            .map(|[low, high]| Interval { low: *low, high: *high })
    }
}

impl Progress {
    /// The record of a step.
    pub fn step(&self, key: &str) -> StepRecord {
        self.steps.get(key).cloned().unwrap_or_default()
    }

    /// Key of the step that was worked on last.
    pub fn last(&self) -> Option<&str> {
        self.last.as_deref()
    }

    /// Mutable access to a step's record. Also makes it the current step.
    pub fn step_mut(&mut self, key: &str) -> &mut StepRecord {
        self.set_current(key);
        self.step_mut_untracked(key)
    }

    /// Sets the current step.
    pub fn set_current(&mut self, key: &str) {
        self.last = Some(key.to_owned());
    }

    /// Mutable access to a step's record, without changing the current step.
    pub fn step_mut_untracked(&mut self, key: &str) -> &mut StepRecord {
        self.steps.entry(key.to_owned()).or_default()
    }

    /// The record of a design.
    pub fn design(&self, key: &str) -> DesignRecord {
        self.designs.get(key).cloned().unwrap_or_default()
    }

    /// Mutable access to a design's record.
    pub fn design_mut(&mut self, key: &str) -> &mut DesignRecord {
        self.designs.entry(key.to_owned()).or_default()
    }
}

/// The progress file.
pub struct Store {
    folder: PathBuf,
}

impl Store {
    /// The store in a folder, which need not exist yet.
    pub fn new(folder: &Path) -> Store {
        Store { folder: folder.to_owned() }
    }

    fn file(&self) -> PathBuf {
        self.folder.join("progress.toml")
    }

    /// Reads the record. A damaged file is moved aside, with a message.
    pub fn read(&self) -> Result<Progress> {
        let path = self.file();
        let Some(bytes) = files::read_if_exists(&path)? else {
            return Ok(Progress { schema: SCHEMA, ..Progress::default() });
        };
        let why = match parse(&bytes) {
            Ok(progress) if progress.schema == SCHEMA => return Ok(progress),
            Ok(progress) => bail!(
                "{} has schema = {}, but this version reads schema {SCHEMA}; use the version that wrote it, or move the file elsewhere to start a new progress file",
                path.display(),
                progress.schema
            ),
            Err(why) => why,
        };
        let aside = self.move_aside(&path)?;
        DAMAGED.store(true, Ordering::Relaxed);
        cli_support::term::warn(&format!(
            "note: {} is damaged ({why}), so it was moved to {} and your progress starts again from scratch. Your answers are unaffected. To restore your progress, repair that file and move it back, or rebuild it with: cargo learn check --all",
            path.display(),
            aside.display()
        ));
        Ok(Progress { schema: SCHEMA, ..Progress::default() })
    }

    /// Does a read-modify-write under the lock, so concurrent processes do not lose updates.
    pub fn update<T>(&self, change: impl FnOnce(&mut Progress) -> T) -> Result<T> {
        fs::create_dir_all(&self.folder).with_context(|| {
            format!(
                "cannot create {}: make its parent folder writable, or set DSR_LEARN_DIR to a writable folder",
                self.folder.display()
            )
        })?;
        let _lock = Lock::take(&self.folder)?;
        files::sweep(&self.folder);
        let before = self.read()?;
        let mut after = before.clone();
        let result = change(&mut after);
        if after != before {
            let text = toml::to_string(&after).context("your progress cannot be written as TOML")?;
            let head =
                "# Written by `cargo learn`. Delete this file to reset your progress; your answers are not affected.\n";
            files::write_atomically(&self.file(), &format!("{head}{text}"))?;
        }
        Ok(result)
    }

    fn move_aside(&self, path: &Path) -> Result<PathBuf> {
        let free = (1..)
            .map(|n| self.folder.join(format!("progress.damaged-{n}.toml")))
            .find(|p| !p.exists())
            .expect("there are enough numbers");
        fs::rename(path, &free).with_context(|| {
            format!(
                "{} is damaged and could not be renamed; move it elsewhere manually",
                path.display()
            )
        })?;
        Ok(free)
    }
}

fn parse(bytes: &[u8]) -> Result<Progress, String> {
    let text = std::str::from_utf8(bytes).map_err(|e| e.to_string())?;
    // Read only `schema` first: everything else may differ between versions.
    #[derive(Deserialize)]
    struct Head {
        schema: u32,
    }
    let short = |e: toml::de::Error| {
        let (at, what) = judge::text::toml_problem(&e);
        let before = at.and_then(|at| text.get(..at));
        let line = before.map(|b| format!("line {}: ", b.matches('\n').count() + 1));
        format!("{}{what}", line.unwrap_or_default())
    };
    let head: Head = toml::from_str(text).map_err(short)?;
    if head.schema != SCHEMA {
        return Ok(Progress { schema: head.schema, ..Progress::default() });
    }
    let mut progress: Progress = toml::from_str(text).map_err(short)?;
    for (step, record) in &mut progress.steps {
        migrate::rename_best_results(step, &mut record.best);
    }
    Ok(progress)
}

#[cfg(test)]
mod proptests;

#[cfg(test)]
mod tests {
    use super::*;

    fn solve(store: &Store, key: &str) {
        store
            .update(|p| {
                let step = p.step_mut(key);
                step.attempts += 1;
                step.solved = Some("2026-01-01T00:00:00Z".into());
            })
            .unwrap();
    }

    #[test]
    fn updates_are_persisted() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(&folder.path().join("new/.learn"));
        assert_eq!(store.read().unwrap().step("a/b"), StepRecord::default());
        solve(&store, "a/b");
        store
            .update(|p| p.design_mut("a").first.insert("busy".into(), [5.0, 20.5]))
            .unwrap();
        let p = store.read().unwrap();
        assert_eq!((p.step("a/b").attempts, p.step("a/b").solved.is_some()), (1, true));
        assert_eq!(p.design("a").first["busy"], [5.0, 20.5]);
    }

    #[test]
    fn a_reset_step_is_solved_again_and_keeps_its_first_date() {
        let mut step = StepRecord::default();
        assert!(!step.record_verdict(false, "a".into(), || unreachable!()));
        assert!(
            !step.record_verdict(false, "a".into(), || unreachable!()),
            "the same answer is not a new attempt"
        );
        assert!(step.record_verdict(true, "b".into(), || "first".into()));
        assert!(
            !step.record_verdict(true, "c".into(), || "second".into()),
            "it was solved already"
        );
        let solved = step.clone();
        assert_eq!((solved.attempts, solved.solved.as_deref()), (2, Some("first")));
        step.reset();
        step.reset();
        assert_eq!(step.solved, None);
        assert!(!step.record_verdict(false, "d".into(), || unreachable!()));
        assert!(step.record_verdict(true, "b".into(), || "third".into()));
        assert_eq!(step, solved);
    }

    #[test]
    fn a_file_without_newer_fields_is_read() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(folder.path());
        fs::write(
            store.file(),
            "schema = 1\n[steps.\"a/b\"]\ntries = 2\nhints = 1\nsolved = \"x\"\n",
        )
        .unwrap();
        let step = store.read().unwrap().step("a/b");
        assert_eq!(
            (step.attempts, step.solved.as_deref(), step.solution_shown),
            (2, Some("x"), false)
        );
    }

    #[test]
    fn a_damaged_file_is_moved_aside_each_time() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(folder.path());
        for (n, damage) in [
            (1, &b"schema = 1\n[steps"[..]),
            (2, b""),
            (3, b"\xff\xfe"),
            (4, b"schema = 1\nsteps = 3\n"),
        ] {
            fs::write(store.file(), damage).unwrap();
            solve(&store, "a/b");
            assert_eq!(
                fs::read(folder.path().join(format!("progress.damaged-{n}.toml"))).unwrap(),
                damage
            );
            assert!(store.read().unwrap().step("a/b").solved.is_some());
        }
    }

    #[test]
    fn a_newer_file_is_left_alone() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(folder.path());
        let text = "schema = 2\nsteps = \"other\"\n";
        fs::write(store.file(), text).unwrap();
        assert!(store.read().unwrap_err().to_string().contains("schema = 2"));
        assert!(store.update(|p| p.step_mut("x").attempts += 1).is_err());
        assert_eq!(fs::read_to_string(store.file()).unwrap(), text);
    }

    #[test]
    fn abandoned_temporary_files_are_removed() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(folder.path());
        fs::write(folder.path().join(".dsr-Ab12.tmp"), "half").unwrap();
        fs::write(folder.path().join("notes.tmp"), "mine").unwrap();
        solve(&store, "a/b");
        let mut names: Vec<_> = fs::read_dir(folder.path())
            .unwrap()
            .map(|e| e.unwrap().file_name())
            .collect();
        names.sort();
        assert_eq!(names, ["lock", "notes.tmp", "progress.toml"]);
    }

    #[test]
    fn concurrent_writers_lose_no_updates() {
        let folder = tempfile::tempdir().unwrap();
        std::thread::scope(|s| {
            for _ in 0..4 {
                s.spawn(|| {
                    let store = Store::new(folder.path());
                    for _ in 0..25 {
                        store.update(|p| p.step_mut("a/b").attempts += 1).unwrap();
                    }
                });
            }
        });
        assert_eq!(Store::new(folder.path()).read().unwrap().step("a/b").attempts, 100);
    }
}
