//! Derives the worksheet's true answers from lab runs, so that scoring, the debrief and the lab all agree.

use super::{Fact, Lab, RunResults, final_picture, read_knobs};

/// The lab run and result that answer one worksheet question.
pub struct WorksheetAnswer {
    /// The `fact` that the question names in `design.toml`.
    pub key: &'static str,
    /// The knobs that differ from their defaults, as names and typed values.
    pub knobs: &'static [(&'static str, &'static str)],
    /// How to get the answer from that run.
    pub source: AnswerSource,
}

/// How to get a worksheet answer from a run.
pub enum AnswerSource {
    /// It is the fact with this key.
    Fact(&'static str),
    /// It is computed from the run's facts.
    Derived {
        /// The label that readers see.
        label: &'static str,
        /// The unit.
        unit: &'static str,
        /// The number of decimal places to print.
        digits: usize,
        /// Computes the value.
        value: fn(&RunResults<'_>) -> f64,
    },
}

impl WorksheetAnswer {
    /// An answer that is one of the run's facts.
    pub const fn fact(key: &'static str, knobs: &'static [(&'static str, &'static str)], fact: &'static str) -> Self {
        WorksheetAnswer { key, knobs, source: AnswerSource::Fact(fact) }
    }

    /// Reads the answer from a run, if the run has got far enough.
    pub fn read(&self, run: &RunResults<'_>) -> Option<Fact> {
        match self.source {
            AnswerSource::Fact(key) => run.renamed(key, self.key),
            AnswerSource::Derived { label, unit, digits, value } => {
                Some(Fact::new(self.key, label, value(run), unit, digits))
            }
        }
    }

    pub(super) fn values(&self, lab: &dyn Lab) -> Vec<f64> {
        read_knobs(lab, self.knobs.iter().copied()).unwrap_or_else(|e| panic!("the answer {}: {e}", self.key))
    }
}

/// Computes all of a lab's worksheet answers. Answers with the same settings share a run.
///
/// # Panics
/// If an answer names a knob or fact that doesn't exist.
pub fn worksheet_answers(lab: &dyn Lab) -> Vec<Fact> {
    let mut runs: Vec<(Vec<f64>, Vec<Fact>)> = Vec::new();
    let mut answers = Vec::new();
    for answer in lab.answers() {
        let values = answer.values(lab);
        let index = runs.iter().position(|(run, _)| *run == values).unwrap_or_else(|| {
            runs.push((values.clone(), final_picture(lab, &values).facts));
            runs.len() - 1
        });
        let fact = answer.read(&RunResults::new(lab, &values, &runs[index].1));
        answers.push(fact.unwrap_or_else(|| panic!("the lab has no answer {}", answer.key)));
    }
    answers
}
