//! Private items that the tests in `crates/designs/tests` need.

pub use crate::recording::record;
pub use crate::sampling::sample;
pub use crate::settings::candidate;
pub use crate::system::journal::{Entry, Response};
pub use crate::trial::example::slow_query;
