//! Decodes users' files. A file is UTF-8 unless a byte order mark says that it is UTF-16, and nothing is replaced.
//!
//! The standard library does the decoding. `encoding_rs` would link its tables of legacy encodings into the
//! WebAssembly modules, because all of its encodings share one decoder type.

use std::fmt;

/// A byte that never occurs in UTF-8.
const INVALID: u8 = 0xff;

/// Why a file is not text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error {
    /// This line, counted from 1, has bytes that are invalid in the file's encoding.
    InvalidBytes(usize),
    /// One of the first two bytes is a NUL. That is valid UTF-8, so unmarked UTF-16 would otherwise be misread.
    LeadingNul,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::InvalidBytes(line) => write!(f, "line {line} is not UTF-8 or UTF-16 text"),
            Error::LeadingNul => f.write_str("the file is binary, or is UTF-16 without a byte order mark"),
        }?;
        f.write_str("; save the file as UTF-8")
    }
}

impl std::error::Error for Error {}

/// Decodes a whole file, without its byte order mark.
///
/// # Errors
/// If any bytes can't be decoded, or either of the first two is a NUL.
pub fn decode(bytes: &[u8]) -> Result<String, Error> {
    let text = transcode(bytes);
    if matches!(text[..], [0, ..] | [_, 0, ..]) {
        return Err(Error::LeadingNul);
    }
    String::from_utf8(text).map_err(|error| {
        let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        Error::InvalidBytes(valid.split(|byte| *byte == b'\n').count())
    })
}

/// Passes a whole file through a [`Transcoder`].
pub fn transcode(bytes: &[u8]) -> Vec<u8> {
    let (mut transcoder, mut text) = (Transcoder::default(), Vec::new());
    transcoder.push(bytes, &mut text);
    transcoder.finish(&mut text);
    text
}

/// Converts a file to UTF-8 without a byte order mark, in chunks of any size.
///
/// The output is invalid wherever the input is, so the caller must validate it. That lets a reader of JSON Lines reject
/// one damaged line and keep the others.
#[derive(Default)]
pub struct Transcoder {
    /// `None` until enough of the file has arrived to tell.
    encoding: Option<Encoding>,
    /// The start of a byte order mark or character that the next chunk completes.
    pending: Vec<u8>,
}

#[derive(Clone, Copy)]
enum Encoding {
    Utf8,
    /// Has the function that reads a code unit in the file's byte order.
    Utf16(fn([u8; 2]) -> u16),
}

impl Transcoder {
    /// Appends the next chunk's text to `output`.
    pub fn push(&mut self, chunk: &[u8], output: &mut Vec<u8>) {
        match self.encoding {
            Some(Encoding::Utf8) => output.extend_from_slice(chunk),
            Some(Encoding::Utf16(read_unit)) => self.push_utf16(chunk, read_unit, output),
            None => self.push_start(chunk, output),
        }
    }

    /// Ends the file, which is invalid if it stops partway through a character.
    pub fn finish(&mut self, output: &mut Vec<u8>) {
        if !std::mem::take(&mut self.pending).is_empty() {
            output.push(INVALID);
        }
    }

    fn push_start(&mut self, chunk: &[u8], output: &mut Vec<u8>) {
        let start = [&std::mem::take(&mut self.pending), chunk].concat();
        let (encoding, body) = match start.as_slice() {
            [] | [0xff] | [0xfe] | [0xef] | [0xef, 0xbb] => {
                self.pending = start;
                return;
            }
            [0xff, 0xfe, body @ ..] => (Encoding::Utf16(u16::from_le_bytes), body),
            [0xfe, 0xff, body @ ..] => (Encoding::Utf16(u16::from_be_bytes), body),
            [0xef, 0xbb, 0xbf, body @ ..] | body => (Encoding::Utf8, body),
        };
        self.encoding = Some(encoding);
        self.push(body, output);
    }

    fn push_utf16(&mut self, chunk: &[u8], read_unit: fn([u8; 2]) -> u16, output: &mut Vec<u8>) {
        self.pending.extend_from_slice(chunk);
        let mut units = Vec::from_iter(self.pending.as_chunks().0.iter().copied().map(read_unit));
        // A high surrogate waits for the other half of its pair.
        units.pop_if(|last| (0xd800..0xdc00).contains(last));
        self.pending.drain(..2 * units.len());
        for character in char::decode_utf16(units) {
            match character {
                Ok(character) if character.is_ascii() => output.push(character as u8),
                Ok(character) => output.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes()),
                Err(_) => output.push(INVALID),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "a = 1\r\nreason = \"größer 🦀\"\r";

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn decodes_each_encoding_in_chunks_of_any_size() {
        let marked = format!("\u{feff}{TEXT}");
        for file in [
            TEXT.into(),
            utf16(&marked, u16::to_le_bytes),
            utf16(&marked, u16::to_be_bytes),
            marked.into(),
        ] {
            assert_eq!(decode(&file).as_deref(), Ok(TEXT));
            for size in 1..file.len() {
                let (mut transcoder, mut text) = (Transcoder::default(), Vec::new());
                file.chunks(size).for_each(|chunk| transcoder.push(chunk, &mut text));
                transcoder.finish(&mut text);
                assert_eq!(text, TEXT.as_bytes(), "chunks of {size}");
            }
        }
    }

    #[test]
    fn a_byte_order_mark_alone_is_an_empty_file() {
        for file in [&b""[..], b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff"] {
            assert_eq!(decode(file).as_deref(), Ok(""));
        }
    }

    #[test]
    fn invalid_bytes_are_reported_with_their_line() {
        let cases: [(&str, &[u8], usize); 6] = [
            ("Latin-1", b"a\ngr\xf6\xdfer\n", 2),
            ("half a byte order mark", b"\xef\xbb", 1),
            ("half a code unit", b"\xff\xfe\n\0a", 2),
            ("a high surrogate at the end", b"\xff\xfe\n\0\x3e\xd8", 2),
            ("a high surrogate before a letter", b"\xff\xfe\x3e\xd8a\0\n\0", 1),
            ("a low surrogate alone", b"\xfe\xff\0\n\0\n\xdd\x80\0a", 3),
        ];
        for (name, file, line) in cases {
            assert_eq!(decode(file), Err(Error::InvalidBytes(line)), "{name}");
        }
    }

    #[test]
    fn unmarked_utf16_and_utf32_are_rejected() {
        for file in [
            utf16(TEXT, u16::to_le_bytes),
            utf16(TEXT, u16::to_be_bytes),
            b"\xff\xfe\0\0a\0\0\0".into(),
        ] {
            assert_eq!(decode(&file), Err(Error::LeadingNul));
        }
    }
}
