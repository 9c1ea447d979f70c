//! Finds the exports among the submitted files, by their contents.

use crate::entry::{Budget, Entry};
use crate::export::Export;
use crate::files;
use crate::lms::Lms;
use anyhow::{Result, ensure};
use std::collections::BTreeSet;
use std::path::Path;

/// How many folders and zips may enclose an export.
const MAX_DEPTH: usize = 10;
const OTHER_ARCHIVES: [&str; 8] = ["7z", "rar", "tar", "gz", "tgz", "xz", "bz2", "zst"];

pub(crate) struct Upload {
    pub(crate) name: String,
    pub(crate) contents: Contents,
}

pub(crate) enum Contents {
    Export(Box<Export>),
    /// Something that could be an export, and why it cannot be read.
    Unreadable(String),
    /// A worksheet or a step's source file that is not part of an export.
    LooseAnswer,
    Attachment,
    /// A folder or zip that is not itself an export.
    Folder(Vec<Upload>),
}

impl Upload {
    /// Reads a path from the command line, keeping the answers in the `assigned` folders of `exercises/`.
    pub(crate) fn scan(path: &Path, assigned: &BTreeSet<&str>) -> Upload {
        Scan { assigned, depth: 0 }.upload(Entry::on_disk(path), None)
    }

    pub(crate) fn children(&self) -> &[Upload] {
        match &self.contents {
            Contents::Folder(children) => children,
            _ => &[],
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
    assigned: &'a BTreeSet<&'a str>,
    depth: usize,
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
        ensure!(self.depth <= 1 || !entry.is_link(), "it is a link");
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
        let name = &entry.name;
        let is_answer = name.contains("worksheet.toml") || (name.contains("step") && name.contains(".rs"));
        Ok(if is_answer {
            Contents::LooseAnswer
        } else {
            Contents::Attachment
        })
    }

    fn folder(self, folder: Entry, mut budget: Option<&mut Budget>) -> Result<Contents> {
        ensure!(
            self.depth <= MAX_DEPTH,
            "it is inside more than {MAX_DEPTH} folders or zips"
        );
        let inner = Scan { depth: self.depth + 1, ..self };
        let mut scan = |entries: Vec<Entry>| -> Vec<Upload> {
            let visible = entries.into_iter().filter(|entry| !is_metadata(&entry.name));
            visible
                .map(|entry| inner.upload(entry, budget.as_deref_mut()))
                .collect()
        };
        let entries = folder.list()?;
        if !entries
            .iter()
            .any(|entry| entry.name == "exercises" && entry.is_folder() && !entry.is_link())
        {
            return Ok(Contents::Folder(scan(entries)));
        }
        let is_workbook = entries.iter().any(|entry| entry.name == "Cargo.toml");
        let (parts, others) = entries
            .into_iter()
            .partition(|entry| Export::PARTS.contains(&entry.name.as_str()));
        let export = Export::read(parts, self.assigned)?;
        // An export that was unpacked among the class's files must not hide them.
        let mut others = if is_workbook { Vec::new() } else { scan(others) };
        let is_copy =
            |other: &Upload| matches!(&other.contents, Contents::Export(zip) if zip.has_same_answers(&export));
        let is_alone = others.iter().map(Upload::exports).sum::<usize>() == usize::from(others.iter().any(is_copy));
        let contents = Contents::Export(export.into());
        if is_alone {
            return Ok(contents);
        }
        others.push(Upload { name: "exercises".into(), contents });
        Ok(Contents::Folder(others))
    }
}

fn is_metadata(name: &str) -> bool {
    // Someone with one name may have a full stop as the other.
    let is_upload = name.contains(".zip") || Lms::Moodle.parse(name).is_some();
    name == "__MACOSX" || name.starts_with("._") || (name.starts_with('.') && !is_upload)
}
