//! Tests that building and serving reuse a book only while nothing that it depends on has changed.

use crate::command::{book, small_book, write};
use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

const BUILDING: &str = "Building the book …";

/// A command that doesn't inherit the settings of a contributor or of CI.
fn command(root: &Path, args: &[&str]) -> Command {
    let mut command = book(root, args);
    for name in ["DSR_TRUST_CACHE", "DSR_NO_RELEASES", "GITHUB_REPOSITORY"] {
        command.env_remove(name);
    }
    command
}

/// Runs a command that must succeed, and returns whether it built the book.
#[track_caller]
fn builds(command: &mut Command) -> bool {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout.starts_with(BUILDING.as_bytes())
}

#[track_caller]
fn assert_builds_once(command: &mut Command, after: &str) {
    assert_eq!([builds(command), builds(command)], [true, false], "after {after}");
}

/// Starts and stops the server, and returns whether it tried to build the book.
fn builds_on_start(root: &Path) -> bool {
    let mut server = command(root, &["--port", "0"]);
    let mut server = server.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut lines = BufReader::new(server.stdout.take().unwrap())
        .lines()
        .map(Result::unwrap);
    let first = lines.next().unwrap();
    assert!(lines.any(|line| line.starts_with("Serving ")));
    server.kill().unwrap();
    server.wait().unwrap();
    first == BUILDING
}

fn page(root: &Path) -> String {
    fs::read_to_string(root.join("target/book/one.html")).unwrap()
}

/// Edits a file, keeping its size and modification time.
fn replace_unnoticeably(file: &Path, old: &str, new: &str) {
    assert_eq!(old.len(), new.len());
    let modified = file.metadata().unwrap().modified().unwrap();
    fs::write(file, fs::read_to_string(file).unwrap().replace(old, new)).unwrap();
    let file = File::options().write(true).open(file).unwrap();
    file.set_modified(modified).unwrap();
}

fn append_to_config(root: &Path, lines: &str) {
    let config = fs::read_to_string(root.join("book.toml")).unwrap();
    write(root, "book.toml", &(config + lines));
}

#[test]
fn every_kind_of_input_is_noticed() {
    let dir = small_book();
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    let files = [
        "src/assets/image.svg",
        "theme/css/page.css",
        "data/table.txt",
        "exercises/01-x/.starter/src/step2.rs",
        "exercises/01-x/tests/step2.rs",
        "solutions/01-x/src/step2.rs",
        "crates/sim/src/lib.rs",
        "crates/site/book/cache/01.tsv",
        "Cargo.lock",
    ];
    for file in files {
        write(root, file, "old");
    }
    assert_builds_once(build, "nothing");
    for file in files {
        replace_unnoticeably(&root.join(file), "old", "new");
        assert!(builds(build), "{file}");
    }
    replace_unnoticeably(&root.join("src/one.md"), "As in", "So in");
    assert_builds_once(build, "an edit");
    assert!(page(root).contains("So in"));
}

#[test]
fn the_output_follows_added_renamed_and_deleted_files() {
    let dir = small_book();
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    let mut built = || {
        assert!(builds(build));
        ["a.svg", "b.svg"].map(|name| root.join("target/book").join(name).exists())
    };
    assert_eq!(built(), [false, false]);
    write(root, "src/a.svg", "");
    assert_eq!(built(), [true, false]);
    fs::rename(root.join("src/a.svg"), root.join("src/b.svg")).unwrap();
    assert_eq!(built(), [false, true]);
    fs::remove_file(root.join("src/b.svg")).unwrap();
    assert_eq!(built(), [false, false]);
    // A design has an exercise if its folder exists.
    fs::create_dir_all(root.join("exercises/01-x")).unwrap();
    assert!(builds(build));
}

#[test]
fn a_learners_work_is_not_an_input() {
    let dir = small_book();
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    write(root, "exercises/01-x/Cargo.toml", "");
    assert!(builds(build));
    for own_work in ["exercises/01-x/src/step2.rs", ".learn/progress.toml", "my-answers.zip"] {
        write(root, own_work, "");
    }
    assert!(!builds(build));
}

#[test]
fn a_file_that_a_page_or_setting_names_is_an_input_wherever_it_is() {
    let (dir, outside) = (small_book(), tempfile::tempdir().unwrap());
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    let nested = outside.path().join("nested.txt");
    let relative = format!("../../{}/part.txt", outside.path().file_name().unwrap().display());
    write(outside.path(), "part.txt", "{{#include nested.txt:1}}");
    write(outside.path(), "nested.txt", "old text");
    write(root, "exercises/01-x/src/step2.rs", "old code");
    let includes = format!("{{{{#include {relative}}}}}\n\n{{{{#rustdoc_include ../exercises/01-x/src/step2.rs}}}}");
    write(root, "src/one.md", &format!("# One\n\n{includes}\n"));
    write(root, "node_modules/style.css", "old");
    fs::rename(root.join("theme"), root.join("node_modules/theme")).unwrap();
    append_to_config(
        root,
        "additional-css = ['node_modules/style.css']\ntheme = 'node_modules/theme'\n",
    );
    assert_builds_once(build, "nothing");
    for (file, old, new) in [
        (nested, "old", "new"),
        (root.join("exercises/01-x/src/step2.rs"), "old", "new"),
        (root.join("node_modules/style.css"), "old", "new"),
        (root.join("node_modules/theme/index.hbs"), "\"en\"", "\"fr\""),
    ] {
        replace_unnoticeably(&file, old, new);
        assert!(builds(build), "{}", file.display());
    }
    assert!(page(root).contains("new text") && page(root).contains("new code"));
}

#[test]
fn a_book_with_another_preprocessor_is_always_built() {
    let dir = small_book();
    append_to_config(
        dir.path(),
        "[preprocessor.other]\ncommand = 'none'\nrenderers = ['epub']\n",
    );
    let build = &mut command(dir.path(), &["build"]);
    assert!(builds(build) && builds(build));
}

#[test]
fn each_environment_variable_is_an_input() {
    let dir = small_book();
    let build = &mut command(dir.path(), &["build"]);
    assert!(builds(build));
    for (name, value) in [
        ("MDBOOK_OUTPUT__HTML__SITE_URL", "https://example.org/book/"),
        ("MDBOOK_OUTPUT__HTML__GIT_REPOSITORY_URL", "https://example.org/git"),
        ("GITHUB_SERVER_URL", "https://example.org"),
        ("GITHUB_REPOSITORY", "owner/name"),
        ("DSR_NO_RELEASES", "1"),
        ("DSR_TRUST_CACHE", "1"),
    ] {
        assert_builds_once(build.env(name, value), name);
    }
    assert_builds_once(build.env_remove("DSR_TRUST_CACHE"), "trusting the cache");
}

#[test]
fn the_chosen_labs_are_an_input_and_their_notice_is_repeated() {
    let (dir, labs) = (small_book(), tempfile::tempdir().unwrap());
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    write(root, "crates/browser/labs/src/worker.js", "");
    write(root, "crates/browser/labs/prebuilt/01.wasm", "\0asm");
    write(labs.path(), "01.wasm", "\0asm old");
    let [built, reused] = [(); 2].map(|()| String::from_utf8(build.output().unwrap().stderr).unwrap());
    assert!(built.starts_with("Note: the labs in "), "{built}");
    assert_eq!(built, reused);
    assert_builds_once(build.env("DSR_LABS_DIR", labs.path()), "choosing other labs");
    replace_unnoticeably(&labs.path().join("01.wasm"), "old", "new");
    assert_builds_once(build, "rebuilding a lab");
}

#[test]
fn a_recompiled_program_builds_again() {
    let dir = small_book();
    assert!(builds(&mut command(dir.path(), &["build"])));
    let folder = tempfile::tempdir().unwrap();
    let program = folder.path().join(format!("book{}", std::env::consts::EXE_SUFFIX));
    // A file that this process has open for writing can leak into another test's child, and then can't be executed.
    #[cfg(unix)]
    assert!(
        Command::new("cp")
            .arg(env!("CARGO_BIN_EXE_book"))
            .arg(&program)
            .status()
            .unwrap()
            .success()
    );
    #[cfg(not(unix))]
    {
        fs::copy(env!("CARGO_BIN_EXE_book"), &program).unwrap();
        let copy = File::options().write(true).open(&program).unwrap();
        copy.set_modified(std::time::SystemTime::now()).unwrap();
    }
    let (original, mut build) = (command(dir.path(), &["build"]), Command::new(program));
    build.args(original.get_args());
    for (name, _) in original.get_envs() {
        build.env_remove(name);
    }
    assert_builds_once(&mut build, "compiling");
}

#[test]
fn each_destination_is_tracked_separately() {
    let (dir, outside) = (small_book(), tempfile::tempdir().unwrap());
    let root = dir.path();
    let folders = [
        root.join("out/site"),
        root.join("target/book"),
        outside.path().join("site"),
    ];
    let mut commands = folders.map(|folder| command(root, &["build", "--dest", folder.to_str().unwrap()]));
    let mut build_all = || commands.each_mut().map(builds);
    assert_eq!([build_all(), build_all()], [[true; 3], [false; 3]]);
    write(root, "src/one.md", "# Changed\n");
    assert_eq!([build_all(), build_all()], [[true; 3], [false; 3]]);
}

#[test]
fn altered_output_is_restored() {
    let dir = small_book();
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    let output = root.join("target/book");
    assert!(builds(build));
    let original = page(root);
    let alterations: [&dyn Fn(); 5] = [
        &|| replace_unnoticeably(&output.join("one.html"), "As in", "So in"),
        &|| fs::remove_file(output.join("one.html")).unwrap(),
        &|| write(&output, "extra.html", ""),
        &|| fs::remove_dir_all(&output).unwrap(),
        &|| fs::remove_dir_all(root.join("target/book-stamps")).unwrap(),
    ];
    for alter in alterations {
        alter();
        assert!(builds(build));
        assert_eq!(page(root), original);
        assert!(!output.join("extra.html").exists());
    }
}

#[test]
fn a_failed_build_fails_again() {
    let dir = small_book();
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    assert!(builds(build));
    write(root, "src/one.md", "{{nope}}");
    for _ in 0..2 {
        assert!(!build.output().unwrap().status.success());
        assert!(builds_on_start(root));
    }
}

#[cfg(unix)]
#[test]
fn an_interruption_or_an_edit_during_a_build_leaves_it_out_of_date() {
    let dir = small_book();
    let root = dir.path();
    assert!(builds(&mut command(root, &["build"])));
    let pipe = root.join("target/pipe");
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    // The build waits for the pipe after it has read the page.
    let build_and = |meanwhile: &dyn Fn(&mut std::process::Child)| {
        let mut build = command(root, &["build"]).stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(build.stdout.take().unwrap()).lines();
        assert_eq!(lines.next().unwrap().unwrap(), BUILDING);
        let writer = File::options().write(true).open(&pipe).unwrap();
        meanwhile(&mut build);
        drop(writer);
        build.wait().unwrap().success()
    };
    write(root, "src/one.md", "# One\n\nfirst {{#include ../target/pipe}}\n");
    assert!(!build_and(&|build| build.kill().unwrap()));
    assert!(build_and(&|_| write(root, "src/one.md", "# One\n\nsecond\n")));
    assert!(page(root).contains("first"));
    assert_builds_once(&mut command(root, &["build"]), "an edit during the build");
    assert!(page(root).contains("second"));
}

#[test]
fn serving_and_building_share_a_book_if_both_trust_the_cache() {
    let dir = small_book();
    let (root, trusting) = (dir.path(), &mut command(dir.path(), &["build"]));
    trusting.env("DSR_TRUST_CACHE", "1");
    assert_eq!([builds_on_start(root), builds_on_start(root)], [true, false]);
    assert!(!builds(trusting));
    // This book has no fresh results, so the server's may be stale.
    assert_builds_once(&mut command(root, &["build"]), "serving");
    assert!(builds(trusting));
    assert!(!builds_on_start(root));
    write(root, "src/one.md", "# Changed\n");
    assert!(builds_on_start(root));
}

#[test]
fn building_after_serving_compresses_the_modules_as_a_new_build_would() {
    let dir = small_book();
    let (root, build) = (dir.path(), &mut command(dir.path(), &["build"]));
    build.env("DSR_TRUST_CACHE", "1");
    let module: String = (0..5_000).map(|n| (n * n).to_string()).collect();
    write(root, "crates/browser/labs/src/worker.js", "");
    write(root, "crates/browser/labs/prebuilt/01.wasm", &format!("\0asm{module}"));
    let script = || fs::read_to_string(root.join("target/book/assets/labs/01.js")).unwrap();
    assert!(builds_on_start(root));
    let served = script();
    assert!(!builds(build));
    let reused = (script(), page(root));
    assert!(reused.0.len() < served.len());
    assert!(!builds_on_start(root));
    assert_eq!(script(), reused.0);

    fs::remove_dir_all(root.join("target")).unwrap();
    assert!(builds(build));
    assert_eq!((script(), page(root)), reused);
}

#[test]
fn checking_and_computing_always_build() {
    let dir = small_book();
    assert!(builds(&mut command(dir.path(), &["build"])));
    for args in [&["check"][..], &["compute", "--check"], &["compute"]] {
        assert!(builds(&mut command(dir.path(), args)), "{args:?}");
    }
}
