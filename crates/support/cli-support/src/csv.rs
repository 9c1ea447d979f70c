//! Writes CSV that is safe to open in a spreadsheet.

/// One record, with an RFC 4180 line ending.
pub fn line(cells: &[impl AsRef<str>]) -> String {
    cells.iter().map(|c| cell(c.as_ref())).collect::<Vec<_>>().join(",") + "\r\n"
}

/// Quotes a cell and prevents formula injection.
///
/// A spreadsheet may also split on semicolons and tabs, which would turn an unquoted `a;=1` into a formula. The `csv`
/// crate quotes for only one delimiter.
pub fn cell(text: &str) -> String {
    let text = if text.starts_with(['=', '+', '-', '@', '\t', '\r', '\n']) {
        format!("'{text}")
    } else {
        text.to_owned()
    };
    if text.contains([',', ';', '"', '\n', '\r', '\t']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_formulas_and_separators() {
        assert_eq!(cell("02/operate"), "02/operate");
        assert_eq!(cell("=HYPERLINK(\"x\",1)"), "\"'=HYPERLINK(\"\"x\"\",1)\"");
        for start in ["=", "+", "-", "@", "\t"] {
            assert!(cell(&format!("{start}1")).trim_start_matches('"').starts_with('\''));
        }
        for text in ["a\nb", "a;=1", "a\t=1"] {
            assert_eq!(cell(text), format!("\"{text}\""));
        }
    }
}
