//! A place with three small releases, and what the tests ask of a folder.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

pub(crate) type Files = BTreeMap<String, String>;

/// The learner's folder, with a name that people may give.
pub(crate) const MINE: &str = "my Übungen 練習";
pub(crate) const SHEET: &str = "exercises/01-a/worksheet.toml";
pub(crate) const CHOOSE: &str = "exercises/01-a/src/step2_choose.rs";
pub(crate) const OPERATE: &str = "exercises/01-a/src/step3_operate.rs";
pub(crate) const ATTACK: &str = "exercises/01-a/src/step4_attack.rs";

/// Release 0.`n`.0, for 1 to 3. Each changes two starters and many other files, drops some, and has a design more.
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

pub(crate) struct World(pub(crate) tempfile::TempDir);

/// What a command did.
pub(crate) struct Did {
    pub(crate) code: i32,
    /// Both outputs, with each run of white space as one space.
    pub(crate) said: String,
}

impl World {
    /// The releases lie in `1.zip` to `3.zip`.
    pub(crate) fn new() -> World {
        let world = World(tempfile::tempdir().unwrap());
        (1..=3).for_each(|n| world.zip(&format!("{n}.zip"), &release(n)));
        world
    }

    /// The same with a folder of release 1 that somebody has worked in, and what they wrote.
    pub(crate) fn worked_in() -> (World, Files) {
        let world = World::new();
        world.succeeds(&["new", MINE, "--from", "1.zip"]);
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
        own.iter().for_each(|(name, text)| world.write(name, text));
        (world, own)
    }

    pub(crate) fn zip(&self, name: &str, files: &Files) {
        let zip = dsr::zip::write(files, dsr::zip::Compression::Stored, None);
        fs::write(self.0.path().join(name), zip.unwrap()).unwrap();
    }

    pub(crate) fn mine(&self, name: &str) -> PathBuf {
        self.0.path().join(MINE).join(name)
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        let path = self.mine(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    pub(crate) fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_dsr"));
        command.args(words).current_dir(self.0.path()).stdin(Stdio::null());
        command
    }

    pub(crate) fn dsr(&self, words: &[&str]) -> Did {
        did(&mut self.command(words))
    }

    pub(crate) fn succeeds(&self, words: &[&str]) -> String {
        let did = self.dsr(words);
        assert_eq!(did.code, 0, "{words:?}: {}", did.said);
        did.said
    }

    pub(crate) fn update(&self, to: u32) -> String {
        self.succeeds(&["update", MINE, "--from", &format!("{to}.zip")])
    }

    /// The files of the learner's folder, but for dsr's own.
    pub(crate) fn files(&self) -> Files {
        let mut files = Files::new();
        below(&self.mine(""), "", &mut files);
        files.retain(|name, _| !name.starts_with(".dsr/"));
        files
    }
}

pub(crate) fn did(command: &mut Command) -> Did {
    let done = command.output().unwrap();
    let said = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
    Did {
        code: done.status.code().unwrap(),
        said: said.split_whitespace().collect::<Vec<_>>().join(" "),
    }
}

fn below(folder: &Path, prefix: &str, files: &mut Files) {
    for entry in fs::read_dir(folder).unwrap().flatten() {
        let name = format!("{prefix}{}", entry.file_name().to_str().unwrap());
        if entry.path().is_dir() {
            below(&entry.path(), &format!("{name}/"), files);
        } else {
            files.insert(name, String::from_utf8_lossy(&fs::read(entry.path()).unwrap()).into());
        }
    }
}

/// A release with a learner's files over it.
pub(crate) fn with(mut release: Files, own: &Files) -> Files {
    release.extend(own.clone());
    release
}
