//! Atomic file writes: write a temporary file, fsync it, then rename it into place.

use std::fs::{self, File, Permissions};
use std::io::{Error, ErrorKind, Result, Write};
use std::path::Path;
use tempfile::NamedTempFile;

const PREFIX: &str = ".dsr-";
const SUFFIX: &str = ".tmp";

/// Creates or replaces a file, following symbolic links and preserving permissions.
pub fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    let path = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let permissions = fs::metadata(&path).ok().map(|old| old.permissions());
    // A rename only needs a writable folder, so it would replace a read-only file.
    if permissions.as_ref().is_some_and(Permissions::readonly) {
        return Err(Error::new(ErrorKind::PermissionDenied, "the file is read-only"));
    }
    stage(path.parent().unwrap_or(Path::new(".")), bytes, permissions)?.persist(&path)?;
    Ok(())
}

/// Writes and syncs a temporary file in `folder`, ready to be renamed.
pub fn stage(folder: &Path, bytes: &[u8], permissions: Option<Permissions>) -> Result<NamedTempFile> {
    // Temporary files are private by default. Let the umask decide, as for any other new file.
    #[cfg(unix)]
    let permissions = permissions.or(Some(std::os::unix::fs::PermissionsExt::from_mode(0o666)));
    let mut builder = tempfile::Builder::new();
    if let Some(permissions) = permissions {
        builder.permissions(permissions);
    }
    let mut file = builder.prefix(PREFIX).suffix(SUFFIX).tempfile_in(folder)?;
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    Ok(file)
}

/// Whether a file name looks like one that [`stage`] creates.
pub fn is_temporary(name: &str) -> bool {
    name.starts_with(PREFIX) && name.ends_with(SUFFIX)
}

/// Makes a folder's entries durable, on platforms that can fsync a directory.
pub fn sync_folder(folder: &Path) {
    let _ = File::open(folder).and_then(|f| f.sync_all());
}
