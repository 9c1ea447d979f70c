//! Counts the runs in which the event that an objective times never happened.

use super::{Evidence, Objective, Pooled};

/// The runs that never finished, according to [`Evidence::never_happened`].
pub(super) struct Unfinished {
    /// "3 of 6 runs ended without recovery".
    pub(super) sentence: String,
    /// Whether the pooled value only stands for "never", so that there is no time to quote.
    pub(super) replaces_value: bool,
    /// The seeds of those runs.
    pub(super) seeds: Vec<u64>,
}

impl Unfinished {
    /// Returns `None` if every run finished.
    pub(super) fn among<E: Evidence>(pooled: &Pooled<E>, objective: &Objective) -> Option<Unfinished> {
        let (seeds, phrases): (Vec<u64>, Vec<&str>) = pooled
            .runs
            .iter()
            .filter_map(|run| Some((run.seed, run.alone.never_happened(objective)?)))
            .unzip();
        let overall = pooled.together.never_happened(objective);
        let phrase = overall.or(phrases.first().copied())?;
        let subject = match (seeds.len(), pooled.runs.len()) {
            (_, 1) => "the run".into(),
            (0, _) => "the pooled runs".into(),
            (2, 2) => "both runs".into(),
            (count, total) if count == total => format!("all {total} runs"),
            (count, total) => format!("{count} of {total} runs"),
        };
        Some(Unfinished { sentence: format!("{subject} {phrase}"), replaces_value: overall.is_some(), seeds })
    }
}
