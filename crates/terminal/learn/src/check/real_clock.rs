//! Warns about an answer that uses the real clock. It compiles, and then fails in ways that hide the cause.

use super::Session;
use workbook::steps::StepId;

const READING: &str = "Real time is unrelated to it, so use only the times that your code is given.";
const SLEEPING: &str = "Sleeping doesn't advance it, and only slows down the tests.";

/// Each item's module in `std`, its name, and what to tell the learner.
const ITEMS: [(&str, &str, &str); 3] = [
    ("time", "Instant", READING),
    ("time", "SystemTime", READING),
    ("thread", "sleep", SLEEPING),
];

/// The notes to show before a step runs. There are none for an unreadable file, which the compiler will report.
pub(super) fn notes(session: &Session, at: StepId) -> String {
    let path = session.answer_path(at);
    if path.extension().is_none_or(|extension| extension != "rs") {
        return String::new();
    }
    let source = workbook::read_text(&path).unwrap_or_default();
    let file = session.workspace.display_path(&path);
    let note = |text| session.term.message(&format!("note: {file}:{text}"));
    uses(&source).into_iter().map(note).collect()
}

/// Describes the first use of each item, starting with its line number.
fn uses(source: &str) -> Vec<String> {
    let code = Vec::from_iter(source.lines().filter_map(|line| line.split("//").next()));
    let names = |line: &str, name: &str| {
        line.split(|c: char| !c.is_alphanumeric() && c != '_')
            .any(|word| word == name)
    };
    let describe = |(module, name, advice)| {
        // Without its module, the name is the answer's own.
        code.iter().find(|line| line.contains(&format!("{module}::")))?;
        let line = code.iter().position(|line| names(line, name))? + 1;
        Some(format!(
            "{line} uses `{module}::{name}`, but the simulation has its own clock. {advice}"
        ))
    };
    ITEMS.into_iter().filter_map(describe).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_way_to_name_the_real_clock_is_found() {
        for (source, start) in [
            ("\nuse std::time::{Duration, Instant};", "2 uses `time::Instant`"),
            (
                "use std::time::*;\r\nlet t = SystemTime::now();",
                "2 uses `time::SystemTime`",
            ),
            ("std::thread::sleep(wait); // back off", "1 uses `thread::sleep`"),
            ("use std::{thread::{sleep as pause}};", "1 uses `thread::sleep`"),
        ] {
            let found = uses(source);
            assert!(matches!(&found[..], [only] if only.starts_with(start)), "{found:?}");
        }
    }

    #[test]
    fn comments_and_an_answers_own_names_are_ignored() {
        for source in [
            "// Don't use std::time::Instant or thread::sleep.",
            "enum Retry { Instant, Later }\nlet sleep = ms(5);",
            "use std::time::Duration;\nstruct InstantRetry;",
        ] {
            assert_eq!(uses(source), [""; 0], "{source}");
        }
    }
}
