//! Reads user-edited text files, with a size limit, and removes invisible characters from TOML and locates its errors.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// The maximum file size in bytes, about ten times that of a very long worksheet.
pub const LARGEST: usize = 1024 * 1024;

/// Reads a file in UTF-8, or in UTF-16 with a byte order mark.
///
/// # Errors
/// An I/O error, or `InvalidData` with advice if the file is too large or has another encoding.
pub fn read(path: &Path) -> io::Result<String> {
    let mut bytes = Vec::new();
    // Reading one extra byte detects an oversized file, even an infinite one.
    File::open(path)?.take(LARGEST as u64 + 1).read_to_end(&mut bytes)?;
    decode(bytes).map_err(|why| io::Error::new(ErrorKind::InvalidData, why))
}

/// Decodes a file's contents.
///
/// # Errors
/// As [`read`].
pub fn decode(bytes: Vec<u8>) -> Result<String, String> {
    if bytes.len() > LARGEST {
        return Err(format!(
            "the file is larger than {} MB; check that it is the right file",
            LARGEST >> 20
        ));
    }
    let text = text_decoder::decode(&bytes).map_err(|error| error.to_string())?;
    if let Some(index) = text.lines().position(|line| line.contains('\0')) {
        return Err(format!(
            "line {} has a NUL byte; remove it, or save the file as UTF-8",
            index + 1
        ));
    }
    // TOML and Rust would read a file with classic Mac line endings as one line.
    if !text.contains('\n') {
        return Ok(text.replace('\r', "\n"));
    }
    Ok(text)
}

pub(crate) const TOO_DEEP: &str = "this has too many dots or nested brackets; check that it is the right file";

/// The byte offset of a TOML error, if it has one, and its message on one line.
pub fn toml_problem(error: &toml::de::Error) -> (Option<usize>, String) {
    let message = if error.message().contains("max recursion depth") {
        TOO_DEEP.into()
    } else {
        error.message().lines().collect::<Vec<_>>().join(", ")
    };
    (error.span().map(|span| span.start), message)
}

/// What to say about an invalid line if it is a Markdown code fence, which people paste together with the code.
pub fn code_fence_problem(line: &str) -> Option<&'static str> {
    line.trim_start()
        .starts_with("```")
        .then_some("this line is a Markdown code fence, so remove it")
}

/// Normalises Unicode spaces and removes invisible characters in TOML, except inside strings and comments.
pub fn plain_blanks(toml: &str) -> Cow<'_, str> {
    let is_unusual_blank = |c: char| {
        matches!(
            c,
            '\u{a0}' | '\u{2000}'..='\u{200f}' | '\u{202f}' | '\u{205f}' | '\u{2060}' | '\u{3000}' | '\u{feff}'
        )
    };
    if !toml.contains(is_unusual_blank) {
        return toml.into();
    }
    let mut out = String::with_capacity(toml.len());
    let mut rest = toml;
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '#' => rest.find('\n').unwrap_or(rest.len()),
            '"' | '\'' => quoted_length(rest, first),
            _ => first.len_utf8(),
        };
        match first {
            // Zero-width characters.
            '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => {}
            c if is_unusual_blank(c) => out.push(' '),
            _ => out.push_str(&rest[..length]),
        }
        rest = &rest[length..];
    }
    out.into()
}

/// The length of the leading quoted string. An unterminated string extends to the end of its line.
fn quoted_length(text: &str, mark: char) -> usize {
    let three = mark.to_string().repeat(3);
    let (marks, several_lines) = if text.starts_with(&three) {
        (three.as_str(), true)
    } else {
        (&three[..1], false)
    };
    let mut at = marks.len();
    while let Some(c) = text[at..].chars().next() {
        if text[at..].starts_with(marks) {
            return at + marks.len();
        }
        if c == '\n' && !several_lines {
            return at;
        }
        let escaped = c == '\\' && mark == '"';
        at += c.len_utf8();
        if escaped {
            at += text[at..].chars().next().map_or(0, char::len_utf8);
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_encoding_is_named_with_its_line() {
        assert_eq!(
            decode(b"a = 1\nreason = \"gr\xf6\xdfer\"\n".to_vec()).unwrap_err(),
            "line 2 is not UTF-8 or UTF-16 text; save the file as UTF-8"
        );
        assert!(
            decode(b"a = 1\n\0".to_vec())
                .unwrap_err()
                .starts_with("line 2 has a NUL byte")
        );
    }

    #[test]
    fn a_name_with_too_many_dots_is_found_and_explained() {
        for line in [format!("{}a = 1", "a.".repeat(100)), format!("[{}a]", "a.".repeat(100))] {
            let text = format!("x = 1\n{line}\ny = 2\n");
            let error = toml::de::DeTable::parse(&text).unwrap_err();
            let (at, message) = toml_problem(&error);
            assert_eq!((text[..at.unwrap()].lines().count(), &*message), (2, TOO_DEEP));
        }
    }

    #[test]
    fn classic_mac_line_endings_are_read() {
        assert_eq!(decode(b"# a\rb = 2\r".to_vec()).unwrap(), "# a\nb = 2\n");
        assert_eq!(decode(b"# a\r\nb = 2\r\n".to_vec()).unwrap(), "# a\r\nb = 2\r\n");
    }

    #[test]
    fn oversized_file_error_states_the_limit() {
        assert!(decode(vec![b' '; LARGEST]).is_ok());
        assert!(
            decode(vec![b' '; LARGEST + 1])
                .unwrap_err()
                .contains("larger than 1 MB")
        );
    }

    #[test]
    fn normalises_spaces_outside_strings_and_comments() {
        let odd = "answer\u{a0}=\u{202f}[40,\u{3000}120]\u{200b}\nreason = \"a\u{a0}\\\"b\u{a0}\" # c\u{a0}\nx = '\u{a0}'\u{a0}\ny = \"\"\"\n\u{a0}\"\"\"\u{a0}\nz = \"open\u{a0}\n\u{a0}a = 1";
        let want = "answer = [40, 120]\nreason = \"a\u{a0}\\\"b\u{a0}\" # c\u{a0}\nx = '\u{a0}' \ny = \"\"\"\n\u{a0}\"\"\" \nz = \"open\u{a0}\n a = 1";
        assert_eq!(plain_blanks(odd), want);
        assert!(matches!(plain_blanks("answer = [40, 120]"), Cow::Borrowed(_)));
    }
}
