//! Checks the git state and creates a branch for the learner's answers.

use super::Diagnosis;
use crate::check::Session;
use crate::conflicts::UPGRADE;
use crate::git::{git, is_clone};
use anyhow::{Result, bail};

const ABOUT: &str = "git";
/// Backup advice for learners without git.
const BACKUP_ADVICE: &str = "run `cargo learn export` occasionally to back up your answers to a single file";

/// Rejects an invalid branch name before anything is changed.
pub(super) fn check_name(name: &str) -> Result<()> {
    // The rules of `git check-ref-format`, applied here because git may be missing.
    let odd = |c: char| c.is_control() || c.is_whitespace() || "~^:?*[\\".contains(c);
    let part = |p: &str| !p.is_empty() && !p.starts_with('.') && !p.ends_with(".lock");
    let good = !name.starts_with('-')
        && !name.ends_with('.')
        && !["..", "@{"].iter().any(|p| name.contains(p))
        && !["@", "HEAD"].contains(&name)
        && !name.contains(odd)
        && name.split('/').all(part);
    if !good {
        bail!("{name:?} is not a valid branch name; use letters, digits and hyphens, for example my-answers");
    }
    Ok(())
}

/// Reports whether this is a clone, and which branch it is on.
pub(super) fn state(session: &Session) -> Diagnosis {
    let root = &session.workspace.root;
    if session.workspace.is_dsr_folder() {
        return Diagnosis::good(
            ABOUT,
            format!("not needed: `dsr update` installs updates; {BACKUP_ADVICE}"),
        );
    }
    if !is_clone(root) {
        return Diagnosis::good(ABOUT, format!("downloaded without git, which is fine; {BACKUP_ADVICE}"));
    }
    match git(root, &["branch", "--show-current"]) {
        Ok(name) if ["main", "master"].contains(&name.as_str()) => Diagnosis::note(
            ABOUT,
            format!("this clone is on the default branch, {name}"),
            "run `cargo learn doctor --branch my-answers` to keep your answers on their own branch, which makes updates easier to merge",
        ),
        Ok(name) if name.is_empty() => Diagnosis::note(
            ABOUT,
            "this clone is not on any branch (detached HEAD)",
            "run `cargo learn doctor --branch my-answers` to create a branch for your answers",
        ),
        Ok(name) => Diagnosis::good(ABOUT, format!("this clone is on branch {name}")),
        Err(why) => Diagnosis::note(ABOUT, why, format!("everything except git works; {BACKUP_ADVICE}")),
    }
}

/// Creates the branch or switches to it.
pub(super) fn create_or_switch(session: &Session, name: &str) -> Diagnosis {
    let root = &session.workspace.root;
    if !is_clone(root) {
        let mut line = Diagnosis::note(
            ABOUT,
            format!(
                "cannot create branch {name:?}: this is a download, not a git clone. Everything else works without git"
            ),
            BACKUP_ADVICE,
        );
        line.fix
            .push("to use branches, `git clone` the project and unpack your export into it".into());
        return line;
    }
    let fix = "fix the problem that git reports and try again; nothing was changed";
    match switch(session, name) {
        Ok(line) => line,
        Err(why) => Diagnosis::bad(ABOUT, format!("cannot switch to branch {name:?}: {why}"), fix),
    }
}

fn switch(session: &Session, name: &str) -> Result<Diagnosis, String> {
    let root = &session.workspace.root;
    let head = format!("refs/heads/{name}");
    // Untracked files are unaffected by switching branches.
    let changed = git(root, &["status", "--porcelain", "--untracked-files=no"])?
        .lines()
        .count();
    let changes = if changed == 1 {
        "1 uncommitted change".to_owned()
    } else {
        format!("{changed} uncommitted changes")
    };
    if git(root, &["branch", "--show-current"])? == name {
        return Ok(Diagnosis::good(ABOUT, format!("already on branch {name}")));
    }
    if git(root, &["show-ref", "--verify", "--quiet", &head]).is_err() {
        git(root, &["switch", "--quiet", "--create", name])?;
        let along = match changed {
            0 => String::new(),
            _ => format!(" and carried over {changes}"),
        };
        let mut line = Diagnosis::good(ABOUT, format!("created branch {name}{along}"));
        line.fix = vec![
            "to save an answer:  git add exercises && git commit -m \"02/operate\"".into(),
            format!("to get updates:     {UPGRADE}"),
        ];
        return Ok(line);
    }
    if changed > 0 {
        return Ok(Diagnosis::bad(
            ABOUT,
            format!("did not switch to the existing branch {name}, because you have {changes}"),
            format!("git add --all && git commit -m \"my answers\", then: git switch {name}"),
        ));
    }
    git(root, &["switch", "--quiet", name])?;
    Ok(Diagnosis::good(
        ABOUT,
        format!("switched to the existing branch {name}"),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_only_valid_branch_names() {
        for good in ["my-answers", "ada/02", "größe", "a.b", "@a"] {
            check_name(good).unwrap_or_else(|e| panic!("{e}"));
        }
        for bad in [
            "", "-d", "a b", "a..b", "a.", "/a", "a/", "a//b", ".a", "a/.b", "a.lock", "a~1", "@", "@{-1}", "HEAD",
            "a\nb", "a:b",
        ] {
            assert!(check_name(bad).is_err(), "{bad:?}");
        }
    }
}
