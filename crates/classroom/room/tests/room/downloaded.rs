//! The room as a download, on a machine without Rust. The nightly `release/use` step runs it in a real folder.

use super::{DESIGN, Room, book};
use std::fs;
use std::io::Read;
use std::path::Path;
use std::process::{Command, Stdio};

const RELEASE: &str = env!("CARGO_PKG_VERSION");

/// What the room reads from a `dsr new` folder.
fn workbook_folder(release: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path();
    let design = Path::new("crates/designs").join(DESIGN);
    for name in [&design, Path::new(".dsr"), Path::new("book")] {
        fs::create_dir_all(root.join(name)).unwrap();
    }
    let manifest = design.join("design.toml");
    fs::copy(workbook::workspace::source_root().join(&manifest), root.join(&manifest)).unwrap();
    fs::write(root.join(".dsr/release"), format!("schema 1, release {release}\n")).unwrap();
    book::write(&root.join("book"));
    folder
}

fn room(folder: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_room"));
    command.current_dir(folder).env("PATH", "").args(["--port", "0"]);
    for variable in ["CARGO", "DSR_DESIGNS", "DSR_LEARN_DIR"] {
        command.env_remove(variable);
    }
    command
}

/// Starts the room, lets someone join, and returns its warnings.
fn warnings(folder: &Path) -> String {
    let mut room = Room::start(room(folder).stderr(Stdio::piped()));
    room.join(1, "");
    assert!(!room.output.contains("cargo"), "{}", room.output);
    let (mut stderr, mut text) = (room.child.stderr.take().unwrap(), String::new());
    drop(room);
    stderr.read_to_string(&mut text).unwrap();
    text
}

fn error(folder: &Path) -> String {
    let output = room(folder).output().unwrap();
    assert!(!output.status.success());
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn it_finds_the_folders_book_without_cargo() {
    let folder = workbook_folder(RELEASE);
    assert_eq!(warnings(folder.path()), "");
    assert!(folder.path().join(".learn/room.sqlite").is_file());
}

#[test]
fn a_folder_from_another_release_gets_a_warning() {
    let warning = warnings(workbook_folder("0.12.0").path());
    let expected = format!("this room is from release {RELEASE} and the folder is from 0.12.0");
    assert!(warning.contains(&expected), "{warning}");
}

#[test]
fn its_errors_say_what_to_do_without_rust() {
    let folder = workbook_folder(RELEASE);
    fs::remove_dir_all(folder.path().join("book")).unwrap();
    let no_book = error(folder.path());
    assert!(no_book.contains("`dsr new`") && !no_book.contains("cargo"), "{no_book}");
    fs::write(folder.path().join("book.toml"), "").unwrap();
    let in_clone = error(folder.path());
    assert!(
        in_clone.contains("cannot run cargo to build this clone's book"),
        "{in_clone}"
    );
}

#[test]
fn its_help_names_the_command_that_was_typed() {
    let folder = tempfile::tempdir().unwrap();
    let help = |command: &mut Command| String::from_utf8(command.arg("--help").output().unwrap().stdout).unwrap();
    assert!(help(&mut room(folder.path())).contains("Usage: room "));
    assert!(help(room(folder.path()).env("CARGO", "cargo")).contains("Usage: cargo room "));
}
