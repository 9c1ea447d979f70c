//! A temporary workspace with a fake cargo.

use design_schema::manifest::Manifest;
use designs::Design;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{LazyLock, OnceLock};
use std::time::UNIX_EPOCH;
use tempfile::TempDir;
use workbook::workspace::source_root;

pub(crate) const DESIGN: &str = "02-fan-out-search";
/// The answer file of step 4.
pub(crate) const OPERATE: &str = "src/step4_operate.rs";

/// A fixed set of designs, so that adding one to the book does not affect these tests.
const OFFERED: &str = "02,04,08";

/// A design that is in the workspace, but that `DSR_DESIGNS` must hide.
const NOT_OFFERED: &str = "01";

/// A real design, with what is slow to compute from it. All tests share these.
pub(crate) struct Original {
    design: &'static Design,
    pub(crate) manifest: Manifest,
    truths: OnceLock<Vec<f64>>,
}

impl Original {
    /// Finds a design by its number (`02`) or folder.
    pub(crate) fn of(name: &str) -> &'static Original {
        static ALL: LazyLock<Vec<Original>> = LazyLock::new(|| {
            let parse = |&design: &&'static Design| Original {
                design,
                manifest: design.manifest().unwrap(),
                truths: OnceLock::new(),
            };
            designs::DESIGNS.iter().map(parse).collect()
        });
        let found = ALL.iter().find(|one| one.manifest.folder().starts_with(name));
        found.expect("a design")
    }

    /// The simulated result of each question, computed without `learn` or `lab-runner`.
    pub(crate) fn truths(&self) -> &[f64] {
        self.truths.get_or_init(|| self.design.truths(&self.manifest.questions))
    }
}

/// The manifests of the designs in [`OFFERED`].
pub(crate) fn offered() -> impl Iterator<Item = &'static Manifest> {
    OFFERED.split(',').map(|number| &Original::of(number).manifest)
}

/// A workspace with one untouched exercise.
pub(crate) struct Fixture {
    pub(crate) folder: TempDir,
}

/// A command's exit code and output.
pub(crate) struct CommandOutput {
    pub(crate) code: i32,
    pub(crate) out: String,
    pub(crate) err: String,
}

impl Fixture {
    pub(crate) fn new() -> Fixture {
        let folder = tempfile::tempdir().unwrap();
        let fixture = Fixture { folder };
        fixture.add_exercise(DESIGN);
        // Every command parses every manifest, so leave out the designs that no test needs.
        for number in OFFERED.split(',').chain([NOT_OFFERED]) {
            fixture.add_design(number);
        }
        fs::create_dir_all(fixture.path("crates/terminal/learn")).unwrap();
        fs::write(fixture.path("crates/terminal/learn/Cargo.toml"), "").unwrap();
        fs::create_dir_all(fixture.path("fake/tmp")).unwrap();
        fixture.script("fake/cargo", FAKE_CARGO);
        fs::write(fixture.path("fake/simulator"), simulator()).unwrap();
        fixture.script("fake/program", FAKE_PROGRAM);
        fixture.stub_tests("", 0, &[]);
        fixture
    }

    /// Adds an exercise and its design, filling in its worksheet unless it is [`DESIGN`].
    pub(crate) fn add_exercise(&self, folder: &str) {
        let to = self.path("exercises").join(folder);
        if to.exists() {
            return;
        }
        self.add_design(folder);
        let from = source_root().join("exercises").join(folder);
        copy(&from.join(".starter"), &to);
        copy(&from.join("tests"), &to.join("tests"));
        if folder != DESIGN {
            let sheet = to.join("worksheet.toml");
            let text = fs::read_to_string(&sheet).unwrap();
            fs::write(sheet, text.replace("answer = []", "answer = [10, 20]")).unwrap();
        }
    }

    fn add_design(&self, name: &str) {
        let Original { design, manifest, .. } = Original::of(name);
        let below = format!("crates/designs/{}", manifest.folder());
        let folder = self.path(&below);
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("design.toml"), design.manifest_toml).unwrap();
        let original = source_root().join(below);
        fs::copy(original.join("comparisons.toml"), folder.join("comparisons.toml")).unwrap();
        let pages = format!("{}/{}", workbook::pages::FOLDER, manifest.folder());
        copy(&source_root().join(&pages), &self.path(&pages));
    }

    pub(crate) fn path(&self, below: &str) -> PathBuf {
        self.folder.path().join(below)
    }

    pub(crate) fn exercise(&self, below: &str) -> PathBuf {
        self.path("exercises").join(DESIGN).join(below)
    }

    pub(crate) fn script(&self, name: &str, text: &str) {
        write_script(&self.path(name), text);
    }

    /// Stubs the test executable's output, exit code and verdicts, given as (file, JSON).
    pub(crate) fn stub_tests(&self, output: &str, code: i32, verdicts: &[(&str, String)]) {
        fs::write(self.path("fake/output"), output).unwrap();
        fs::write(self.path("fake/code"), code.to_string()).unwrap();
        let folder = self.path("fake/verdicts");
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).unwrap();
        for (name, text) in verdicts {
            fs::write(folder.join(name), text).unwrap();
        }
    }

    /// Replaces the simulator with one that gives this value for each of [`DESIGN`]'s questions at once.
    pub(crate) fn stub_truths(&self, value: f64) {
        let truth = |item: &judge::worksheet::Item| design_schema::lab::Truth {
            id: item.question.id.clone(),
            value: value.to_string(),
        };
        let truths: Vec<_> = Original::of(DESIGN).manifest.questions.iter().map(truth).collect();
        let truths = serde_json::to_string(&truths).unwrap();
        self.script("fake/truths", &format!("#!/bin/sh\necho '{truths}'\n"));
        let artifact = serde_json::json!({
            "reason": "compiler-artifact", "target": {"name": "lab-runner"}, "executable": self.path("fake/truths"),
        });
        fs::write(self.path("fake/simulator"), format!("{artifact}\n")).unwrap();
    }

    /// Makes cargo hang whenever its arguments contain `text`.
    pub(crate) fn hang_builds_of(&self, text: &str) {
        fs::write(self.path("fake/hangs"), text).unwrap();
    }

    /// How often cargo was asked for the simulator.
    pub(crate) fn simulator_builds(&self) -> usize {
        fs::read_to_string(self.path("fake/simulated")).map_or(0, |t| t.lines().count())
    }

    /// How often cargo was called for an exercise.
    pub(crate) fn calls(&self) -> usize {
        fs::read_to_string(self.path("fake/log")).map_or(0, |t| t.lines().count())
    }

    pub(crate) fn command(&self, folder: &Path, arguments: &[&str]) -> Command {
        let mut command = Command::new(crate::PROGRAM);
        command
            .args(arguments)
            .current_dir(folder)
            .env("CARGO", self.path("fake/cargo"))
            .env("FAKE", self.path("fake"))
            // Files left by a killed process are deleted with the fixture.
            .env("TMPDIR", self.path("fake/tmp"))
            .env("DSR_DESIGNS", OFFERED)
            .env("PAGER", "cat")
            .env_remove("DSR_LEARN_DIR");
        command
    }

    pub(crate) fn learn(&self, arguments: &[&str]) -> CommandOutput {
        self.learn_in(self.folder.path(), arguments)
    }

    pub(crate) fn learn_in(&self, folder: &Path, arguments: &[&str]) -> CommandOutput {
        execute(self.command(folder, arguments).stdin(Stdio::null()))
    }

    /// A fixture that also has the starter files and the solution.
    pub(crate) fn with_solution() -> Fixture {
        let fixture = Fixture::new();
        let here = source_root();
        let starter = here.join("exercises").join(DESIGN).join(".starter");
        copy(&starter, &fixture.exercise(".starter"));
        let solution = Path::new("solutions").join(DESIGN);
        copy(&here.join(&solution), &fixture.folder.path().join(&solution));
        fixture
    }

    /// The text of a file in the exercise's folder.
    pub(crate) fn read(&self, below: &str) -> String {
        fs::read_to_string(self.exercise(below)).unwrap_or_else(|e| panic!("{below}: {e}"))
    }

    pub(crate) fn sheet(&self) -> String {
        fs::read_to_string(self.exercise("worksheet.toml")).unwrap()
    }

    /// Answers every question by `[low, high]`.
    pub(crate) fn answer(&self, answer: &str) -> String {
        let text = self
            .sheet()
            .replace("answer = []", &format!("answer = {answer}   # a guess"));
        fs::write(self.exercise("worksheet.toml"), &text).unwrap();
        text
    }

    pub(crate) fn progress(&self) -> String {
        fs::read_to_string(self.path(".learn/progress.toml")).unwrap_or_default()
    }
}

/// Builds the real simulator once and returns cargo's messages.
fn simulator() -> &'static str {
    static MESSAGES: OnceLock<String> = OnceLock::new();
    MESSAGES.get_or_init(|| {
        let mut cargo = Command::new(env!("CARGO"));
        // CI changes these at run time only. Any value other than the build's would make cargo rebuild everything.
        for (name, value) in [
            ("RUSTC", option_env!("RUSTC")),
            ("RUSTC_BOOTSTRAP", option_env!("RUSTC_BOOTSTRAP")),
        ] {
            cargo.env_remove(name).envs(value.map(|value| (name, value)));
        }
        let done = cargo
            .args(["build", "--quiet", "--message-format=json", "--package", "lab-runner"])
            .current_dir(env!("CARGO_MANIFEST_DIR"))
            .stderr(Stdio::inherit())
            .output()
            .unwrap();
        assert!(done.status.success(), "the simulator does not compile");
        let messages = String::from_utf8(done.stdout).unwrap();
        let executable = |line: &str| {
            let message: serde_json::Value = serde_json::from_str(line).unwrap();
            message["executable"].as_str().map(str::to_owned)
        };
        // Keep a link, because any build with fewer designs replaces cargo's file.
        let built = messages.lines().find_map(executable).unwrap();
        // Under nextest every test is a process, so each needs a folder of its own.
        let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap().keep();
        let (kept, wrapper) = (folder.join("all-designs"), folder.join("lab-runner"));
        fs::hard_link(&built, &kept).unwrap();
        // They do share the results, for as long as the simulator is not rebuilt.
        let built_at = fs::metadata(&kept).unwrap().modified().unwrap();
        let version = built_at.duration_since(UNIX_EPOCH).unwrap().as_nanos();
        let cache = folder.with_file_name(format!("truths-{version}"));
        let (real, cache) = (kept.display(), cache.display());
        let script = format!("#!/bin/sh\nreal=\"{real}\"\ncache=\"{cache}\"{CACHED_TRUTHS}");
        write_script(&wrapper, &script);
        messages.replace(&built, wrapper.to_str().unwrap())
    })
}

fn write_script(path: &Path, text: &str) {
    use std::os::unix::fs::PermissionsExt;
    fs::write(path, text).unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
}

/// Many tests need a worksheet's true values, which take about a second to simulate.
const CACHED_TRUTHS: &str = r#"
[ "$1" = truths ] || exec "$real" "$@"
[ -f "$cache.$2" ] || { "$real" "$@" > "$cache.$2.$$" && mv "$cache.$2.$$" "$cache.$2"; } || exit
cat "$cache.$2"
"#;

const FAKE_CARGO: &str = r#"#!/bin/sh
if [ -f "$FAKE/hangs" ]; then case "$*" in *"$(cat "$FAKE/hangs")"*) exec sleep 600 ;; esac; fi
while [ -f "$FAKE/paused" ]; do sleep 0.05; done
case "$*" in *"--package lab-runner"*) echo "$@" >> "$FAKE/simulated"; cat "$FAKE/simulator"; exit ;; esac
case "$*" in *"--package xtask")
  echo "{\"reason\":\"compiler-artifact\",\"target\":{\"name\":\"xtask\"},\"executable\":\"$FAKE/authors\"}"
  echo '{"reason":"build-finished","success":true}'
  exit ;;
esac
case "$*" in *"--package drills")
  echo "{\"reason\":\"compiler-artifact\",\"target\":{\"name\":\"drills\"},\"executable\":\"$FAKE/drills\"}"
  echo '{"reason":"build-finished","success":true}'
  exit ;;
esac
echo "$@" >> "$FAKE/log"
while [ "$1" != "--test" ]; do shift; done
if [ -f "$FAKE/refuses" ]; then
  printf 'error[E0425]: \033[1mno such name\033[0m\n' >&2
  echo '{"reason":"build-finished","success":false}'
  exit 101
fi
if [ -f "$FAKE/lost" ]; then echo 'error: no such package' >&2; exit 101; fi
echo "{\"reason\":\"compiler-artifact\",\"target\":{\"name\":\"$2\"},\"executable\":\"$FAKE/program\"}"
echo '{"reason":"build-finished","success":true}'
"#;

const FAKE_PROGRAM: &str = r#"#!/bin/sh
cp "$FAKE"/verdicts/* "$DSR_VERDICTS" 2>/dev/null
if [ -n "$DSR_REPLAY" ]; then
  cp "$FAKE"/runs/* "$DSR_REPLAY" 2>/dev/null
  echo "seed $DSR_SEED: $*" >> "$FAKE/replayed"
fi
cat "$FAKE/output"
exit "$(cat "$FAKE/code")"
"#;

pub(crate) fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().flatten() {
        let (from, to) = (entry.path(), to.join(entry.file_name()));
        if from.is_dir() {
            copy(&from, &to)
        } else {
            fs::copy(&from, &to).map(drop).unwrap()
        }
    }
}

pub(crate) fn execute(command: &mut Command) -> CommandOutput {
    let done = command.output().unwrap();
    CommandOutput {
        code: done.status.code().unwrap_or(-1),
        out: String::from_utf8(done.stdout).unwrap(),
        err: String::from_utf8(done.stderr).unwrap(),
    }
}

/// The tests of a step's file, in order.
pub(crate) fn tests_of(fixture: &Fixture, step: &str) -> Vec<String> {
    let text = fs::read_to_string(fixture.exercise(&format!("tests/{step}.rs"))).unwrap();
    let names = text
        .split("#[test]\nfn ")
        .skip(1)
        .map(|t| t.split('(').next().unwrap().to_owned());
    names.collect()
}

pub(crate) fn results(tests: &[String], failed: &[&String]) -> String {
    let line = |t: &String| format!("test {t} ... {}\n", if failed.contains(&t) { "FAILED" } else { "ok" });
    let end = if failed.is_empty() { "ok" } else { "FAILED" };
    tests
        .iter()
        .map(line)
        .chain([format!("test result: {end}.\n")])
        .collect()
}

pub(crate) fn verdict(step: &str, test: &str, observed: &str) -> (String, String) {
    let json = serde_json::json!({
        "design": DESIGN, "step": step, "test": test, "passed": false, "kind": "belief", "belief": "no_budget",
        "observed": observed, "assumes": "slowness is one leaf's own", "instead": "every leaf was slow",
        "ask": "what then?", "replay": "cargo learn replay 02/operate --test t --seed 1",
    });
    (format!("{step}.{test}.json"), json.to_string())
}
