//! A cargo that compiles nothing, and announces other fakes as its executables.

use crate::{POLL_INTERVAL, entries, hang, log, path, print, read};
use serde_json::json;
use std::env::consts::EXE_SUFFIX;
use std::thread;
use std::time::Duration;

const FAILED: i32 = 101;

pub(crate) fn run(arguments: &[String]) -> i32 {
    let line = arguments.join(" ");
    if read("hangs").is_some_and(|text| line.contains(&text)) {
        hang();
    }
    while path("paused").exists() {
        thread::sleep(POLL_INTERVAL);
    }
    if line.contains("--package lab-runner") {
        log("simulated", &line);
        print(&read("simulator").unwrap());
        return 0;
    }
    for (package, program) in [("xtask", "authors"), ("drills", "drills")] {
        if line.ends_with(&format!("--package {package}")) {
            return built(package, program);
        }
    }
    log("log", &line);
    if path("slow").exists() {
        thread::sleep(Duration::from_secs(1));
    }
    if path("builds-all").exists() {
        return build_every_exercise();
    }
    if path("compile-error").exists() {
        eprintln!("error[E0425]: \x1b[1mno such name\x1b[0m");
        return finish(false);
    }
    if path("no-package").exists() {
        eprintln!("error: no such package");
        return FAILED;
    }
    let test = arguments.iter().skip_while(|argument| *argument != "--test").nth(1);
    built(test.expect("a test is selected"), "program")
}

/// An exercise fails with the messages in `broken-FOLDER`. A step uses the fake `FOLDER-STEP`, if there is one.
fn build_every_exercise() -> i32 {
    let mut success = true;
    for folder in entries(&path("").with_file_name("exercises")) {
        let name = folder.file_name().unwrap().display();
        if let Some(messages) = read(&format!("broken-{name}")) {
            success = false;
            print(&messages);
            continue;
        }
        for file in entries(&folder.join("tests")) {
            if file.extension().is_some_and(|extension| extension == "rs") {
                let test = file.file_stem().unwrap().to_str().unwrap();
                let own = Some(path(&format!("{name}-{test}{EXE_SUFFIX}"))).filter(|own| own.exists());
                let message = json!({
                    "reason": "compiler-artifact", "manifest_path": folder.join("Cargo.toml"),
                    "target": {"name": test, "kind": ["test"]}, "executable": own.unwrap_or(path("program")),
                });
                println!("{message}");
            }
        }
    }
    finish(success)
}

fn built(target: &str, program: &str) -> i32 {
    let message = json!({"reason": "compiler-artifact", "target": {"name": target}, "executable": path(program)});
    println!("{message}");
    finish(true)
}

fn finish(success: bool) -> i32 {
    println!("{}", json!({"reason": "build-finished", "success": success}));
    if success { 0 } else { FAILED }
}
