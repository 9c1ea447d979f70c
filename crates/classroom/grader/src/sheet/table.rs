//! A CSV file whose cells can be replaced without changing any other byte.
//!
//! The `csv` crate would rewrite the quoting, and an LMS's quotes keep a student's `a;=1` from becoming a formula.

use crate::gradebook::BOM;
use anyhow::{Context, Result, ensure};
use csv_core::{ReadFieldResult, ReaderBuilder};
use std::collections::BTreeMap;
use std::ops::Range;

pub(super) struct Table {
    text: String,
    pub(super) delimiter: char,
    /// The header, and then the records.
    rows: Vec<Vec<Cell>>,
}

struct Cell {
    value: String,
    /// Its place in the text, including any quotation marks.
    span: Range<usize>,
}

impl Table {
    pub(super) fn parse(bytes: Vec<u8>) -> Result<Table> {
        // Excel needs the byte order mark to read the result as UTF-8.
        let mark = if bytes.starts_with(BOM.as_bytes()) { BOM } else { "" };
        let text = mark.to_owned() + &text_decoder::decode(&bytes)?;
        // The first heading is one word.
        let delimiter = text.chars().find(|c| [',', ';', '\t'].contains(c)).unwrap_or(',');
        let mut rows = split(&text, delimiter);
        // Canvas and spreadsheets add empty cells and rows.
        let width = |row: &Vec<Cell>| {
            row.iter()
                .rposition(|cell| !cell.value.trim().is_empty())
                .map(|last| last + 1)
        };
        let expected = rows.iter().find_map(width).context("it is empty")?;
        for (row, number) in rows.iter().zip(1..) {
            ensure!(
                width(row).is_none_or(|width| (width..=row.len()).contains(&expected)),
                "row {number} does not have as many cells as the header, which must be the first row; download it again"
            );
        }
        rows.retain(|row| width(row).is_some());
        Ok(Table { text, delimiter, rows })
    }

    pub(super) fn records(&self) -> Range<usize> {
        1..self.rows.len()
    }

    pub(super) fn headings(&self) -> impl Iterator<Item = &str> {
        self.rows[0].iter().map(|cell| cell.value.trim())
    }

    pub(super) fn column(&self, heading: &str) -> Option<usize> {
        self.headings().position(|each| each.eq_ignore_ascii_case(heading))
    }

    pub(super) fn cell(&self, row: usize, column: usize) -> &str {
        self.rows[row][column].value.trim()
    }

    /// The cell under a heading, which is empty if there is no such column.
    pub(super) fn field(&self, row: usize, heading: &str) -> &str {
        self.column(heading).map_or("", |column| self.cell(row, column))
    }

    /// The file with these numbers, by row, in one column.
    pub(super) fn with(&self, column: usize, numbers: &BTreeMap<usize, String>) -> String {
        let mut text = self.text.clone();
        for (&row, number) in numbers.iter().rev() {
            text.replace_range(self.rows[row][column].span.clone(), &self.quoted(number));
        }
        text
    }

    /// Only the `headers` and the rows that have a number, with only the `kept` columns before the numbers' column.
    pub(super) fn excerpt(
        &self,
        headers: &[usize],
        kept: &[usize],
        column: usize,
        numbers: &BTreeMap<usize, String>,
    ) -> String {
        let raw = |row: usize, column: usize| &self.text[self.rows[row][column].span.clone()];
        let mut text = String::new();
        for &row in headers.iter().chain(numbers.keys()) {
            for &column in kept {
                text += raw(row, column);
                text.push(self.delimiter);
            }
            text += &numbers
                .get(&row)
                .map_or(raw(row, column).into(), |number| self.quoted(number));
            text += if self.text.contains("\r\n") { "\r\n" } else { "\n" };
        }
        text
    }

    fn quoted(&self, number: &str) -> String {
        let quote = if number.contains(self.delimiter) { "\"" } else { "" };
        format!("{quote}{number}{quote}")
    }
}

fn split(text: &str, delimiter: char) -> Vec<Vec<Cell>> {
    let mut reader = ReaderBuilder::new().delimiter(delimiter as u8).build();
    let (mut rows, mut row, mut value) = (Vec::new(), Vec::new(), vec![0; text.len() + 1]);
    let (mut start, mut end, mut length) = (0, 0, 0);
    loop {
        let (result, read, written) = reader.read_field(&text.as_bytes()[end..], &mut value[length..]);
        (end, length) = (end + read, length + written);
        match result {
            ReadFieldResult::Field { record_end } => {
                // The reader also consumes the separator after a cell, and any line ends before it.
                let raw = text[start..end].trim_start_matches(['\r', '\n']);
                let span = match raw.len() {
                    0 => start..start,
                    size => end - size..end - usize::from(read > 0),
                };
                row.push(Cell { value: String::from_utf8_lossy(&value[..length]).into(), span });
                (start, length) = (end, 0);
                if record_end {
                    rows.push(std::mem::take(&mut row));
                }
            }
            ReadFieldResult::End => return rows,
            ReadFieldResult::InputEmpty | ReadFieldResult::OutputFull => {}
        }
    }
}
