//! Collects the lines and files that were skipped, and refuses an import that would lose most of its input.

use crate::Error;
use crate::draft::counted;
use crate::names::printable;
use crate::stream::Outcome;
use crate::tally::{MAX_NAMED, Place};

#[derive(Default)]
pub(crate) struct Skipped {
    read: Total,
    /// The skipped files that may have held traces.
    unreadable: Total,
    /// The first few of those, and of the other skipped files.
    unreadable_files: Vec<(String, Error)>,
    other_files: Vec<(String, Error)>,
    files: usize,
    broken_lines: usize,
    first_broken_lines: Vec<(String, Place)>,
    lines_without_spans: usize,
    nul_bytes: usize,
}

#[derive(Default)]
struct Total {
    files: usize,
    bytes: u64,
}

/// A sentence without its full stop, and the names that the draft leaves out of it.
pub(crate) struct Note {
    pub(crate) summary: String,
    names: String,
}

impl Note {
    fn new(summary: String, names: Vec<String>, more: usize) -> Note {
        let more = (more > 0).then(|| format!("and {} more", crate::draft::grouped(more)));
        Note { summary, names: names.into_iter().chain(more).collect::<Vec<_>>().join(", ") }
    }

    pub(crate) fn with_names(&self) -> String {
        let separator = if self.names.is_empty() { "" } else { ": " };
        format!("{}{separator}{}.", self.summary, self.names)
    }
}

impl Total {
    fn add(&mut self, bytes: u64) {
        self.files += 1;
        self.bytes += bytes;
    }
}

impl Skipped {
    pub(crate) fn add_file(&mut self, name: &str, bytes: u64, outcome: Outcome) {
        let name = printable(name);
        match outcome {
            Ok(tally) => {
                self.read.add(bytes);
                self.broken_lines += tally.broken.count;
                self.lines_without_spans += tally.without_spans.count;
                self.nul_bytes += tally.nul_bytes;
                let places = tally.broken.places.into_iter().map(|place| (name.clone(), place));
                self.first_broken_lines.extend(places);
                self.first_broken_lines.truncate(MAX_NAMED);
            }
            Err(error) => {
                self.files += 1;
                let named = if error.may_hide_traces() {
                    self.unreadable.add(bytes);
                    &mut self.unreadable_files
                } else {
                    &mut self.other_files
                };
                if named.len() < MAX_NAMED {
                    named.push((name, error));
                }
            }
        }
    }

    fn named_files(&self) -> impl Iterator<Item = &(String, Error)> {
        self.unreadable_files.iter().chain(&self.other_files).take(MAX_NAMED)
    }

    /// Fails if no file was read, or if the unreadable files are both more and larger than those that were.
    pub(crate) fn check(&self) -> Result<(), Error> {
        let is_mostly_unreadable = self.unreadable.files > self.read.files && self.unreadable.bytes > self.read.bytes;
        if is_mostly_unreadable || (self.files > 0 && self.read.files == 0) {
            return Err(Error::UnusableFiles {
                count: self.files,
                total: self.files + self.read.files,
                first: self.named_files().cloned().collect(),
            });
        }
        Ok(())
    }

    pub(crate) fn notes(&self) -> Vec<Note> {
        let files = Vec::from_iter(
            self.named_files()
                .map(|(name, error)| format!("{name} ({})", error.reason())),
        );
        let more_files = self.files - files.len();
        let places = self.first_broken_lines.iter();
        let more_lines = self.broken_lines - places.clone().map(|(_, place)| place.lines()).sum::<usize>();
        let places = places.map(|(name, place)| format!("{} of {name}", describe(place)));
        let ignored = |count, noun, what| Note::new(format!("Ignored {} {what}", counted(count, noun)), Vec::new(), 0);
        let notes = [
            (
                self.files,
                Note::new(format!("Skipped {}", counted(self.files, "file")), files, more_files),
            ),
            (
                self.broken_lines,
                Note::new(
                    format!("Skipped {}", counted(self.broken_lines, "unreadable line")),
                    places.collect(),
                    more_lines,
                ),
            ),
            (
                self.lines_without_spans,
                ignored(
                    self.lines_without_spans,
                    "line",
                    "with no spans, such as metrics or logs",
                ),
            ),
            (
                self.nul_bytes,
                ignored(
                    self.nul_bytes,
                    "NUL byte",
                    "between lines, which log rotation can leave",
                ),
            ),
        ];
        notes
            .into_iter()
            .filter(|(count, _)| *count > 0)
            .map(|(_, note)| note)
            .collect()
    }
}

fn describe(Place { first, last, is_partly_read }: &Place) -> String {
    let part = if *is_partly_read { "the end of " } else { "" };
    if first == last {
        format!("{part}line {first}")
    } else {
        format!("{part}lines {first} to {last}")
    }
}
