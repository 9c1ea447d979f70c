//! Recognises an earlier release's starter, so that a stored copy of it isn't mistaken for an answer.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Hashes by design and step.
static STARTERS: LazyLock<BTreeMap<String, BTreeMap<String, Vec<String>>>> =
    LazyLock::new(|| toml::from_str(include_str!("released-starters.toml")).expect("the embedded table is valid"));

/// The hashes of a step's released starter files.
pub fn released_starters(design: &str, step: &str) -> &'static [String] {
    STARTERS
        .get(design)
        .and_then(|steps| steps.get(step))
        .map_or(&[], Vec::as_slice)
}
