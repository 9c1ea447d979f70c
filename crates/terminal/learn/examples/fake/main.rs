//! Stands in for cargo and the programs that it builds, in `tests/commands`. Windows can't run a shell script instead.
//!
//! The name that it is run under selects its behaviour. It first follows the [`Stub`]s in `NAME.json`, if there are
//! any. That file, and the others that control or record it, are in the folder that `FAKE` names.

mod cargo;
mod harness;
mod simulator;
mod stub;

use design_schema::scorecard::CLAIM_TEST;
use harness::Selection;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{env, process, thread};
use stub::Stub;

const POLL_INTERVAL: Duration = Duration::from_millis(50);

fn main() {
    let program = PathBuf::from(env::args_os().next().unwrap());
    let arguments: Vec<String> = env::args().skip(1).collect();
    let name = program.file_stem().unwrap().to_str().unwrap();
    if let Some(json) = read(&format!("{name}.json")) {
        follow(&serde_json::from_str::<Vec<Stub>>(&json).unwrap(), &arguments);
    }
    process::exit(match name {
        "cargo" => cargo::run(&arguments),
        "lab-runner" => simulator::run(&program, &arguments),
        "program" => run_tests(&arguments),
        _ => 0,
    })
}

fn follow(stubs: &[Stub], arguments: &[String]) {
    for stub in stubs {
        match stub {
            Stub::IfArgument(argument, then) if arguments.contains(argument) => follow(then, arguments),
            Stub::IfSet(name, then) if env::var_os(name).is_some() => follow(then, arguments),
            Stub::IfEquals(name, value, then) if env::var(name).as_ref() == Ok(value) => follow(then, arguments),
            Stub::IfArgument(..) | Stub::IfSet(..) | Stub::IfEquals(..) => {}
            Stub::Print(text) => print(text),
            Stub::Warn(text) => eprint!("{text}"),
            Stub::PrintArguments => println!("{}", arguments.join(" ")),
            Stub::PrintForever(text) => loop {
                print(&text.repeat(1_000));
            },
            Stub::Verdict(name, json) => fs::write(folder_in("DSR_VERDICTS").unwrap().join(name), json).unwrap(),
            Stub::Write(file, text) if fs::read_to_string(file).is_ok_and(|old| old == *text) => {}
            Stub::Write(file, text) => fs::write(file, text).unwrap(),
            Stub::SaveInput(file) => fs::write(file, io::read_to_string(io::stdin()).unwrap()).unwrap(),
            Stub::WaitFor(file) => {
                let started = Instant::now();
                while !file.metadata().is_ok_and(|m| m.len() > 0) {
                    assert!(
                        started.elapsed() < Duration::from_secs(60),
                        "{} stayed empty",
                        file.display()
                    );
                    thread::sleep(POLL_INTERVAL);
                }
            }
            Stub::FailTests(output) => process::exit(print_results(arguments, output, 101)),
            Stub::Hang => hang(),
            Stub::Exit(code) => process::exit(*code),
        }
    }
}

/// A step's test executable, as set up by `Fixture::stub_tests`.
fn run_tests(arguments: &[String]) -> i32 {
    if let Some(folder) = folder_in("DSR_VERDICTS") {
        let is_selected = |file: &Path| {
            let verdict = serde_json::from_slice(&fs::read(file).unwrap_or_default());
            let verdict: serde_json::Value = verdict.unwrap_or_default();
            let test = verdict["test"].as_str().unwrap_or_default();
            // A claim's test is ignored, so it writes a verdict only on request.
            Selection::new(arguments).includes(test) && (test != CLAIM_TEST || harness::runs_ignored(arguments))
        };
        copy_files("verdicts", &folder, is_selected);
    }
    if let Some(folder) = folder_in("DSR_REPLAY") {
        copy_files("runs", &folder, |_| true);
        let seed = env::var("DSR_SEED").unwrap_or_default();
        log("replayed", &format!("seed {seed}: {}", arguments.join(" ")));
    }
    print_results(
        arguments,
        &read("output").unwrap(),
        read("code").unwrap().parse().unwrap(),
    )
}

/// Returns the exit code.
fn print_results(arguments: &[String], output: &str, code: i32) -> i32 {
    let (output, code) = Selection::new(arguments).apply(output, code);
    print(&output);
    code
}

/// Flushes, so that standard error stays in order, and exits quietly once the reader has gone.
fn print(text: &str) {
    let mut out = io::stdout();
    if out.write_all(text.as_bytes()).and_then(|()| out.flush()).is_err() {
        process::exit(1);
    }
}

/// Lasts until the test deletes its folder, because a test that kills `learn` leaves nobody else to end this.
fn hang() -> ! {
    log("pids", &process::id().to_string());
    let started = Instant::now();
    while path("pids").exists() && started.elapsed() < Duration::from_secs(600) {
        thread::sleep(POLL_INTERVAL);
    }
    process::exit(1)
}

fn folder_in(variable: &str) -> Option<PathBuf> {
    env::var_os(variable)
        .filter(|value| !value.is_empty())
        .map(PathBuf::from)
}

fn path(name: &str) -> PathBuf {
    folder_in("FAKE").expect("the fixture sets FAKE").join(name)
}

fn read(name: &str) -> Option<String> {
    fs::read_to_string(path(name)).ok()
}

fn log(name: &str, line: &str) {
    let mut file = File::options().create(true).append(true).open(path(name)).unwrap();
    file.write_all(format!("{line}\n").as_bytes()).unwrap();
}

/// The paths in a folder, sorted. A missing folder has none.
fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<_> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn copy_files(name: &str, to: &Path, is_wanted: impl Fn(&Path) -> bool) {
    for file in entries(&path(name)).into_iter().filter(|file| is_wanted(file)) {
        // A test may be replacing the files.
        let _ = fs::copy(&file, to.join(file.file_name().unwrap()));
    }
}
