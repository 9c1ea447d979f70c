//! The learner's place in a text, which survives a resize and changes to the text above it.

use super::fold::letters;

/// How many letters it takes to recognise a passage.
const PASSAGE_LENGTH: usize = 24;
/// How many passages to try, going up from the place. A table's cells change their order with the width.
const MAX_PASSAGES: usize = 80;

/// Where the window starts.
#[derive(Clone, Debug, Default)]
pub(in crate::watch) enum Place {
    #[default]
    Top,
    /// The result of scrolling. It is only meaningful until the text is laid out differently.
    Row(usize),
    Text(Bookmark),
}

/// A position among a text's letters and digits, which wrapping leaves alone.
#[derive(Clone, Debug)]
pub(in crate::watch) struct Bookmark {
    letters: Vec<char>,
    letters_above: usize,
    /// How many rows without letters are at the top of the window.
    blank_rows: usize,
}

impl Place {
    /// The place of the text on this row.
    pub(super) fn of(rows: &[String], row: usize) -> Place {
        if row == 0 {
            return Place::Top;
        }
        let rows: Vec<Vec<char>> = rows.iter().map(|row| letters(row)).collect();
        Place::Text(Bookmark {
            letters_above: rows.iter().take(row).map(Vec::len).sum(),
            blank_rows: rows.iter().skip(row).take_while(|row| row.is_empty()).count(),
            letters: rows.concat(),
        })
    }

    /// The row that has this place now. It may be past the end.
    pub(super) fn row(&self, rows: &[String]) -> usize {
        let bookmark = match self {
            Place::Top => return 0,
            Place::Row(row) => return *row,
            Place::Text(bookmark) => bookmark,
        };
        let rows: Vec<Vec<char>> = rows.iter().map(|row| letters(row)).collect();
        let (position, mut seen) = (bookmark.position_in(&rows.concat()), 0);
        let above = rows.iter().take_while(|row| {
            seen += row.len();
            seen <= position
        });
        above.count().saturating_sub(bookmark.blank_rows)
    }
}

impl Bookmark {
    /// Measures from the closest passage, at the bookmark or above it, that `now` still has.
    fn position_in(&self, now: &[char]) -> usize {
        if now == self.letters {
            return self.letters_above;
        }
        let starts = (0..=self.letters_above).rev().step_by(PASSAGE_LENGTH);
        let found = starts.take(MAX_PASSAGES).find_map(|start| {
            let passage = self.letters.get(start..start + PASSAGE_LENGTH)?;
            let windows = now.windows(PASSAGE_LENGTH).enumerate();
            let matches = windows.filter_map(|(at, window)| (window == passage).then_some(at));
            Some(matches.min_by_key(|at| at.abs_diff(start))? + self.letters_above - start)
        });
        found.unwrap_or(self.letters_above)
    }
}

#[cfg(test)]
mod tests {
    use super::super::fold::fold;
    use super::*;

    fn essay() -> String {
        let paragraph = |n| format!("\x1b[1mPart {n}.\x1b[0m {}\n\n───\n", "and so on ".repeat(9));
        (1..=9).map(paragraph).collect()
    }

    #[test]
    fn every_row_of_an_unchanged_text_is_found_again() {
        let rows = fold(&essay(), 30);
        for row in 0..rows.len() {
            assert_eq!(Place::of(&rows, row).row(&rows), row);
        }
    }

    #[test]
    fn a_place_follows_its_text_to_another_width_and_past_an_insertion() {
        let start = |rows: &[String]| rows.iter().position(|row| row.contains("Part 7.")).unwrap();
        let rows = fold(&essay(), 30);
        let place = Place::of(&rows, start(&rows));
        let longer = "A new note.\n".repeat(20) + &essay();
        for rows in [fold(&essay(), 70), fold(&longer, 30), fold(&longer, 20)] {
            assert_eq!(place.row(&rows), start(&rows));
        }
    }
}
