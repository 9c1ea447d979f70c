//! Parses `cards.toml`: how each design is introduced on the front page and in shared links.

use crate::support::data;
use crate::support::finding::{Finding, Findings};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::Path;

/// The file's name.
pub(crate) const FILE: &str = "cards.toml";

/// A design's introduction, which gives nothing away.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Card {
    /// The question that the design explores.
    pub question: String,
    /// The real system or incident behind it.
    pub based_on: String,
    /// The key of the source that supports `based_on`.
    pub source: String,
}

/// Cards by two-digit design number. A design without one is introduced by its manifest's summary.
pub(crate) type Cards = BTreeMap<String, Card>;

/// Loads the file, which is optional.
///
/// # Errors
/// Reports an invalid entry with its line.
pub(crate) fn load(root: &Path) -> Result<Cards, Findings> {
    data::load(root, FILE, |text| {
        toml::from_str(text).map_err(|e| Finding::in_toml(FILE, text, &e).into())
    })
}
