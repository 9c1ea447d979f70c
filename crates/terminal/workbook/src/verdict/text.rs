//! Formats a failure for the terminal.

use super::Failure;
use cli_support::term::{Term, Tone, display_width};
use cli_support::text::visible;
use judge::Kind;
use judge::example::{Example, Line};

/// Width of the label column, including padding.
const INDENT: usize = 26;
/// Minimum width for text beside its label. With less, the text goes below.
const MIN_TEXT_WIDTH: usize = 40;

/// What a [`headline`] says about the number of tests that pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PassCount {
    /// Every test has finished.
    Known,
    /// Holds the number's place, so that filling it in moves nothing.
    Pending,
    /// For a headline that can't be updated.
    Omitted,
}

/// Renders a failure with the step's name and what to do next.
pub fn render(term: &Term, short: &str, failure: &Failure) -> String {
    headline(term, short, failure, PassCount::Known) + &explanation(term, failure)
}

/// The line that names the failed test, followed by a blank line.
pub fn headline(term: &Term, short: &str, failure: &Failure, count: PassCount) -> String {
    let v = &failure.verdict;
    let mut out = String::new();
    let mark = if v.kind == Kind::Uncommitted {
        "○".to_owned()
    } else {
        term.tone(Tone::Bad, "✗")
    };
    let head = format!("{mark} {}  ", term.tone(Tone::Strong, short));
    out += term.hang(&head, 4, &v.title()).trim_end();
    let passing = match count {
        PassCount::Known => Some(failure.passing.to_string()),
        PassCount::Pending => Some("…".into()),
        PassCount::Omitted => None,
    };
    if let Some(passing) = passing.filter(|_| failure.tests > 1) {
        let count = |passing: &str| format!("({passing} of {} tests pass)", failure.tests);
        let widest = count(&failure.tests.to_string()).len();
        let gap = if term.fits(display_width(&out) + 3 + widest) {
            "   "
        } else {
            "\n    "
        };
        out += gap;
        out += &term.tone(Tone::Faint, &count(&passing));
    }
    out + "\n\n"
}

/// The [`diagnosis`] and the [`replay`] command, followed by the failing test's [`objectives`].
pub fn explanation(term: &Term, failure: &Failure) -> String {
    diagnosis(term, failure) + &replay(term, failure) + &objectives(term, failure)
}

/// What was observed, its likely cause and what to do next.
pub fn diagnosis(term: &Term, failure: &Failure) -> String {
    let v = &failure.verdict;
    let mut out = String::new();
    let [lines @ .., _replay] = v.lines();
    for (head, text) in lines {
        out += &line_of(term, head, text);
    }
    if let (Kind::Crash | Kind::Timeout, Some(place)) = (v.kind, &failure.place) {
        out += &line_of(term, "where", place);
    }
    out
}

/// The [`diagnosis`] of a worksheet's unexplained miss, without the column of labels, so that it fits a small window.
pub fn miss(term: &Term, failure: &Failure) -> String {
    let v = &failure.verdict;
    // Each option is a key, with its text indented on the next line.
    let options = v.instead.replace("\n    ", ": ");
    let line = |line: &str| {
        let line = visible(line, line.len());
        match line.strip_prefix("  ").and_then(|option| option.split_once(": ")) {
            Some((key, text)) => term.hang(&format!("  {}: ", term.tone(Tone::Strong, key)), 4, text),
            None => term.hang("", 2, &line),
        }
    };
    let [observed, options] = [&v.observed, &options].map(|text| text.lines().map(line).collect::<String>());
    let [_, explained, _, ask, _] = v.lines().map(|(head, text)| line_of(term, head, text));
    format!("{observed}\n{options}\n{explained}{ask}")
}

/// The command that replays the failure, if there is one.
pub fn replay(term: &Term, failure: &Failure) -> String {
    let [.., (head, command)] = failure.verdict.lines();
    line_of(term, head, command)
}

/// Each objective of the failing test with its uncertainty, after a blank line. Empty if none was measured.
pub fn objectives(term: &Term, failure: &Failure) -> String {
    match failure.verdict.objective_list().as_str() {
        "" => String::new(),
        list => format!("\n{}", line_of(term, "objectives", list)),
    }
}

/// One real case of the failure, after a blank line.
pub fn example(term: &Term, example: &Example) -> String {
    let mut out = format!("\n{}\n", line_of(term, "example", &example.heading()));
    for (margin, line) in example.lines_with_tables() {
        let head = format!("    {margin}");
        out += &match line {
            Line::Text(text) => term.hang(&head, display_width(&head), text),
            Line::TableRow(row) if term.fits(display_width(&head) + display_width(&row)) => format!("{head}{row}\n"),
            // Wrapping would mix up the columns, so a narrow terminal loses the margin instead.
            Line::TableRow(row) => format!("{row}\n"),
        };
    }
    out
}

/// Formats a label and its text side by side, or stacked on a narrow terminal.
fn line_of(term: &Term, head: &str, text: &str) -> String {
    let faint = term.tone(Tone::Faint, head);
    let below = !term.fits(INDENT + MIN_TEXT_WIDTH);
    let mut out = String::new();
    for (i, part) in text.lines().enumerate() {
        // A verdict can quote the answer's panic message.
        let part = &visible(part, part.len());
        let mut head = if i == 0 { format!("  {faint}") } else { String::new() };
        // List items keep their indentation when wrapped.
        let own = part.len() - part.trim_start_matches(' ').len();
        let mut indent = INDENT + own;
        if below {
            if i == 0 {
                out += &format!("{head}\n");
            }
            (head, indent) = (String::new(), 4 + own);
        }
        out += &if part.starts_with("cargo ") {
            term.command(&head, indent, part)
        } else {
            term.hang(&head, indent, part)
        };
    }
    out
}
