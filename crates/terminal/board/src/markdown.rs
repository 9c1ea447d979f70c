//! Renders the board as Markdown, with tables instead of figures.

use super::page::{instructions, missing, title, worksheet_counts};
use super::question::{Quote, Responses};
use super::{Board, MARK};
use cli_support::text::markdown as plain;
use figures::Intervals;
use std::fmt::Write as _;

/// Renders the document.
pub(crate) fn markdown(board: &Board) -> String {
    let mut out = format!("{MARK}\n\n# {}\n", plain(&title(board)));
    for line in instructions(board) {
        let _ = write!(out, "\n{line}\n");
    }
    for section in &board.sections {
        let title = format!("{} {}", section.entry.number(), section.entry.manifest.title);
        let _ = write!(out, "\n## {}\n\n{}.\n", plain(&title), worksheet_counts(section));
        for asked in &section.asked {
            question(&mut out, asked);
        }
        if !section.verdicts.is_empty() {
            out += "\n### Verdicts\n";
        }
        for (head, quote) in &section.verdicts {
            let _ = write!(out, "\n#### {head}\n");
            list(&mut out, quote);
        }
    }
    if !board.skipped.is_empty() {
        out += "\n## Skipped files\n\n";
        for left in &board.skipped {
            let _ = writeln!(out, "- {}: {}", plain(board.name_of(left)), plain(&left.why));
        }
    }
    out
}

fn question(out: &mut String, asked: &Responses) {
    let q = asked.question;
    let _ = write!(
        out,
        "\n### {} ({})\n\n{}; {}.\n",
        plain(&q.text),
        plain(&q.unit),
        q.axis.words(),
        asked.describe_disagreement()
    );
    if let Some(revealed) = asked.revealed() {
        let _ = write!(out, "\n**{}**\n", plain(&revealed));
    }
    for line in missing(asked) {
        let _ = write!(out, "\n{}\n", plain(&line));
    }
    if !asked.intervals.is_empty() {
        table(out, &asked.whole(), asked.truth.is_some());
    }
    list(out, &asked.reasons);
}

fn table(out: &mut String, figure: &Intervals, revealed: bool) {
    let columns = if revealed { 4 } else { 3 };
    let _ = write!(
        out,
        "\n| {} |\n|{}\n",
        Intervals::HEAD[..columns].join(" | "),
        "---|".repeat(columns)
    );
    for row in figure.rows() {
        let cells: Vec<String> = row[..columns].iter().map(|c| plain(c)).collect();
        let _ = writeln!(out, "| {} |", cells.join(" | "));
    }
}

fn list(out: &mut String, quote: &[Quote]) {
    if !quote.is_empty() {
        out.push('\n');
    }
    for Quote { who, words } in quote {
        let _ = writeln!(out, "- **{}**: {}", plain(who), plain(words));
    }
}
