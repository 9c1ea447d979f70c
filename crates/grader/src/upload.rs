//! Finds the exports and loose answers among the submitted files, by their contents.

use crate::assignment::Assignment;
use crate::entry::{Budget, Entry};
use crate::export::{self, Export};
use crate::files;
use crate::lms::Lms;
use crate::placement::LooseAnswer;
use anyhow::{Result, ensure};
use std::path::Path;

/// How many folders and zips may enclose an export.
const MAX_DEPTH: usize = 10;
const OTHER_ARCHIVES: [&str; 8] = ["7z", "rar", "tar", "gz", "tgz", "xz", "bz2", "zst"];
/// The parts of a clone or workbook whose templates and test data look like answers.
const OUR_FOLDERS: [&str; 7] = ["book", "crates", "data", "docs", "node_modules", "tests", "theme"];

pub(crate) struct Upload {
    pub(crate) name: String,
    pub(crate) contents: Contents,
}

pub(crate) enum Contents {
    Export(Box<Export>),
    /// Something that could be an export, and why it cannot be read.
    Unreadable(String),
    LooseAnswer(LooseAnswer),
    Attachment,
    /// A folder or zip that is not itself an export.
    Folder(Vec<Upload>),
}

impl Upload {
    /// Reads a path from the command line, keeping the answers to the assignment.
    pub(crate) fn scan(path: &Path, assignment: &Assignment) -> Upload {
        Scan { assignment, depth: 0, home: None, is_in_export: false }.upload(Entry::on_disk(path), None)
    }

    pub(crate) fn children(&self) -> &[Upload] {
        match &self.contents {
            Contents::Folder(children) => children,
            _ => &[],
        }
    }

    /// A folder's entries, or an export's stray files.
    pub(crate) fn parts(&self) -> &[Upload] {
        match &self.contents {
            Contents::Export(export) => &export.strays,
            _ => self.children(),
        }
    }

    pub(crate) fn loose_bytes(&self) -> usize {
        match &self.contents {
            Contents::LooseAnswer(answer) => answer.contents.as_ref().map_or(0, Vec::len),
            _ => self.parts().iter().map(Upload::loose_bytes).sum(),
        }
    }

    /// Whether this upload or any inside it passes a test.
    pub(crate) fn contains(&self, test: &impl Fn(&Upload) -> bool) -> bool {
        test(self) || self.children().iter().any(|child| child.contains(test))
    }

    /// How many exports it holds, including unreadable ones.
    pub(crate) fn exports(&self) -> usize {
        match &self.contents {
            Contents::Export(_) | Contents::Unreadable(_) => 1,
            _ => self.children().iter().map(Upload::exports).sum(),
        }
    }

    pub(crate) fn is_attachment(&self) -> bool {
        matches!(self.contents, Contents::Attachment)
    }

    pub(crate) fn may_hold_answers(&self) -> bool {
        self.contains(&|upload| !matches!(upload.contents, Contents::Attachment | Contents::Folder(_)))
    }
}

#[derive(Clone, Copy)]
struct Scan<'a> {
    assignment: &'a Assignment,
    depth: usize,
    /// The nearest enclosing folder that is named after an exercise.
    home: Option<&'a str>,
    is_in_export: bool,
}

impl Scan<'_> {
    fn upload(self, entry: Entry, budget: Option<&mut Budget>) -> Upload {
        let (name, is_document) = (
            entry.name.clone(),
            !entry.is_folder() && files::is_document(&entry.name),
        );
        let contents = self
            .open(entry, budget)
            .unwrap_or_else(|error| Contents::Unreadable(format!("{error:#}")));
        let mut upload = Upload { name, contents };
        if is_document && !upload.contains(&|inner| matches!(inner.contents, Contents::Export(_))) {
            upload.contents = Contents::Attachment;
        }
        upload
    }

    fn open(self, entry: Entry, budget: Option<&mut Budget>) -> Result<Contents> {
        // Only the instructor's own links are followed.
        ensure!(
            (self.depth <= 1 && !self.is_in_export) || !entry.is_link(),
            "it is a link"
        );
        if entry.is_folder() {
            return self.folder(entry, budget);
        }
        if entry.start(4)? == b"PK\x03\x04" || entry.name.to_lowercase().contains(".zip") {
            let mut own = Budget::default();
            let budget = budget.unwrap_or(&mut own);
            // The outermost zip may be the whole class, so each upload in it gets a budget of its own.
            return self.folder(entry.unzip(budget)?, (self.depth > 0).then_some(budget));
        }
        ensure!(
            !files::has_extension(&entry.name, &OTHER_ARCHIVES),
            "it is an archive, but not a zip"
        );
        let answer = LooseAnswer::recognise(&entry, self.home, &self.assignment.items);
        Ok(answer.map_or(Contents::Attachment, Contents::LooseAnswer))
    }

    fn folder(self, folder: Entry, budget: Option<&mut Budget>) -> Result<Contents> {
        ensure!(
            self.depth <= MAX_DEPTH,
            "it is inside more than {MAX_DEPTH} folders or zips"
        );
        let name = folder.name.clone();
        let home = self.assignment.is_exercise(&name).then_some(&*name).or(self.home);
        let inner = Scan { depth: self.depth + 1, home, ..self };
        let mut entries = folder.list()?;
        let has = |name: &str| {
            entries
                .iter()
                .any(|entry| entry.name == name && entry.is_folder() && !entry.is_link())
        };
        if has("exercises") {
            return inner.export(entries, budget);
        }
        // A student may call their own folder "solutions", so only those laid out like ours are skipped.
        if has("misconceptions") && has("src") {
            entries.clear();
        } else if name == "solutions" && self.is_in_export {
            entries.retain(|entry| !self.assignment.is_exercise(&entry.name));
        }
        Ok(Contents::Folder(inner.all(entries, budget)))
    }

    fn all(self, entries: Vec<Entry>, mut budget: Option<&mut Budget>) -> Vec<Upload> {
        let visible = entries.into_iter().filter(|entry| !is_metadata(&entry.name));
        visible.map(|entry| self.upload(entry, budget.as_deref_mut())).collect()
    }

    /// Reads the entries of a folder that has `exercises/`.
    fn export(self, entries: Vec<Entry>, mut budget: Option<&mut Budget>) -> Result<Contents> {
        let inner = Scan { is_in_export: true, ..self };
        let is_workbook = entries.iter().any(|entry| entry.name == "Cargo.toml");
        let (parts, mut others): (_, Vec<_>) = entries
            .into_iter()
            .partition(|entry| Export::PARTS.contains(&entry.name.as_str()));
        let (mut export, misplaced) = Export::read(parts, &self.assignment.items)?;
        for (path, entry) in misplaced {
            let home = Some(export::folder_of(&path)).filter(|folder| self.assignment.is_exercise(folder));
            let upload = Scan { home, ..inner }.upload(entry, budget.as_deref_mut());
            export
                .strays
                .push(Upload { name: format!("exercises/{path}"), ..upload });
        }
        others.retain(|entry| !(is_workbook && OUR_FOLDERS.contains(&entry.name.as_str())));
        let mut others = inner.all(others, budget);
        // An export that was unpacked among the class's files must not hide them.
        let is_copy =
            |other: &Upload| matches!(&other.contents, Contents::Export(zip) if zip.has_same_answers(&export));
        let is_alone = others.iter().map(Upload::exports).sum::<usize>() == usize::from(others.iter().any(is_copy));
        if is_workbook || is_alone {
            export.strays.append(&mut others);
        }
        export.strays.retain(Upload::may_hold_answers);
        let contents = Contents::Export(export.into());
        if others.is_empty() {
            return Ok(contents);
        }
        others.push(Upload { name: "exercises".into(), contents });
        Ok(Contents::Folder(others))
    }
}

fn is_metadata(name: &str) -> bool {
    // Someone with one name may have a full stop as the other.
    let is_upload = name.contains(".zip") || Lms::Moodle.parse(name).is_some();
    ["__MACOSX", "kept", "target"].contains(&name) || name.starts_with("._") || (name.starts_with('.') && !is_upload)
}
