//! The numbers that the design's pages quote by key.

use crate::lab::LAB;
use design_kit::lab::{Fact, worksheet_answers};

/// All of the design's facts. The text quotes only the answers.
pub fn all() -> Vec<Fact> {
    answers()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}
