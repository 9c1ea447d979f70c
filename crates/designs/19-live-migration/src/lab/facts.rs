//! The chapter's computed numbers, other than those that its pages read directly from a lab run.

use crate::lab::LAB;
use design_kit::lab::{Fact, worksheet_answers};

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}

/// All of the chapter's facts.
pub fn all() -> Vec<Fact> {
    answers()
}
