//! The executable's own modules, which the library and the book's page do not need.

pub(crate) mod check;
pub(crate) mod import;
pub(crate) mod link;
pub(crate) mod progress;
pub(crate) mod text;
