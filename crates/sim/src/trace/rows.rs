//! Compact trace storage, using delta-encoded timestamps and variable-width rows.

use super::Kind;
use crate::{Id, Time};

/// A decoded row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Row {
    pub(super) at: Time,
    pub(super) node: Id,
    pub(super) kind: Kind,
    pub(super) value: u64,
    /// The message id, or 0 for other events.
    pub(super) number: u32,
}

/// Low bits of the header word, which hold the kind and the [`WIDE`] flag. The time delta is above them.
const HEAD_BITS: u32 = 7;
/// Flags a row stored at full width.
const WIDE: u32 = 1 << 6;
/// Limits of a narrow row: a 33 ms time delta, and 16 bits each for the node and value.
const GAP_END: u64 = 1 << (32 - HEAD_BITS);
const SHORT_END: u64 = 1 << 16;

/// Encoded rows. Most take two words, or three for messages.
///
/// A narrow row is a header and one word for node and value. A wide row is a header, two words of time, one of node and
/// two of value. In both, any message id comes last.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Rows {
    words: Vec<u32>,
    len: usize,
    last: Time,
}

impl Rows {
    #[inline]
    pub(super) fn push(&mut self, row: Row) {
        // An out-of-order time wraps to a huge delta and is stored as a wide row.
        let gap = row.at.as_ns().wrapping_sub(self.last.as_ns());
        self.len += 1;
        self.last = row.at;
        if gap < GAP_END && (u64::from(row.node) | row.value) < SHORT_END {
            let head = row.kind as u32 | (gap as u32) << HEAD_BITS;
            let body = row.node | (row.value as u32) << 16;
            if row.kind.numbered() {
                self.words.extend_from_slice(&[head, body, row.number]);
            } else {
                self.words.extend_from_slice(&[head, body]);
            }
        } else {
            self.push_wide(row);
        }
    }

    #[inline(never)]
    fn push_wide(&mut self, row: Row) {
        let (at, value) = (row.at.as_ns(), row.value);
        let head = row.kind as u32 | WIDE;
        let words = [
            head,
            at as u32,
            (at >> 32) as u32,
            row.node,
            value as u32,
            (value >> 32) as u32,
        ];
        self.words.extend_from_slice(&words);
        if row.kind.numbered() {
            self.words.push(row.number);
        }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn iter(&self) -> Reader<'_> {
        Reader { words: self.words.iter(), left: self.len, last: 0 }
    }
}

/// Decodes rows in order.
#[derive(Clone, Debug)]
pub(super) struct Reader<'a> {
    words: std::slice::Iter<'a, u32>,
    left: usize,
    last: u64,
}

impl Reader<'_> {
    fn word(&mut self) -> u32 {
        *self.words.next().expect("a row has all its words")
    }

    fn long(&mut self) -> u64 {
        u64::from(self.word()) | u64::from(self.word()) << 32
    }
}

impl Iterator for Reader<'_> {
    type Item = Row;

    fn next(&mut self) -> Option<Row> {
        self.left = self.left.checked_sub(1)?;
        let head = self.word();
        let kind = Kind::ALL[(head & (WIDE - 1)) as usize];
        let (node, value);
        if head & WIDE == 0 {
            self.last += u64::from(head >> HEAD_BITS);
            let body = self.word();
            (node, value) = (body & 0xffff, u64::from(body >> 16));
        } else {
            self.last = self.long();
            (node, value) = (self.word(), self.long());
        }
        let number = if kind.numbered() { self.word() } else { 0 };
        Some(Row { at: crate::ns(self.last), node, kind, value, number })
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.left, Some(self.left))
    }
}

impl ExactSizeIterator for Reader<'_> {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Stream;

    #[test]
    fn rows_round_trip() {
        let mut rng = Stream::new(1, 0);
        // Values of every magnitude, to interleave narrow and wide rows.
        let mut number = |bits: u64| rng.below(0, 1 << rng.clone().below(1, bits));
        let (mut rows, mut written) = (Rows::default(), Vec::new());
        let mut at = 0;
        for n in 0..20_000 {
            at += number(40);
            let kind = Kind::ALL[n % Kind::ALL.len()];
            let message = if kind.numbered() { number(32) as u32 } else { 0 };
            let row = Row { at: crate::ns(at), node: number(32) as Id, kind, value: number(63), number: message };
            rows.push(row);
            written.push(row);
        }
        assert!(rows.iter().eq(written.iter().copied()));
        assert_eq!((rows.len(), rows.iter().len()), (20_000, 20_000));
        assert!(rows.words.len() > 3 * 20_000 && rows.words.len() < 7 * 20_000);
    }

    #[test]
    fn a_usual_message_takes_three_words_and_a_timer_two() {
        let mut rows = Rows::default();
        rows.push(Row { at: crate::ms(30), node: 65_535, kind: Kind::Sent, value: 65_535, number: u32::MAX });
        rows.push(Row { at: crate::ms(60), node: 3, kind: Kind::Fired, value: 1, number: 0 });
        assert_eq!(rows.words.len(), 5);
    }
}
