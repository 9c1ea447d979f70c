//! Test fixture: a temporary directory with three small releases.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

pub(crate) type Files = BTreeMap<String, String>;

/// The learner's folder, with spaces and non-ASCII characters in its name.
pub(crate) const LEARNER_DIR: &str = "my Übungen 練習";
pub(crate) const SHEET: &str = "exercises/01-a/worksheet.toml";
pub(crate) const CHOOSE: &str = "exercises/01-a/src/step2_choose.rs";
pub(crate) const OPERATE: &str = "exercises/01-a/src/step3_operate.rs";
pub(crate) const ATTACK: &str = "exercises/01-a/src/step4_attack.rs";

/// Release 0.`n`.0, for `n` from 1 to 3. Each changes two starters, replaces other files and adds a design.
pub(crate) fn release(n: u32) -> Files {
    let mut files = Files::new();
    let mut add = |name: &str, text: String| {
        if let Some((exercise, file)) = name.split_once("/src/").filter(|_| name.starts_with("exercises")) {
            files.insert(format!("{exercise}/.starter/src/{file}"), text.clone());
        }
        files.insert(name.into(), text);
    };
    add("Cargo.toml", format!("[workspace.package]\nversion = \"0.{n}.0\"\n"));
    add("book/index.html", format!("<h1>book {n}</h1>"));
    add(".vscode/settings.json", "{}".into());
    add(SHEET, "answer = []\n".into());
    add("exercises/01-a/.starter/worksheet.toml", "answer = []\n".into());
    add(CHOOSE, format!("choose {n}\n"));
    add(OPERATE, format!("operate {n}\n"));
    add(ATTACK, "attack\n".into());
    for design in ["01-a", "02-b", "03-c"].iter().take(n as usize) {
        add(&format!("exercises/{design}/Cargo.toml"), "[package]\n".into());
        add(&format!("exercises/{design}/src/lib.rs"), "mod steps;\n".into());
    }
    for i in 0..10 {
        add(&format!("crates/sim/src/{i}.rs"), format!("{i} of {n}"));
        add(&format!("book/only {n}/{i}.html"), format!("{i}"));
    }
    let news = (2..=n).rev().map(|n| {
        format!("## 0.{n}.0\n- *Verdict change*, 01/operate: limit {n}.\n- *Verdict change*, 01/choose: price {n}.\n")
    });
    add("CHANGELOG.md", news.collect());
    files
}

pub(crate) struct Fixture(pub(crate) tempfile::TempDir);

/// A command's exit code and output.
pub(crate) struct Run {
    pub(crate) code: i32,
    /// Stdout and stderr, with whitespace collapsed.
    pub(crate) output: String,
}

impl Fixture {
    /// Writes the releases to `1.zip`, `2.zip` and `3.zip`.
    pub(crate) fn new() -> Fixture {
        let fixture = Fixture(tempfile::tempdir().unwrap());
        (1..=3).for_each(|n| fixture.zip(&format!("{n}.zip"), &release(n)));
        fixture
    }

    /// Also creates a folder on release 1 with a learner's edits, and returns those edits.
    pub(crate) fn with_edits() -> (Fixture, Files) {
        let fixture = Fixture::new();
        fixture.succeeds(&["new", LEARNER_DIR, "--from", "1.zip"]);
        let own = [
            SHEET,
            OPERATE,
            ATTACK,
            "exercises/01-a/src/helper.rs",
            "exercises/01-a/kept/step3_operate.1.rs",
            ".learn/progress.toml",
            ".vscode/settings.json",
            "notes.md",
        ];
        let own: Files = own.map(|name| (name.into(), format!("my {name}"))).into();
        own.iter().for_each(|(name, text)| fixture.write(name, text));
        (fixture, own)
    }

    pub(crate) fn zip(&self, name: &str, files: &Files) {
        let zip = cli_support::zip::write(files, cli_support::zip::Compression::Stored, None);
        fs::write(self.0.path().join(name), zip.unwrap()).unwrap();
    }

    pub(crate) fn learner_path(&self, name: &str) -> PathBuf {
        self.0.path().join(LEARNER_DIR).join(name)
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        let path = self.learner_path(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    pub(crate) fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_dsr"));
        command.args(args).current_dir(self.0.path()).stdin(Stdio::null());
        command
    }

    pub(crate) fn dsr(&self, args: &[&str]) -> Run {
        run(&mut self.command(args))
    }

    pub(crate) fn succeeds(&self, args: &[&str]) -> String {
        let run = self.dsr(args);
        assert_eq!(run.code, 0, "{args:?}: {}", run.output);
        run.output
    }

    pub(crate) fn update(&self, to: u32) -> String {
        self.succeeds(&["update", LEARNER_DIR, "--from", &format!("{to}.zip")])
    }

    /// The files in the learner's folder, excluding `.dsr/`.
    pub(crate) fn files(&self) -> Files {
        let mut files = Files::new();
        below(&self.learner_path(""), "", &mut files);
        files.retain(|name, _| !name.starts_with(".dsr/"));
        files
    }
}

pub(crate) fn run(command: &mut Command) -> Run {
    let done = command.output().unwrap();
    let output = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
    Run {
        code: done.status.code().unwrap(),
        output: output.split_whitespace().collect::<Vec<_>>().join(" "),
    }
}

fn below(folder: &Path, prefix: &str, files: &mut Files) {
    for entry in fs::read_dir(folder).unwrap().flatten() {
        let name = format!("{prefix}{}", entry.file_name().to_str().unwrap());
        if entry.path().is_dir() {
            below(&entry.path(), &format!("{name}/"), files);
        } else if name != ".dsr/lock" {
            // Windows can't read a file while it is locked.
            files.insert(name, String::from_utf8_lossy(&fs::read(entry.path()).unwrap()).into());
        }
    }
}

/// Overlays a learner's files on a release.
pub(crate) fn with(mut release: Files, own: &Files) -> Files {
    release.extend(own.clone());
    release
}
