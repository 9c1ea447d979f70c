//! A file or folder, on disk or in a zip. Zips are read in memory, so an entry can have any name.

use crate::{files, output};
use anyhow::{Context, Result, anyhow, bail, ensure};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// The limit on a zip, and on everything that is unpacked for one upload.
const MAX_BYTES: usize = 500_000_000;
const MAX_ENTRIES: usize = 100_000;
/// Bounds recursion. The rest of a longer path becomes the file's name.
const MAX_PATH_DEPTH: usize = 32;

pub(crate) struct Entry {
    pub(crate) name: String,
    source: Source,
}

enum Source {
    Disk(PathBuf),
    File(Result<Vec<u8>>, SystemTime),
    Folder(Vec<Entry>),
}

/// What may still be unpacked from a zip and the zips inside it.
pub(crate) struct Budget {
    bytes: usize,
    entries: usize,
}

impl Default for Budget {
    fn default() -> Budget {
        Budget { bytes: MAX_BYTES, entries: MAX_ENTRIES }
    }
}

impl Entry {
    pub(crate) fn on_disk(path: &Path) -> Entry {
        Entry { name: files::name(path), source: Source::Disk(path.into()) }
    }

    pub(crate) fn is_folder(&self) -> bool {
        match &self.source {
            Source::Disk(path) => path.is_dir(),
            Source::File(..) => false,
            Source::Folder(_) => true,
        }
    }

    pub(crate) fn is_link(&self) -> bool {
        matches!(&self.source, Source::Disk(path) if path.is_symlink())
    }

    pub(crate) fn modified(&self) -> Option<SystemTime> {
        match &self.source {
            Source::Disk(path) => path.symlink_metadata().ok()?.modified().ok(),
            Source::File(_, modified) => Some(*modified),
            Source::Folder(_) => None,
        }
    }

    /// Up to `length` bytes from the start of a file.
    pub(crate) fn start(&self, length: usize) -> Result<Vec<u8>> {
        match &self.source {
            Source::Disk(path) => {
                ensure!(path.is_file(), "there is no such file or folder");
                let mut bytes = Vec::new();
                File::open(path)?.take(length as u64).read_to_end(&mut bytes)?;
                Ok(bytes)
            }
            Source::File(Ok(bytes), _) => Ok(bytes[..length.min(bytes.len())].to_vec()),
            Source::File(Err(error), _) => Err(anyhow!("{error:#}")),
            Source::Folder(_) => bail!("it is a folder"),
        }
    }

    pub(crate) fn read(&self, limit: usize) -> Result<Vec<u8>> {
        let bytes = self.start(limit + 1)?;
        ensure!(bytes.len() <= limit, "it exceeds the {} MB limit", limit / 1_000_000);
        Ok(bytes)
    }

    /// A folder's entries in order, except for the grader's own results.
    pub(crate) fn list(self) -> Result<Vec<Entry>> {
        let mut entries = match self.source {
            Source::Disk(folder) => {
                let listing = fs::read_dir(folder).context("it cannot be listed")?;
                let mut paths = listing.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
                paths.retain(|path| !output::is_output(path));
                paths.iter().map(|path| Entry::on_disk(path)).collect()
            }
            Source::File(..) => bail!("it is not a folder"),
            Source::Folder(entries) => entries,
        };
        entries.sort_by(|a, b| a.name.cmp(&b.name));
        Ok(entries)
    }

    /// Turns a zip into a folder. A damaged entry fails only when it is read.
    pub(crate) fn unzip(self, budget: &mut Budget) -> Result<Entry> {
        let mut entries = Vec::new();
        cli_support::unzip::for_each_unchecked(&self.read(MAX_BYTES)?, budget.bytes, |name, contents, modified| {
            budget.entries = budget
                .entries
                .checked_sub(1)
                .context("it exceeds the limit of 100,000 files")?;
            budget.bytes -= contents.as_ref().map_or(0, Vec::len);
            entries.push(Entry { name: name.trim_start_matches('/').into(), source: Source::File(contents, modified) });
            Ok(())
        })?;
        Ok(folder(self.name, entries, 0))
    }
}

/// Nests files whose names are paths.
fn folder(name: String, files: Vec<Entry>, depth: usize) -> Entry {
    let (mut entries, mut folders) = (Vec::new(), BTreeMap::<String, Vec<Entry>>::new());
    for file in files {
        match file.name.split_once('/').filter(|_| depth < MAX_PATH_DEPTH) {
            Some((first, rest)) => folders
                .entry(first.into())
                .or_default()
                .push(Entry { name: rest.into(), ..file }),
            None => entries.push(file),
        }
    }
    entries.extend(folders.into_iter().map(|(name, files)| folder(name, files, depth + 1)));
    Entry { name, source: Source::Folder(entries) }
}
