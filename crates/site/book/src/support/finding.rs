//! Diagnostics with file and line. A build collects them so that one run reports every error.

use cli_support::files::with_slashes;
use std::fmt;
use std::path::{Path, PathBuf};

/// An error and its location.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Finding {
    /// The file, relative to the folder of `book.toml` where possible.
    pub file: PathBuf,
    /// The one-based line, or `None` if the error applies to the whole file.
    pub line: Option<usize>,
    /// What is wrong and what to do about it.
    pub message: String,
}

impl Finding {
    /// An error on a line.
    pub(crate) fn at(file: impl AsRef<Path>, line: usize, message: impl Into<String>) -> Self {
        Self { file: file.as_ref().into(), line: Some(line), message: message.into() }
    }

    /// Converts a TOML parse error.
    pub(crate) fn in_toml(file: impl AsRef<Path>, text: &str, e: &toml::de::Error) -> Self {
        let line = e.span().map(|s| crate::support::markdown::line_of(text, s.start));
        // The parser's message doesn't say that what looks like a space isn't one.
        let culprit = e.span().and_then(|span| {
            let length = text.get(span.clone())?.chars().count().max(1);
            let marked = text[span.start..].chars().take(length);
            marked
                .take_while(|c| !"\"'#\n".contains(*c))
                .find(|c| c.is_whitespace() && !c.is_ascii())
        });
        let message = match culprit {
            Some('\u{a0}') => "replace the no-break space (U+00A0) with an ordinary one".into(),
            Some(space) => format!(
                "replace the unusual space (U+{:04X}) with an ordinary one",
                u32::from(space)
            ),
            None => e.message().into(),
        };
        Self { file: file.as_ref().into(), line, message }
    }

    /// An error that applies to a whole file.
    pub(crate) fn of(file: impl AsRef<Path>, message: impl Into<String>) -> Self {
        Self { file: file.as_ref().into(), line: None, message: message.into() }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&with_slashes(&self.file))?;
        if let Some(line) = self.line {
            write!(f, ":{line}")?;
        }
        write!(f, ": {}", self.message)
    }
}

/// The errors of one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Findings(Vec<Finding>);

impl From<Finding> for Findings {
    fn from(one: Finding) -> Self {
        Self(vec![one])
    }
}

impl Findings {
    /// Adds a finding.
    pub(crate) fn push(&mut self, finding: Finding) {
        self.0.push(finding);
    }

    /// Adds several findings.
    pub(crate) fn extend(&mut self, more: impl IntoIterator<Item = Finding>) {
        self.0.extend(more);
    }

    /// The number of findings.
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no findings.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Iterates in insertion order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Finding> {
        self.0.iter()
    }

    /// Succeeds if there are no findings.
    ///
    /// # Errors
    /// Returns the findings, sorted and deduplicated.
    pub(crate) fn into_result(mut self) -> Result<(), Findings> {
        if self.0.is_empty() {
            return Ok(());
        }
        self.0.sort();
        self.0.dedup();
        Err(self)
    }
}

impl Findings {
    /// An error on the line of `book.toml` that defines `key`.
    pub(crate) fn in_book_toml(root: &Path, key: &str, message: impl Into<String>) -> Self {
        let text = std::fs::read_to_string(root.join("book.toml")).unwrap_or_default();
        let names = |line: &str| {
            let line = line.trim_start();
            line.strip_prefix(key)
                .is_some_and(|rest| rest.trim_start().starts_with('='))
                || line.starts_with(&format!("[{key}]"))
        };
        let line = text.lines().position(names).map(|i| i + 1);
        Self(vec![Finding {
            file: "book.toml".into(),
            line,
            message: message.into(),
        }])
    }
}

impl fmt::Display for Findings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, finding) in self.0.iter().enumerate() {
            if i > 0 {
                writeln!(f)?;
            }
            write!(f, "{finding}")?;
        }
        Ok(())
    }
}

impl std::error::Error for Findings {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_finding_reads_as_file_line_and_sentence() {
        assert_eq!(Finding::at("src/a.md", 3, "no").to_string(), "src/a.md:3: no");
        assert_eq!(Finding::of("src/a.md", "no").to_string(), "src/a.md: no");
    }

    #[test]
    fn findings_are_sorted_and_deduplicated() {
        let mut all = Findings::default();
        all.extend([
            Finding::at("b", 1, "x"),
            Finding::at("a", 2, "x"),
            Finding::at("a", 2, "x"),
        ]);
        assert_eq!(all.len(), 3);
        assert_eq!(all.into_result().unwrap_err().to_string(), "a:2: x\nb:1: x");
        assert_eq!(Findings::default().into_result(), Ok(()));
    }

    #[test]
    fn a_key_of_book_toml_has_a_line() {
        let dir = tempfile::tempdir().unwrap();
        std::fs::write(dir.path().join("book.toml"), "[a.b]\ncount = 1\n").unwrap();
        let says = |key| Findings::in_book_toml(dir.path(), key, "no").to_string();
        assert_eq!(
            (says("count"), says("a.b"), says("x")),
            (
                "book.toml:2: no".into(),
                "book.toml:1: no".into(),
                "book.toml: no".into()
            )
        );
    }
}
