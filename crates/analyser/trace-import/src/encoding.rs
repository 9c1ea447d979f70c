//! Recognises a file by its first bytes, and converts its text to UTF-8.

use crate::Error;

/// How much of a file [`Decoder::detect`] needs, unless the file is shorter.
pub(crate) const HEAD_BYTES: usize = 4096;

const ARCHIVES: [(&[u8], &str); 5] = [
    (b"\x1f\x8b", "gzip"),
    (b"\x28\xb5\x2f\xfd", "zstd"),
    (b"PK\x03\x04", "zip"),
    (b"\xfd7zXZ", "xz"),
    (b"BZh", "bzip2"),
];

pub(crate) enum Decoder {
    Utf8,
    /// What Windows PowerShell's `>` writes. `rest` is a character that the end of a chunk has split.
    Utf16 {
        unit: fn([u8; 2]) -> u16,
        rest: Vec<u8>,
    },
}

impl Decoder {
    /// Decodes `head` into `text`. Returns the file's decoder, and what the file seems to be if it has no spans.
    pub(crate) fn detect(head: &[u8], text: &mut Vec<u8>) -> Result<(Decoder, Option<Error>), Error> {
        if let Some((_, format)) = ARCHIVES.iter().find(|(magic, _)| head.starts_with(magic)) {
            return Err(Error::Compressed(format));
        }
        let utf16 = |unit| Decoder::Utf16 { unit, rest: Vec::new() };
        let (mut decoder, body) = match head {
            [0xff, 0xfe, body @ ..] => (utf16(u16::from_le_bytes), body),
            [0xfe, 0xff, body @ ..] => (utf16(u16::from_be_bytes), body),
            [b'{' | b'[', 0, _, 0, ..] => (utf16(u16::from_le_bytes), head),
            [0, b'{' | b'[', 0, ..] => (utf16(u16::from_be_bytes), head),
            [0xef, 0xbb, 0xbf, body @ ..] | body => (Decoder::Utf8, body),
        };
        let (start, rest) = body.split_at(body.len().min(HEAD_BYTES - (head.len() - body.len())));
        decoder.decode(start, text);
        let suspicion = suspect(text);
        decoder.decode(rest, text);
        Ok((decoder, suspicion))
    }

    pub(crate) fn decode(&mut self, chunk: &[u8], text: &mut Vec<u8>) {
        let Decoder::Utf16 { unit, rest } = self else {
            return text.extend_from_slice(chunk);
        };
        rest.extend_from_slice(chunk);
        let mut units: Vec<u16> = rest.as_chunks::<2>().0.iter().map(|pair| unit(*pair)).collect();
        units.pop_if(|last| (0xd800..0xdc00).contains(last));
        rest.drain(..2 * units.len());
        text.extend_from_slice(String::from_utf16_lossy(&units).as_bytes());
    }
}

/// This is not a verdict, because a damaged line may be followed by good ones.
fn suspect(head: &[u8]) -> Option<Error> {
    if head.iter().any(|byte| *byte < b' ' && !b"\0\t\n\r\x1b".contains(byte)) {
        return Some(Error::Binary);
    }
    let is_table = |line: &str| {
        ["[load]", "[component.", "[part."]
            .iter()
            .any(|table| line.starts_with(table))
    };
    String::from_utf8_lossy(head)
        .lines()
        .any(is_table)
        .then_some(Error::Description)
}
