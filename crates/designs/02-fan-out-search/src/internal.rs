//! Private items that the tests in `crates/designs/tests` need.

pub use crate::lab::recording::record;
pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::{Entry, Response};
pub use crate::verdicts::settings::candidate;
pub use crate::verdicts::trial::example::slow_query;
