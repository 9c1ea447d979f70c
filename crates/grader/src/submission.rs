//! Chooses the export to grade among one student's uploads, or says why none can be.

use crate::export::Export;
use crate::lms::Lms;
use crate::upload::{Contents, Upload};
use anyhow::{Context, Result, anyhow, bail, ensure};

const KEEP_ONE: &str = "Remove the one that should not count, and grade again";

pub(crate) struct Submission {
    pub(crate) files: Vec<File>,
    /// The index of the file to grade.
    chosen: Result<usize>,
}

pub(crate) struct File {
    pub(crate) path: String,
    /// The path within the student's own uploads.
    name: String,
    pub(crate) sequence: Option<u64>,
    late: bool,
    upload: Upload,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Fate {
    Chosen,
    Superseded,
    Attachment,
    Undecided,
}

impl Submission {
    /// `is_guess` says that the uploads might belong to several students after all.
    pub(crate) fn choose(uploads: Vec<(String, Upload)>, lms: Lms, is_guess: bool) -> Submission {
        let mut files = Vec::new();
        for (path, upload) in uploads {
            let (sequence, late) = lms
                .parse(&upload.name)
                .map_or((None, false), |name| (name.sequence, name.late));
            File { path, name: upload.name.clone(), sequence, late, upload }.flatten(&mut files);
        }
        let chosen = latest(&files).and_then(|index| {
            files
                .iter()
                .try_for_each(|other| files[index].check_supersedes(other, is_guess))?;
            Ok(index)
        });
        Submission { files, chosen }
    }

    pub(crate) fn chosen(&self) -> Result<&File> {
        self.chosen
            .as_ref()
            .map(|&index| &self.files[index])
            .map_err(|error| anyhow!("{error:#}"))
    }

    pub(crate) fn fates(&self) -> impl Iterator<Item = (&File, Fate)> {
        self.files.iter().enumerate().map(|(index, file)| match self.chosen {
            _ if !file.upload.may_hold_answers() => (file, Fate::Attachment),
            Ok(chosen) if chosen == index => (file, Fate::Chosen),
            Ok(_) => (file, Fate::Superseded),
            Err(_) => (file, Fate::Undecided),
        })
    }

    pub(crate) fn notes(&self) -> Vec<String> {
        let chosen = self.chosen().ok();
        let describe = |(file, fate): (&File, Fate)| match fate {
            Fate::Attachment => Some(format!("ignored {}: it is not an export", file.name)),
            Fate::Superseded => Some(format!(
                "graded {}, not {}, which {}",
                chosen?.name,
                file.name,
                file.compared_with(chosen?)
            )),
            Fate::Chosen | Fate::Undecided => None,
        };
        let mut notes: Vec<String> = self.fates().filter_map(describe).collect();
        if chosen.map_or(self.files.iter().any(|file| file.late), |file| file.late) {
            notes.push("submitted late".into());
        }
        let ours = env!("CARGO_PKG_VERSION");
        if let Some(release) = chosen.and_then(|file| file.export().ok()?.release.as_ref())
            && release != ours
        {
            notes.push(format!("exported from release {release:.20}, but graded with {ours}"));
        }
        notes
    }
}

/// The last upload or, where the LMS does not say which that is, the export with the newest files.
fn latest(files: &[File]) -> Result<usize> {
    let candidates = || {
        files
            .iter()
            .enumerate()
            .filter(|(_, file)| file.upload.may_hold_answers())
    };
    let last = candidates().filter_map(|(_, file)| file.sequence).max();
    let may_be_last = candidates().filter(|(_, file)| file.sequence.is_none() || file.sequence == last);
    let mut exports = may_be_last
        .map(|(index, file)| Ok((index, file.export()?)))
        .collect::<Result<Vec<_>>>()?;
    exports.sort_by_key(|(_, export)| export.modified);
    let (index, newest) = exports
        .pop()
        .context("no upload has an exercises/ folder. Ask for an export")?;
    for (other, export) in exports {
        ensure!(
            export.modified != newest.modified || export.has_same_answers(newest),
            "{} and {} differ, and have the same date. {KEEP_ONE}",
            files[other].name,
            files[index].name
        );
    }
    Ok(index)
}

impl File {
    fn flatten(self, files: &mut Vec<File>) {
        let may_hold_answers = self.upload.may_hold_answers();
        match self.upload.contents {
            Contents::Folder(children) if may_hold_answers => {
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

    pub(crate) fn export(&self) -> Result<&Export> {
        let reason = match &self.upload.contents {
            Contents::Export(export) => return Ok(export),
            Contents::Unreadable(reason) => reason,
            _ => "it is not part of an export",
        };
        bail!(
            "{} was not read, because {reason}. Replace it with an export, or remove it, and grade again",
            self.name
        )
    }

    /// Fails if grading only this file could discard someone's work.
    fn check_supersedes(&self, other: &File, is_guess: bool) -> Result<()> {
        ensure!(
            !is_guess || !other.upload.may_hold_answers() || self.title() == other.title(),
            "{} and {} may belong to different students. Add --lms none if they do, or --lms canvas if they don't",
            other.name,
            self.name
        );
        if let Ok(earlier) = other.export()
            && let Some(answer) = earlier.work_missing_from(self.export()?)
        {
            bail!(
                "{answer} is answered in {}, but not in the later {}. {KEEP_ONE}",
                other.name,
                self.name
            );
        }
        Ok(())
    }

    /// The name without the numbers and marks that a browser or Canvas adds to a resubmission.
    fn title(&self) -> String {
        let name = self.name.to_lowercase().replace("_late_", "_").replace(".txt", "");
        name.chars().filter(|c| c.is_alphabetic()).collect()
    }

    fn compared_with(&self, chosen: &File) -> &'static str {
        match (self.export(), chosen.export()) {
            (Ok(ours), Ok(theirs)) if ours.has_same_answers(theirs) => "has the same answers",
            (Ok(ours), Ok(theirs)) if ours.modified < theirs.modified => "is older",
            (Ok(ours), Ok(theirs)) if ours.modified > theirs.modified => "has newer files but was uploaded earlier",
            _ => "was uploaded earlier",
        }
    }
}
