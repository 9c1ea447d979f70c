//! `cargo xtask remove-solutions`: turns a clone into a copy that a course can hand to learners.

use crate::members;
use anyhow::{Context, Result, ensure};
use xshell::{Shell, cmd};

/// Dependabot is removed too, or it would open pull requests in every repository created from the course's template.
const REMOVED: [&str; 2] = ["solutions", ".github/dependabot.yml"];

pub(crate) fn remove_solutions(sh: &Shell) -> Result<()> {
    let changes = cmd!(sh, "git status --porcelain --untracked-files=all -- {REMOVED...}")
        .read()
        .context("this command needs a git clone, so that the files it deletes can be restored")?;
    ensure!(
        changes.is_empty(),
        "these uncommitted changes would be lost; commit or move them first:\n{changes}"
    );
    // Update the manifest first: cargo refuses to run while a listed member is missing.
    let manifest = members::remove_solutions(&sh.read_file("Cargo.toml")?)?;
    cli_support::files::write_atomically(&sh.current_dir().join("Cargo.toml"), &manifest)?;
    // Grading builds with --locked.
    cmd!(sh, "cargo update --quiet --workspace").run()?;
    cmd!(sh, "git rm -r --quiet --ignore-unmatch -- {REMOVED...}").run()?;
    println!(
        "Removed solutions/ and the Dependabot configuration, and updated Cargo.toml and Cargo.lock.\n\
         Commit the result with `git commit --all`. The solutions are still in the git history."
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_copy_builds_with_locked_and_uncommitted_work_is_kept() -> Result<()> {
        let clone = tempfile::tempdir()?;
        let sh = crate::repo::shell(clone.path())?;
        let list = "['crates/a', 'solutions/b']";
        sh.write_file(
            "Cargo.toml",
            format!("[workspace]\nmembers = {list}\ndefault-members = {list}\n"),
        )?;
        for (parent, name) in [("crates", "a"), ("solutions", "b")] {
            sh.write_file(
                format!("{parent}/{name}/Cargo.toml"),
                format!("[package]\nname = '{name}'\n"),
            )?;
            sh.write_file(format!("{parent}/{name}/src/lib.rs"), "")?;
        }
        cmd!(sh, "cargo generate-lockfile --quiet").run()?;
        crate::ci::sandbox::commit_all(&sh)?;

        sh.write_file("solutions/notes.md", "mine")?;
        assert!(
            remove_solutions(&sh)
                .unwrap_err()
                .to_string()
                .contains("solutions/notes.md")
        );
        assert!(sh.path_exists("solutions/b"));

        sh.remove_path("solutions/notes.md")?;
        remove_solutions(&sh)?;
        assert!(!sh.path_exists("solutions"));
        cmd!(sh, "cargo check --quiet --locked --target-dir target").run()?;
        Ok(())
    }
}
