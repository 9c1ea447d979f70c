//! Private items that the tests in `crates/designs/tests` need. They are not released, and may change at any time.

pub use crate::comparison::Pair;
pub use crate::system::journal::Entry;
pub use crate::system::shards::Shards;
