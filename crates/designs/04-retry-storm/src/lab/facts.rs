//! The numbers that the design's pages quote by key.

use crate::lab::LAB;
use design_kit::lab::{Fact, copy_facts, facts_of, worksheet_answers};

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}

/// All of the design's facts: the answers, and the steady-state latencies in the brief.
pub fn all() -> Vec<Fact> {
    let mut facts = answers();
    let steady_state = facts_of(&LAB, &[("stall_lasts", "0")]);
    copy_facts(
        &mut facts,
        &steady_state,
        &[("p50_other", "ordinary_p50"), ("p99_other", "ordinary_p99")],
    );
    facts
}
