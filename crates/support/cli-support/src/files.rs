//! Crash-safe file access: atomic writes, numbered backups and advisory locks.

use anyhow::{Context, Result, bail, ensure};
use std::fs::{self, File, Metadata, Permissions};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;
use tempfile::NamedTempFile;

// `.gitignore` lists these too.
const TEMPORARY_PREFIX: &str = ".dsr-";
const TEMPORARY_SUFFIX: &str = ".tmp";

/// A temporary file older than this is assumed to be abandoned.
const STALE_AFTER: Duration = Duration::from_secs(3_600);

/// The environment variable that names the temporary folder. Windows reads `TEMP` only if `TMP` is not set.
pub const TEMPORARY_VARIABLE: &str = if cfg!(windows) { "TMP" } else { "TMPDIR" };

/// Adds advice to a `problem` with a temporary file.
pub fn temporary_advice(problem: &str) -> String {
    format!("{problem}; check that the temporary folder ({TEMPORARY_VARIABLE}) has free space")
}

/// A path with `/` between its parts on every platform, for URLs, archives and messages.
pub fn with_slashes(path: &Path) -> String {
    path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

/// Removes temporary files left by killed processes. The caller must hold the folder's [`Lock`].
pub fn sweep(folder: &Path) {
    remove_leftovers(folder, &|_| true);
}

/// Like [`sweep`], for a folder with no lock: removes only files too old to still be in use.
pub fn sweep_old(folder: &Path) {
    remove_leftovers(folder, &|file| {
        let age = file.modified().ok().and_then(|written| written.elapsed().ok());
        age.is_some_and(|age| age > STALE_AFTER)
    });
}

fn remove_leftovers(folder: &Path, which: &dyn Fn(&Metadata) -> bool) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let ours = name.starts_with(TEMPORARY_PREFIX) && name.ends_with(TEMPORARY_SUFFIX);
        if ours && entry.metadata().is_ok_and(|m| which(&m)) {
            // On failure, the next sweep tries again.
            let _ = fs::remove_file(entry.path());
        }
    }
}

/// Creates or replaces a file atomically, following symbolic links and preserving permissions.
pub fn write_atomically(path: &Path, contents: &(impl AsRef<[u8]> + ?Sized)) -> Result<()> {
    let write = || {
        let path = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
        let permissions = fs::metadata(&path).ok().map(|old| old.permissions());
        // A rename only needs a writable folder, so it would replace a read-only file.
        ensure!(
            !permissions.as_ref().is_some_and(Permissions::readonly),
            "the file is read-only"
        );
        let file = stage(path.parent().unwrap_or(Path::new(".")), contents.as_ref(), permissions)?;
        file.persist(&path).map_err(io::Error::from)?;
        Ok(())
    };
    write().with_context(|| write_advice(path))
}

/// Atomically writes to the first free name among `name(1)`, `name(2)`, … and returns the path.
///
/// Never overwrites. An existing file with identical contents is reused.
pub fn write_numbered(folder: &Path, name: impl Fn(u32) -> String, bytes: &[u8]) -> Result<PathBuf> {
    fs::create_dir_all(folder).with_context(|| write_advice(folder))?;
    let mut new = stage(folder, bytes, None).with_context(|| write_advice(&folder.join(name(1))))?;
    for n in 1.. {
        let path = folder.join(name(n));
        if fs::read(&path).is_ok_and(|existing| existing == bytes) {
            return Ok(path);
        }
        match new.persist_noclobber(&path) {
            Ok(_) => {
                sync_folder(folder);
                return Ok(path);
            }
            Err(e) if e.error.kind() == ErrorKind::AlreadyExists => new = e.file,
            Err(e) => return Err(e.error).with_context(|| write_advice(&path)),
        }
    }
    unreachable!("there are enough numbers")
}

/// Creates a file atomically, failing if it already exists.
pub fn write_new(path: &Path, bytes: &[u8]) -> Result<()> {
    let folder = path.parent().filter(|f| !f.as_os_str().is_empty());
    let folder = folder.unwrap_or(Path::new("."));
    let file = stage(folder, bytes, None).with_context(|| write_advice(path))?;
    match file.persist_noclobber(path) {
        Ok(_) => {
            sync_folder(folder);
            Ok(())
        }
        Err(e) if e.error.kind() == ErrorKind::AlreadyExists => {
            bail!(
                "{} already exists and was not overwritten; choose another name",
                path.display()
            )
        }
        Err(e) => Err(e.error).with_context(|| write_advice(path)),
    }
}

/// Writes and syncs a temporary file in `folder`, ready to be renamed.
fn stage(folder: &Path, bytes: &[u8], permissions: Option<Permissions>) -> io::Result<NamedTempFile> {
    // Temporary files are private by default. Let the umask decide, as for any other new file.
    #[cfg(unix)]
    let permissions = permissions.or(Some(std::os::unix::fs::PermissionsExt::from_mode(0o666)));
    let mut builder = tempfile::Builder::new();
    if let Some(permissions) = permissions {
        builder.permissions(permissions);
    }
    let mut file = builder
        .prefix(TEMPORARY_PREFIX)
        .suffix(TEMPORARY_SUFFIX)
        .tempfile_in(folder)?;
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    Ok(file)
}

/// Makes a folder's entries durable, on platforms that can fsync a directory.
fn sync_folder(folder: &Path) {
    let _ = File::open(folder).and_then(|f| f.sync_all());
}

fn write_advice(path: &Path) -> String {
    format!(
        "cannot write {}; check that the folder is writable and the disk is not full. Nothing was changed",
        path.display()
    )
}

/// Reads a file, or returns `None` if it does not exist.
pub fn read_if_exists(path: &Path) -> Result<Option<Vec<u8>>> {
    match fs::read(path) {
        Ok(bytes) => Ok(Some(bytes)),
        Err(e) if e.kind() == ErrorKind::NotFound => Ok(None),
        Err(e) => Err(e).with_context(|| format!("cannot read {}", path.display())),
    }
}

/// The 64-bit FNV-1a hash of a file's contents, or an empty string if it is unreadable.
pub fn content_hash(path: &Path) -> String {
    fs::read(path)
        .map(|bytes| crate::hash::fnv64(&bytes))
        .unwrap_or_default()
}

/// An advisory lock, released on drop, that stops two processes from overwriting each other's updates.
pub struct Lock(#[allow(dead_code, reason = "held for its drop, which releases the lock")] Option<File>);

impl Lock {
    /// Locks a folder, blocking until the lock is available.
    pub fn take(folder: &Path) -> Result<Lock> {
        let path = folder.join("lock");
        let file = File::create(&path).with_context(|| {
            format!(
                "cannot write {}: make the folder writable, or set DSR_LEARN_DIR to a writable folder",
                path.display()
            )
        })?;
        match file.lock() {
            Ok(()) => Ok(Lock(Some(file))),
            // Some network file systems have no locks. Writes are still atomic there.
            Err(e) if e.kind() == ErrorKind::Unsupported => Ok(Lock(None)),
            Err(e) => Err(e).with_context(|| format!("cannot lock {}", path.display())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replacing_a_file_leaves_no_temporary_files() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.toml");
        write_atomically(&path, "one").unwrap();
        write_atomically(&path, "two").unwrap();
        assert_eq!(fs::read_to_string(&path).unwrap(), "two");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[test]
    fn a_read_only_file_is_left_alone() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.toml");
        fs::write(&path, "mine").unwrap();
        let mut p = fs::metadata(&path).unwrap().permissions();
        p.set_readonly(true);
        fs::set_permissions(&path, p).unwrap();
        let error = format!("{:#}", write_atomically(&path, "theirs").unwrap_err());
        assert!(error.contains("a.toml") && error.contains("read-only"), "{error}");
        assert_eq!(fs::read_to_string(&path).unwrap(), "mine");
    }

    #[test]
    fn only_our_stale_temporary_files_are_removed() {
        let folder = tempfile::tempdir().unwrap();
        let long_ago = std::time::SystemTime::now() - 2 * STALE_AFTER;
        for (name, old) in [(".dsr-a.tmp", true), (".dsr-b.tmp", false), ("notes.tmp", true)] {
            let file = File::create(folder.path().join(name)).unwrap();
            if old {
                file.set_modified(long_ago).unwrap();
            }
        }
        sweep_old(folder.path());
        let existing = |name: &str| folder.path().join(name).exists();
        assert_eq!(
            (existing(".dsr-a.tmp"), existing(".dsr-b.tmp"), existing("notes.tmp")),
            (false, true, true)
        );
    }

    #[test]
    fn a_new_file_takes_the_first_free_number() {
        let folder = tempfile::tempdir().unwrap();
        let f = folder.path().join("kept");
        let write = |text: &str| write_numbered(&f, |n| format!("a.{n}.rs"), text.as_bytes()).unwrap();
        assert_eq!(write("one"), f.join("a.1.rs"));
        assert_eq!(write("two"), f.join("a.2.rs"));
        assert_eq!(write("one"), f.join("a.1.rs"), "it is kept already");
        fs::create_dir(f.join("a.3.rs")).unwrap();
        assert_eq!(write("three"), f.join("a.4.rs"), "a folder of that name is left alone");
        assert_eq!(fs::read_to_string(f.join("a.2.rs")).unwrap(), "two");
        assert_eq!(fs::read_dir(&f).unwrap().count(), 4, "nothing is left beside them");
    }

    #[test]
    fn write_new_does_not_overwrite() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.zip");
        write_new(&path, b"one").unwrap();
        let error = format!("{:#}", write_new(&path, b"two").unwrap_err());
        assert!(error.contains("a.zip already exists"), "{error}");
        assert_eq!(fs::read(&path).unwrap(), b"one");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
        let error = format!("{:#}", write_new(&path.join("b.zip"), b"x").unwrap_err());
        assert!(
            error.contains("b.zip") && error.contains("Nothing was changed"),
            "{error}"
        );
    }

    #[test]
    fn a_write_error_names_the_path() {
        let folder = tempfile::tempdir().unwrap();
        let error = write_atomically(&folder.path().join("no/a.toml"), "x").unwrap_err();
        assert!(format!("{error:#}").contains("a.toml"));
    }

    #[cfg(unix)]
    #[test]
    fn links_are_followed_and_permissions_kept() {
        use std::os::unix::fs::{PermissionsExt, symlink};
        let folder = tempfile::tempdir().unwrap();
        let (real, link) = (folder.path().join("real"), folder.path().join("link"));
        fs::write(&real, "old").unwrap();
        fs::set_permissions(&real, fs::Permissions::from_mode(0o640)).unwrap();
        symlink(&real, &link).unwrap();
        write_atomically(&link, "new").unwrap();
        assert_eq!(fs::read_to_string(&real).unwrap(), "new");
        assert!(fs::symlink_metadata(&link).unwrap().file_type().is_symlink());
        assert_eq!(fs::metadata(&real).unwrap().permissions().mode() & 0o777, 0o640);
    }
}
