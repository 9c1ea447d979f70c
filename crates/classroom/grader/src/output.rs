//! The folder of results.

use crate::assignment::Assignment;
use crate::grade::Grade;
use crate::lms::Lms;
use crate::{files, imports, pages};
use anyhow::{Context, Result, ensure};
use cli_support::zip::{self, Compression};
use std::fs;
use std::path::{Path, PathBuf};

/// Keeps grades out of git, and marks the folder as one whose results may be replaced.
const GITIGNORE: &str = "# Written by `cargo learn grade`.\n*\n";
const CLASS_FILES: [&str; 7] = [
    "feedback.zip",
    "uploads.csv",
    "gradebook.csv",
    "steps.csv",
    "canvas.csv",
    "moodle.csv",
    "summary.html",
];

pub(crate) struct Output {
    folder: PathBuf,
    junit: bool,
}

pub(crate) fn is_output(folder: &Path) -> bool {
    let marker = folder.join(".gitignore");
    marker.is_file() && fs::read(marker).is_ok_and(|text| text == GITIGNORE.as_bytes())
}

impl Output {
    /// Creates the folder, or removes an earlier run's results so that they cannot be mistaken for these.
    pub(crate) fn open(folder: &Path, junit: bool) -> Result<Output> {
        let has_files = fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some());
        ensure!(
            !has_files || is_output(folder),
            "{} already contains other files; choose another folder with --out",
            folder.display()
        );
        let mut earlier: Vec<PathBuf> = files::regular(&folder.join("feedback"))
            .map(|file| file.into_path())
            .collect();
        earlier.retain(|path| {
            path.extension()
                .is_some_and(|extension| extension == "html" || extension == "xml")
        });
        earlier.extend(CLASS_FILES.map(|name| folder.join(name)));
        for path in earlier.iter().filter(|path| path.exists()) {
            fs::remove_file(path)
                .with_context(|| format!("cannot replace {}; close it and try again", path.display()))?;
        }
        let output = Output { folder: folder.into(), junit };
        output.write(".gitignore", GITIGNORE)?;
        Ok(output)
    }

    pub(crate) fn write_feedback(&self, assignment: &Assignment, grade: &Grade) -> Result<()> {
        let stem = &grade.student.file_stem;
        if self.junit {
            self.write(&format!("feedback/{stem}.xml"), crate::junit::document(grade))?;
        }
        self.write(&format!("feedback/{stem}.html"), pages::feedback(assignment, grade))
    }

    /// Zips the pages that have been written, if the LMS can upload them in bulk.
    pub(crate) fn zip_feedback(&self, lms: Lms, grades: &[Grade]) -> Result<()> {
        let mut entries = Vec::new();
        for Grade { student, .. } in grades {
            let page = fs::read(self.folder.join(format!("feedback/{}.html", student.file_stem)))?;
            entries.extend(imports::feedback(lms, student, page)?);
        }
        if entries.is_empty() {
            return Ok(());
        }
        self.write("feedback.zip", zip::write(entries, Compression::Deflated, None)?)
    }

    pub(crate) fn write(&self, name: &str, contents: impl AsRef<[u8]>) -> Result<()> {
        let path = self.folder.join(name);
        files::write(&path, contents.as_ref()).with_context(|| format!("cannot write {}", path.display()))
    }
}
