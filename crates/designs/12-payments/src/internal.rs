//! Private items that the tests in `crates/designs/tests` need. They are not released, and may change at any time.

pub use crate::duration::format_duration;
pub use crate::system::journal::Entry;
