//! One real case from a failing run: a victim's story, or a chart of an overload.
//!
//! The design builds it and draws it. Tools only lay out its text, or insert one of its drawings.

use crate::capture;
use crate::verdict::write_hanging;
use serde::{Deserialize, Serialize};
use std::{env, fmt};

/// Set this environment variable, with `DSR_VERDICTS`, to fill in [`Report::example`](crate::Report::example).
pub const RECORD_EXAMPLE: &str = "DSR_RECORD_EXAMPLE";

/// Whether a failing test should make the extra run that an example needs.
///
/// Plain `cargo test` has only one chance to show it. Tools report the verdict first, and ask for it afterwards.
pub fn is_requested() -> bool {
    match capture::current_test() {
        Some(_) => capture::options().example,
        None => env::var_os("DSR_VERDICTS").is_none() || env::var_os(RECORD_EXAMPLE).is_some(),
    }
}

/// A case that illustrates the first unmet objective.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Example {
    /// What went wrong: `Order 231 was charged twice`.
    pub title: String,
    /// Where the case comes from: `one of 145 such orders with seed 1`.
    pub basis: String,
    /// The seed of its run.
    pub seed: u64,
    /// What the drawings show.
    pub kind: Kind,
    /// Whether the drawings answer a worksheet question.
    pub is_spoiler: bool,
    /// What happened, in order.
    pub events: Vec<Event>,
    /// The same figure at several widths, widest first.
    pub drawings: Vec<Drawing>,
}

/// What an example's drawings show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Kind {
    /// A sequence diagram of all the events.
    #[default]
    Story,
    /// A chart of the run, which the events add to.
    Chart,
}

/// One step of an example.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Event {
    /// When it happened, with a unit. It is empty for [`Mark::Repeat`].
    pub time: String,
    /// What kind of step it is.
    pub mark: Mark,
    /// What happened. For a decision, the first line is the call, and a second line may give its consequence.
    pub text: String,
    /// A decision's input that lists several components. It belongs below the first line of `text`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub table: Option<Table>,
}

impl Event {
    /// Creates an event.
    pub fn new(time: String, mark: Mark, text: String) -> Event {
        Event { time, mark, text, table: None }
    }
}

/// A few columns of short values, narrow enough for a phone.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Table {
    /// The name of each column.
    pub header: Vec<String>,
    /// The cells of each row. The first one names the row.
    pub rows: Vec<Vec<String>>,
}

impl Table {
    /// Creates a table.
    pub fn new(header: Vec<String>, rows: Vec<Vec<String>>) -> Table {
        Table { header, rows }
    }

    /// The header and the rows, with the first column aligned left and the others right.
    fn aligned(&self) -> Vec<String> {
        let rows = || std::iter::once(&self.header).chain(&self.rows);
        let padded = |(column, cell): (usize, &String)| {
            let cells = rows().filter_map(|row| row.get(column));
            let width = cells.map(|cell| cell.chars().count()).max().unwrap_or(0);
            match column {
                0 => format!("{cell:<width$}"),
                _ => format!("  {cell:>width$}"),
            }
        };
        rows().map(|row| row.iter().enumerate().map(padded).collect()).collect()
    }
}

/// One line of an example in a terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line<'a> {
    /// Text that may be wrapped.
    Text(&'a str),
    /// A row of a table, whose spacing must be kept.
    TableRow(String),
}

/// The part that an event plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Mark {
    /// Something that the system did.
    Plain,
    /// A fault that the scenario injected.
    Fault,
    /// A call to the learner's code.
    Decision,
    /// The damage that the objective counts.
    Failure,
    /// Stands for steps that repeat the ones before it.
    Repeat,
}

impl Mark {
    /// The character that precedes the event in a terminal.
    pub fn symbol(self) -> char {
        match self {
            Mark::Plain => ' ',
            Mark::Fault => '!',
            Mark::Decision => '>',
            Mark::Failure => '✗',
            Mark::Repeat => '⋮',
        }
    }
}

/// An example's figure at one width.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Drawing {
    /// The width in CSS pixels.
    pub width: u32,
    /// An `<svg>` element.
    pub svg: String,
}

impl Drawing {
    /// Creates a drawing.
    pub fn new(width: u32, svg: String) -> Drawing {
        Drawing { width, svg }
    }
}

impl Example {
    /// The title, followed by the basis in parentheses.
    pub fn heading(&self) -> String {
        format!("{} ({})", self.title, self.basis)
    }

    /// The events as lines for a terminal. Each has a margin of the same width, with the time and mark, and its text.
    pub fn lines_with_tables(&self) -> Vec<(String, Line<'_>)> {
        let widths = self.events.iter().map(|event| event.time.chars().count());
        let width = widths.max().unwrap_or(0);
        let mut lines = Vec::new();
        for event in &self.events {
            for (index, text) in event.text.lines().enumerate() {
                let margin = match index {
                    0 => format!("{:>width$}  {} ", event.time, event.mark.symbol()),
                    _ => " ".repeat(width + 4),
                };
                lines.push((margin, Line::Text(text)));
                if let (0, Some(table)) = (index, &event.table) {
                    let rows = table.aligned().into_iter();
                    lines.extend(rows.map(|row| (" ".repeat(width + 4), Line::TableRow(format!("  {row}")))));
                }
            }
        }
        lines
    }

    /// The same lines as [`Example::lines_with_tables`], without the tables.
    pub fn lines(&self) -> Vec<(String, &str)> {
        let lines = self.lines_with_tables().into_iter();
        Vec::from_iter(lines.filter_map(|(margin, line)| match line {
            Line::Text(text) => Some((margin, text)),
            Line::TableRow(_) => None,
        }))
    }

    /// Lists the events between blank lines, for `cargo test`.
    pub(crate) fn write_events(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f)?;
        for (margin, line) in self.lines_with_tables() {
            let head = format!("    {margin}");
            match line {
                Line::Text(text) => write_hanging(f, &head, head.chars().count(), text)?,
                Line::TableRow(row) => writeln!(f, "{head}{row}")?,
            }
        }
        writeln!(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::verdict::TestId;
    use crate::{Report, Verdict};

    fn test_id() -> TestId {
        TestId { step: "step3_operate".into(), test: "resumes".into() }
    }

    #[test]
    fn the_example_is_printed_below_what_was_observed() {
        let event = |time: &str, mark, text: &str| Event::new(time.into(), mark, text.into());
        let mut report = Report::from(Verdict::fail("12-x", &test_id(), crate::Kind::Trade));
        report.verdict.observed = "2% were charged twice".into();
        report.verdict.ask = "why?".into();
        report.example = Some(Example {
            title: "Order 7 was charged twice".into(),
            basis: "seed 1".into(),
            events: vec![
                event(
                    "41 s",
                    Mark::Decision,
                    "decide(age: 41 s) → Retry\nthe response is lost",
                ),
                event("24 h 2 min", Mark::Failure, "the card is charged again"),
            ],
            ..Example::default()
        });
        let expected = "\
observed               2% were charged twice
example                Order 7 was charged twice (seed 1)

          41 s  > decide(age: 41 s) → Retry
                  the response is lost
    24 h 2 min  ✗ the card is charged again

ask yourself           why?
";
        assert!(report.to_string().contains(expected), "{report}");
    }

    #[test]
    fn a_table_is_aligned_below_its_call_and_stored_only_if_there_is_one() {
        let mut event = Event::new("4 s".into(), Mark::Decision, "route() → Send(7)\nit waits".into());
        let stored = serde_json::to_value(&event).unwrap();
        assert!(stored.get("table").is_none());
        assert_eq!(serde_json::from_value::<Event>(stored).unwrap(), event);

        let table = r#"{"header": ["id", "queued"], "rows": [["7", "12"], ["100", "0"]]}"#;
        event.table = serde_json::from_str(table).unwrap();
        let mut report = Report::from(Verdict::fail("13-x", &test_id(), crate::Kind::Trade));
        report.verdict.observed = "2% were late".into();
        report.example = Some(Example { events: vec![event], ..Example::default() });
        let expected = "
    4 s  > route() → Send(7)
             id   queued
             7        12
             100       0
           it waits
";
        assert!(report.to_string().contains(expected), "{report}");
    }

    #[test]
    fn a_captured_test_records_an_example_only_on_request() {
        for example in [false, true] {
            let options = capture::Options { example, ..capture::Options::default() };
            capture::run(test_id(), options, || assert_eq!(is_requested(), example));
        }
    }
}
