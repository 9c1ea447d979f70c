//! Content hashes, which tell a real save from our own writes, `touch` and editors' temporary files.

use crate::check::Session;
use std::collections::BTreeMap;
use std::collections::hash_map::DefaultHasher;
use std::hash::{Hash, Hasher};
use std::path::{Path, PathBuf};
use workbook::steps::StepId;

/// Content hashes of an exercise's files.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Snapshot {
    pub(super) source: BTreeMap<PathBuf, u64>,
    pub(super) sheet: u64,
}

pub(super) fn snapshot(session: &Session, at: StepId) -> Snapshot {
    snapshot_of(&session.workspace.exercise(&session.catalogue.entry(at).folder))
}

fn snapshot_of(folder: &Path) -> Snapshot {
    let mut out = Snapshot::default();
    for path in workbook::build::sources::files(folder) {
        let hash = hash_of(&path);
        out.source.insert(path, hash);
    }
    out.sheet = hash_of(&folder.join("worksheet.toml"));
    out
}

/// Hashes every step's answer.
pub(super) fn answers(session: &Session) -> Vec<(StepId, u64)> {
    session.catalogue.all().map(|at| (at, answer(session, at))).collect()
}

/// Hashes one step's answer.
pub(super) fn answer(session: &Session, at: StepId) -> u64 {
    let entry = session.catalogue.entry(at);
    hash_of(&session.workspace.exercise(&entry.folder).join(entry.file(at.step)))
}

fn hash_of(path: &Path) -> u64 {
    let mut hasher = DefaultHasher::new();
    // A file can be missing in the middle of a save; the next poll sees its replacement.
    std::fs::read(path).ok().hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn only_content_of_the_exercise_counts() {
        let folder = tempfile::tempdir().unwrap();
        let f = folder.path();
        fs::create_dir_all(f.join("src")).unwrap();
        fs::write(f.join("src/a.rs"), "one").unwrap();
        fs::write(f.join("worksheet.toml"), "x = 1").unwrap();
        let before = snapshot_of(f);
        fs::write(f.join("src/a.rs"), "one").unwrap();
        fs::write(f.join("src/.a.rs.swp"), "noise").unwrap();
        fs::write(f.join("log.txt"), "growing").unwrap();
        assert_eq!(snapshot_of(f), before);
        fs::write(f.join("worksheet.toml"), "x = 2").unwrap();
        assert_ne!(snapshot_of(f), before);
        assert_eq!(snapshot_of(f).source, before.source);
        fs::write(f.join("src/a.rs"), "two").unwrap();
        assert_ne!(snapshot_of(f).source, before.source);
        let before = snapshot_of(f);
        fs::create_dir(f.join("src/a")).unwrap();
        fs::write(f.join("src/a/helper.rs"), "nested").unwrap();
        assert_ne!(snapshot_of(f).source, before.source);
    }
}
