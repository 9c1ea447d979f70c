//! Collects the candidate answers from all of one student's uploads.

use crate::attachment::Attachment;
use crate::candidate::Candidate;
use crate::export::{Export, MAX_TOTAL_BYTES};
use crate::grade::Item;
use crate::lms::{Lms, Naming};
use crate::placement::Fit;
use crate::upload::{Contents, Upload};
use anyhow::{Result, bail, ensure};
use std::collections::BTreeSet;

pub(crate) const BINARY_REASON: &str = "the grader can't read PDFs, pictures or other binary files";

/// How sure it is that the uploads are all one student's.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Ownership {
    /// An LMS named them.
    Certain,
    /// Their names look like Canvas's, but could have been typed.
    Guessed,
    /// They only share a folder.
    Unknown,
}

pub(crate) struct Submission {
    pub(crate) files: Vec<File>,
    ownership: Ownership,
}

/// An export, a loose answer or an attachment.
pub(crate) struct File {
    pub(crate) path: String,
    /// The path within the student's own uploads.
    pub(crate) name: String,
    pub(crate) sequence: Option<u64>,
    pub(crate) late: bool,
    upload: Upload,
}

impl Submission {
    pub(crate) fn new(uploads: Vec<(String, Upload)>, lms: Lms, ownership: Ownership) -> Submission {
        let mut files = Vec::new();
        for (path, upload) in uploads {
            let (sequence, late) = lms
                .parse(&upload.name)
                .map_or((None, false), |name| (name.sequence, name.late));
            File { path, name: upload.name.clone(), sequence, late, upload }.flatten(&mut files);
        }
        Submission { files, ownership }
    }

    /// The files that may hold answers.
    pub(crate) fn work(&self) -> impl Iterator<Item = &File> {
        self.files.iter().filter(|file| !file.is_attachment())
    }

    /// Whether it has more than attachments. Setting aside all of a student's work would give them a false zero.
    pub(crate) fn has_answer_files(&self) -> bool {
        self.files.iter().any(File::may_earn_points)
    }

    /// The exports, latest first.
    pub(crate) fn exports(&self) -> Vec<(&File, &Export)> {
        let mut all: Vec<_> = self
            .files
            .iter()
            .filter_map(|file| Some((file, file.export()?)))
            .collect();
        all.sort_by_key(|(file, export)| std::cmp::Reverse((file.sequence, export.modified)));
        all
    }

    /// Fails if no step can be graded.
    pub(crate) fn check(&self) -> Result<()> {
        let Some(first) = self.work().next() else {
            bail!("no upload has an exercises/ folder. Ask for an export")
        };
        if let Contents::Unreadable(reason) = &first.upload.contents
            && self
                .work()
                .all(|file| matches!(file.upload.contents, Contents::Unreadable(_)))
        {
            let name = &first.name;
            bail!("{name} was not read, because {reason}. Replace it with an export, or remove it, and grade again");
        }
        let mut credited = self.work().filter(|file| file.may_earn_points());
        if self.ownership == Ownership::Guessed
            && let Some(one) = credited.next()
            && let Some(other) = credited.find(|file| file.title() != one.title())
        {
            bail!(
                "{} and {} may belong to different students. Add --lms none if they do, or --lms canvas if they don't",
                one.name,
                other.name
            );
        }
        ensure!(
            self.ownership != Ownership::Unknown || !self.exports().is_empty(),
            "{} is not part of an export, so its author is unknown. Move it into their export, and grade again",
            first.name
        );
        let loose: usize = self.files.iter().map(|file| file.upload.loose_bytes()).sum();
        ensure!(
            loose <= MAX_TOTAL_BYTES,
            "the loose answer files exceed the 20 MB limit. Ask for an export"
        );
        Ok(())
    }

    /// Every file that may answer `item`, including untouched ones.
    pub(crate) fn candidates(&self, item: &Item) -> Vec<Candidate<'_>> {
        let (path, mut all) = (item.path(), Vec::new());
        let has_answer_files = self.has_answer_files();
        for file in &self.files {
            let mut open = vec![(file.name.clone(), &file.upload, false, false)];
            while let Some((name, upload, is_stray, is_in_document)) = open.pop() {
                // The parts of a Word document mean nothing to whoever opens it.
                let is_document = is_in_document || upload.is_zipped_document();
                for part in upload.parts() {
                    let name = if is_document {
                        name.clone()
                    } else {
                        format!("{name}/{}", part.name)
                    };
                    open.push((name, part, true, is_document));
                }
                let (name, export, contents, is_placed) = match &upload.contents {
                    Contents::Export(export) if let Some(contents) = export.answer(&path) => {
                        (format!("{name}/exercises/{path}"), Some(&**export), contents, true)
                    }
                    Contents::LooseAnswer(answer) if let Some(fit) = answer.fits.get(&path) => {
                        let is_theirs = is_stray || self.ownership != Ownership::Unknown;
                        (name, None, answer.contents.clone(), *fit == Fit::Yes && is_theirs)
                    }
                    Contents::Unreadable(reason) => (name, None, Err(reason.clone()), false),
                    Contents::Binary => (name, None, Err(BINARY_REASON.into()), false),
                    _ => continue,
                };
                let attachment = Attachment::of(&upload.contents).filter(|_| has_answer_files);
                all.push(Candidate { name, upload: file, export, contents, is_placed, attachment });
            }
        }
        all
    }

    /// Names the other releases that the files came from, among those whose answers count.
    pub(crate) fn release_notes(&self, is_graded: impl Fn(&File) -> bool) -> Vec<String> {
        let graded = self.files.iter().filter(|file| is_graded(file));
        let ours = env!("CARGO_PKG_VERSION");
        let releases: BTreeSet<&str> = graded.filter_map(|file| file.export()?.release.as_deref()).collect();
        let others = releases.into_iter().filter(|release| *release != ours);
        let note = |release| format!("exported from release {release:.20}, but graded with {ours}");
        others.map(note).collect()
    }
}

impl File {
    fn flatten(self, files: &mut Vec<File>) {
        let is_document = self.upload.is_zipped_document() && self.upload.exports() == 0;
        let should_split = self.upload.may_hold_answers() && !is_document;
        match self.upload.contents {
            Contents::Folder(children) if should_split => {
                // Zipping an export again wraps it in a folder, whose name says nothing new.
                let is_wrapper = matches!(&children[..], [Upload { contents: Contents::Export(_), .. }]);
                for upload in children {
                    let [path, name] = [&self.path, &self.name].map(|outer| format!("{outer}/{}", upload.name));
                    let name = if is_wrapper { self.name.clone() } else { name };
                    File { path, name, upload, ..self }.flatten(files);
                }
            }
            _ => files.push(self),
        }
    }

    pub(crate) fn is_attachment(&self) -> bool {
        !self.upload.may_hold_answers()
    }

    /// Whether it, or anything in it, passes a test.
    pub(crate) fn contains(&self, test: impl Fn(&Contents) -> bool) -> bool {
        self.upload.contains(&|part| test(&part.contents))
    }

    pub(crate) fn is_binary(&self) -> bool {
        self.contains(|contents| matches!(contents, Contents::Binary))
    }

    /// A document that quotes an answer can only withhold a grade, so it needs no check of its owner.
    fn may_earn_points(&self) -> bool {
        self.upload.contains(&|upload| match &upload.contents {
            Contents::LooseAnswer(answer) => answer.fits.values().any(|fit| *fit == Fit::Yes),
            Contents::Export(_) | Contents::Unreadable(_) => true,
            Contents::Attachment | Contents::Binary | Contents::Folder(_) => false,
        })
    }

    fn export(&self) -> Option<&Export> {
        match &self.upload.contents {
            Contents::Export(export) => Some(export),
            _ => None,
        }
    }

    /// The upload's name without the numbers and marks that a browser or Canvas adds to a resubmission.
    fn title(&self) -> String {
        let name = self.name.to_lowercase().replace("_late_", "_").replace(".txt", "");
        name.chars()
            .take_while(|c| *c != '/')
            .filter(|c| c.is_alphabetic())
            .collect()
    }
}
