//! Builds submissions and grades them in a temporary folder.

use cli_support::zip::{self, Compression};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;
use std::time::{Duration, UNIX_EPOCH};
use workbook::workspace::source_root;

/// Worth 15 points.
pub(crate) const CALCULATE: &str = "src/step2_calculate.rs";
/// Worth 35 points.
pub(crate) const CHOOSE: &str = "src/step3_choose.rs";
/// Worth 20 points.
pub(crate) const WORKSHEET: &str = "worksheet.toml";
pub(crate) const ATTACK: &str = "src/step4_attack.rs";
/// The points for designs 01 to 17 in release 0.13.0.
pub(crate) const DEFAULT_TOTAL: u32 = 1250;

pub(crate) type File = (String, Vec<u8>);

pub(crate) fn file(name: &str, contents: impl Into<Vec<u8>>) -> File {
    (name.into(), contents.into())
}

pub(crate) fn answer(name: &str, text: &str) -> File {
    file(&format!("exercises/01-photo-store/{name}"), text)
}

pub(crate) fn solution(name: &str) -> String {
    fs::read_to_string(source_root().join("solutions/01-photo-store").join(name)).unwrap()
}

pub(crate) fn solved(name: &str) -> File {
    answer(name, &solution(name))
}

pub(crate) fn starter_text(name: &str) -> String {
    fs::read_to_string(source_root().join("exercises/01-photo-store/.starter").join(name)).unwrap()
}

pub(crate) fn starter(name: &str) -> File {
    answer(name, &starter_text(name))
}

pub(crate) fn draft_worksheet() -> File {
    let text = starter_text(WORKSHEET).replacen("\nanswer = []", "\nanswer = [1, 2]", 1);
    answer(WORKSHEET, &text)
}

pub(crate) fn wrong(misconception: &str) -> File {
    answer(
        CALCULATE,
        &solution(&format!("misconceptions/step2_calculate/{misconception}.rs")),
    )
}

/// Worth 3 points.
pub(crate) fn claim() -> File {
    let claim = "interval = [10, 40]\nwhen = 'then'\nvalue = 1.0\ntext = '1 ms'\nunit = 'ms'\n";
    answer("claims.toml", &format!("schema = 1\n[claims.choose]\n{claim}"))
}

/// An export that earns 3 points.
pub(crate) fn small_export() -> File {
    file("my-answers.zip", zip(&[claim()]))
}

/// A decision log that quotes a whole answer.
pub(crate) fn log_quoting(name: &str) -> File {
    file(
        "DECISIONS.md",
        format!("## 1. My answer\n\n```rust\n{}```\n", solution(name)),
    )
}

pub(crate) fn data(name: &str) -> String {
    fs::read_to_string(source_root().join("crates/classroom/grader/tests/data").join(name)).unwrap()
}

pub(crate) fn missing_comma() -> File {
    answer(ATTACK, &solution(ATTACK).replace("Attack, ", "Attack "))
}

pub(crate) fn outside_the_subset() -> File {
    answer(
        CALCULATE,
        &(solution(CALCULATE) + "macro_rules! nothing { () => {} }\nnothing!();\n"),
    )
}

/// Ten exports, each with different answers that loop until the interpreter stops them. Judging all takes seconds.
pub(crate) fn slow_exports() -> Vec<File> {
    let endless = |name: &str, start: u64| {
        let looping = |line: &str| match line.starts_with("pub fn") {
            true => format!("{line} let mut turns: u64 = {start}; while turns < u64::MAX {{ turns += 1; }}\n"),
            false => format!("{line}\n"),
        };
        answer(name, &String::from_iter(solution(name).lines().map(looping)))
    };
    let export = |n| zip(&[CALCULATE, CHOOSE, ATTACK].map(|name| endless(name, n)));
    (0..10).map(|n| file(&format!("{n}.zip"), export(n))).collect()
}

pub(crate) fn zip(files: &[File]) -> Vec<u8> {
    zip_on_day(files, 0)
}

pub(crate) fn zip_on_day(files: &[File], day: u64) -> Vec<u8> {
    let modified = UNIX_EPOCH + Duration::from_secs((20_000 + day) * 86_400);
    zip::write(files.iter().cloned(), Compression::Deflated, Some(modified)).unwrap()
}

pub(crate) fn inside(folder: &str, files: &[File]) -> Vec<File> {
    files
        .iter()
        .map(|(name, contents)| (format!("{folder}/{name}"), contents.clone()))
        .collect()
}

/// An export as Finder compresses it after unpacking.
pub(crate) fn rezipped(files: &[File]) -> Vec<u8> {
    zip(&[
        inside("answers", files),
        vec![file("__MACOSX/answers/exercises/._01-photo-store", "")],
    ]
    .concat())
}

#[track_caller]
pub(crate) fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
}

/// The parts of this clone that grade designs 01 and 02, and three drills. Drill 06 is the quickest to simulate.
static SMALL_CLONE: LazyLock<Vec<File>> = LazyLock::new(|| {
    let root = source_root();
    let parts = [
        "crates/terminal/learn/Cargo.toml",
        "crates/designs/01-photo-store/design.toml",
        "crates/designs/02-fan-out-search/design.toml",
        "data/drills/01",
        "data/drills/02",
        "data/drills/06",
        "exercises/01-photo-store/.starter",
        "exercises/02-fan-out-search/.starter",
        "exercises/02-fan-out-search/Cargo.toml",
        "exercises/drills/.starter",
    ];
    parts
        .into_iter()
        .flat_map(|part| walkdir::WalkDir::new(root.join(part)))
        .map(|entry| entry.unwrap().into_path())
        .filter(|path| path.is_file())
        .map(|path| {
            let name = cli_support::files::with_slashes(path.strip_prefix(&root).unwrap());
            file(&name, fs::read(&path).unwrap())
        })
        .collect()
});

pub(crate) fn write(folder: &Path, files: &[File]) {
    for (name, contents) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, contents).unwrap();
    }
}

/// Keeps the tests out of the user's cache. They share one, so that each common answer is judged once.
pub(crate) const SHARED_CACHE: (&str, &str) = ("XDG_CACHE_HOME", env!("CARGO_TARGET_TMPDIR"));

pub(crate) fn grader_command() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_grader"));
    command.envs([SHARED_CACHE]);
    command
}

pub(crate) struct Class(tempfile::TempDir);

impl Class {
    /// A class inside a small clone, because the grader parses every design's manifest each time it starts.
    pub(crate) fn new(files: &[File]) -> Class {
        let class = Class::with_whole_clone(files);
        write(class.0.path(), &SMALL_CLONE);
        class
    }

    /// A class outside any clone, so the grader uses the one that it was compiled in.
    pub(crate) fn with_whole_clone(files: &[File]) -> Class {
        let class = Class(tempfile::tempdir().unwrap());
        write(&class.path(""), files);
        class
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join("class").join(name)
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    /// The entries of a folder, in order.
    pub(crate) fn names(&self, folder: &str) -> Vec<String> {
        let entries = fs::read_dir(self.path(folder)).unwrap();
        let mut names = Vec::from_iter(entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()));
        names.sort();
        names
    }

    /// Checks the exit code, and returns everything that was printed.
    #[track_caller]
    pub(crate) fn run(&self, command: &mut Command, code: i32) -> String {
        // `--compile` locks and empties its cache, which would add a warning to any test that is running beside it.
        let (variable, shared) = SHARED_CACHE;
        let is_shared = command
            .get_envs()
            .any(|(_, value)| value.is_some_and(|value| value == shared));
        if is_shared && command.get_args().any(|argument| argument == "--compile") {
            command.env(variable, self.0.path().join("cache"));
        }
        let output = command.current_dir(self.path("")).output().unwrap();
        let printed = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
        assert_eq!(output.status.code(), Some(code), "{printed}");
        printed
    }

    #[track_caller]
    pub(crate) fn grade(&self, arguments: &[&str], code: i32) -> String {
        self.grade_only(&[&["--designs=01"], arguments].concat(), code)
    }

    /// Grades only the work that the arguments name.
    #[track_caller]
    pub(crate) fn grade_only(&self, arguments: &[&str], code: i32) -> String {
        let mut grader = grader_command();
        self.run(grader.arg("grade").args(arguments), code)
    }

    /// Compares a whole CSV file with one in `tests/data/`, which is stored without a byte order mark or CRLF.
    #[track_caller]
    pub(crate) fn assert_wrote(&self, name: &str, expected: &str) {
        let expected = format!("\u{feff}{}", data(expected).replace('\n', "\r\n"));
        assert_eq!(self.read(&format!("grades/{name}")), expected);
    }

    /// The points in each row of the gradebook.
    pub(crate) fn points(&self) -> Vec<String> {
        let last = |row: &String| row.rsplit(',').next().unwrap().into();
        self.totals().iter().map(last).collect()
    }

    /// The name, ID and points in each row of the gradebook.
    pub(crate) fn totals(&self) -> Vec<String> {
        self.read("grades/gradebook.csv")
            .lines()
            .skip(1)
            .map(|row| row.split(',').take(3).collect::<Vec<_>>().join(","))
            .collect()
    }
}

/// Grades each student's uploads, which are in the order of submission, and returns their points.
pub(crate) fn grade_uploads(lms: &str, students: &[Vec<File>]) -> (Class, Vec<String>) {
    grade_uploads_with(&[], lms, students)
}

pub(crate) fn grade_uploads_with(options: &[&str], lms: &str, students: &[Vec<File>]) -> (Class, Vec<String>) {
    let mut files = Vec::new();
    for (id, uploads) in (10..).zip(students) {
        files.extend((100..).zip(uploads).map(|(sequence, (name, contents))| match lms {
            "canvas" => file(&format!("in/s_{id}_{sequence}_{name}"), &**contents),
            _ => file(&format!("in/s_{id}_assignsubmission_file/{name}"), &**contents),
        }));
    }
    let class = Class::new(&files);
    let mut command = grader_command();
    command
        .args(["grade", "in", "--designs=01", "--drills=06", "--lms", lms])
        .args(options);
    let status = command.current_dir(class.path("")).output().unwrap().status;
    let points = class.points();
    assert_eq!(points.len(), students.len());
    assert_eq!(status.success(), points.iter().all(|points| points != "not graded"));
    (class, points)
}
