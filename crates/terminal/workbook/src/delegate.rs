//! Builds other workspace binaries on demand and delegates subcommands to them.

use crate::build::{Build, Executable};
use crate::workspace::Workspace;
use anyhow::{Context, Result, bail};
use cli_support::{Outcome, term};
use std::cell::Cell;
use std::ffi::OsString;
use std::process::Command;
use std::time::{Duration, Instant};

/// Builds a package's binary, reporting progress on standard error if it is slow. Messages call it `description`.
///
/// `flags` are further arguments for `cargo build`.
pub fn compile(workspace: &Workspace, package: &str, flags: &[&str], description: &str) -> Result<Executable> {
    compile_until(workspace, package, flags, description, &|| false)
}

/// Like [`compile`], but fails once `stop` returns true.
pub(crate) fn compile_until(
    workspace: &Workspace,
    package: &str,
    flags: &[&str],
    description: &str,
    stop: &dyn Fn() -> bool,
) -> Result<Executable> {
    let selection = [&["--package", package], flags].concat();
    let arguments = [
        &["build", "--message-format=json-render-diagnostics", "--quiet"],
        &selection[..],
    ]
    .concat();
    let (started, next_notice) = (Instant::now(), Cell::new(Duration::from_secs(2)));
    let progress = |_: &[_]| {
        let elapsed = started.elapsed();
        if elapsed >= next_notice.get() {
            next_notice.set(elapsed * 2);
            term::warn(&format!(
                "· compiling {description} ({} s so far; the first build is the slowest)",
                elapsed.as_secs()
            ));
        }
    };
    let output = Build::new(&workspace.root, &[package], &arguments)
        .run(&progress, stop)?
        .with_context(|| format!("the build of {description} was interrupted"))?;
    let reproduce = format!("To reproduce: cargo build {}", selection.join(" "));
    match output.executable(package) {
        Some(executable) if output.success => Ok(executable),
        _ if output.finished() => bail!("{description} does not compile; see cargo's output above. {reproduce}"),
        _ => bail!("cargo could not build {description}; see its output above. {reproduce}"),
    }
}

/// Runs `cargo xtask verify`.
pub fn verify(arguments: &[OsString]) -> Result<Outcome> {
    let workspace = Workspace::find()?;
    if !workspace.root.join("crates/xtask").is_dir() {
        bail!("this copy of the project does not include the authoring tools; clone the repository to get them");
    }
    run(&workspace, "xtask", "the authoring tool", "verify", arguments)
}

/// Runs the grader.
pub fn grader(arguments: &[OsString]) -> Result<Outcome> {
    run(&workspace_with_grader()?, "grader", "the grader", "grade", arguments)
}

/// Finds the workspace, and fails if it has no grader, like a folder from `dsr new`.
pub fn workspace_with_grader() -> Result<Workspace> {
    let workspace = Workspace::find()?;
    if !workspace.root.join("crates/classroom/grader").is_dir() {
        bail!(
            "this folder does not include the grader; to grade a class, run this command in a clone of the repository. For your own points, run `cargo learn report`"
        );
    }
    Ok(workspace)
}

/// Runs the system analyser.
pub fn system_analyser(arguments: &[OsString]) -> Result<Outcome> {
    run(
        &Workspace::find()?,
        "system-analyser",
        "the checker for your own system",
        "system",
        arguments,
    )
}

fn run(
    workspace: &Workspace,
    package: &str,
    description: &str,
    command: &str,
    arguments: &[OsString],
) -> Result<Outcome> {
    let executable = compile(workspace, package, &[], description)?;
    let status = Command::new(executable.path())
        .arg(command)
        .args(arguments)
        .status()
        .with_context(|| format!("cannot start {}", executable.path().display()))?;
    // `exit` does not run destructors.
    drop(executable);
    match status.code() {
        Some(0) => Ok(Outcome::Done),
        Some(1) => Ok(Outcome::Failed),
        // The child has already printed its error.
        code => cli_support::exit::now(code.unwrap_or(2)),
    }
}
