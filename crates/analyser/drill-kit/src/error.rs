//! Errors in a drill's files or in an answer.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::fmt;

/// What is wrong with a file, and where.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Error {
    /// Empty for an answer that was passed as text.
    pub file: String,
    /// Starts at 1.
    pub line: Option<usize>,
    /// What happened, and what to do.
    pub message: String,
}

impl Error {
    /// An error that concerns a whole file.
    pub fn new(file: &str, message: impl fmt::Display) -> Error {
        Error { file: file.into(), line: None, message: message.to_string().replace(char::is_control, " ") }
    }

    /// Places the error at a byte offset in the file's text.
    pub(crate) fn at(self, text: &str, offset: Option<usize>) -> Error {
        let line = |offset| 1 + text.bytes().take(offset).filter(|byte| *byte == b'\n').count();
        Error { line: offset.map(line), ..self }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.file.as_str(), self.line) {
            ("", None) => {}
            ("", Some(line)) => write!(f, "line {line}: ")?,
            (file, None) => write!(f, "{file}: ")?,
            (file, Some(line)) => write!(f, "{file}:{line}: ")?,
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}

pub(crate) fn parse_toml<T: DeserializeOwned>(file: &str, text: &str) -> Result<T, Error> {
    toml::from_str(text).map_err(|error| {
        let (at, message) = judge::text::toml_problem(&error);
        let error = Error::new(file, message).at(text, at);
        match error.line.and_then(|line| text.lines().nth(line - 1)) {
            Some(line) if let Some(problem) = judge::text::code_fence_problem(line) => {
                Error { message: problem.into(), ..error }
            }
            Some(line) if has_curly_quotes(line) => {
                Error { message: "use straight quotation marks, not curly ones".into(), ..error }
            }
            _ => error,
        }
    })
}

/// Whether a line has curly quotation marks outside its comment and its complete strings.
fn has_curly_quotes(mut line: &str) -> bool {
    const CURLY: [char; 5] = ['“', '”', '„', '‘', '’'];
    while let Some((at, mark)) = line.match_indices(['"', '\'', '#']).next() {
        let before = line[..at].contains(CURLY);
        if before || mark == "#" {
            return before;
        }
        let Some((_, rest)) = line[at + 1..].split_once(mark) else {
            break;
        };
        line = rest;
    }
    line.contains(CURLY)
}
