//! A CSV file that is written back with the same delimiter, line endings and UTF-8 byte order mark.

use crate::gradebook::BOM;
use anyhow::{Context, Result, ensure};
use csv::{ReaderBuilder, StringRecord, Terminator, WriterBuilder};
use std::collections::BTreeMap;
use std::ops::Range;

pub(super) struct Table {
    pub(super) delimiter: u8,
    terminator: Terminator,
    has_bom: bool,
    /// The header, and then the records.
    rows: Vec<StringRecord>,
}

impl Table {
    pub(super) fn parse(bytes: &[u8]) -> Result<Table> {
        let text = text_decoder::decode(bytes)?;
        // The first heading is one word.
        let delimiter = text.bytes().find(|byte| b",;\t".contains(byte)).unwrap_or(b',');
        let mut rows: Vec<StringRecord> = ReaderBuilder::new()
            .delimiter(delimiter)
            .has_headers(false)
            .flexible(true)
            .from_reader(text.as_bytes())
            .into_records()
            .collect::<Result<_, _>>()?;
        // Canvas and spreadsheets add empty cells and rows.
        let width = |row: &StringRecord| (1..=row.len()).rfind(|width| !row[width - 1].trim().is_empty());
        let expected = rows.iter().find_map(width).context("it is empty")?;
        for (row, number) in rows.iter().zip(1..) {
            ensure!(
                width(row).is_none_or(|width| (width..=row.len()).contains(&expected)),
                "row {number} does not have as many cells as the header, which must be the first row; download it again"
            );
        }
        rows.retain(|row| width(row).is_some());
        let terminator = if text.contains("\r\n") {
            Terminator::CRLF
        } else {
            Terminator::Any(b'\n')
        };
        Ok(Table { delimiter, terminator, has_bom: bytes.starts_with(BOM.as_bytes()), rows })
    }

    pub(super) fn records(&self) -> Range<usize> {
        1..self.rows.len()
    }

    pub(super) fn headings(&self) -> impl Iterator<Item = &str> {
        self.rows[0].iter().map(str::trim)
    }

    pub(super) fn column(&self, heading: &str) -> Option<usize> {
        self.headings().position(|each| each.eq_ignore_ascii_case(heading))
    }

    pub(super) fn cell(&self, row: usize, column: usize) -> &str {
        self.rows[row][column].trim()
    }

    /// The cell under a heading, which is empty if there is no such column.
    pub(super) fn field(&self, row: usize, heading: &str) -> &str {
        self.column(heading).map_or("", |column| self.cell(row, column))
    }

    /// A CSV file of these rows and columns, with the `numbers`, by row, in `number_column`.
    pub(super) fn write(
        &self,
        rows: impl Iterator<Item = usize>,
        columns: &[usize],
        number_column: usize,
        numbers: &BTreeMap<usize, String>,
    ) -> String {
        let mut bytes = Vec::from(if self.has_bom { BOM } else { "" });
        let mut writer = WriterBuilder::new()
            .delimiter(self.delimiter)
            .terminator(self.terminator)
            .from_writer(&mut bytes);
        for row in rows {
            let cell = |&column: &usize| match numbers.get(&row) {
                Some(number) if column == number_column => number,
                _ => self.rows[row].get(column).unwrap_or_default(),
            };
            writer
                .write_record(columns.iter().map(cell))
                .expect("the rows are equally wide, and memory can be written");
        }
        drop(writer);
        String::from_utf8(bytes).expect("the cells are UTF-8")
    }
}
