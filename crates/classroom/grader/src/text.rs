//! Finds code in any text that a student may send: an LMS's text box, a document or a patch.

/// The limit on a text file that is searched for answers. The book has the same limit on a backup.
pub(crate) const MAX_BYTES: usize = 32_000_000;

/// Whether a file that starts with these bytes is a PDF, an image or anything else that can't be searched.
pub(crate) fn is_binary(start: &[u8]) -> bool {
    let is_utf16 = matches!(start, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]);
    start.starts_with(b"%PDF") || (start.contains(&0) && !is_utf16)
}

/// Decodes a file well enough to recognise code, which is ASCII in any encoding.
pub(crate) fn lossy(bytes: &[u8]) -> String {
    let utf16 = |rest: &[u8], unit: fn([u8; 2]) -> u16| {
        String::from_utf16_lossy(&Vec::from_iter(rest.as_chunks().0.iter().copied().map(unit)))
    };
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes).into(),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes).into(),
        _ => String::from_utf8_lossy(bytes),
    };
    text.replace(['\0', '\u{feff}', '\u{fffd}'], "")
}

/// The text that HTML or XML displays. Anything else is returned as it is.
pub(crate) fn without_markup(text: &str) -> String {
    if !text.contains("</") && !text.contains("<br") {
        return text.into();
    }
    let strings = html5gum::Tokenizer::new(text)
        .flatten()
        .filter_map(|token| match token {
            html5gum::Token::String(text) => Some(String::from_utf8_lossy(&text).into_owned()),
            _ => None,
        });
    strings.collect()
}

/// Removes the white space and backslashes that an editor may add to pasted code.
pub(crate) fn squeeze(text: &str) -> String {
    text.replace(|c: char| c.is_whitespace() || c == '\\', "")
}

/// What follows each occurrence of `mark`.
pub(crate) fn after_each<'a>(text: &'a str, mark: &'a str) -> impl Iterator<Item = &'a str> {
    text.match_indices(mark).map(move |(at, _)| &text[at + mark.len()..])
}
