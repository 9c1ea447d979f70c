//! Private items that the tests in `crates/designs/tests` need.

pub use crate::model::system::journal::Entry;
pub use crate::verdicts::duration::format_duration;
