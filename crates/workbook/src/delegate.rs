//! Programs of the workspace that `cargo learn` hands work to, each compiled when it is first wanted.

use crate::runner::{self, Build};
use crate::workspace::Workspace;
use anyhow::{Context, Result, bail};
use cli_support::{Outcome, term};
use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime};

/// Sees to it that a package's program is compiled. Where that takes time a line says so, and cargo shows how far it is, on standard
/// error. `called` is what people call it.
pub fn compiled(workspace: &Workspace, name: &str, called: &str) -> Result<PathBuf> {
    let fresh = is_fresh(name);
    if !fresh {
        term::warn(&format!("· compiling {called}; this is only needed once"));
    }
    match build(workspace, name, called, fresh)? {
        Build::Built(program) => Ok(program),
        _ => bail!("{called} does not compile; see cargo's output above. To reproduce: cargo build --package {name}"),
    }
}

/// The authors' commands.
pub fn authors() -> Result<Outcome> {
    let workspace = Workspace::find()?;
    if !workspace.root.join("crates/xtask").is_dir() {
        bail!("this copy of the project does not include the authoring tools; clone the repository to get them");
    }
    hand_over(&workspace, "xtask", "the authoring tool")
}

/// A reader's own system.
pub fn system() -> Result<Outcome> {
    hand_over(
        &Workspace::find()?,
        "system-analyser",
        "the checker for your own system",
    )
}

/// Lets another program do it, with the words as they were typed.
fn hand_over(workspace: &Workspace, name: &str, called: &str) -> Result<Outcome> {
    let program = compiled(workspace, name, called)?;
    let words: Vec<OsString> = env::args_os().skip(1).collect();
    let done = Command::new(&program).args(words).status();
    match done
        .with_context(|| format!("cannot start {}", program.display()))?
        .code()
    {
        Some(0) => Ok(Outcome::Done),
        Some(1) => Ok(Outcome::NotYet),
        // It has said why.
        code => std::process::exit(code.unwrap_or(2)),
    }
}

/// Compiles it, or asks cargo whether it is: then without a word.
fn build(workspace: &Workspace, name: &str, called: &str, fresh: bool) -> Result<Build> {
    let mut arguments = vec!["build", "--message-format=json-render-diagnostics"];
    if fresh {
        arguments.push("--quiet");
    }
    arguments.extend(["--package", name]);
    let waiting = |passed: Duration| {
        if fresh {
            term::warn(&format!(
                "· still waiting for cargo after {} s (another cargo process, such as your editor's, may be holding the build lock)",
                passed.as_secs()
            ));
        }
    };
    let fault =
        format!("cargo could not build {called}; see its output above. To reproduce: cargo build --package {name}");
    runner::cargo_builds(workspace, &arguments, name, &fault, &waiting, &|| false)
}

/// Is it compiled, and no source of it newer? Cargo decides; this only says beforehand whether it will take a while.
fn is_fresh(name: &str) -> bool {
    // We stand in `debug` or `release` of the target folder; what we let cargo build goes to `debug`.
    let us = env::current_exe().unwrap_or_default();
    let Some(debug) = us.ancestors().nth(2).map(|target| target.join("debug")) else {
        return false;
    };
    let program = debug.join(format!("{name}{}", env::consts::EXE_SUFFIX));
    let sources = std::fs::read_to_string(debug.join(format!("{name}.d"))).unwrap_or_default();
    let changed = |path: &Path| path.metadata().and_then(|m| m.modified());
    changed(&program).is_ok_and(|built| is_newer_than_all(built, &sources, &|path| changed(path).ok()))
}

/// Is this moment later than the last change of every file that cargo's list of sources names?
fn is_newer_than_all(moment: SystemTime, list: &str, changed: &dyn Fn(&Path) -> Option<SystemTime>) -> bool {
    let Some((_, files)) = list.trim_end().split_once(": ") else {
        return false;
    };
    // A space within a path has a backslash before it.
    let files = files.replace("\\ ", "\0");
    files
        .split(' ')
        .map(|file| file.replace('\0', " "))
        .all(|file| changed(Path::new(&file)).is_some_and(|then| then <= moment))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_that_changed_or_is_gone_is_noticed() {
        let at = |seconds| SystemTime::UNIX_EPOCH + Duration::from_secs(seconds);
        let changed = |path: &Path| match path.to_str()? {
            "/c/old.rs" => Some(at(1)),
            "/c/with space.rs" => Some(at(5)),
            _ => None,
        };
        let fresh = |moment, list: &str| is_newer_than_all(at(moment), list, &changed);
        assert!(fresh(5, "/t/simulate: /c/old.rs /c/with\\ space.rs\n"));
        assert!(!fresh(4, "/t/simulate: /c/old.rs /c/with\\ space.rs\n"));
        assert!(!fresh(9, "/t/simulate: /c/old.rs /c/gone.rs\n"));
        assert!(!fresh(9, ""), "never compiled");
    }
}
