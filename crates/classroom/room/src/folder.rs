//! Finds the workbook folder or clone that the room runs in, and its book.

use anyhow::{Context, Result, anyhow, ensure};
use std::path::{Path, PathBuf};
use std::process::Command;
use workbook::workspace::Workspace;

/// The release that this program belongs to.
pub(crate) const RELEASE: &str = env!("CARGO_PKG_VERSION");

/// Finds the workspace, and warns if it is from another release, which can happen to a downloaded `room`.
pub(crate) fn find() -> Result<Workspace> {
    let workspace = Workspace::find().map_err(|error| anyhow!("{error}. `dsr new` creates a workbook folder"))?;
    if let Some(release) = release_of(&workspace.root).filter(|release| release != RELEASE) {
        eprintln!(
            "warning: this room is from release {RELEASE} and the folder is from {release}, so the slides may not \
             work. Download `room` and `dsr` from the same release, and run `dsr update`."
        );
    }
    Ok(workspace)
}

/// The release that `dsr` recorded in a folder. A clone has none.
fn release_of(root: &Path) -> Option<String> {
    let index = std::fs::read_to_string(root.join(".dsr/release")).ok()?;
    Some(index.lines().next()?.split_once("release ")?.1.to_owned())
}

/// Returns the prebuilt book of a `dsr new` folder, or builds the book from a clone's sources.
pub(crate) fn find_or_build_book(root: &Path) -> Result<PathBuf> {
    const INSTEAD: &str = "pass a built book with --book, or use a `dsr new` folder";
    if !root.join("book.toml").exists() {
        return Ok(root.join("book"));
    }
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let book = root.join("target/book");
    let status = Command::new(cargo)
        .args(["book", "build", "--dest"])
        .arg(&book)
        .current_dir(root)
        .status()
        .with_context(|| format!("cannot run cargo to build this clone's book; install Rust, {INSTEAD}"))?;
    ensure!(
        status.success(),
        "cannot build the book; see the errors above, {INSTEAD}"
    );
    Ok(book)
}
