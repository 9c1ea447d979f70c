//! Works out who submitted which files. Only an LMS's names can show that two exports belong to one student.

use crate::layout::{self, Layout};
use crate::lms::{Lms, Naming, Owner};
use crate::submission::{Ownership, Submission};
use crate::upload::{Contents, Upload};
use std::collections::{BTreeMap, BTreeSet};
use std::iter;
use std::path::PathBuf;
use unicode_normalization::UnicodeNormalization;

pub(crate) struct Roster {
    pub(crate) students: Vec<Student>,
    /// The paths of the attachments that belong to nobody.
    pub(crate) ignored: Vec<String>,
}

pub(crate) struct Student {
    pub(crate) name: String,
    /// For lists of the class: the name, with the ID if another student has the same name.
    pub(crate) distinct_name: String,
    pub(crate) owner: Option<Owner>,
    /// The names of everyone in their Gradescope group, if they submitted in one.
    pub(crate) group: Vec<String>,
    /// The submission's path without its extension, or the name and ID from an LMS.
    pub(crate) label: String,
    /// A safe file name that is unique in the class.
    pub(crate) file_stem: String,
    pub(crate) submission: Submission,
}

impl Student {
    pub(crate) fn id(&self) -> Option<&str> {
        self.owner.as_ref()?.id.as_deref()
    }

    pub(crate) fn email(&self) -> Option<&str> {
        self.owner.as_ref()?.email.as_deref()
    }
}

/// Uploads with their paths, sorted by whom they belong to.
#[derive(Default)]
struct Sorted {
    owned: BTreeMap<Owner, Vec<(String, Upload)>>,
    separate: Vec<(String, Upload)>,
    ignored: Vec<String>,
}

impl Roster {
    /// `roots` has the upload at each of the `paths`.
    pub(crate) fn new(paths: &[PathBuf], roots: Vec<Upload>, layout: &Layout) -> Roster {
        let mut sorted = Sorted::default();
        for (path, root) in paths.iter().zip(roots) {
            let shown = path
                .components()
                .as_path()
                .to_string_lossy()
                .replace(std::path::MAIN_SEPARATOR, "/");
            let zips = root
                .children()
                .iter()
                .filter(|child| without_extension(&child.name) != child.name);
            let may_be_class = path.is_dir() || (paths.len() == 1 && zips.count() > 1);
            let is_class = may_be_class && !layout.lms.has_named(&root) && root.exports() > 0;
            if is_class || layout::encloses_names(layout.lms, &root) {
                sorted.split(shown, root, layout.lms);
            } else {
                sorted.add(shown, root, layout.lms);
            }
        }
        let mut students = named_by_lms(sorted.owned, layout);
        students.extend(named_by_path(sorted.separate));
        assign_file_stems(&mut students);
        distinguish_namesakes(&mut students);
        Roster { students, ignored: sorted.ignored }
    }
}

impl Sorted {
    fn add(&mut self, path: String, upload: Upload, lms: Lms) {
        let owners = lms.owners(&upload);
        if !owners.is_empty() {
            let copies = iter::repeat_n((path, upload), owners.len());
            for (owner, copy) in owners.into_iter().zip(copies) {
                self.owned.entry(owner).or_default().push(copy);
            }
        } else if upload.exports() > 1 || layout::encloses_names(lms, &upload) {
            self.split(path, upload, lms);
        } else {
            self.separate.push((path, upload));
        }
    }

    /// Adds each entry of a folder that several students may share.
    fn split(&mut self, path: String, upload: Upload, lms: Lms) {
        let Contents::Folder(children) = upload.contents else {
            return self.separate.push((path, upload));
        };
        for child in children {
            let path = format!("{path}/{}", child.name);
            if child.is_attachment() && !lms.has_named(&child) {
                self.ignored.push(path);
            } else {
                self.add(path, child, lms);
            }
        }
    }
}

fn named_by_lms(owned: BTreeMap<Owner, Vec<(String, Upload)>>, layout: &Layout) -> Vec<Student> {
    let assignment = match layout.lms {
        Lms::Blackboard => shared_prefix(owned.keys().map(|owner| owner.name.as_str()), '_'),
        _ => 0,
    };
    let student = |(owner, uploads): (Owner, Vec<(String, Upload)>)| {
        let name = owner.name[assignment..].to_owned();
        let label = owner
            .id
            .as_ref()
            .or(owner.email.as_ref())
            .map_or(name.clone(), |id| format!("{name} {id}"));
        let ownership = if layout.is_guess(&owner) {
            Ownership::Guessed
        } else {
            Ownership::Certain
        };
        let groups = uploads
            .iter()
            .map(|(_, upload)| &upload.submitters)
            .filter(|members| members.len() > 1);
        let group = groups.flatten().map(|member| member.name.clone()).collect();
        let submission = Submission::new(uploads, layout.lms, ownership);
        Student {
            distinct_name: name.clone(),
            name,
            owner: Some(owner),
            group,
            file_stem: label.clone(),
            label,
            submission,
        }
    };
    owned.into_iter().map(student).collect()
}

fn named_by_path(uploads: Vec<(String, Upload)>) -> Vec<Student> {
    let folder = shared_prefix(uploads.iter().map(|(path, _)| path.as_str()), '/');
    let mut uses = BTreeMap::<String, usize>::new();
    for (path, _) in &uploads {
        *uses.entry(without_extension(path)).or_default() += 1;
    }
    let student = |(path, upload): (String, Upload)| {
        let label = Some(without_extension(&path))
            .filter(|short| uses[short] == 1)
            .unwrap_or(path.clone());
        let name = label[folder..].to_owned();
        let submission = Submission::new(vec![(path, upload)], Lms::None, Ownership::Unknown);
        Student {
            file_stem: name.clone(),
            distinct_name: name.clone(),
            name,
            owner: None,
            group: Vec::new(),
            label,
            submission,
        }
    };
    uploads.into_iter().map(student).collect()
}

/// Removes `.zip`, or the `.zip.txt` of an export saved over plain HTTP.
fn without_extension(path: &str) -> String {
    let lower = path.to_ascii_lowercase();
    let stem = lower.strip_suffix(".txt").unwrap_or(&lower).strip_suffix(".zip");
    path[..stem.map_or(path.len(), str::len)].into()
}

/// The length of the longest prefix that all the texts share and that ends with `separator`.
fn shared_prefix<'a>(mut texts: impl Iterator<Item = &'a str> + Clone, separator: char) -> usize {
    let first = texts.next().unwrap_or_default();
    let mut ends = first.rmatch_indices(separator).map(|(at, _)| at + 1);
    ends.find(|&end| texts.clone().all(|text| text.starts_with(&first[..end])))
        .unwrap_or(0)
}

fn distinguish_namesakes(students: &mut [Student]) {
    let comparable = |student: &Student| student.name.nfc().collect::<String>().to_lowercase();
    let mut uses = BTreeMap::<String, usize>::new();
    for student in students.iter() {
        *uses.entry(comparable(student)).or_default() += 1;
    }
    for student in students.iter_mut().filter(|student| uses[&comparable(student)] > 1) {
        if let Some(id) = student.id() {
            student.distinct_name = format!("{} (ID {id})", student.name);
        } else if let Some(email) = student.email() {
            student.distinct_name = format!("{} ({email})", student.name);
        }
    }
}

fn assign_file_stems(students: &mut [Student]) {
    let mut taken = BTreeSet::new();
    for Student { file_stem, .. } in students {
        *file_stem = file_stem
            .chars()
            .take(50)
            .map(|c| if c.is_alphanumeric() { c } else { '-' })
            .collect();
        while !taken.insert(file_stem.to_lowercase()) {
            *file_stem += &format!("-{}", taken.len());
        }
    }
}
