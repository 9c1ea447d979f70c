//! Counts what one file's lines held, and decides whether enough of them were readable.

use crate::Error;

/// How many lines or files a message names.
pub(crate) const MAX_NAMED: usize = 3;

/// The lines of one record, counted from 1.
#[derive(Clone, Copy)]
pub(crate) struct Place {
    pub(crate) first: usize,
    pub(crate) last: usize,
    /// Whether it starts with complete documents, which were kept.
    pub(crate) is_partly_read: bool,
}

/// The records of one kind.
#[derive(Default)]
pub(crate) struct Lines {
    pub(crate) count: usize,
    /// The first few.
    pub(crate) places: Vec<Place>,
    records: usize,
    last_line: usize,
}

#[derive(Default)]
pub(crate) struct Tally {
    /// The number of records with spans, and how many of those followed a logger's prefix.
    pub(crate) with_spans: usize,
    pub(crate) with_prefix: usize,
    /// Valid JSON, such as metrics.
    pub(crate) without_spans: Lines,
    pub(crate) broken: Lines,
    /// Broken JSON with no logger's prefix. In a log, that is the application's own output.
    broken_without_prefix: Lines,
    /// Lines that are not JSON at all.
    pub(crate) text: Lines,
    pub(crate) nul_bytes: usize,
    /// What the file's first bytes suggest that it is.
    pub(crate) suspicion: Option<Error>,
    /// What its JSON holds instead of spans.
    pub(crate) other_data: Option<Error>,
    pub(crate) first_error: Option<Error>,
}

impl Place {
    pub(crate) fn lines(&self) -> usize {
        self.last + 1 - self.first
    }
}

impl Lines {
    pub(crate) fn add(&mut self, place: Place, records: usize) {
        self.count += place.lines();
        self.records += records;
        self.last_line = place.last;
        if self.places.len() < MAX_NAMED {
            self.places.push(place);
        }
    }

    /// Makes the latest record longer.
    pub(crate) fn extend_to(&mut self, line: usize) {
        if let Some(place) = self.places.last_mut().filter(|place| place.last == self.last_line) {
            place.last = line;
        }
        self.count += line - self.last_line;
        self.last_line = line;
    }

    fn merge(&mut self, other: Lines) {
        self.count += other.count;
        self.records += other.records;
        self.places.extend(other.places);
        self.places.sort_by_key(|place| place.first);
        self.places.truncate(MAX_NAMED);
    }
}

impl Tally {
    pub(crate) fn broken_json(&mut self, has_prefix: bool) -> &mut Lines {
        if has_prefix {
            &mut self.broken
        } else {
            &mut self.broken_without_prefix
        }
    }

    /// Counts the text as either broken or without spans. Fails if the file has no spans, or is mostly unreadable.
    pub(crate) fn judge(mut self) -> Result<Tally, Error> {
        if self.with_spans == 0 {
            return Err(self.why_no_spans());
        }
        let readable = self.with_spans + self.without_spans.records;
        self.text.merge(std::mem::take(&mut self.broken_without_prefix));
        let (text, is_log) = (std::mem::take(&mut self.text), 2 * self.with_prefix > self.with_spans);
        if is_log {
            &mut self.without_spans
        } else {
            &mut self.broken
        }
        .merge(text);
        if self.broken.records > readable {
            return Err(Error::MostlyBroken {
                broken: self.broken.records,
                total: self.broken.records + readable,
                first_line: self.broken.places[0].first,
            });
        }
        Ok(self)
    }

    fn why_no_spans(&self) -> Error {
        let cause = [&self.other_data, &self.suspicion, &self.first_error]
            .into_iter()
            .flatten()
            .next();
        cause
            .cloned()
            .unwrap_or(match (self.without_spans.records, self.text.records) {
                (0, 0) => Error::Empty,
                (json, text) if json < text => Error::NotJson,
                _ => Error::NoSpans,
            })
    }
}
