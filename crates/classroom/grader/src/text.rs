//! Finds code in any text that a student may send: an LMS's text box, a document or a patch.

/// The limit on a text file that is searched for answers. The book has the same limit on a backup.
pub(crate) const MAX_BYTES: usize = 32_000_000;

/// Whether a file that starts with these bytes is a PDF, an image or anything else that can't be searched.
pub(crate) fn is_binary(start: &[u8]) -> bool {
    start.starts_with(b"%PDF") || text_decoder::transcode(start).contains(&0)
}

/// The parts of a file that can be decoded. Use them only to search for code, never to judge or show it.
///
/// Code is ASCII, so it can be found in a note in any encoding. Rejecting the note would withhold a grade needlessly,
/// and ignoring it could hide an answer.
pub(crate) fn searchable(bytes: &[u8]) -> String {
    let utf8 = text_decoder::transcode(bytes);
    let valid = String::from_iter(utf8.utf8_chunks().map(|chunk| chunk.valid()));
    valid.replace(['\0', '\u{feff}'], "")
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
