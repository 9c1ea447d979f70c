//! Reads ledger files, enforces their size limit and diagnoses copy-and-paste errors.

use crate::finding::short;
use std::path::Path;

/// The maximum file size in bytes, enough for more than 100 entries.
const MAX_BYTES: usize = 200_000;

/// Rejects an oversized file.
pub(crate) fn check_size(bytes: usize) -> Result<(), String> {
    if bytes <= MAX_BYTES {
        return Ok(());
    }
    Err("the file exceeds the 200 kB limit; split it into several files".into())
}

/// Reads and decodes a file.
pub(crate) fn read(file: &Path) -> Result<String, String> {
    let text = judge::text::read(file).map_err(|e| format!("cannot be read: {e}"))?;
    Ok(judge::text::plain_blanks(&text).into_owned())
}

/// Explains a syntax error caused by pasted formatting or an invisible character.
pub(crate) fn paste_hint(text: &str, at: usize) -> Option<String> {
    let (before, rest) = text.split_at_checked(at)?;
    let line = before.rsplit('\n').next()?;
    if line.starts_with("```") {
        return Some("remove the lines that begin with ```".into());
    }
    let rest = rest.lines().next()?.trim_end();
    match rest.chars().next()? {
        '“' | '”' | '„' | '‘' | '’' => Some("found a curly quotation mark; use \" instead".into()),
        c if !c.is_ascii() && !c.is_alphanumeric() => Some(format!(
            "character U+{:04X} is not valid here in TOML; delete it or replace it with an ordinary space",
            c as u32
        )),
        _ if line.contains('=') && line.ends_with(['"', ']', '}']) => {
            Some(format!("unexpected “{}” after the value; remove it", short(rest)))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_copy_and_paste_errors() {
        for (text, says) in [
            ("a =\u{a0}1", "U+00A0"),
            ("a\u{a0}= 1", "U+00A0"),
            ("\u{200b}a = 1", "U+200B"),
            ("a = “x”", "curly quotation mark"),
            ("```toml\na = 1\n```", "lines that begin with ```"),
            ("a = \"x\";", "unexpected “;” after the value"),
        ] {
            let at = toml::from_str::<toml::Table>(text).unwrap_err().span().unwrap();
            assert!(paste_hint(text, at.start).unwrap().contains(says), "{text}");
        }
    }
}
