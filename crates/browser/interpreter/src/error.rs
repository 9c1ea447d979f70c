//! Errors from checking and running a program.

use std::fmt;
use syn::spanned::Spanned;

pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

/// How a message starts if the problem is a limitation of the interpreter. The page chooses its heading by this.
pub(crate) const SUBSET: &str = "outside the supported subset: ";

/// A place in the source. Both numbers are 0 if the error has no particular place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// The line, counted from 1.
    pub line: usize,
    /// The column in characters, counted from 1.
    pub column: usize,
}

/// What an error says about the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// rustc would reject it.
    Invalid,
    /// It is outside the subset. It may or may not be valid Rust.
    Unsupported,
    /// It panicked, as the compiled program would.
    Panic,
    /// It exceeded one of the [`Limits`](crate::Limits).
    Limit,
}

/// The first problem that was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The kind of problem.
    pub kind: ErrorKind,
    /// Where it is.
    pub position: Position,
    /// A short explanation. For a panic, this is the panic's message. Further features outside the subset follow, one
    /// to a line.
    pub message: String,
}

impl Error {
    pub(crate) fn is_limitation(&self) -> bool {
        self.message.starts_with(SUBSET)
    }

    /// Withdraws the claim that rustc would reject the program.
    pub(crate) fn uncertain(self) -> Error {
        Error { kind: ErrorKind::Unsupported, ..self }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.position != Position::default() {
            write!(f, "{}:{}: ", self.position.line, self.position.column)?;
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}

impl From<syn::Error> for Error {
    fn from(error: syn::Error) -> Error {
        Error { kind: ErrorKind::Invalid, position: at(&error.span()), message: error.to_string() }
    }
}

/// Where a piece of syntax starts.
pub(crate) fn at(node: &impl Spanned) -> Position {
    let start = node.span().start();
    Position { line: start.line, column: start.column + 1 }
}

/// Fails on something that rustc is certain to reject.
pub(crate) fn invalid<T>(position: Position, message: impl Into<String>) -> Result<T> {
    Err(Error { kind: ErrorKind::Invalid, position, message: message.into() })
}

/// Fails on something that is probably a mistake, but that rustc might accept.
pub(crate) fn doubtful<T>(position: Position, message: impl Into<String>) -> Result<T> {
    Err(Error { kind: ErrorKind::Unsupported, position, message: message.into() })
}

/// Fails on a feature that the subset lacks. `what` is a noun phrase.
pub(crate) fn unsupported<T>(position: Position, what: impl fmt::Display) -> Result<T> {
    doubtful(position, format!("{SUBSET}{what}"))
}
