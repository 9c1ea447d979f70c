//! Step `predict`: checks the worksheet against the simulator.

use crate::DESIGN;
use judge::Verdict;

/// Judges the worksheet at `path`, using the predictions as they were first committed.
#[track_caller]
pub fn worksheet(path: &str) -> Verdict {
    DESIGN.judge_worksheet(path)
}
