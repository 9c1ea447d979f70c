//! Normalises input before it is parsed.

/// The longest quantity accepted, in characters. This also bounds the parser's recursion.
const MAX_LENGTH: usize = 120;

/// Maps full-width characters and the minus sign to ASCII, and collapses white space and invisible characters.
pub(crate) fn normalise(text: &str) -> String {
    let ascii = |c| match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(c as u32 - 0xfee0).unwrap_or(c),
        '−' => '-',
        '\u{ad}' | '\u{180e}' | '\u{feff}' => ' ',
        '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' => ' ',
        _ => c,
    };
    let text: String = text.chars().map(ascii).collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Runs `parse` on the normalised text, and prefixes any error with the input and `what` was expected.
pub(crate) fn parse_as<T>(what: &str, text: &str, parse: impl FnOnce(&str) -> Result<T, String>) -> Result<T, String> {
    if text.chars().nth(MAX_LENGTH).is_some() {
        let start: String = text.chars().take(40).collect();
        return Err(format!(
            "“{start}…” is not a valid {what}: it is longer than {MAX_LENGTH} characters"
        ));
    }
    parse(&normalise(text)).map_err(|why| format!("“{}” is not a valid {what}: {why}", text.trim()))
}

/// Removes a leading "about" or "~", which does not change the value of an estimate.
pub(crate) fn strip_approximation(text: &str) -> &str {
    let rest = ["~", "≈", "about ", "around ", "roughly "]
        .iter()
        .find_map(|word| text.strip_prefix(word));
    rest.unwrap_or(text).trim_start()
}

/// Splits `text` after the leading characters that satisfy `accept`.
pub(crate) fn split_while(text: &str, accept: fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(|c| !accept(c)).unwrap_or(text.len()))
}

/// Splits `requests per second` into `requests` and `second`. The numerator may be empty.
pub(crate) fn split_per(text: &str) -> Option<(&str, &str)> {
    let padded = format!(" {}", text.to_ascii_lowercase());
    // These slashes are part of a noun.
    let padded = padded
        .replace("http/", "http-")
        .replace(" i/o", " i-o")
        .replace("/write", "-write");
    [" per ", " a ", " an ", " each ", " every ", "/"]
        .iter()
        .find_map(|separator| {
            let at = padded.find(separator)?;
            Some((
                text[..at.saturating_sub(1)].trim(),
                text[at + separator.len() - 1..].trim(),
            ))
        })
}
