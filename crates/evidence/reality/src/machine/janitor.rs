//! A cleanup process that kills a check's servers and deletes its files, however the check exits.
//!
//! The janitor blocks on a pipe from the check. The kernel closes that pipe when the check exits, even on SIGKILL,
//! which triggers the cleanup: kill, unmount, detach, delete.
//!
//! Every server joins a process group that is led by an idle child of the janitor. If the janitor led the group itself,
//! the check's exit would orphan it, and the kernel sends SIGHUP to an orphaned group that has a stopped member.

use super::{Account, disk, tree};
use anyhow::{Context, Result, bail};
use rustix::process::{Pid, Signal, kill_process_group};
use std::env;
use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::Duration;
use walkdir::WalkDir;

/// A handle to the janitor. Dropping it triggers the cleanup and waits for it.
#[derive(Debug)]
pub(crate) struct Janitor {
    process: Child,
    group: i32,
    folder: PathBuf,
}

impl Janitor {
    /// Starts the janitor, which creates the directory.
    pub(crate) fn start() -> Result<Janitor> {
        let folder = env::temp_dir().join(format!("reality-{}", std::process::id()));
        let mut process = Command::new(env::current_exe()?)
            .arg("janitor")
            .arg(&folder)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .process_group(0)
            .spawn()
            .context("cannot start the cleanup process")?;
        let mut ready = String::new();
        if let Some(out) = process.stdout.take() {
            BufReader::new(out).read_line(&mut ready)?;
        }
        let Ok(group) = ready.trim().parse() else {
            bail!("cannot create {}: {}", folder.display(), ready.trim());
        };
        Ok(Janitor { process, group, folder })
    }

    /// The process group that it will kill.
    pub(crate) fn group(&self) -> i32 {
        self.group
    }

    /// The folder that it deletes.
    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }
}

impl Drop for Janitor {
    fn drop(&mut self) {
        drop(self.process.stdin.take());
        let _ = self.process.wait();
    }
}

/// Removes the System V shared memory segment leaked by a killed PostgreSQL server; macOS allows only 32 in total. Its
/// id is the last field on line 7 of `postmaster.pid`.
pub(crate) fn free_shared_memory(data: &Path) {
    let output = fs::read_to_string(data.join("postmaster.pid")).unwrap_or_default();
    let id = output.lines().nth(6).and_then(|line| line.split_whitespace().last());
    // The server's user can edit that file, so act with only that user's rights.
    if let (Some(id), Ok(account)) = (id, Account::unprivileged()) {
        let mut ipcrm = account.run_as(Command::new("ipcrm"));
        let _ = ipcrm.args(["-m", id]).stderr(Stdio::null()).status();
    }
}

/// The janitor's entry point.
pub(crate) fn clean_up_after(folder: &Path) -> Result<()> {
    let mut leader = Command::new("cat")
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .process_group(0)
        .spawn()
        .context("cannot start cat")?;
    let group = Pid::from_child(&leader);
    let mut out = io::stdout();
    if let Err(error) = fs::create_dir(folder) {
        writeln!(out, "{error}")?;
        return Ok(());
    }
    // A write error, EOF and a read error all mean that the check has exited.
    let _ = writeln!(out, "{group}");
    let _ = io::stdin().read_to_end(&mut Vec::new());
    // The leader goes last, so that the group isn't orphaned while it has stopped members.
    let servers: Vec<Pid> = tree::members(group).into_iter().filter(|id| *id != group).collect();
    tree::kill(&servers);
    kill_process_group(group, Signal::KILL)?;
    leader.wait()?;
    for data in WalkDir::new(folder).min_depth(2).max_depth(2).into_iter().flatten() {
        free_shared_memory(data.path());
    }
    disk::release_all(folder)?;
    // Retry, because a dying server may create files during the deletion.
    for _ in 0..100 {
        match fs::remove_dir_all(folder) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => thread::sleep(Duration::from_millis(2)),
            _ => break,
        }
    }
    Ok(())
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn frees_the_shared_memory_of_a_killed_postgresql_but_not_roots() {
        let ipcmk = || Command::new("ipcmk");
        assert_ne!(is_freed(Account::unprivileged().unwrap().run_as(ipcmk())), Some(false));
        if rustix::process::geteuid().is_root() {
            assert_ne!(is_freed(ipcmk()), Some(true));
        }
    }

    /// Creates a segment, and names it in a `postmaster.pid`. Returns `None` without the IPC tools, as in a minimal
    /// container.
    fn is_freed(mut ipcmk: Command) -> Option<bool> {
        let made = ipcmk.args(["-M", "64"]).output().ok()?;
        let said = String::from_utf8_lossy(&made.stdout).into_owned();
        let id = said.split_whitespace().last().unwrap();
        let is_there = || {
            let all = Command::new("ipcs").arg("-m").output().unwrap().stdout;
            String::from_utf8_lossy(&all)
                .lines()
                .any(|l| l.split_whitespace().nth(1) == Some(id))
        };
        assert!(is_there(), "{said}");
        let data = env::temp_dir().join(format!("reality-memory-{}", std::process::id()));
        fs::create_dir(&data).unwrap();
        let output = format!(
            "1\n{}\n2\n5432\n\n127.0.0.1\n  5432001 {id:>9}\nready\n",
            data.display()
        );
        fs::write(data.join("postmaster.pid"), output).unwrap();
        free_shared_memory(&data);
        fs::remove_dir_all(&data).unwrap();
        let freed = !is_there();
        if !freed {
            Command::new("ipcrm").args(["-m", id]).status().unwrap();
        }
        Some(freed)
    }
}
