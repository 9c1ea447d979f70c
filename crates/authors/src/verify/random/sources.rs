//! Names for what a verdict and its checks come from. What was kept under one name is not used under another.

use super::{DRAWS, Drawn, kept};
use crate::files;
use crate::place::Place;
use crate::steps::Entry;
use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// Of all that a design's verdicts come from: the code that designs share, its own, what right answers reach, and its tests.
pub(super) fn of_judge(place: &Place, entry: &Entry, reached: Option<&toml::Value>) -> Result<String> {
    let crates = place.root.join("crates");
    let own = entry.manifest.slug.replace('-', "_");
    let mut all = BTreeMap::new();
    for name in ["sim", "models", "judge", "outline", "figures", "designs"] {
        read(&crates.join(name).join("src"), &own, &mut all)?;
    }
    read(&place.exercise(&entry.folder).join("tests"), &own, &mut all)?;
    let reached = reached.map(toml::Value::to_string);
    Ok(kept::name((all.into_values().collect::<Vec<_>>(), reached)))
}

/// Of what checks a step's verdicts: its file, those of other steps that it names, and what they share.
pub(super) fn of_checks(drawn: &Drawn, all: &[Drawn]) -> Result<String> {
    let own = files::read_text(&drawn.path)?;
    let named = all.iter().filter(|other| own.contains(&other.module()));
    let others: Result<Vec<String>> = named.map(|other| files::read_text(&other.path)).collect();
    Ok(kept::name((&own, others?, DRAWS)))
}

/// Reads the files below a folder, without the folders of other designs than this one.
fn read(folder: &Path, own: &str, all: &mut BTreeMap<PathBuf, Vec<u8>>) -> Result<()> {
    for entry in fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))? {
        let path = entry?.path();
        if !path.is_dir() {
            let text = fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
            all.insert(path, text);
        } else if path.ends_with(own) || !path.join("design.toml").exists() {
            read(&path, own, all)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_design_comes_from_what_is_shared_and_from_its_own_folder() {
        let root = tempfile::tempdir().unwrap();
        for file in [
            "lib.rs",
            "judged/trial.rs",
            "ours/design.toml",
            "ours/system/a.rs",
            "theirs/design.toml",
        ] {
            let path = root.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, file).unwrap();
        }
        let mut all = BTreeMap::new();
        read(root.path(), "ours", &mut all).unwrap();
        let all: Vec<_> = all.into_values().map(|text| String::from_utf8(text).unwrap()).collect();
        assert_eq!(
            all,
            ["judged/trial.rs", "lib.rs", "ours/design.toml", "ours/system/a.rs"]
        );
    }
}
