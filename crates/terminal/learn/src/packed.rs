//! Reads solutions and pages on demand in a `dsr new` folder, where they are zipped to keep them out of search results.

use anyhow::{Context, Result};
use cli_support::{files, unzip};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use workbook::backup;
use workbook::steps::Entry;
use workbook::workspace::Workspace;

const ZIP: &str = ".dsr/solutions.zip";
/// The most that a release may unpack to.
const MAX_BYTES: usize = 500_000_000;

/// File contents by destination path.
pub(crate) type Packed = BTreeMap<PathBuf, Vec<u8>>;

/// A step's solution, its alternatives and any models of real libraries. Empty in a clone.
pub(crate) fn of_step(workspace: &Workspace, entry: &Entry, step: usize) -> Result<Packed> {
    let folder = Path::new("solutions").join(&entry.folder);
    let solution = folder.join(entry.file(step));
    let others = ["styles", "libraries"].map(|kind| folder.join(kind).join(entry.test(step)));
    matching(workspace, |name| {
        name == solution || others.iter().any(|folder| name.parent() == Some(folder))
    })
}

/// The files whose paths in the workspace are `wanted`. Empty in a clone.
pub(crate) fn matching(workspace: &Workspace, wanted: impl Fn(&Path) -> bool) -> Result<Packed> {
    let Some(zip) = files::read_if_exists(&workspace.root.join(ZIP))? else {
        return Ok(Packed::new());
    };
    let mut packed = Packed::new();
    unzip::for_each(&zip, MAX_BYTES, |name, contents, _| {
        if wanted(Path::new(name)) {
            packed.insert(workspace.root.join(name), contents?);
        }
        Ok(())
    })
    .with_context(|| format!("{ZIP} is damaged; delete it and run `dsr update` to restore it"))?;
    Ok(packed)
}

/// Writes the files, backing up any that differ in case they contain notes.
pub(crate) fn extract(exercise: &Path, packed: &Packed) -> Result<()> {
    for (path, contents) in packed {
        match files::read_if_exists(path)? {
            Some(existing) if existing == *contents => continue,
            Some(existing) => {
                let name = format!("solution_{}", path.file_name().unwrap_or_default().to_string_lossy());
                backup::save(exercise, Path::new(&name), &existing)?;
            }
            // If this fails, the write reports the error.
            None => drop(fs::create_dir_all(path.parent().unwrap_or(path))),
        }
        files::write_atomically(path, contents)?;
    }
    Ok(())
}
