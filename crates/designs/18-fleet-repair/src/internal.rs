//! Private items that the tests in `crates/designs/tests` and the book need.

pub use crate::lab::comparison::Pair;
pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Entry;
pub use crate::model::system::shards::Shards;
