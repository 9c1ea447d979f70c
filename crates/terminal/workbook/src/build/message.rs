//! The fields we use from cargo's JSON build messages.

use serde::Deserialize;
use std::path::PathBuf;

/// One line of `cargo --message-format=json`.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Message {
    /// The kind of message, such as `compiler-artifact`.
    pub reason: String,
    /// The package's ID.
    pub package_id: String,
    /// The package's `Cargo.toml`.
    pub manifest_path: PathBuf,
    /// The target that was compiled.
    pub target: Target,
    /// The artifact's files.
    pub filenames: Vec<PathBuf>,
    /// The artifact's executable, if it has one.
    pub executable: Option<PathBuf>,
    /// Whether cargo reused the artifact instead of compiling it.
    pub fresh: bool,
    /// The diagnostic in a `compiler-message`.
    pub message: Option<Diagnostic>,
}

/// A library, binary or test of a package.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Target {
    /// The target's name.
    pub name: String,
    kind: Vec<String>,
}

impl Target {
    /// Whether this is a target of the given kind, such as `test`.
    pub fn is(&self, kind: &str) -> bool {
        self.kind.iter().any(|k| k == kind)
    }
}

/// A compiler error or warning.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Diagnostic {
    /// The severity, such as `error`.
    pub level: String,
    /// The text that rustc would print.
    pub rendered: Option<String>,
    /// The source locations it refers to.
    pub spans: Vec<Span>,
}

/// A source location in a diagnostic.
#[derive(Debug, Deserialize)]
pub struct Span {
    /// The file, usually relative to the workspace root.
    pub file_name: String,
    /// The first line, counting from 1.
    pub line_start: usize,
    /// Whether this is the location of the problem rather than context.
    pub is_primary: bool,
}
