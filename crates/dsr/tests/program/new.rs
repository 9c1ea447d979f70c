//! `dsr new` and `dsr read`.

use crate::world::{Files, MINE, World, release};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Stdio;

#[test]
fn a_new_folder_is_the_release() {
    let world = World::new();
    let said = world.succeeds(&["new", MINE, "--from", "2.zip"]);
    assert!(said.contains("release 0.2.0") && said.contains("dsr read"), "{said}");
    assert_eq!(world.files(), release(2));
    let again = |place: &str| world.dsr(&["new", place, "--from", "2.zip"]).said;
    assert!(again(MINE).contains("`dsr update`"));
    assert!(again(&format!("{MINE}/inner")).contains("outside it"));
}

#[test]
fn only_an_empty_folder_is_filled() {
    let world = World::new();
    world.write("notes.md", "mine");
    let did = world.dsr(&["new", MINE, "--from", "1.zip"]);
    assert!(
        did.code == 2 && did.said.contains("not an empty folder"),
        "{}",
        did.said
    );
    assert_eq!(world.files().len(), 1);
    fs::remove_file(world.mine("notes.md")).unwrap();
    world.succeeds(&["new", MINE, "--from", "1.zip"]);
}

#[test]
fn what_is_no_release_is_refused_by_name_and_leaves_no_folder() {
    let world = World::new();
    fs::write(world.0.path().join("text.zip"), "some words").unwrap();
    fs::write(world.0.path().join("cut.xz"), b"\xfd7zXZ\0\0").unwrap();
    world.zip("answers.zip", &Files::from([("README.txt".into(), String::new())]));
    let causes = [
        ("text.zip", "not a zip file"),
        ("cut.xz", "truncated or corrupted"),
        ("answers.zip", "`dsr import`"),
        (".", "not a regular file"),
    ];
    for (file, cause) in causes {
        let did = world.dsr(&["new", MINE, "--from", file]);
        assert!(
            did.code == 2 && did.said.contains(file) && did.said.contains(cause),
            "{}",
            did.said
        );
        assert!(!world.mine("").exists());
    }
}

#[test]
fn the_book_is_served_from_wherever_the_folder_has_moved() {
    let world = World::new();
    assert!(world.dsr(&["read"]).said.contains("`dsr new my-workbook`"));
    world.succeeds(&["new", "first", "--from", "1.zip"]);
    fs::rename(world.0.path().join("first"), world.0.path().join(MINE)).unwrap();
    let mut read = world.command(&["read", "--port", "0"]);
    let mut server = read
        .current_dir(world.mine("exercises"))
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut line = String::new();
    BufReader::new(server.stdout.as_mut().unwrap())
        .read_line(&mut line)
        .unwrap();
    let address = line.split('/').nth(2).unwrap_or_default();
    let get = |page: &str| {
        let (mut conn, mut reply) = (TcpStream::connect(address)?, String::new());
        conn.write_all(format!("GET {page} HTTP/1.1\r\nHost: {address}\r\n\r\n").as_bytes())?;
        conn.read_to_string(&mut reply).map(|_| reply)
    };
    let (page, state) = (get("/"), get("/__book/state"));
    server.kill().unwrap();
    server.wait().unwrap();
    assert!(page.unwrap().ends_with("<h1>book 1</h1>"));
    // By these two `cargo learn` finds it.
    assert!(state.unwrap().contains("\"book\":"));
    assert_eq!(world.files()["target/book.address"], address);
}

#[test]
fn the_library_manifest_for_learner_folders_has_the_same_dependencies() {
    let required = |manifest: &'static str| -> Vec<&str> {
        let lines = manifest.lines().skip_while(|line| *line != "[dependencies]");
        lines
            .take_while(|line| !line.is_empty())
            .filter(|line| !line.contains("optional = true"))
            .collect()
    };
    assert_eq!(
        required(include_str!("../../folder/crates/dsr/Cargo.toml.in")),
        required(include_str!("../../Cargo.toml"))
    );
}
