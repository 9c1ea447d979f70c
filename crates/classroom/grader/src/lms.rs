//! Reads the names that each learning management system (LMS) gives to uploads.

pub(crate) use command_args::grade::Lms;

use crate::upload::Upload;

const MONTHS: [&str; 12] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
];

/// A student or group, as an LMS names them.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Owner {
    pub(crate) name: String,
    /// Moodle's default group, anonymous students in Canvas and everyone in Blackboard have none.
    pub(crate) id: Option<String>,
    /// Only Gradescope records it.
    pub(crate) email: Option<String>,
}

/// What an LMS records in the name of an upload.
pub(crate) struct UploadName {
    pub(crate) owner: Owner,
    pub(crate) late: bool,
    /// Increases with each upload: Canvas's file ID, or the digits of a date.
    pub(crate) sequence: Option<u64>,
}

/// How an LMS names uploads.
pub(crate) trait Naming: Sized {
    fn parse(self, name: &str) -> Option<UploadName>;

    /// Whom an upload belongs to, if this LMS named it. Only Gradescope lists a group's members.
    fn owners(self, upload: &Upload) -> Vec<Owner>;

    fn has_named(self, upload: &Upload) -> bool {
        !self.owners(upload).is_empty()
    }
}

impl Naming for Lms {
    fn parse(self, name: &str) -> Option<UploadName> {
        match self {
            Lms::Moodle => moodle(name),
            Lms::Canvas => canvas(name),
            Lms::Blackboard => blackboard(name),
            Lms::Brightspace => brightspace(name),
            Lms::Gradescope | Lms::None => None,
        }
    }

    fn owners(self, upload: &Upload) -> Vec<Owner> {
        match self {
            Lms::Gradescope => upload.submitters.clone(),
            _ => Vec::from_iter(self.parse(&upload.name).map(|name| name.owner)),
        }
    }
}

impl UploadName {
    fn new(name: &str, id: Option<&str>, sequence: Option<u64>) -> UploadName {
        UploadName {
            owner: Owner { name: name.into(), id: id.map(String::from), email: None },
            late: false,
            sequence,
        }
    }
}

pub(crate) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// `Name_ID_assignsubmission_…`.
fn moodle(name: &str) -> Option<UploadName> {
    let (prefix, _) = name.split_once("_assignsubmission_")?;
    Some(match prefix.rsplit_once('_') {
        Some((name, id)) if is_number(id) => UploadName::new(name, Some(id), None),
        _ => UploadName::new(prefix, None, None),
    })
}

/// `name_[LATE_]ID_` or `[LATE_]anon_CODE_`, followed by `fileID_file`, `link.html` or `text.html`.
fn canvas(name: &str) -> Option<UploadName> {
    // A leading zero suggests a date or a design's number.
    let is_id = |text: &str| is_number(text) && !text.starts_with('0');
    let is_file = |rest: &[&str]| matches!(rest, ["link.html" | "text.html"]) || (rest.len() > 1 && is_id(rest[0]));
    let parts: Vec<&str> = name.split('_').collect();
    if let ["anon", code, rest @ ..] | ["LATE", "anon", code, rest @ ..] = &parts[..]
        && is_file(rest)
    {
        let upload = UploadName::new(&format!("anon_{code}"), None, rest[0].parse().ok());
        return Some(UploadName { late: parts[0] == "LATE", ..upload });
    }
    let at = (1..parts.len()).find(|&at| is_id(parts[at]) && is_file(&parts[at + 1..]))?;
    let late = at > 1 && parts[at - 1].eq_ignore_ascii_case("late");
    let student = parts[..at - usize::from(late)].join("_");
    Some(UploadName { late, ..UploadName::new(&student, Some(parts[at]), parts[at + 1].parse().ok()) })
}

/// `assignment_username_attempt_2026-10-15-09-30-00…`. Either of the first two may contain `_`, so they stay together.
fn blackboard(name: &str) -> Option<UploadName> {
    name.match_indices("_attempt_").find_map(|(at, marker)| {
        let date = name[at + marker.len()..].split(['_', '.']).next()?;
        let sequence = date.replace('-', "").parse().ok()?;
        let is_complete = name[..at].contains('_') && date.split('-').count() == 6;
        is_complete.then(|| UploadName::new(&name[..at], None, Some(sequence)))
    })
}

/// `ID-ID - Name - Oct 15, 2026 930 AM`, as a folder or followed by ` - file`.
fn brightspace(name: &str) -> Option<UploadName> {
    let parts: Vec<&str> = name.split(" - ").collect();
    parts[0]
        .split_once('-')
        .filter(|(first, second)| is_number(first) && is_number(second))?;
    let is_date = |text: &str| {
        text.split(' ')
            .filter(|word| word.starts_with(|c: char| c.is_ascii_digit()))
            .count()
            >= 3
    };
    let at = (2..parts.len()).find(|&at| is_date(parts[at]))?;
    Some(UploadName::new(
        &parts[1..at].join(" - "),
        Some(parts[0]),
        english_date(parts[at]),
    ))
}

fn english_date(text: &str) -> Option<u64> {
    let [month, day, year, time, half @ ("AM" | "PM")] = text.split_whitespace().collect::<Vec<_>>()[..] else {
        return None;
    };
    let month = MONTHS.iter().position(|name| month.starts_with(name))? + 1;
    let time = time.parse::<u32>().ok()? % 1200 + if half == "PM" { 1200 } else { 0 };
    format!("{year}{month:02}{:0>2}{time:04}", day.trim_end_matches(','))
        .parse()
        .ok()
}
