//! Runs servers and clients as an ordinary user when the check itself runs as root.

use super::Unfit;
use anyhow::{Context, Result};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

/// The user who owns the servers and their files.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Account {
    /// The uid and gid, unless they are this process's own.
    ids: Option<(u32, u32)>,
}

impl Account {
    /// The current user or, in place of root, whoever ran `sudo` or else `nobody`.
    pub(crate) fn unprivileged() -> Result<Account> {
        let caller = Account::caller();
        if caller.ids.is_some() || !rustix::process::geteuid().is_root() {
            return Ok(caller);
        }
        let ids = nobody().ok_or_else(|| {
            Unfit(
                "the servers must not run as root, and there is no `nobody` user; run this check as another user"
                    .into(),
            )
        })?;
        Ok(Account { ids: Some(ids) })
    }

    /// Whoever ran `sudo`, or else the current user.
    pub(crate) fn caller() -> Account {
        let id = |name| env::var(name).ok()?.parse::<u32>().ok();
        let ids = id("SUDO_UID").zip(id("SUDO_GID"));
        Account { ids: ids.filter(|(user, _)| *user != 0 && rustix::process::geteuid().is_root()) }
    }

    /// Makes this user the owner of a file or folder.
    pub(crate) fn own(self, path: &Path) -> Result<()> {
        let Some((user, group)) = self.ids else {
            return Ok(());
        };
        std::os::unix::fs::lchown(path, Some(user), Some(group))
            .with_context(|| format!("cannot change the owner of {}", path.display()))
    }

    /// Makes a command run as this user in `home`.
    ///
    /// It inherits only `PATH`, because a variable such as `PGSERVICE` could select someone's real server.
    pub(crate) fn confine(self, mut command: Command, home: &Path) -> Command {
        command
            .current_dir(home)
            .env_clear()
            .envs(env::var_os("PATH").map(|path| ("PATH", path)))
            .env("HOME", home)
            .env("LC_ALL", "C");
        self.run_as(command)
    }

    /// Makes a command run as this user, with its environment unchanged.
    pub(super) fn run_as(self, mut command: Command) -> Command {
        if let Some((user, group)) = self.ids {
            command.uid(user).gid(group);
        }
        command
    }
}

fn nobody() -> Option<(u32, u32)> {
    let users = fs::read_to_string("/etc/passwd").ok()?;
    let line = users.lines().find(|line| line.starts_with("nobody:"))?;
    let mut ids = line.split(':').skip(2).map(|id| id.parse().ok());
    ids.next()?.zip(ids.next()?)
}
