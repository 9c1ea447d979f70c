//! Lays out a table as columns or, if its cells are too long for that, as one record per row.

use super::layout::styled;
use cli_support::term::{Term, Tone, display_width, wrap};

const GAP: &str = "  ";
/// A cell that needs more lines than this is prose, which reads better at full width.
const MAX_CELL_LINES: usize = 3;
const BULLET_WIDTH: usize = 2;
/// A longer label would leave too little room for the other cells, so its own cell runs on from it.
const MAX_LABEL_WIDTH: usize = 20;
/// Prose in a narrower column is harder to read than prose that runs on from its label.
const MIN_CELL_WIDTH: usize = 40;

/// The first row is the header, and all rows have the same length.
pub(super) fn lay_out(term: &Term, rows: &[Vec<String>]) -> String {
    let Some((head, body)) = rows.split_first() else {
        return String::new();
    };
    columns(term, rows).unwrap_or_else(|| records(term, head, body))
}

fn longest_word(cell: &str) -> usize {
    wrap(cell, 1).iter().map(|word| display_width(word)).max().unwrap_or(0)
}

/// Starts each column at its longest word, then shares out the rest: first to the body, and then to the header.
fn widths(rows: &[Vec<String>], available: usize) -> Option<Vec<usize>> {
    let widest = |rows: &[Vec<String>], column: usize, measure: fn(&str) -> usize| {
        rows.iter()
            .filter_map(|row| row.get(column))
            .map(|cell| measure(cell))
            .max()
            .unwrap_or(0)
    };
    let count = rows[0].len();
    let mut widths: Vec<_> = (0..count).map(|column| widest(rows, column, longest_word)).collect();
    let mut spare = (available + GAP.len()).checked_sub(widths.iter().map(|width| width + GAP.len()).sum())?;
    for part in [&rows[1..], rows] {
        let wanted: Vec<_> = (0..count).map(|column| widest(part, column, display_width)).collect();
        while spare > 0
            && let Some(narrowest) = (0..count).filter(|&i| widths[i] < wanted[i]).min_by_key(|&i| widths[i])
        {
            widths[narrowest] += 1;
            spare -= 1;
        }
    }
    Some(widths)
}

fn columns(term: &Term, rows: &[Vec<String>]) -> Option<String> {
    let widths = widths(rows, term.width)?;
    let body: Vec<_> = rows[1..].iter().map(|cells| row(cells, &widths, GAP)).collect();
    let tallest = body.iter().map(|row| row.lines().count()).max().unwrap_or(0);
    let head: Vec<_> = rows[0].iter().map(|cell| styled(term, Tone::Strong, cell)).collect();
    let rule: Vec<_> = widths.iter().map(|width| "─".repeat(*width)).collect();
    let between = if tallest > 1 { "\n" } else { "" };
    (tallest <= MAX_CELL_LINES).then(|| row(&head, &widths, GAP) + &row(&rule, &widths, GAP) + &body.join(between))
}

fn row(cells: &[String], widths: &[usize], gap: &str) -> String {
    let cells: Vec<_> = cells
        .iter()
        .zip(widths)
        .map(|(cell, width)| wrap(cell, *width))
        .collect();
    let mut out = String::new();
    for index in 0..cells.iter().map(Vec::len).max().unwrap_or(0) {
        let mut line = String::new();
        for (cell, width) in cells.iter().zip(widths) {
            let text = cell.get(index).map_or("", String::as_str);
            line += &format!("{text}{}{gap}", " ".repeat(width.saturating_sub(display_width(text))));
        }
        out += &format!("{}\n", line.trim_end());
    }
    out
}

/// Each record starts with its first cell. The other cells line up beside their labels, if there is room.
fn records(term: &Term, head: &[String], body: &[Vec<String>]) -> String {
    let label = |name: &String| {
        let has_colon = !(name.is_empty() || name.ends_with(['?', '…']));
        styled(
            term,
            Tone::Faint,
            &format!("{name}{}", if has_colon { ":" } else { "" }),
        )
    };
    let labels: Vec<_> = head.iter().map(label).collect();
    let is_used = |column: &usize| body.iter().any(|cells| !cells[*column].is_empty());
    let widths = (1..labels.len())
        .filter(is_used)
        .map(|column| display_width(&labels[column]));
    let label_width = widths.filter(|width| *width <= MAX_LABEL_WIDTH).max().unwrap_or(0);
    let cell_width = term.width.saturating_sub(BULLET_WIDTH + label_width + 1);
    // Only continuation lines keep the deeper indent.
    let hanging = |marker, text: String| term.hang("", 4, &text).replacen("    ", marker, 1);
    let record = |cells: &Vec<String>| {
        let mut out = String::new();
        for (label, cell) in labels.iter().zip(cells).filter(|(_, cell)| !cell.is_empty()) {
            out += &if out.is_empty() {
                hanging("• ", format!("{label} {}", styled(term, Tone::Strong, cell)))
            } else if display_width(label) <= label_width && cell_width >= MIN_CELL_WIDTH.max(longest_word(cell)) {
                let cells = ["", label, cell].map(String::from);
                row(&cells, &[BULLET_WIDTH - 1, label_width, cell_width], " ")
            } else {
                hanging("  ", format!("{label} {cell}"))
            };
        }
        out
    };
    body.iter().map(record).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(width: usize, rows: &[[&str; 2]]) -> String {
        let rows: Vec<_> = rows.iter().map(|row| row.map(String::from).to_vec()).collect();
        lay_out(&Term { terminal: true, width, ..Term::PLAIN }, &rows)
    }

    #[test]
    fn the_header_wraps_before_the_body_does() {
        assert_eq!(
            table(
                30,
                &[["Policy", "Success rate at the peak"], ["Retry with backoff", "99%"]]
            ),
            "Policy              Success\n                    rate at\n                    the peak\n\
             ──────────────────  ──────────\nRetry with backoff  99%\n"
        );
    }

    #[test]
    fn a_records_cells_line_up_beside_their_labels_unless_a_label_is_long() {
        let head = ["Mechanism", "Setting", "Its default", "What this design says about it"].map(String::from);
        let advice = "Below the threshold, nothing paces the deletions";
        let cells = ["Threshold", "`limit`", "Off", advice].map(String::from);
        let term = Term { terminal: true, width: 64, ..Term::PLAIN };
        assert_eq!(
            records(&term, &head, &[cells.to_vec()]).lines().collect::<Vec<_>>(),
            [
                "• Mechanism: Threshold",
                "  Setting:     `limit`",
                "  Its default: Off",
                "  What this design says about it: Below the threshold, nothing",
                "    paces the deletions",
            ]
        );
    }

    #[test]
    fn prose_becomes_records() {
        let why = "Every client retries at once, so the queue never drains";
        assert_eq!(
            table(30, &[["Policy", "Why"], ["Retry with backoff", why]]),
            "• Policy: Retry with backoff\n  Why: Every client retries\n    at once, so the queue\n    never drains\n"
        );
    }
}
