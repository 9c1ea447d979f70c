//! `--sheet`: enters the grades in the instructor's own file from Moodle or Canvas.

mod formats;
mod table;

use crate::entry::Entry;
use crate::grade::Grade;
use crate::lms::{Lms, Owner};
use crate::roster::Student;
use anyhow::{Context, Result, ensure};
use cli_support::text::{plural, visible};
use std::collections::BTreeMap;
use std::path::Path;
use table::Table;
use unicode_normalization::UnicodeNormalization;

const MAX_BYTES: usize = 20_000_000;
const MAX_STATUS_CHARS: usize = 200;

pub(crate) struct Sheet {
    pub(crate) lms: Lms,
    table: Table,
    column: usize,
    maximum: f64,
    decimal_mark: &'static str,
    participants: Vec<Participant>,
}

pub(crate) struct Participant {
    row: usize,
    pub(crate) id: String,
    pub(crate) name: String,
    /// Empty unless this is a group assignment in Moodle.
    group: String,
    is_locked: bool,
    /// Moodle's status, if it says that the work is late or still a draft.
    status: Option<String>,
}

pub(crate) struct Filled<'a> {
    pub(crate) csv: String,
    /// Those for whom no submission was found.
    pub(crate) absent: Vec<&'a Participant>,
    /// Whether every submission was matched with its rows.
    pub(crate) is_complete: bool,
    pub(crate) remarks: Vec<String>,
}

impl Sheet {
    pub(crate) fn read(path: &Path, column: Option<&str>) -> Result<Sheet> {
        let read = || formats::read(Table::parse(Entry::on_disk(path).read(MAX_BYTES)?)?, column);
        read().with_context(|| format!("cannot use {}", path.display()))
    }

    pub(crate) fn lists(&self, owner: &Owner) -> bool {
        !self.members(owner).is_empty()
    }

    /// Fails if the sheet is for another class or assignment.
    pub(crate) fn check_matches(&self, lms: Lms, students: &[Student]) -> Result<()> {
        ensure!(
            lms == self.lms
                && students
                    .iter()
                    .flat_map(|student| &student.owner)
                    .any(|owner| self.lists(owner)),
            "no submission has the name and ID of anyone in this {} sheet. Download both from the same assignment. \
             For Canvas's anonymous or group assignments, leave out --sheet",
            self.lms
        );
        Ok(())
    }

    /// An ID alone is not enough, because the number in a file's name may be a group's, or not an ID at all.
    fn members(&self, owner: &Owner) -> Vec<&Participant> {
        let (name, everyone) = (self.comparable(&owner.name), self.participants.iter());
        let in_group = |each: &&Participant| !each.group.is_empty() && self.comparable(&each.group) == name;
        let group: Vec<_> = everyone.clone().filter(in_group).collect();
        if !group.is_empty() {
            return group;
        }
        // Some Moodle sites put a group or username before the name.
        let is_owner =
            |each: &&Participant| owner.id.as_ref() == Some(&each.id) && name.ends_with(&self.comparable(&each.name));
        everyone.filter(is_owner).collect()
    }

    /// A name without the characters that the LMS removes from a file's name. macOS may have decomposed its accents.
    fn comparable(&self, name: &str) -> String {
        let is_kept = |c: &char| c.is_alphanumeric() || (self.lms == Lms::Moodle && ".+-".contains(*c));
        name.replace("&amp;", "")
            .nfc()
            .flat_map(char::to_lowercase)
            .filter(is_kept)
            .collect()
    }

    /// Scales the totals from `out_of` to the sheet's maximum, and adds a note wherever a cell needs attention.
    pub(crate) fn fill(&self, grades: &mut [Grade], out_of: u32) -> Filled<'_> {
        let members = |grade: &Grade| {
            grade
                .student
                .owner
                .as_ref()
                .map_or(Vec::new(), |owner| self.members(owner))
        };
        let matches: Vec<_> = grades.iter().map(members).collect();
        let mut submissions = BTreeMap::<usize, usize>::new();
        for member in matches.iter().flatten() {
            *submissions.entry(member.row).or_default() += 1;
        }
        let (mut numbers, mut remarks, mut is_complete) = (BTreeMap::new(), Vec::new(), true);
        for (grade, members) in grades.iter_mut().zip(matches) {
            let is_clear = |member: &&Participant| submissions[&member.row] == 1 && member.group == members[0].group;
            let mut notes = if members.is_empty() || !members.iter().all(is_clear) {
                is_complete = false;
                vec!["this matches no single student or group in the sheet, so enter its grade by hand".into()]
            } else {
                let number = grade.total().map(|points| self.scaled(points, out_of));
                members
                    .iter()
                    .filter_map(|member| self.enter(member, number.as_deref(), &mut numbers))
                    .collect()
            };
            notes.extend(status_notes(&members));
            remarks.extend(notes.iter().map(|note| format!("{}: {note}.", grade.student.label)));
            grade.notes.extend(notes);
        }
        let absent: Vec<_> = self
            .participants
            .iter()
            .filter(|each| !submissions.contains_key(&each.row))
            .collect();
        let heading = visible(self.table.cell(0, self.column), 100);
        remarks.push(format!(
            "Entered {} in the column \"{heading}\", out of {}.",
            plural(numbers.len(), "grade"),
            self.maximum
        ));
        if !absent.is_empty() {
            remarks.push(format!(
                "Found no submission for {} in the sheet; see gradebook.csv.",
                plural(absent.len(), "student")
            ));
        }
        Filled { csv: formats::write(self, &numbers), absent, is_complete, remarks }
    }

    fn scaled(&self, points: u32, out_of: u32) -> String {
        let scaled = f64::from(points) / f64::from(out_of) * self.maximum;
        format!("{scaled:.2}").replace('.', self.decimal_mark)
    }

    /// Returns a note if the cell is locked or had another grade.
    fn enter(
        &self,
        member: &Participant,
        number: Option<&str>,
        numbers: &mut BTreeMap<usize, String>,
    ) -> Option<String> {
        let (name, earlier) = (&member.name, self.table.cell(member.row, self.column));
        if member.is_locked {
            return Some(format!(
                "the grade of {name} is locked, excused or not assigned, so it is unchanged"
            ));
        }
        numbers.extend(number.map(|number| (member.row, number.into())));
        match number {
            _ if earlier.is_empty() || number == Some(earlier) => None,
            Some(number) => Some(format!("changed the grade of {name} from {earlier} to {number}")),
            None => Some(format!("the sheet still has an earlier grade of {earlier} for {name}")),
        }
    }
}

/// One note if a group's members share a status. An extension can give one of them another.
fn status_notes(members: &[&Participant]) -> Vec<String> {
    let is_shared = members.iter().all(|member| member.status == members[0].status);
    let note = |member: &&Participant| {
        let status = visible(member.status.as_ref()?, MAX_STATUS_CHARS);
        let whose = if is_shared {
            String::new()
        } else {
            format!(" for {}", member.name)
        };
        Some(format!("Moodle's status{whose} is “{status}”"))
    };
    let mut notes: Vec<String> = members.iter().filter_map(note).collect();
    notes.dedup();
    notes
}
