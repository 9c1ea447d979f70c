//! The designs that earn points only in a course that names them.
//!
//! A mark is a share of the total, so a design that arrived with an update would lower every mark if it counted.

use crate::steps::{self, Catalogue, Entry};

/// Folders rather than a range of numbers, so that a design that a course wrote for itself still counts.
const OPT_IN: &[&str] = &["18-fleet-repair", "19-live-migration"];

/// Whether a design from [`Catalogue::load`] is left out of the points.
pub fn is_left_out(entry: &Entry) -> bool {
    steps::course_designs().is_none() && OPT_IN.contains(&entry.folder.as_str())
}

/// Says which designs are left out, if any, and how to include them.
pub fn notice(catalogue: &Catalogue) -> Option<String> {
    let entries = || catalogue.entries.iter();
    let left_out: Vec<_> = entries()
        .filter(|entry| is_left_out(entry))
        .map(Entry::number)
        .collect();
    let subject = match &left_out[..] {
        [] => return None,
        [only] => format!("Design {only} is"),
        [others @ .., last] => format!("Designs {} and {last} are", others.join(", ")),
    };
    let all = Vec::from_iter(entries().map(Entry::number)).join(",");
    Some(format!(
        "{subject} not counted by default. To count every design, set DSR_DESIGNS={all} in the environment."
    ))
}
