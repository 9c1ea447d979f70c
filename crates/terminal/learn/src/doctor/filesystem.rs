//! Checks disk space, permissions, required files, change notifications and the clock.

use super::{Diagnosis, restore_advice, tools};
use crate::check::Session;
use cli_support::files::TEMPORARY_VARIABLE;
use notify::{RecursiveMode, Watcher};
use std::env;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::mpsc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use workbook::answers;

/// Bytes needed to build the tools, exercises and book, including an editor's builds.
const RECOMMENDED_SPACE: u64 = 2_000_000_000;
/// With less free space than this, even a single check may fail.
const MIN_SPACE: u64 = 200_000_000;
/// How long to wait for a change notification.
const TIMEOUT: Duration = Duration::from_secs(2);
/// 1 January 2020 as Unix time. An earlier clock must be wrong.
const EARLIEST_PLAUSIBLE_TIME: u64 = 1_577_836_800;

/// Checks free space for builds and temporary files.
pub(super) fn disk_space() -> Vec<Diagnosis> {
    let target = tools::target_folder().unwrap_or_default();
    let first = disk_space_in(
        "disk space",
        &target,
        "run `cargo clean` to remove old builds, or set CARGO_TARGET_DIR to a folder on another disk",
    );
    let temporary = disk_space_in(
        "temporary files",
        &env::temp_dir(),
        &format!("set {TEMPORARY_VARIABLE} to a folder on another disk"),
    );
    // Temporary files are small, so report only a critical shortage.
    let temporary = (temporary.mark == super::Severity::Bad).then_some(temporary);
    std::iter::once(first).chain(temporary).collect()
}

fn disk_space_in(about: &'static str, folder: &Path, fix: &str) -> Diagnosis {
    let existing = folder.ancestors().find(|f| f.exists()).unwrap_or(Path::new("."));
    match fs4::available_space(existing) {
        Ok(free) => diagnose_space(about, free, &folder.display().to_string(), fix),
        Err(e) => Diagnosis::note(
            about,
            format!("cannot determine the free space for {}: {e}", folder.display()),
            fix,
        ),
    }
}

fn diagnose_space(about: &'static str, free: u64, folder: &str, fix: &str) -> Diagnosis {
    let found = format!("{:.1} GB free for {folder}", free as f64 / 1e9);
    match free {
        MIN_SPACE.. if free >= RECOMMENDED_SPACE => Diagnosis::good(about, found),
        MIN_SPACE.. => Diagnosis::note(
            about,
            format!(
                "{found}; the first build needs up to {} GB",
                RECOMMENDED_SPACE / 1_000_000_000
            ),
            fix,
        ),
        _ => Diagnosis::bad(about, format!("{found}; not enough to run a check"), fix),
    }
}

/// Checks that the output folders and answers are writable.
pub(super) fn writable(session: &Session) -> Vec<Diagnosis> {
    let about = "folders";
    let mut lines = Vec::new();
    for entry in &session.catalogue.entries {
        let exercise = session.workspace.exercise(&entry.folder);
        if !exercise.join("src").is_dir() {
            let found = format!("exercises/{}/src is missing", entry.folder);
            lines.push(Diagnosis::bad(
                about,
                found,
                restore_advice(session, &format!("exercises/{}", entry.folder)),
            ));
            continue;
        }
        for folder in [exercise.clone(), exercise.join("src")] {
            if let Err(e) = try_writing(&folder) {
                let shown = session.workspace.display_path(&folder);
                lines.push(Diagnosis::bad(
                    about,
                    format!("{shown} is not writable: {e}"),
                    permission_advice(&shown),
                ));
            }
        }
        for file in answers::list(&exercise) {
            let path = exercise.join(file);
            if fs::metadata(&path).is_ok_and(|m| m.permissions().readonly()) {
                let shown = session.workspace.display_path(&path);
                lines.push(Diagnosis::bad(
                    about,
                    format!("{shown} is read-only"),
                    permission_advice(&shown),
                ));
            }
        }
    }
    let records = &session.workspace.records;
    let existing = if records.exists() {
        records.clone()
    } else {
        existing_ancestor(records)
    };
    if let Err(e) = try_writing(&existing) {
        lines.push(Diagnosis::bad(
            about,
            format!(
                "the progress folder {} is not writable: {e}",
                session.workspace.display_path(records)
            ),
            "make it writable, or set DSR_LEARN_DIR to another folder",
        ));
    }
    if lines.is_empty() {
        lines.push(Diagnosis::good(
            about,
            "exercises/ and the progress folder are writable",
        ));
    }
    lines
}

/// The nearest existing ancestor. Missing folders are created on demand.
fn existing_ancestor(folder: &Path) -> PathBuf {
    folder
        .ancestors()
        .skip(1)
        .find(|f| f.exists())
        .unwrap_or(Path::new("."))
        .to_owned()
}

/// Writes and deletes a probe file.
fn try_writing(folder: &Path) -> std::io::Result<()> {
    let mut builder = tempfile::Builder::new();
    // Use a git-ignored name in case the process is killed.
    let mut file = builder.prefix(".dsr-").suffix(".tmp").tempfile_in(folder)?;
    // Write some data, because a full disk may still accept an empty file.
    file.write_all(&[0; 65_536])?;
    file.as_file().sync_all()
}

fn permission_advice(path: &str) -> String {
    if cfg!(windows) {
        format!("clear “Read-only” in the properties of {path}")
    } else {
        format!("chmod u+w {path}; if another user owns it: sudo chown -R \"$USER\" exercises")
    }
}

/// Checks the progress file.
pub(super) fn record(session: &Session) -> Diagnosis {
    match session.store.read() {
        Ok(_) => Diagnosis::good(
            "progress",
            format!(
                "readable, stored in {}",
                session.workspace.display_path(&session.workspace.records)
            ),
        ),
        Err(e) => Diagnosis::bad("progress", format!("{e:#}"), "this does not affect your answers"),
    }
}

/// The pristine starters, which `reset` needs.
pub(super) fn starters(session: &Session) -> Diagnosis {
    let about = "starters";
    let lacking = session.catalogue.entries.iter().filter(|entry| {
        let folder = session.workspace.pristine(&entry.folder);
        (0..entry.manifest.steps.len()).any(|step| !folder.join(entry.file(step)).is_file())
    });
    let lacking: Vec<String> = lacking.map(|e| format!("exercises/{}/.starter", e.folder)).collect();
    if lacking.is_empty() {
        return Diagnosis::good(about, "all present, so `cargo learn reset` can restore them");
    }
    let fix = lacking.iter().map(|path| restore_advice(session, path)).collect();
    Diagnosis { fix, ..Diagnosis::bad(about, format!("files are missing from {}", lacking.join(", ")), "") }
}

/// Checks that file change notifications work.
pub(super) fn changes(session: &Session) -> Diagnosis {
    let about = "file watching";
    if reports_changes(&session.workspace.root.join("exercises")) {
        return Diagnosis::good(about, "file change notifications work");
    }
    Diagnosis::note(
        about,
        "file change notifications do not work here, so watch mode polls once a second",
        "no action needed; saves are detected faster on a local disk than in a network folder",
    )
}

fn reports_changes(folder: &Path) -> bool {
    let (send, reports) = mpsc::channel();
    let watcher = notify::recommended_watcher(move |event: notify::Result<notify::Event>| {
        let _ = send.send(event.is_ok());
    });
    let Ok(mut watcher) = watcher else {
        return false;
    };
    // Recursive, as in watch mode.
    watcher.watch(folder, RecursiveMode::Recursive).is_ok()
        && try_writing(folder).is_ok()
        && reports.recv_timeout(TIMEOUT) == Ok(true)
}

/// Reports an implausible system clock, which would affect progress dates and cargo.
pub(super) fn clock() -> Vec<Diagnosis> {
    clock_line(SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default())
        .into_iter()
        .collect()
}

fn clock_line(now: Duration) -> Option<Diagnosis> {
    (now.as_secs() < EARLIEST_PLAUSIBLE_TIME).then(|| {
        Diagnosis::note(
            "clock",
            "the date is before 2020, so progress will be recorded with wrong dates and cargo may mistake old files for new ones",
            "set the system clock",
        )
    })
}

#[cfg(test)]
mod tests {
    use super::super::Severity;
    use super::*;

    #[test]
    fn compares_free_space_with_the_build_size() {
        let mark = |free| diagnose_space("disk space", free, "x", "y").mark;
        assert_eq!(mark(50_000_000_000), Severity::Good);
        assert_eq!(mark(RECOMMENDED_SPACE - 1), Severity::Note);
        assert_eq!(mark(MIN_SPACE - 1), Severity::Bad);
        assert!(
            diagnose_space("disk space", 1_440_000, "x", "y")
                .found
                .contains("0.0 GB free")
        );
        // A missing folder is measured on its parent's disk.
        let folder = tempfile::tempdir().unwrap();
        let line = disk_space_in("disk space", &folder.path().join("not/yet"), "y");
        assert!(line.found.contains("GB free"), "{line:?}");
    }

    #[test]
    fn a_clock_before_2020_is_noticed() {
        assert!(clock_line(Duration::from_secs(EARLIEST_PLAUSIBLE_TIME - 1)).is_some());
        assert_eq!(clock_line(Duration::from_secs(EARLIEST_PLAUSIBLE_TIME)), None);
    }

    #[test]
    fn a_missing_folder_sends_no_notifications() {
        let folder = tempfile::tempdir().unwrap();
        assert!(!reports_changes(&folder.path().join("no")));
        assert!(try_writing(&folder.path().join("no")).is_err());
        try_writing(folder.path()).unwrap();
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0, "nothing is left");
    }
}
