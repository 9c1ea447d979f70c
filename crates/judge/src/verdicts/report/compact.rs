//! Lays out a failure for an exercise's plain `cargo test`, where it should fit on one screen of 80 columns.
//!
//! It has the same words as the report's `Display`. Each label runs into its text, instead of taking a column.

use super::Report;
use crate::example::Line;
use crate::verdict::TestId;
use std::fmt;

const WIDTH: usize = 80;

pub(super) fn text(report: &Report) -> String {
    Compact(report).to_string()
}

/// A paragraph that hangs from `margin`.
pub(super) fn wrapped(margin: &str, text: &str) -> String {
    fmt::from_fn(|f| write_wrapped(f, margin, margin.chars().count(), text)).to_string()
}

struct Compact<'a>(&'a Report);

impl fmt::Display for Compact<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Compact(report) = self;
        let short = TestId { step: report.step.clone(), test: report.test.clone() }.short(&report.design);
        write_wrapped(f, "✗ ", 2, &format!("{short}  {}", report.title()))?;
        writeln!(f)?;
        let [(label, observed), explanation @ ..] = report.lines();
        write_paragraph(f, label, observed)?;
        if let Some(example) = &report.example {
            write_paragraph(f, "example", &example.heading())?;
            for (margin, line) in example.lines_with_tables() {
                let margin = format!("  {margin}");
                match line {
                    Line::Text(text) => write_wrapped(f, &margin, margin.chars().count(), text)?,
                    Line::TableRow(row) => writeln!(f, "{margin}{row}")?,
                }
            }
            writeln!(f)?;
        }
        for (label, text) in explanation {
            write_paragraph(f, label, text)?;
        }
        let objectives = report.objective_list();
        // The list ends with its basis, which fits beside the label.
        if let Some((results, basis)) = objectives.rsplit_once('\n') {
            write_paragraph(f, &format!("objectives ({basis})"), &format!("\n{results}"))?;
        }
        Ok(())
    }
}

/// Writes a label and its first line from the left edge. Further lines are indented, and keep their own indentation.
fn write_paragraph(f: &mut fmt::Formatter<'_>, label: &str, text: &str) -> fmt::Result {
    let mut lines = text.lines();
    match lines.next() {
        None => return Ok(()),
        // Keep a command on one line, so that it can be copied.
        Some(command) if command.starts_with("cargo ") => writeln!(f, "{label}: {command}")?,
        Some(first) => {
            let colon = if label.ends_with("as if") { "" } else { ":" };
            write_wrapped(f, "", 4, format!("{label}{colon} {first}").trim_end())?;
        }
    }
    lines.try_for_each(|line| {
        let text = line.trim_start_matches(' ');
        let indent = 2 + line.len() - text.len();
        write_wrapped(f, &" ".repeat(indent), indent + 2, text)
    })
}

/// Starts the text after `margin`, and continues it at column `indent`.
fn write_wrapped(f: &mut fmt::Formatter<'_>, margin: &str, indent: usize, text: &str) -> fmt::Result {
    let (mut line, mut is_empty) = (margin.to_owned(), true);
    // Split only at ASCII spaces, so that a number stays with its unit.
    for word in text.split(' ') {
        if !is_empty && line.chars().count() + 1 + word.chars().count() > WIDTH {
            writeln!(f, "{line}")?;
            line = " ".repeat(indent);
        } else if !is_empty {
            line.push(' ');
        }
        line += word;
        is_empty = false;
    }
    writeln!(f, "{line}")
}
