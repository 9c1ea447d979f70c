//! Builds and runs a two-crate workspace with the real cargo, to show that results depend only on file contents.

use std::cell::Cell;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, SystemTime};
use tempfile::TempDir;
use workbook::build::{Build, Message, Output};
use workbook::runner::{self, Ran};

const ARGUMENTS: &[&str] = &[
    "test",
    "--no-run",
    "--quiet",
    "--message-format=json",
    "--package=exercise",
    "--test=step",
];
const ANSWER: &str = "exercise/src/nested/answer.rs";
const LIBRARY: &str = "library/src/lib.rs";
const TEST: &str = "exercise/tests/step.rs";
const RIGHT: &str = "pub fn value() -> u8 { 1 }";
const WRONG: &str = "pub fn value() -> u8 { 2 }";

fn long_ago() -> SystemTime {
    SystemTime::UNIX_EPOCH + Duration::from_secs(400_000_000)
}

struct Fixture {
    root: TempDir,
    target: PathBuf,
}

impl Fixture {
    /// A workspace whose test passes.
    fn new() -> Fixture {
        // Cargo reads some paths as templates.
        let root = TempDir::with_prefix("{braces}").unwrap();
        let fixture = Fixture { target: root.path().join("target"), root };
        let package = |name: &str| format!("[package]\nname = '{name}'\nedition = '2024'\n");
        fixture.write(
            "Cargo.toml",
            "[workspace]\nresolver = '3'\nmembers = ['exercise']\n[profile.dev]\ndebug = false\nincremental = false",
        );
        fixture.write("library/Cargo.toml", &package("library"));
        fixture.write(LIBRARY, RIGHT);
        fixture.write(
            "exercise/Cargo.toml",
            &(package("exercise") + "[dependencies]\nlibrary.path = '../library'"),
        );
        fixture.write(
            "exercise/src/lib.rs",
            "mod nested { pub mod answer; } pub use nested::answer::*;",
        );
        fixture.write(ANSWER, RIGHT);
        fixture.write(
            TEST,
            "#[test] fn agrees() { assert_eq!(exercise::value(), library::value()); }",
        );
        fixture
    }

    /// A second workspace with the same target directory.
    fn sibling(&self) -> Fixture {
        Fixture { target: self.target.clone(), ..Fixture::new() }
    }

    /// Writes a backdated file, so that cargo alone would never notice the change.
    fn write(&self, file: &str, text: &str) {
        let path = self.root.path().join(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        File::options()
            .write(true)
            .open(path)
            .unwrap()
            .set_modified(long_ago())
            .unwrap();
    }

    fn build_with(&self, arguments: &[&str], progress: &dyn Fn(&[Message])) -> Output {
        let environment = &[("CARGO_TARGET_DIR", Some(self.target.display().to_string()))];
        let build = Build { environment, ..Build::new(self.root.path(), &["exercise"], arguments) };
        build.run(progress, &|| false).unwrap().unwrap()
    }

    fn build(&self) -> Output {
        self.build_with(ARGUMENTS, &|_| {})
    }

    fn passes(&self) -> bool {
        run(&self.build()).passed
    }

    fn plain_cargo(&self) {
        self.plain_cargo_with(ARGUMENTS);
    }

    fn plain_cargo_with(&self, arguments: &[&str]) -> Vec<Message> {
        let mut command = Command::new(runner::cargo());
        command
            .args(arguments)
            .current_dir(&self.root)
            .env("CARGO_TARGET_DIR", &self.target);
        let output = command.output().unwrap();
        assert!(output.status.success());
        let messages = serde_json::Deserializer::from_slice(&output.stdout).into_iter();
        messages.map(Result::unwrap).collect()
    }

    /// Adds a program called `name` that links the library, and builds it as its alias would.
    fn with_tool(self, name: &str) -> Fixture {
        let read = |file: &str| fs::read_to_string(self.root.path().join(file)).unwrap();
        self.write(
            "Cargo.toml",
            &read("Cargo.toml").replace("'exercise'", "'exercise', 'tool'"),
        );
        self.write(
            "tool/Cargo.toml",
            &read("exercise/Cargo.toml").replace("exercise", name),
        );
        self.write("tool/src/main.rs", "fn main() { library::value(); }");
        assert!(self.recompiles_tool());
        self
    }

    fn recompiles_tool(&self) -> bool {
        let messages = self.plain_cargo_with(&["build", "--message-format=json", "--manifest-path=tool/Cargo.toml"]);
        !messages.iter().find(|m| m.executable.is_some()).unwrap().fresh
    }
}

fn run(output: &Output) -> Ran {
    let executable = output.executable("step").expect("the test compiles");
    runner::run(executable.path(), Path::new("."), &[], &[], runner::TIMEOUT, &|| false).unwrap()
}

/// The targets that were compiled, sorted by name. Cargo starts a crate as soon as its dependencies' metadata is ready,
/// so it may report the crate before them.
fn compiled(output: &Output) -> Vec<&str> {
    let artifacts = output
        .messages
        .iter()
        .filter(|m| m.reason == "compiler-artifact" && !m.fresh);
    let mut names: Vec<_> = artifacts.map(|m| m.target.name.as_str()).collect();
    names.sort_unstable();
    names
}

#[test]
fn backdated_answers_libraries_and_tests_are_recompiled() {
    let fixture = Fixture::new();
    assert!(fixture.passes());
    fixture.write(ANSWER, WRONG);
    assert!(!fixture.passes());
    fixture.write(LIBRARY, r#"pub fn value() -> u8 { include!("../value.toml") }"#);
    for (value, passes) in [("3", false), ("2", true)] {
        fixture.write("library/value.toml", value);
        assert_eq!(fixture.passes(), passes);
    }
    fixture.write(TEST, "#[test] fn fails() { panic!() }");
    assert!(!fixture.passes());
    fixture.write(ANSWER, "not Rust");
    assert!(!fixture.build().success);
    assert_eq!(
        fixture.root.path().join(ANSWER).metadata().unwrap().modified().unwrap(),
        long_ago()
    );
}

#[test]
fn only_changed_packages_are_recompiled() {
    let fixture = Fixture::new();
    fixture.build();
    fixture.write("exercise/worksheet.toml", "answer = [1, 2]");
    fixture.write("exercise/src/.lib.rs.swp", "");
    fixture.plain_cargo();
    assert_eq!(compiled(&fixture.build()), [""; 0]);
    fixture.write(ANSWER, WRONG);
    assert_eq!(compiled(&fixture.build()), ["exercise", "step"]);
}

#[cfg(unix)]
#[test]
fn a_library_from_plain_cargo_is_reused_only_if_untouched() {
    let fixture = Fixture::new();
    fixture.plain_cargo();
    assert_eq!(compiled(&fixture.build()), ["exercise", "step"]);
    fixture.write("target/learn/artifacts.json", "{ truncated");
    fixture.write(LIBRARY, WRONG);
    assert!(!fixture.passes());
}

#[test]
fn a_check_leaves_the_tools_fresh_in_any_target_directory() {
    let elsewhere = tempfile::tempdir().unwrap();
    let outside = Fixture { target: elsewhere.path().join("target"), ..Fixture::new() };
    for fixture in [Fixture::new().with_tool("learn"), outside.with_tool("book")] {
        assert!(fixture.passes());
        assert!(!fixture.recompiles_tool());
        // As in an upgrade, the alias compiles the new library before the next check.
        fs::write(fixture.root.path().join(LIBRARY), WRONG).unwrap();
        assert!(fixture.recompiles_tool());
        assert!(!fixture.passes());
        assert!(!fixture.recompiles_tool());
    }
}

#[test]
fn a_backdated_library_of_the_tools_is_recompiled_without_making_them_stale() {
    for is_recorded in [false, true] {
        let fixture = Fixture::new().with_tool("learn");
        if is_recorded {
            assert!(fixture.passes());
        }
        for (library, passes) in [(WRONG, false), (RIGHT, true)] {
            fixture.write(LIBRARY, library);
            assert_eq!(fixture.passes(), passes);
            assert!(!fixture.recompiles_tool());
        }
    }
}

#[cfg(unix)]
#[test]
fn a_check_reuses_the_libraries_of_the_tools() {
    let fixture = Fixture::new().with_tool("learn");
    assert_eq!(compiled(&fixture.build()), ["exercise", "step"]);
    fs::write(fixture.root.path().join(LIBRARY), WRONG).unwrap();
    assert!(!fixture.passes());
    assert!(
        !fixture.target.join("checks").exists(),
        "an ordinary edit needs no second build"
    );
}

#[cfg(unix)]
#[test]
fn a_check_shares_the_libraries_again_once_cargo_has_recompiled_them() {
    let fixture = Fixture::new().with_tool("learn");
    let separate = fixture.target.join("checks");
    fixture.write(LIBRARY, WRONG);
    assert!(!fixture.passes());
    fs::remove_dir_all(&separate).unwrap();
    fs::write(fixture.root.path().join(LIBRARY), RIGHT).unwrap();
    assert!(fixture.recompiles_tool());
    assert!(fixture.passes());
    assert!(!separate.exists());
}

#[test]
fn artifacts_replaced_by_plain_cargo_in_another_folder_are_not_trusted() {
    let ours = Fixture::new();
    assert!(ours.passes());
    for file in [ANSWER, LIBRARY] {
        let theirs = ours.sibling();
        fs::write(theirs.root.path().join(file), WRONG).unwrap();
        theirs.plain_cargo();
        assert!(ours.passes(), "{file}");
    }
}

#[test]
fn folders_that_share_a_target_directory_can_check_concurrently() {
    let right = Fixture::new();
    let wrong = right.sibling();
    wrong.write(ANSWER, WRONG);
    let builds = thread::scope(|scope| {
        [&right, &wrong]
            .map(|fixture| scope.spawn(|| fixture.build()))
            .map(|build| build.join().unwrap())
    });
    assert_eq!(builds.map(|output| run(&output).passed), [true, false]);
}

#[test]
fn a_save_during_the_build_is_compiled() {
    for (target, file) in [("exercise", ANSWER), ("library", LIBRARY)] {
        let fixture = Fixture::new();
        let saved = Cell::new(false);
        let output = fixture.build_with(ARGUMENTS, &|messages| {
            if messages.iter().any(|m| m.target.name == target) && !saved.replace(true) {
                fixture.write(file, WRONG);
            }
        });
        assert!(!run(&output).passed, "{file}");
    }
}

#[test]
fn libraries_that_cannot_be_adopted_are_replaced_in_the_first_attempt() {
    let elsewhere = tempfile::tempdir().unwrap();
    let fixture = Fixture { target: elsewhere.path().join("target"), ..Fixture::new() };
    fixture.plain_cargo();
    let output = fixture.build_with(ARGUMENTS, &|messages| assert!(messages.iter().all(|m| !m.fresh)));
    assert_eq!(compiled(&output), ["exercise", "library", "step"]);
}

#[test]
fn a_binary_follows_a_backdated_included_file() {
    let fixture = Fixture::new();
    fixture.write(
        "exercise/src/main.rs",
        r#"fn main() { print!(include_str!("data.txt")) }"#,
    );
    for text in ["one", "two"] {
        fixture.write("exercise/src/data.txt", text);
        let output = fixture.build_with(
            &["build", "--quiet", "--message-format=json", "--package=exercise"],
            &|_| {},
        );
        let printed = Command::new(output.executable("exercise").unwrap().path())
            .output()
            .unwrap();
        assert_eq!(printed.stdout, text.as_bytes());
    }
}

#[test]
fn nested_optional_packages_are_tracked_separately() {
    let fixture = Fixture::new();
    let mut manifest = "[package]\nname = 'library'\nedition = '2024'\n[dependencies]\n".to_owned();
    let mut library = String::new();
    for name in ["a", "b"] {
        manifest += &format!("{name} = {{ path = '{name}', optional = true }}\n");
        library += &format!("#[cfg(feature = {name:?})] pub use {name}::TEXT;");
        fixture.write(
            &format!("library/{name}/Cargo.toml"),
            &format!("[package]\nname = '{name}'\nedition = '2024'"),
        );
        fixture.write(
            &format!("library/{name}/src/lib.rs"),
            r#"pub static TEXT: &str = include_str!("../design.toml");"#,
        );
        fixture.write(&format!("library/{name}/design.toml"), name);
    }
    fixture.write("library/Cargo.toml", &manifest);
    fixture.write(LIBRARY, &library);
    fixture.write("exercise/src/main.rs", r#"fn main() { print!("{}", library::TEXT) }"#);
    let build = |name: &str| {
        let feature = format!("--features=library/{name}");
        fixture.build_with(
            &[
                "build",
                "--quiet",
                "--message-format=json",
                "--package=exercise",
                &feature,
            ],
            &|_| {},
        )
    };
    let printed = |output: &Output| {
        let program = output.executable("exercise").unwrap();
        String::from_utf8(Command::new(program.path()).output().unwrap().stdout).unwrap()
    };

    let (a, b) = (build("a"), build("b"));
    assert_eq!([printed(&a), printed(&b)], ["a", "b"]);
    assert!(!compiled(&a).contains(&"b"));

    fixture.write("library/b/design.toml", "edited");
    let a = build("a");
    assert_eq!(printed(&a), "a");
    // On Windows, cargo keeps only one build of a binary.
    if cfg!(unix) {
        assert_eq!(compiled(&a), [""; 0]);
    }
    assert_eq!(printed(&build("b")), "edited");
}
