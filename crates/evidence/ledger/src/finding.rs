//! Diagnostics for ledger entries.

use cli_support::files::with_slashes;
use std::fmt;
use std::path::{Path, PathBuf};

/// A problem and its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The file.
    pub file: PathBuf,
    /// The 1-based line number, or `None` for the whole file.
    pub line: Option<usize>,
    /// What is wrong and what to do about it.
    pub what: String,
}

impl Finding {
    /// A problem with a whole file or directory.
    pub(crate) fn of(file: &Path, what: impl Into<String>) -> Self {
        Self { file: file.into(), line: None, what: what.into() }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&with_slashes(&self.file))?;
        if let Some(line) = self.line {
            write!(f, ":{line}")?;
        }
        write!(f, ": {}", self.what)
    }
}

/// Truncates user input for use in a message.
pub(crate) fn short(text: &str) -> String {
    const LETTERS: usize = 60;
    match text.char_indices().nth(LETTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_finding_reads_as_file_line_and_sentence() {
        let mut finding = Finding::of(Path::new("ledger/a.toml"), "no");
        assert_eq!(finding.to_string(), "ledger/a.toml: no");
        finding.line = Some(3);
        assert_eq!(finding.to_string(), "ledger/a.toml:3: no");
    }
}
