//! A learner's folder: where it is, what it holds, and how a file gets into it whole.

use crate::release::{self, LIST, List};
use anyhow::{Context, Result, bail};
use std::fs::{self, File, TryLockError};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// What `dsr` keeps for itself in a folder.
pub(crate) const OWN: &str = ".dsr";

pub(crate) struct Folder(pub(crate) PathBuf);

impl Folder {
    /// The folder that `dsr new` made, at or above a place.
    pub(crate) fn find(place: &Path) -> Result<Folder> {
        let found = Folder::above(place)?;
        if !found.path(OWN).is_dir() {
            bail!(
                "{} is a clone of the repository; use `cargo book` to read the book and `git pull` to update it",
                found.0.display()
            );
        }
        Ok(found)
    }

    /// The same, or a clone.
    pub(crate) fn above(place: &Path) -> Result<Folder> {
        // Without `..`, which would lead upwards through the wrong folders. Windows takes it out itself, and would add a prefix.
        let real = fs::canonicalize(place).ok().filter(|_| cfg!(unix));
        let place = real.map_or_else(|| std::path::absolute(place), Ok)?;
        match dsr::root::above(&place).filter(|_| place.is_dir()) {
            Some(folder) => Ok(Folder(folder)),
            None => bail!(
                "{} is not a workbook folder; change to your workbook folder, or create one with `dsr new my-workbook`",
                place.display()
            ),
        }
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    /// What a file holds; `None` when there is none.
    pub(crate) fn read(&self, name: &str) -> Result<Option<Vec<u8>>> {
        match fs::read(self.path(name)) {
            Ok(held) => Ok(Some(held)),
            Err(e) if e.kind() == ErrorKind::NotFound => Ok(None),
            Err(e) => Err(e).with_context(|| format!("cannot read {}", self.path(name).display())),
        }
    }

    /// The mark of what a file holds.
    pub(crate) fn mark(&self, name: &str) -> Result<Option<String>> {
        Ok(self.read(name)?.map(|held| release::mark(&held)))
    }

    /// The list of the release that the folder has.
    pub(crate) fn list(&self) -> Result<List> {
        let Some(text) = self.read(LIST)? else {
            return Ok(List::default());
        };
        List::parse(&String::from_utf8_lossy(&text)).with_context(|| {
            format!(
                "cannot use {} (try the latest dsr, or create a new folder with `dsr new` and copy your answers into it with `dsr import`)",
                self.path(LIST).display()
            )
        })
    }

    /// Keeps another `dsr` from writing here, until it is dropped.
    pub(crate) fn lock(&self) -> Result<File> {
        let path = self.path(OWN).join("lock");
        let file = File::create(&path).map_err(|e| not_written(&self.0, &e))?;
        match file.try_lock() {
            Err(TryLockError::WouldBlock) => bail!(
                "another dsr process is running in {}; wait for it to finish",
                self.0.display()
            ),
            // Some network file systems have no locks.
            _ => Ok(file),
        }
    }

    /// The first of `a.1.rs`, `a.2.rs`, … in a folder that is free, or that holds the very same.
    pub(crate) fn numbered(&self, folder: &str, file: &str, held: &[u8]) -> Result<String> {
        let (stem, end) = file.rsplit_once('.').unwrap_or((file, "txt"));
        for n in 1.. {
            let name = format!("{folder}/{stem}.{n}.{end}");
            if self.read(&name)?.is_none_or(|there| there == held) {
                return Ok(name);
            }
        }
        unreachable!("there are enough numbers")
    }
}

/// Writes a file, with the folders above it. With `lasting` it is on the disk when this returns.
pub(crate) fn write(path: &Path, held: &[u8], lasting: bool) -> io::Result<()> {
    fs::create_dir_all(path.parent().unwrap_or(path))?;
    let mut file = File::create(path)?;
    file.write_all(held)?;
    if lasting { file.sync_all() } else { Ok(()) }
}

/// Writes a file in one step: it is as it was, or whole.
pub(crate) fn write_whole(path: &Path, held: &[u8]) -> Result<()> {
    fs::create_dir_all(path.parent().unwrap_or(path))
        .and_then(|()| dsr::atomic::write(path, held))
        .map_err(|e| not_written(path, &e))
}

/// Why something cannot be written, and what helps.
pub(crate) fn not_written(path: &Path, why: &io::Error) -> anyhow::Error {
    let help = match why.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => {
            "Free up disk space, for example with `cargo clean`"
        }
        ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => {
            "Make it writable, or copy the folder to a location where you have write access"
        }
        ErrorKind::CrossesDevices => {
            "It is on a different file system from the rest of the workbook; move it into the workbook folder"
        }
        _ => "Check whether another file or program is blocking that path",
    };
    anyhow::anyhow!("cannot write {}: {why}. {help}", path.display())
}
