//! Where the clone is, and where the learner's records are.

use anyhow::Result;
use std::env;
use std::path::{Path, PathBuf};

/// The folders that the commands work in.
#[derive(Clone, Debug)]
pub struct Workspace {
    /// Root of the clone.
    pub root: PathBuf,
    /// Folder of the learner's records: `.learn` in the root, or what `DSR_LEARN_DIR` names.
    pub records: PathBuf,
}

impl Workspace {
    /// Finds the clone: upwards from the current folder first, since one program may be shared by several clones through
    /// a common target folder; then where this program was compiled.
    pub fn find() -> Result<Workspace> {
        let root = cli_support::root::find()?;
        let records = match env::var_os("DSR_LEARN_DIR").filter(|v| !v.is_empty()) {
            Some(folder) => PathBuf::from(folder),
            None => root.join(".learn"),
        };
        Ok(Workspace { root, records })
    }

    /// Did `dsr new` lay it out? Then it is no clone, though it works as one.
    pub fn is_laid_out(&self) -> bool {
        self.root.join(".dsr").is_dir()
    }

    /// The folder of an exercise.
    pub fn exercise(&self, folder: &str) -> PathBuf {
        self.root.join("exercises").join(folder)
    }

    /// The folder of an exercise's pristine copies.
    pub fn pristine(&self, folder: &str) -> PathBuf {
        self.exercise(folder).join(".starter")
    }

    /// A path as a person types it where they are: `../worksheet.toml`.
    pub fn shown(&self, path: &Path) -> String {
        let here = env::current_dir().unwrap_or_default();
        // Outside the clone the whole path is the clearest.
        if !here.starts_with(&self.root) {
            path.display().to_string()
        } else {
            relative(&here, path).display().to_string()
        }
    }
}

/// `path` as seen from the folder `here`, both absolute.
fn relative(here: &Path, path: &Path) -> PathBuf {
    let common = here
        .components()
        .zip(path.components())
        .take_while(|(a, b)| a == b)
        .count();
    let up = here.components().skip(common).map(|_| Path::new(".."));
    let down = path.components().skip(common).map(|c| Path::new(c.as_os_str()));
    up.chain(down).collect()
}

/// The clone that this is compiled in.
pub fn here() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .expect("crates/workbook is two folders deep")
        .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_seen_from_where_one_stands() {
        let path = Path::new("/c/exercises/02-x/worksheet.toml");
        assert_eq!(
            relative(Path::new("/c"), path),
            Path::new("exercises/02-x/worksheet.toml")
        );
        assert_eq!(
            relative(Path::new("/c/exercises/02-x/src"), path),
            Path::new("../worksheet.toml")
        );
        assert_eq!(
            relative(Path::new("/c/docs"), path),
            Path::new("../exercises/02-x/worksheet.toml")
        );
    }
}
