//! One server's files, and the faults that they may or may not survive.

use super::disk::Disk;
use super::{Account, Host, PrivateMounts, Server, free_shared_memory};
use anyhow::Result;
use std::fs;
use std::path::{Path, PathBuf};

/// How a server fails.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Fault {
    /// Its processes are killed. The kernel's page cache survives.
    Kill,
    /// The page cache is lost too.
    PowerCut(PrivateMounts),
}

/// A folder that belongs to the unprivileged account, and is deleted on drop. Drop its server first.
#[derive(Debug)]
pub(crate) struct Storage<'a> {
    folder: PathBuf,
    disk: Option<Disk<'a>>,
}

impl<'a> Storage<'a> {
    /// Creates storage that can suffer `fault`. No other storage may be using `name`.
    pub(crate) fn new(host: &'a Host, name: &str, fault: Fault) -> Result<Storage<'a>> {
        let mut storage = Storage { folder: host.path(name), disk: None };
        fs::create_dir(&storage.folder)?;
        if let Fault::PowerCut(mounts) = fault {
            storage.disk = Some(Disk::create(host, &storage.folder, mounts)?);
        }
        Account::unprivileged()?.own(&storage.folder)?;
        Ok(storage)
    }

    /// The server's home, for its configuration.
    pub(crate) fn home(&self) -> &Path {
        &self.folder
    }

    /// Where a server that creates its own data directory should put it.
    pub(crate) fn data(&self) -> PathBuf {
        self.folder.join("data")
    }

    /// Call this between setup and workload, so that a power cut can't undo the setup.
    pub(crate) fn finish_setup(&self) -> Result<()> {
        self.disk.as_ref().map_or(Ok(()), Disk::finish_setup)
    }

    /// The number of device flushes so far, if it has a device of its own.
    pub(crate) fn flushes(&self) -> Result<Option<u64>> {
        self.disk.as_ref().map(Disk::flushes).transpose()
    }

    /// Injects the fault. Afterwards, a new server can start from what survived.
    pub(crate) fn fail(&self, mut server: Server) -> Result<()> {
        server.freeze();
        match &self.disk {
            Some(disk) => disk.cut_power(|| drop(server)),
            None => {
                drop(server);
                Ok(())
            }
        }
    }
}

impl Drop for Storage<'_> {
    fn drop(&mut self) {
        free_shared_memory(&self.data());
        drop(self.disk.take());
        let _ = fs::remove_dir_all(&self.folder);
    }
}
