//! Reads what earlier releases stored, so that the rest of the crate knows only today's names and formats.

mod claims;
mod starters;
mod test_names;
mod worksheets;

pub use claims::pass_includes_claim;
pub use starters::released_starters;
pub(crate) use test_names::rename_best_results;
pub use test_names::renamed_tests;
pub(crate) use worksheets::{is_renamed_unit, restore_replaced_questions, with_questions_of};
