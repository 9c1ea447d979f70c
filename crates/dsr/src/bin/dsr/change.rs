//! Takes a folder from one release to the next, wholly or not at all. Laying out a new folder is the same, from no release.
//!
//! First all that is new is written to [`NEXT`], where nobody looks. Whatever can go wrong goes wrong then, and the folder is as it
//! was. The release's list comes last, and with it the change is decided. What follows only renames, and any `dsr` goes on with it
//! where another one was stopped. See `docs/decisions/0021-a-folder-is-a-release.md`.

use crate::folder::{self, Folder, not_written};
use crate::release::{self, LIST, List, MANIFEST, Release};
use anyhow::{Context, Result};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// Holds the new files below `files/`, and beside them the following.
const NEXT: &str = ".dsr/next";
/// The new release's list.
const DECIDED: &str = ".dsr/next/release";
/// Stands in for the manifest while files are renamed.
const GUARD: &str = ".dsr/next/guard";
/// Keeps room on the disk for new folders.
const ROOM: &str = ".dsr/next/room";
/// What that file is called while it tries whether a folder takes files.
pub(crate) const PROBE: &str = ".dsr-room.tmp";

/// No TOML, so cargo shows this line and compiles nothing of a folder that is between two releases.
const GUARD_TEXT: &str = "An update was interrupted. Nothing is lost: run `dsr update` to finish it.\n";

/// What becomes of one file.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Fate {
    Stays,
    /// It is missing, or as the old release had it: the new release's takes its place, or none.
    Follows,
    /// It is no answer, and both the learner and the release have changed it: theirs is put aside first.
    Yields,
}

/// The lists of two releases.
pub(crate) struct Change {
    pub(crate) old: List,
    pub(crate) new: List,
}

impl Change {
    /// The files that either release has.
    pub(crate) fn names(&self) -> BTreeSet<&str> {
        let all = self.old.marks.keys().chain(self.new.marks.keys());
        all.map(String::as_str).collect()
    }

    /// Does the release change this file?
    pub(crate) fn touches(&self, name: &str) -> bool {
        self.old.marks.get(name) != self.new.marks.get(name)
    }

    /// Where the learner's versions of files that are no answers are put aside.
    pub(crate) fn aside(&self) -> String {
        format!("kept/before-{}", self.new.version)
    }

    /// Asked of the file as it is now, and so again before each rename: it may have been edited since the change was decided.
    fn fate(&self, folder: &Folder, name: &str) -> Result<Fate> {
        let now = folder.mark(name)?;
        let now = now.as_ref();
        let guarded = name == MANIFEST && now == Some(&release::mark(GUARD_TEXT.as_bytes()));
        Ok(if now == self.new.marks.get(name) {
            Fate::Stays
        } else if now.is_none() || now == self.old.marks.get(name) || guarded {
            Fate::Follows
        } else if release::as_answer(name).is_some() || !self.touches(name) {
            Fate::Stays
        } else {
            Fate::Yields
        })
    }
}

/// Brings a release into a folder whose lock is held, and in which no change is [unfinished](finish). Also tells how many files followed.
pub(crate) fn bring(folder: &Folder, release: &Release) -> Result<(Change, usize)> {
    let change = Change { old: folder.list()?, new: release.list() };
    let prepared = prepare(folder, release, &change).inspect_err(|_| drop(fs::remove_dir_all(folder.path(NEXT))));
    let files = prepared.map_err(|e| anyhow::anyhow!("{e:#}. Nothing was changed"))?;
    complete(folder, &change)?;
    Ok((change, files))
}

/// Was a change decided, and not brought to its end?
pub(crate) fn is_unfinished(folder: &Folder) -> bool {
    folder.path(DECIDED).is_file()
}

/// Brings such a change to its end, in a folder whose lock is held.
pub(crate) fn finish(folder: &Folder) -> Result<Option<Change>> {
    let Some(list) = folder.read(DECIDED)? else {
        // What was not decided is of no use.
        let _ = fs::remove_dir_all(folder.path(NEXT));
        return Ok(None);
    };
    let new = List::parse(&String::from_utf8_lossy(&list)).with_context(|| format!("cannot use {DECIDED}"))?;
    let change = Change { old: folder.list()?, new };
    complete(folder, &change)?;
    Ok(Some(change))
}

fn waiting(folder: &Folder, name: &str) -> PathBuf {
    folder.path(NEXT).join("files").join(name)
}

fn prepare(folder: &Folder, release: &Release, change: &Change) -> Result<usize> {
    // A new folder has nothing that a power cut could take.
    let lasting = !change.old.marks.is_empty();
    let write = |path: &Path, held: &[u8]| folder::write(path, held, lasting).map_err(|e| not_written(&folder.0, &e));
    write(&folder.path(ROOM), &vec![1; 1 << 20])?;
    write(&folder.path(GUARD), GUARD_TEXT.as_bytes())?;
    let (mut places, mut files) = (BTreeSet::new(), 0);
    for name in change.names() {
        let fate = change.fate(folder, name)?;
        if fate == Fate::Stays {
            continue;
        }
        files += 1;
        if let Some(held) = release.files.get(name) {
            write(&waiting(folder, name), held)?;
        }
        let aside = (fate == Fate::Yields).then(|| format!("{}/{name}", change.aside()));
        for name in aside.as_deref().into_iter().chain([name]) {
            let path = folder.path(name);
            places.extend(path.ancestors().skip(1).find(|f| f.exists()).map(Path::to_owned));
        }
    }
    // Each folder is asked what will be asked of it: to take a file from here.
    for place in places {
        let (room, there) = (folder.path(ROOM), place.join(PROBE));
        let tried = fs::rename(&room, &there).and_then(|()| fs::rename(&there, &room));
        tried.map_err(|e| not_written(&place, &e))?;
    }
    if lasting {
        flush_folders(&folder.path(NEXT));
    }
    folder::write_whole(&folder.path(DECIDED), change.new.text().as_bytes())?;
    Ok(files)
}

fn complete(folder: &Folder, change: &Change) -> Result<()> {
    rename_all(folder, change).map_err(|e| anyhow::anyhow!("{e:#}. Nothing was lost; run `dsr update` to resume"))
}

fn rename_all(folder: &Folder, change: &Change) -> Result<()> {
    let _ = fs::remove_file(folder.path(ROOM));
    let (manifest, guard) = (waiting(folder, MANIFEST), folder.path(GUARD));
    if change.old != change.new && guard.is_file() {
        // One that stays waits with the new files.
        if change.fate(folder, MANIFEST)? == Fate::Stays {
            rename(&folder.path(MANIFEST), &manifest).map_err(|e| not_written(&folder.0, &e))?;
        }
        put(folder, change, MANIFEST, &guard)?;
    }
    for name in change.names().into_iter().filter(|name| *name != MANIFEST) {
        put(folder, change, name, &waiting(folder, name))?;
    }
    put(folder, change, MANIFEST, &manifest)?;
    // Somebody has mended the guard by hand, and the learner's own manifest still waits.
    if fs::read(&manifest).is_ok_and(|held| change.new.marks.get(MANIFEST) != Some(&release::mark(&held))) {
        put_aside(folder, change, MANIFEST, &manifest)?;
    }
    fs::rename(folder.path(DECIDED), folder.path(LIST)).map_err(|e| not_written(&folder.path(LIST), &e))?;
    let _ = fs::remove_dir_all(folder.path(NEXT));
    Ok(())
}

/// Does with one file what is its fate; `new` is what waits for its place.
fn put(folder: &Folder, change: &Change, name: &str, new: &Path) -> Result<()> {
    let (path, goes) = (folder.path(name), !change.new.marks.contains_key(name));
    if !goes && !new.is_file() {
        return Ok(());
    }
    let fate = change.fate(folder, name)?;
    if fate == Fate::Yields {
        put_aside(folder, change, name, &path)?;
    }
    if goes {
        if fate == Fate::Follows {
            fs::remove_file(&path).map_err(|e| not_written(&path, &e))?;
        }
        // Only empty ones go.
        let above = path.ancestors().skip(1).take_while(|f| *f != folder.0);
        above.for_each(|f| drop(fs::remove_dir(f)));
    } else if fate != Fate::Stays {
        // Cargo goes by the time of a file, and may have compiled since this one was written.
        let _ = File::options()
            .write(true)
            .open(new)
            .and_then(|f| f.set_modified(SystemTime::now()));
        rename(new, &path).map_err(|e| not_written(&path, &e))?;
    }
    Ok(())
}

/// Moves the learner's version of a file, which lies at `path`, to where it is kept.
fn put_aside(folder: &Folder, change: &Change, name: &str, path: &Path) -> Result<()> {
    let mut aside = format!("{}/{name}", change.aside());
    if folder.path(&aside).exists() {
        let (above, file) = aside.rsplit_once('/').unwrap_or_default();
        aside = folder.numbered(above, file, &fs::read(path)?)?;
    }
    rename(path, &folder.path(&aside)).map_err(|e| not_written(&folder.path(&aside), &e))
}

fn rename(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to.parent().unwrap_or(to))?;
    fs::rename(from, to)
}

/// Makes the names in a folder and below it last through a power cut, where the system lets a folder be flushed.
fn flush_folders(folder: &Path) {
    for entry in walkdir::WalkDir::new(folder).into_iter().flatten() {
        if entry.file_type().is_dir() {
            dsr::atomic::sync_folder(entry.path());
        }
    }
}
