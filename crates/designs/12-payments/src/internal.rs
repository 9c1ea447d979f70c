//! Private items that the tests in `crates/designs/tests` need.

pub use crate::duration::format_duration;
pub use crate::system::journal::Entry;
