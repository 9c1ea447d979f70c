//! What only the simulator knows: asked when a page needs it, and kept in the repository, so that who reads the book neither simulates nor
//! compiles what does.
//!
//! `crates/book/kept/02.tsv` has the answers for design 02, `ledger.tsv` the published numbers: a question and its answer a line, under a
//! hash of the sources that they come from. Only where these have changed, or a text asks for more, the programs `simulate` and `ledger` are
//! compiled and asked. See decision 0012.

use crate::catalogue::{Entry, workspace};
use crate::hash::Sources;
use crate::pictures;
use design_schema::manifest::Manifest;
use design_schema::page::{Compared, Fact, Figure, Form};
use design_schema::published::Report;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

/// The folder of the kept answers, relative to the folder of `book.toml`.
pub const KEPT: &str = "crates/book/kept";

/// A program that simulates, and what it is asked.
type Ask = dyn Fn(&str, &[&str]) -> Result<String, String> + Send + Sync;

/// The simulator, as a page sees it.
pub struct Simulator {
    ask: Box<Ask>,
    /// Why it cannot be asked: it does not compile.
    fault: Arc<OnceLock<String>>,
    /// Where answers are kept, and what they come from; without it they are not.
    home: Option<(PathBuf, Sources)>,
    /// By file: `02`, `ledger`.
    memory: Mutex<BTreeMap<String, Arc<Kept>>>,
}

/// The answers of one file.
#[derive(Default)]
struct Kept {
    /// Hash of what they come from.
    sources: String,
    /// Those that were there, if they are still right.
    there: BTreeMap<String, String>,
    /// Those that this build asked for.
    asked: Mutex<BTreeMap<String, Answer>>,
    /// Set once one had to be computed.
    anew: OnceLock<()>,
}

/// Waited for by whoever comes second.
type Answer = Arc<OnceLock<Result<String, String>>>;

impl Simulator {
    /// The one of the workspace that a book belongs to.
    pub fn of(root: &Path) -> Self {
        let home = workspace(root);
        let fault = Arc::default();
        let programs = Programs { root: home.clone(), built: Mutex::default(), fault: Arc::clone(&fault) };
        let sources = Sources::read(&home).ok();
        Self {
            ask: Box::new(move |program, words| programs.ask(program, words)),
            fault,
            home: sources.map(|sources| (home, sources)),
            memory: Mutex::default(),
        }
    }

    /// One that answers with a function and keeps nothing.
    pub fn answering(ask: impl Fn(&str, &[&str]) -> Result<String, String> + Send + Sync + 'static) -> Self {
        Self { ask: Box::new(ask), fault: Arc::default(), home: None, memory: Mutex::default() }
    }

    /// A lab before it runs.
    ///
    /// # Errors
    /// What the simulator says; so with all that follow.
    pub fn form(&self, design: &Entry) -> Result<Form, String> {
        self.design(design, &["form"], "")
    }

    /// What the pages of a design quote.
    ///
    /// # Errors
    /// See [`Simulator::form`].
    pub fn facts(&self, design: &Entry) -> Result<Vec<Fact>, String> {
        self.design(design, &["facts"], "")
    }

    /// What the lab of a design shows with these knobs, `name=value …`, as it opens otherwise.
    ///
    /// # Errors
    /// See [`Simulator::form`].
    pub fn shown(&self, design: &Entry, knobs: &str) -> Result<Vec<Fact>, String> {
        self.design(design, &["shown"], knobs)
    }

    /// On how many seeds one result of a lab beats another: `p50_hedge < p50_wait storm_factor=2`.
    ///
    /// # Errors
    /// See [`Simulator::form`].
    pub fn compare(&self, design: &Entry, comparison: &str) -> Result<Compared, String> {
        self.design(design, &["compare"], comparison)
    }

    /// A figure drawn for each of these widths.
    ///
    /// # Errors
    /// See [`Simulator::form`].
    pub fn figure(&self, design: &Entry, name: &str, widths: [f64; 2]) -> Result<[Figure; 2], String> {
        self.design(design, &["figure"], &format!("{name} {} {}", widths[0], widths[1]))
    }

    /// The ledger, recomputed.
    ///
    /// # Errors
    /// See [`Simulator::form`].
    pub fn published(&self) -> Result<Report, String> {
        let sources = |sources: &Sources| sources.of_ledger();
        self.answer("ledger", &sources, "published", "ledger", &["--format", "json"])
    }

    fn design<T: DeserializeOwned>(&self, design: &Entry, what: &[&str], more: &str) -> Result<T, String> {
        let number = design.number();
        let question: Vec<&str> = what.iter().copied().chain(more.split_whitespace()).collect();
        let mut words = question.clone();
        words.insert(1, &number);
        let sources = |sources: &Sources| of_design(sources, design);
        self.answer(&number, &sources, &question.join(" "), "lab-runner", &words)
    }

    /// The answer to a question: the kept one, or else the program's.
    fn answer<T: DeserializeOwned>(
        &self,
        file: &str,
        sources: &dyn Fn(&Sources) -> String,
        question: &str,
        program: &str,
        words: &[&str],
    ) -> Result<T, String> {
        let kept = locked(&self.memory)
            .entry(file.to_owned())
            .or_insert_with(|| Arc::new(self.read(file, sources)))
            .clone();
        let place = locked(&kept.asked).entry(question.to_owned()).or_default().clone();
        let parse = |text: &str| serde_json::from_str::<T>(text);
        let answer = place.get_or_init(|| {
            if let Some(text) = kept.there.get(question).filter(|text| parse(text).is_ok()) {
                return Ok(text.clone());
            }
            if kept.anew.set(()).is_ok() && self.home.is_some() {
                eprintln!("  recomputing results for {file}, because its model or text has changed …");
            }
            (self.ask)(program, words)
        });
        let text = answer.as_ref().map_err(Clone::clone)?;
        parse(text).map_err(|e| format!("cannot parse the output of `{program} {}`: {e}", words.join(" ")))
    }

    fn read(&self, file: &str, sources: &dyn Fn(&Sources) -> String) -> Kept {
        let Some((home, all)) = &self.home else {
            return Kept::default();
        };
        let sources = sources(all);
        let text = std::fs::read_to_string(path(home, file)).unwrap_or_default();
        let there = if trust_cache() || recorded(&text) == Some(&sources) {
            answers(&text)
        } else {
            BTreeMap::new()
        };
        Kept { sources, there, ..Kept::default() }
    }

    /// Why no answer can be had at all, once one was asked for.
    pub fn fault(&self) -> Option<&str> {
        self.fault.get().map(String::as_str)
    }

    /// Keeps what was computed. When every page is made, `whole`, nothing is kept that none has asked for.
    pub fn keep(&self, whole: bool) {
        let Some((home, sources)) = &self.home else { return };
        let memory = locked(&self.memory);
        let anew: Vec<_> = memory.iter().filter(|(_, kept)| kept.anew.get().is_some()).collect();
        // A source that was saved meanwhile must not get the older one's answers.
        if anew.is_empty() || trust_cache() || Sources::read(home).ok().as_ref() != Some(sources) {
            return;
        }
        for (file, kept) in anew {
            let mut all = if whole { BTreeMap::new() } else { kept.there.clone() };
            for (question, answer) in &*locked(&kept.asked) {
                if let Some(Ok(text)) = answer.get() {
                    all.insert(question.clone(), text.clone());
                }
            }
            let lines: String = all
                .iter()
                .map(|(question, text)| format!("{question}\t{text}\n"))
                .collect();
            // What cannot be kept is computed again next time: no reason to fail.
            let _ = write(&path(home, file), &format!("{SOURCES}\t{}\n{lines}", kept.sources));
        }
    }
}

/// Forgets every kept answer, so that the next build asks for all of them.
///
/// # Errors
/// When they cannot be removed.
pub fn forget(root: &Path) -> std::io::Result<()> {
    match std::fs::remove_dir_all(workspace(root).join(KEPT)) {
        Err(e) if e.kind() != std::io::ErrorKind::NotFound => Err(e),
        _ => Ok(()),
    }
}

/// The files of kept answers whose sources have changed since. A book elsewhere keeps none.
pub fn stale(root: &Path, designs: &[Entry]) -> Vec<PathBuf> {
    let home = workspace(root);
    let Some(sources) = Sources::read(&home).ok().filter(|_| home == root && !trust_cache()) else {
        return Vec::new();
    };
    let files = designs
        .iter()
        .map(|design| (design.number(), of_design(&sources, design)));
    files
        .chain([("ledger".into(), sources.of_ledger())])
        .filter(|(file, now)| {
            let text = std::fs::read_to_string(path(&home, file)).unwrap_or_default();
            recorded(&text) != Some(now)
        })
        .map(|(file, _)| path(Path::new(""), &file))
        .collect()
}

/// Whether `DSR_TRUST_CACHE=1` asks for cached results even if their sources have changed.
fn trust_cache() -> bool {
    std::env::var_os("DSR_TRUST_CACHE").is_some_and(|value| value == "1")
}

/// Heads the first line, whose second column is the hash.
const SOURCES: &str = "sources";

/// The lab of a design, for its pictures.
impl pictures::Lab for (&Simulator, &Entry) {
    fn figure(&self, name: &str, widths: [f64; 2], knobs: &str) -> Result<[Figure; 2], String> {
        let more = format!("{name} {} {} {knobs}", widths[0], widths[1]);
        self.0.design(self.1, &["drawn"], &more)
    }

    fn along(&self, results: &str, knobs: &str) -> Result<Vec<Vec<Option<f64>>>, String> {
        self.0.design(self.1, &["along"], &format!("{results} {knobs}"))
    }
}

fn path(home: &Path, file: &str) -> PathBuf {
    home.join(KEPT).join(format!("{file}.tsv"))
}

fn recorded(text: &str) -> Option<&str> {
    text.lines().next()?.strip_prefix(SOURCES)?.strip_prefix('\t')
}

fn answers(text: &str) -> BTreeMap<String, String> {
    let lines = text.lines().skip(1).filter_map(|line| line.split_once('\t'));
    lines
        .map(|(question, answer)| (question.into(), answer.into()))
        .collect()
}

/// The hash of what a design's answers come from: its code, the numbers that its manifest gives, and what all designs share.
fn of_design(sources: &Sources, design: &Entry) -> String {
    let folder = design
        .file
        .as_ref()
        .and_then(|f| f.parent())
        .and_then(|f| f.file_name());
    sources.of_design(&folder.unwrap_or_default().to_string_lossy(), &given(&design.manifest))
}

fn given(manifest: &Manifest) -> String {
    let given = manifest.given.iter();
    given.map(|g| format!("{}={}{} ", g.key, g.value, g.unit)).collect()
}

/// Written aside and moved, so that a build running beside this one never reads half a file.
fn write(file: &Path, text: &str) -> std::io::Result<()> {
    std::fs::create_dir_all(file.parent().unwrap_or(file))?;
    let aside = file.with_extension(format!("{}.new", std::process::id()));
    std::fs::write(&aside, text)
        .and_then(|()| std::fs::rename(&aside, file))
        .inspect_err(|_| drop(std::fs::remove_file(&aside)))
}

fn locked<T>(of: &Mutex<T>) -> MutexGuard<'_, T> {
    // A panic elsewhere leaves whole entries behind, never half of one.
    of.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The workspace's programs that simulate, each compiled when it is first asked.
struct Programs {
    root: PathBuf,
    built: Mutex<BTreeMap<String, Result<PathBuf, String>>>,
    fault: Arc<OnceLock<String>>,
}

impl Programs {
    fn ask(&self, program: &str, words: &[&str]) -> Result<String, String> {
        let path = locked(&self.built)
            .entry(program.to_owned())
            .or_insert_with(|| self.build(program).inspect_err(|why| drop(self.fault.set(why.clone()))))
            .clone()?;
        let out = Command::new(&path)
            .args(words)
            .current_dir(&self.root)
            .stdin(Stdio::null())
            .output();
        let out = out.map_err(|e| format!("cannot start {}: {e}", path.display()))?;
        let said = |bytes| String::from_utf8_lossy(bytes).trim().to_owned();
        // The ledger ends with 1 when a value is out of its tolerance, and tells all the same.
        match (said(&out.stdout), said(&out.stderr)) {
            (text, _) if !text.is_empty() => Ok(one_line(&text)),
            (_, why) if !why.is_empty() => Err(why.strip_prefix("simulate: ").unwrap_or(&why).to_owned()),
            _ => Err(format!(
                "`{program} {}` produced no output ({})",
                words.join(" "),
                out.status
            )),
        }
    }

    /// Compiles a program; cargo says on standard error how far it is.
    fn build(&self, program: &str) -> Result<PathBuf, String> {
        let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
        let out = Command::new(cargo)
            .args([
                "build",
                "--message-format=json-render-diagnostics",
                "--package",
                program,
            ])
            .current_dir(&self.root)
            .stdin(Stdio::null())
            .stderr(Stdio::inherit())
            .output()
            .map_err(|e| format!("cannot start cargo to compile {program}: {e}"))?;
        let executable = |line: &str| {
            let message: serde_json::Value = serde_json::from_str(line).ok()?;
            let path = message["executable"].as_str()?;
            (message["target"]["name"] == program).then(|| PathBuf::from(path))
        };
        let built = String::from_utf8_lossy(&out.stdout).lines().find_map(executable);
        built.filter(|_| out.status.success()).ok_or_else(|| {
            format!(
                "{program} does not compile; see cargo’s output above. To reproduce: cargo build --package {program}"
            )
        })
    }
}

/// JSON that was laid out over lines, in one.
fn one_line(json: &str) -> String {
    json.lines().map(str::trim_start).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use std::fs;
    use std::sync::atomic::{AtomicUsize, Ordering};

    /// A workspace with one line of code, the simulator of it, and how often that was asked.
    struct Home(tempfile::TempDir, Arc<AtomicUsize>);

    impl Home {
        fn new() -> Self {
            let home = Self(tempfile::tempdir().unwrap(), Arc::default());
            for name in crate::hash::SIMULATED.iter().chain(&["ledger"]) {
                home.write(&format!("crates/{name}/Cargo.toml"), "");
                home.write(&format!("crates/{name}/src/lib.rs"), "1");
            }
            home.write("data/ledger/x.toml", "");
            home
        }

        fn write(&self, name: &str, text: &str) {
            let file = self.0.path().join(name);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        }

        /// What a build asks for, and how often the program was asked for it.
        fn build(&self, knobs: &[&str], whole: bool) -> usize {
            let asked = Arc::clone(&self.1);
            let ask = move |program: &str, words: &[&str]| {
                asked.fetch_add(1, Ordering::Relaxed);
                fixture::answer(program, words)
            };
            let home = self.0.path().to_path_buf();
            let sources = Sources::read(&home).unwrap();
            let simulator = Simulator { home: Some((home, sources)), ..Simulator::answering(ask) };
            let (catalogue, before) = (fixture::catalogue(), self.1.load(Ordering::Relaxed));
            for knobs in knobs {
                let _ = simulator.shown(&catalogue.designs[0], knobs);
                let _ = simulator.shown(&catalogue.designs[0], knobs);
            }
            simulator.keep(whole);
            self.1.load(Ordering::Relaxed) - before
        }

        fn kept(&self) -> String {
            fs::read_to_string(self.0.path().join(KEPT).join("02.tsv")).unwrap_or_default()
        }
    }

    #[test]
    fn an_answer_is_computed_once_and_then_kept() {
        let home = Home::new();
        assert_eq!(home.build(&["storm=2", ""], true), 2);
        assert_eq!(home.build(&["storm=2", ""], true), 0);
        let first = home.kept();
        assert_eq!(home.build(&[""], true), 0);
        assert_eq!(home.kept(), first, "a build that asks for less changes nothing");
    }

    #[test]
    fn a_changed_source_a_damaged_line_and_a_new_question_are_computed() {
        let home = Home::new();
        home.build(&["storm=2", ""], true);
        home.write("crates/sim/src/lib.rs", "2");
        assert_eq!(home.build(&["storm=2", ""], true), 2, "a changed source");
        let file = format!("{KEPT}/02.tsv");
        home.write(&file, &home.kept().replace("shown\t[", "shown\t"));
        assert_eq!(home.build(&["storm=2", ""], true), 1, "a damaged line");
        assert_eq!(home.build(&["storm=3"], false), 1, "a new question");
        assert_eq!(home.kept().lines().count(), 4, "a build that failed forgets nothing");
        assert_eq!(home.build(&["storm=4"], true), 1);
        assert_eq!(
            home.kept().lines().count(),
            2,
            "what no page asks for any more goes with the next that is computed"
        );
    }

    #[test]
    fn a_refusal_is_not_kept_and_a_source_saved_meanwhile_keeps_nothing() {
        let home = Home::new();
        assert_eq!((home.build(&["strom=2"], true), home.build(&["strom=2"], true)), (1, 1));
        let simulator = Simulator {
            home: Some((home.0.path().to_path_buf(), Sources::read(home.0.path()).unwrap())),
            ..fixture::simulator()
        };
        simulator.facts(&fixture::catalogue().designs[0]).unwrap();
        home.write("crates/sim/src/lib.rs", "2");
        simulator.keep(true);
        assert!(!home.kept().contains("facts"));
    }

    #[test]
    fn a_stale_file_is_named() {
        let home = Home::new();
        home.write("crates/designs/src/fixture/design.toml", fixture::MANIFEST);
        let catalogue = fixture::catalogue();
        let stale = || stale(home.0.path(), &catalogue.designs);
        assert_eq!(stale().len(), 2, "never computed");
        home.build(&[""], true);
        assert_eq!(stale(), [Path::new("crates/book/kept/ledger.tsv")]);
        home.write("crates/sim/src/lib.rs", "2");
        assert_eq!(stale()[0], Path::new("crates/book/kept/02.tsv"));
    }
}
