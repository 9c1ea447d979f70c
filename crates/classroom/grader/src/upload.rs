//! Finds the exports and loose answers among the submitted files, by their contents.

use crate::assignment::Assignment;
use crate::deadline::Deadline;
use crate::entry::Entry;
use crate::export::{self, Export};
use crate::lms::{Lms, Naming, Owner};
use crate::placement::LooseAnswer;
use crate::{backup, files, gradescope, text};
use anyhow::{Context, Result, ensure};
use clap::ValueEnum;
use std::path::Path;

/// How many folders and zips may enclose an export.
const MAX_DEPTH: usize = 10;
const OTHER_ARCHIVES: [&str; 8] = ["7z", "rar", "tar", "gz", "tgz", "xz", "bz2", "zst"];
const PICTURES: [&str; 10] = ["png", "jpg", "jpeg", "gif", "heic", "webp", "bmp", "tif", "tiff", "emf"];
const ZIPPED_DOCUMENTS: [&str; 4] = ["docx", "xlsx", "pptx", "odt"];
/// The parts of a clone or workbook whose templates, examples and test data look like answers.
const OUR_FOLDERS: [&str; 8] = [
    "book",
    "crates",
    "data",
    "docs",
    "node_modules",
    "scripts",
    "tests",
    "theme",
];
const OUR_DOCS: [&str; 4] = ["AGENTS.md", "CHANGELOG.md", "CONTRIBUTING.md", "README.md"];
/// How much of a file shows what kind it is.
const START_BYTES: usize = 1_000;
/// The search for answers gets this fraction of the time limit, because the whole class waits for it.
const SEARCH_SHARE: u32 = 10;

#[derive(Clone)]
pub(crate) struct Upload {
    pub(crate) name: String,
    pub(crate) contents: Contents,
    /// Those whom Gradescope's index lists for it.
    pub(crate) submitters: Vec<Owner>,
}

#[derive(Clone)]
pub(crate) enum Contents {
    Export(Box<Export>),
    /// Something that could be an export, and why it cannot be read.
    Unreadable(String),
    LooseAnswer(LooseAnswer),
    /// A file that holds no answer.
    Attachment,
    /// An attachment that can't be searched, such as a PDF or a screenshot, and so may show an answer.
    Binary,
    /// A folder or zip that is not itself an export.
    Folder(Vec<Upload>),
}

impl Upload {
    fn new(name: String, contents: Contents) -> Upload {
        Upload { name, contents, submitters: Vec::new() }
    }

    /// Reads a path from the command line, keeping the answers to the assignment.
    pub(crate) fn scan(path: &Path, assignment: &Assignment) -> Upload {
        let scan = Scan { assignment, depth: 0, home: None, is_in_export: false, is_named: false, deadline: None };
        scan.upload(Entry::on_disk(path))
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
        matches!(self.contents, Contents::Attachment | Contents::Binary)
    }

    pub(crate) fn is_zipped_document(&self) -> bool {
        files::has_extension(&self.name, &ZIPPED_DOCUMENTS)
    }

    pub(crate) fn may_hold_answers(&self) -> bool {
        self.contains(&|upload| !upload.is_attachment() && !matches!(upload.contents, Contents::Folder(_)))
    }
}

#[derive(Clone, Copy)]
struct Scan<'a> {
    assignment: &'a Assignment,
    depth: usize,
    /// The nearest enclosing folder that is named after an exercise.
    home: Option<&'a str>,
    is_in_export: bool,
    /// Whether this is inside an upload that an LMS has named.
    is_named: bool,
    /// When to stop searching. There is none while the folder may be the whole class's.
    deadline: Option<Deadline>,
}

impl Scan<'_> {
    fn deadline(self) -> Deadline {
        self.deadline
            .unwrap_or_else(|| Deadline::after(self.assignment.time_limit / SEARCH_SHARE))
    }

    /// Continues inside what is probably one student's upload.
    fn timed(self) -> Self {
        Scan { deadline: Some(self.deadline()), ..self }
    }

    /// Reads an upload that an LMS has named. It gets its own time and budget, even if the zip around it has limits.
    fn named_upload(self, entry: Entry) -> Upload {
        Scan { is_named: true, deadline: None, ..self }
            .timed()
            .upload(entry.into_upload())
    }

    fn upload(mut self, entry: Entry) -> Upload {
        let name = entry.name.clone();
        // The instructor names the outermost folder or zip.
        if self.depth > 0 && !self.is_named && is_named_by_lms(&name) {
            return self.named_upload(entry);
        }
        if self.depth > 0 && !entry.is_folder() {
            self = self.timed();
        }
        // A link to a document has no text of its own.
        let is_linked_document = entry.is_link() && files::has_extension(&name, &["md"]);
        let contents = match self.open(entry) {
            Ok(contents) => contents,
            Err(_) if is_linked_document => Contents::Attachment,
            Err(_) if is_report_or_picture(&name) => self.binary(),
            Err(error) => Contents::Unreadable(format!("{error:#}")),
        };
        let mut upload = Upload::new(name, contents);
        if upload.is_zipped_document() && !upload.is_attachment() && !upload.may_hold_answers() {
            // Word processors add a thumbnail of the first page.
            let is_picture =
                |part: &Upload| files::has_extension(&part.name, &PICTURES) && !part.name.starts_with("thumbnail");
            upload.contents = if upload.contains(&is_picture) {
                self.binary()
            } else {
                Contents::Attachment
            };
        }
        upload
    }

    /// Whoever sends a whole export or workbook folder has their answers at the usual paths, not in its pictures.
    fn binary(self) -> Contents {
        if self.is_in_export {
            Contents::Attachment
        } else {
            Contents::Binary
        }
    }

    fn open(self, entry: Entry) -> Result<Contents> {
        // Only the instructor's own links are followed.
        ensure!(
            (self.depth <= 1 && !self.is_in_export) || !entry.is_link(),
            "it is a link"
        );
        if entry.is_folder() {
            return self.folder(entry);
        }
        let start = entry.start(START_BYTES)?;
        if start.starts_with(b"PK\x03\x04") {
            return self.zip(entry);
        }
        ensure!(
            !files::has_extension(&entry.name, &OTHER_ARCHIVES),
            "it is an archive, but not a zip"
        );
        let contents = if text::is_binary(&start) {
            // UTF-16 without a byte order mark looks binary, but is no report or picture.
            let is_loose_text =
                !self.is_in_export && files::has_extension(&entry.name, &["txt"]) && !is_named_zip(&entry.name);
            ensure!(
                !is_loose_text && !files::has_extension(&entry.name, &["rs", "toml"]),
                "it is not UTF-8 text"
            );
            self.binary()
        } else {
            self.text(&entry)?
        };
        match contents {
            // It may be a failed download, whose error says so.
            Contents::Attachment | Contents::Binary if is_named_zip(&entry.name) => self.zip(entry),
            contents => Ok(contents),
        }
    }

    fn zip(self, entry: Entry) -> Result<Contents> {
        // The outermost zip may be the whole class, so it is read like a folder on disk.
        let is_upload = self.depth > 0 && !entry.is_in_upload();
        self.folder(if is_upload { entry.into_upload() } else { entry }.unzip()?)
    }

    fn text(self, entry: &Entry) -> Result<Contents> {
        let bytes = entry.read(text::MAX_BYTES)?;
        let text = text::searchable(&bytes);
        if backup::is_backup(&text) {
            let text = text_decoder::decode(&bytes)?;
            return Ok(Contents::Export(backup::read(&text, self.assignment)?.into()));
        }
        let answer = LooseAnswer::recognise(entry, &text, self.home, self.assignment, self.deadline())?;
        Ok(answer.map_or(Contents::Attachment, Contents::LooseAnswer))
    }

    fn folder(self, folder: Entry) -> Result<Contents> {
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
            Entry::share_a_budget(&name, &mut entries);
            return inner.export(entries);
        }
        // A student's own file must not say whose work is whose.
        if !self.is_named
            && !self.is_in_export
            && let Some(at) = entries.iter().position(|entry| entry.name == gradescope::INDEX)
        {
            return inner.gradescope(&entries.remove(at), entries);
        }
        // A student may call their own folder "solutions", so only those laid out like ours are skipped.
        if (has("misconceptions") && has("src")) || entries.iter().any(is_manifest_of_drill_solutions) {
            entries.clear();
        } else if name == "solutions" && self.is_in_export {
            entries.retain(|entry| !self.assignment.is_exercise(&entry.name));
        } else if name == "src" && entries.iter().any(|entry| entry.name == "SUMMARY.md") {
            // The book's pages have examples.
            entries.retain(|entry| files::has_extension(&entry.name, &["rs", "toml"]));
        }
        Ok(Contents::Folder(inner.all(entries)))
    }

    fn all(self, entries: Vec<Entry>) -> Vec<Upload> {
        let (mut uploads, mut rest) = (Vec::new(), None);
        for entry in entries.into_iter().filter(|entry| !is_metadata(&entry.name)) {
            let may_be_another_student =
                !self.is_named && (entry.is_folder() || is_named_zip(&entry.name) || is_named_by_lms(&entry.name));
            match self.unsearched(&entry.name).filter(|_| !may_be_another_student) {
                Some(unsearched) => rest = rest.or(Some(unsearched)),
                None => uploads.push(self.upload(entry)),
            }
        }
        uploads.extend(rest);
        uploads
    }

    /// Once the time is up, stands for an entry and those after it.
    fn unsearched(self, name: &str) -> Option<Upload> {
        let error = self.deadline?.check().err()?;
        Some(Upload::new(name.into(), Contents::Unreadable(error.to_string())))
    }

    /// Reads the entries of Gradescope's export.
    fn gradescope(self, index: &Entry, entries: Vec<Entry>) -> Result<Contents> {
        let read = || gradescope::submitters(&text_decoder::decode(&index.read(text::MAX_BYTES)?)?);
        let mut submissions = read().with_context(|| format!("Gradescope's {} is damaged", index.name))?;
        let mut uploads = Vec::new();
        for entry in entries.into_iter().filter(|entry| !is_metadata(&entry.name)) {
            let submitters = submissions.remove(&entry.name).unwrap_or_default();
            uploads.push(Upload { submitters, ..self.named_upload(entry) });
        }
        for (name, submitters) in submissions {
            let contents = Contents::Unreadable("it is missing from Gradescope's export".into());
            uploads.push(Upload { name, contents, submitters });
        }
        Ok(Contents::Folder(uploads))
    }

    /// Reads the entries of a folder that has `exercises/`.
    fn export(mut self, entries: Vec<Entry>) -> Result<Contents> {
        let is_workbook = entries.iter().any(|entry| entry.name == "Cargo.toml");
        if is_workbook || self.depth > 1 {
            self = self.timed();
        }
        let inner = Scan { is_in_export: true, ..self };
        let (parts, mut others): (_, Vec<_>) = entries
            .into_iter()
            .partition(|entry| Export::PARTS.contains(&entry.name.as_str()));
        let (mut export, misplaced) = Export::read(parts, &self.assignment.known_items)?;
        for (path, entry) in misplaced {
            if let Some(rest) = self.unsearched(&format!("exercises/{path}")) {
                export.strays.push(rest);
                break;
            }
            let home = Some(export::folder_of(&path)).filter(|folder| self.assignment.is_exercise(folder));
            let upload = Scan { home, ..inner }.upload(entry);
            export
                .strays
                .push(Upload { name: format!("exercises/{path}"), ..upload });
        }
        let is_ours = |name: &str| OUR_FOLDERS.contains(&name) || OUR_DOCS.contains(&name);
        others.retain(|entry| !(is_workbook && is_ours(&entry.name)));
        // A report next to `exercises/` is beside the export, even if they were zipped together.
        let (reports, others) = others
            .into_iter()
            .partition(|entry| is_report_or_picture(&entry.name) && !entry.is_link());
        let mut others = inner.all(others);
        others.extend(self.all(reports));
        // An export that was unpacked among the class's files must not hide them.
        let is_copy =
            |other: &Upload| matches!(&other.contents, Contents::Export(zip) if zip.has_same_answers(&export));
        let is_alone = others.iter().map(Upload::exports).sum::<usize>() == usize::from(others.iter().any(is_copy));
        if is_workbook || is_alone {
            export.strays.append(&mut others);
        }
        export
            .strays
            .retain(|stray| stray.may_hold_answers() || matches!(stray.contents, Contents::Binary));
        let contents = Contents::Export(export.into());
        if others.is_empty() {
            return Ok(contents);
        }
        others.push(Upload::new("exercises".into(), contents));
        Ok(Contents::Folder(others))
    }
}

/// Our solutions to the drills are laid out like a student's answers, so only their package tells them apart.
fn is_manifest_of_drill_solutions(entry: &Entry) -> bool {
    entry.name == "Cargo.toml"
        && export::text(&export::contents(entry)).is_some_and(|text| text.contains("name = \"drill-solutions\""))
}

fn is_report_or_picture(name: &str) -> bool {
    [&PICTURES[..], &ZIPPED_DOCUMENTS, &["pdf"]]
        .iter()
        .any(|kind| files::has_extension(name, kind))
}

/// Whether the student's own name for a file is like `a.zip` or `a.zip (1).txt`. An LMS ends its part with `_`.
fn is_named_zip(name: &str) -> bool {
    name.to_lowercase()
        .rsplit_once(".zip")
        .is_some_and(|(_, rest)| !rest.contains('_'))
}

fn is_named_by_lms(name: &str) -> bool {
    Lms::value_variants().iter().any(|lms| lms.parse(name).is_some())
}

fn is_metadata(name: &str) -> bool {
    // Someone with one name may have a full stop as the other, and an assignment's title may start with one.
    let is_upload = name.contains(".zip") || Lms::Moodle.parse(name).or(Lms::Blackboard.parse(name)).is_some();
    ["__MACOSX", "Thumbs.db", "kept", "target"].contains(&name)
        || name.starts_with("._")
        || (name.starts_with('.') && !is_upload)
}
