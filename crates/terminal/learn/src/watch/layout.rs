//! Arranges a page in a window: a fixed headline, a body that scrolls, then the status and the keys.

mod fold;
mod place;
mod search;

pub(super) use place::Place;
pub(super) use search::Direction;

use cli_support::term::display_width;
use fold::fold;
use std::ops::Range;

/// Smaller windows have no row to spare between the headline and the body.
const MIN_HEIGHT_FOR_GAP: usize = 20;

/// A window's size in characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Size {
    pub(super) width: usize,
    pub(super) height: usize,
}

/// A movement through the body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scroll {
    LineUp,
    LineDown,
    HalfPageUp,
    HalfPageDown,
    PageUp,
    PageDown,
    Top,
    Bottom,
}

/// What to show. The text may be styled, and of any size.
#[derive(Debug, Default)]
pub(super) struct Page {
    pub(super) headline: String,
    pub(super) body: String,
    /// One row, which shares its space with the scroll position.
    pub(super) status: String,
    /// The keys, or a question.
    pub(super) footer: String,
    /// The text to highlight in the body, if any.
    pub(super) highlight: String,
}

/// A page as it appears in a window.
#[derive(Debug, Default)]
pub(super) struct Frame {
    /// One for each row of the window.
    pub(super) rows: Vec<String>,
    /// How many of the body's rows are above the window.
    offset: usize,
    /// How many of the body's rows fit.
    body_height: usize,
    /// The body's rows, including those out of view.
    body: Vec<String>,
}

impl Frame {
    /// Lays out `page`, scrolled as near to `place` as its length allows.
    pub(super) fn new(page: &Page, Size { width, height }: Size, place: &Place) -> Frame {
        let mut rows = fold(&page.headline, width);
        // The end of a very long headline scrolls with the body.
        let mut body = rows.split_off(rows.len().min((height / 4).max(1)));
        if body.is_empty() && height >= MIN_HEIGHT_FOR_GAP {
            rows.push(String::new());
        }
        body.extend(fold(&page.body, width));

        // The body keeps at least one row, even if that leaves none for the status or the keys.
        let spare = height.saturating_sub(rows.len() + 1);
        let mut footer = fold(&page.footer, width);
        footer.truncate(spare);
        let has_status = spare > footer.len();
        let body_height = 1 + spare - footer.len() - usize::from(has_status);

        let offset = place.row(&body).min(body.len().saturating_sub(body_height));
        let position = position(offset, body.len().saturating_sub(offset + body_height));
        let highlighted = search::highlight(&body, &page.highlight);
        let visible = highlighted
            .into_iter()
            .skip(offset)
            .chain(std::iter::repeat(String::new()));
        rows.extend(visible.take(body_height));
        rows.extend(has_status.then(|| status_row(&page.status, &position, width)));
        rows.extend(footer);
        rows.truncate(height);
        Frame { rows, offset, body_height, body }
    }

    /// The place of the text at the top of the window.
    pub(super) fn place(&self) -> Place {
        Place::of(&self.body, self.offset)
    }

    /// Which of the body's rows are in view.
    pub(super) fn body_rows(&self) -> Range<usize> {
        self.offset..self.offset + self.body_height
    }

    /// The place after a movement. The next frame limits it to the end of the body.
    pub(super) fn scrolled(&self, scroll: Scroll) -> Place {
        // Keep one row in view for context.
        let page = self.body_height.saturating_sub(1).max(1);
        let half_page = self.body_height.div_ceil(2);
        Place::Row(match scroll {
            Scroll::LineUp => self.offset.saturating_sub(1),
            Scroll::LineDown => self.offset + 1,
            Scroll::HalfPageUp => self.offset.saturating_sub(half_page),
            Scroll::HalfPageDown => self.offset + half_page,
            Scroll::PageUp => self.offset.saturating_sub(page),
            Scroll::PageDown => self.offset + page,
            Scroll::Top => 0,
            Scroll::Bottom => usize::MAX,
        })
    }
}

/// The row of the first line that differs between two bodies.
pub(super) fn first_changed_row(before: &str, after: &str, width: usize) -> Option<usize> {
    let unchanged = before.lines().zip(after.lines()).position(|(a, b)| a != b)?;
    Some(
        before
            .lines()
            .take(unchanged)
            .map(|line| fold(line, width).len().max(1))
            .sum(),
    )
}

/// Says how many rows are out of view.
fn position(above: usize, below: usize) -> String {
    match (above, below) {
        (0, 0) => String::new(),
        (0, _) => format!(" ↓ {below} more"),
        (_, 0) => format!(" ↑ {above} more"),
        _ => format!(" ↑ {above} ↓ {below} more"),
    }
}

/// A rule across the window, with `left` and `right` at its ends.
fn status_row(left: &str, right: &str, width: usize) -> String {
    let right = if display_width(right) + 2 < width { right } else { "" };
    let available = width.saturating_sub(display_width(right));
    let left = fold(left, available).into_iter().next().unwrap_or_default();
    let rule = match available.saturating_sub(display_width(&left)) {
        0 => String::new(),
        gap => format!(" {}", "─".repeat(gap - 1)),
    };
    format!("{left}{rule}{right}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn page(lines: usize) -> Page {
        Page {
            headline: "✗ it fails".into(),
            body: (1..=lines).map(|n| format!("line{n}\n")).collect(),
            status: "3/72".into(),
            footer: "q quit".into(),
            highlight: String::new(),
        }
    }

    #[test]
    fn the_body_scrolls_between_the_headline_and_the_keys() {
        let size = Size { width: 20, height: 5 };
        let rows = |lines, offset| Frame::new(&page(lines), size, &Place::Row(offset)).rows;
        assert_eq!(
            rows(1, 7),
            ["✗ it fails", "line1", "", "3/72 ───────────────", "q quit"]
        );
        assert_eq!(
            rows(5, 1),
            ["✗ it fails", "line2", "line3", "3/72 ── ↑ 1 ↓ 2 more", "q quit"]
        );
        assert_eq!(rows(5, usize::MAX)[1..4], ["line4", "line5", "3/72 ────── ↑ 3 more"]);
    }

    #[test]
    fn paging_reaches_every_word_in_any_window() {
        let page = Page { headline: "✗ a long headline with many words".into(), ..page(40) };
        for (width, height) in [(100, 35), (60, 15), (12, 6), (12, 3), (12, 2)] {
            let (size, mut place, mut seen) = (Size { width, height }, Place::Top, BTreeSet::new());
            for _ in 0..60 {
                let frame = Frame::new(&page, size, &place);
                assert_eq!(frame.rows.len(), height);
                assert!(frame.rows[0].starts_with('✗'), "{frame:?}");
                assert!(frame.rows.iter().all(|row| display_width(row) <= width), "{frame:?}");
                seen.extend(frame.rows.iter().flat_map(|row| row.split(' ')).map(String::from));
                place = frame.scrolled(Scroll::PageDown);
            }
            for word in page.headline.split(' ').chain(page.body.lines()) {
                assert!(seen.contains(word), "{word} at {size:?}");
            }
        }
    }

    #[test]
    fn a_window_of_one_character_shows_the_mark() {
        assert_eq!(
            Frame::new(&page(3), Size { width: 1, height: 1 }, &Place::Top).rows,
            ["✗"]
        );
    }
}
