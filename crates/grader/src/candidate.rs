//! Decides which of a student's answers to one step counts, or withholds the step's grade.

use crate::export::{self, Bytes, Export};
use crate::grade::{Item, State, StepResult};
use crate::submission::File;
use anyhow::Result;
use std::cmp::Ordering;

const KEEP_ONE: &str = "Remove the one that should not count, and grade again.";
/// The most answers to one step that are judged besides the latest.
const MAX_RIVALS: usize = 10;

/// A file that may be the answer to a step.
pub(crate) struct Candidate<'a> {
    /// Its path within the student's uploads.
    pub(crate) name: String,
    pub(crate) upload: &'a File,
    /// The export that has it at the step's own path, and supplies its helper modules.
    pub(crate) export: Option<&'a Export>,
    pub(crate) contents: Bytes,
    /// Whether it is certainly this student's answer to this step.
    pub(crate) is_placed: bool,
    /// Whether it was found elsewhere in an export, and so may be a backup.
    pub(crate) is_stray: bool,
}

impl Candidate<'_> {
    pub(crate) fn text(&self) -> Option<String> {
        export::text(&self.contents)
    }

    /// The order by upload, then by date. A loose file's date is often that of the download, so it has none.
    fn order(&self, other: &Candidate) -> [Ordering; 2] {
        fn compare<T: Ord>([a, b]: [Option<T>; 2]) -> Ordering {
            a.zip(b).map_or(Ordering::Equal, |(a, b)| a.cmp(&b))
        }
        [
            compare([self, other].map(|one| one.upload.sequence)),
            compare([self, other].map(|one| one.export?.modified)),
        ]
    }

    fn is_backup_of(&self, other: &Candidate) -> bool {
        std::ptr::eq(self.upload, other.upload) && self.is_stray && !other.is_stray
    }

    fn replaces(&self, other: &Candidate) -> bool {
        let [upload, date] = self.order(other);
        other.is_backup_of(self) || (!self.is_backup_of(other) && upload.then(date).is_gt())
    }

    fn clearly_replaces(&self, other: &Candidate) -> bool {
        self.replaces(other) && !other.is_backup_of(self) && self.order(other)[1].is_ge()
    }

    /// Whether its code needs another file.
    pub(crate) fn uses_modules(&self) -> bool {
        let uses = |line: &str| {
            line.contains("crate::")
                || line.contains("super::step")
                || (line.contains("mod ") && line.trim_end().ends_with(';'))
        };
        self.text()
            .is_some_and(|text| text.lines().filter_map(|line| line.split("//").next()).any(uses))
    }

    /// Why it can't be judged, if it can't.
    fn obstacle(&self, item: &Item) -> Option<String> {
        let name = &self.name;
        match &self.contents {
            Err(reason) => Some(format!(
                "{name} was not read, because {reason}. Replace it or remove it, and grade again."
            )),
            Ok(_) if self.is_placed => None,
            Ok(_) => Some(format!(
                "{name} may be the answer. Move it to exercises/{} in this student's export, or remove it, and grade again.",
                item.path()
            )),
        }
    }
}

/// Judges the latest answer. If `is_final`, points are earned by committing, and a later draft can't take them away.
pub(crate) fn decide<'c, 'a>(
    item: &Item,
    candidates: &'c [Candidate<'a>],
    is_final: bool,
    judge: impl Fn(&Candidate) -> Result<StepResult>,
) -> Result<(StepResult, Option<&'c Candidate<'a>>)> {
    let withhold = |reason: String| Ok((StepResult::new(State::NotGraded, reason), None));
    let result_of = |one: &Candidate| match one.obstacle(item) {
        Some(reason) => Ok(StepResult::new(State::NotGraded, reason)),
        None => judge(one),
    };
    let placed = || candidates.iter().filter(|one| one.is_placed);
    let may_be_latest = |one: &Candidate| one.is_placed && !placed().any(|other| other.replaces(one));
    let Some(latest) = candidates.iter().find(|one| may_be_latest(one)).or(candidates.first()) else {
        return Ok((StepResult::new(State::NotStarted, ""), None));
    };
    let result = result_of(latest)?;
    if result.state == State::NotGraded {
        return Ok((result, latest.obstacle(item).is_none().then_some(latest)));
    }
    let is_rival = |other: &&Candidate| {
        let differs = other.name != latest.name && (other.contents != latest.contents || latest.uses_modules());
        differs
            && if result.state.earns_points() {
                may_be_latest(other)
            } else {
                is_final || !latest.clearly_replaces(other)
            }
    };
    for (count, rival) in candidates.iter().filter(is_rival).enumerate() {
        let (ours, theirs) = (&latest.name, &rival.name);
        if count == MAX_RIVALS {
            return withhold(format!(
                "More than {MAX_RIVALS} files could count instead of {ours}. Keep only one, and grade again."
            ));
        }
        if let Some(reason) = rival.obstacle(item) {
            return withhold(reason);
        }
        let state = judge(rival)?.state;
        if state == State::NotGraded || state.earns_points() != result.state.earns_points() {
            return withhold(if latest.clearly_replaces(rival) {
                format!("{theirs} is committed, but the later {ours} is not. {KEEP_ONE}")
            } else {
                format!("{ours} and {theirs} differ, and it is unclear which is later. {KEEP_ONE}")
            });
        }
    }
    Ok((result, Some(latest)))
}
