//! Explains from a file's first bytes why it has no spans. Nothing here affects how the file is read.

use crate::Error;

/// How much of a file's text [`suspect`] needs, unless the file is shorter.
pub(crate) const HEAD_BYTES: usize = 4096;

/// What the file seems to be. This is not a verdict, because a damaged line may be followed by good ones.
pub(crate) fn suspect(text: &[u8]) -> Option<Error> {
    let head = &text[..text.len().min(HEAD_BYTES)];
    let is_control = |byte: &u8| *byte < b' ' && !b"\0\t\n\r\x1b".contains(byte);
    let is_table = |line: &[u8]| {
        ["[load]", "[component.", "[part."]
            .iter()
            .any(|table| line.starts_with(table.as_bytes()))
    };
    if matches!(head, [1..=0x7f, 0, 1..=0x7f, 0, ..]) {
        Some(Error::UnmarkedUtf16)
    } else if head.iter().any(is_control) {
        Some(Error::Binary)
    } else {
        let mut lines = head.split(|byte| *byte == b'\n');
        lines.any(is_table).then_some(Error::Description)
    }
}
