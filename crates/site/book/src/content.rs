//! Parses and validates what authors write: manifests, decks, figures, reviews and sources.

pub(crate) mod cards;
pub(crate) mod catalogue;
pub(crate) mod days;
pub(crate) mod deck;
pub(crate) mod goal;
pub(crate) mod interactive;
pub(crate) mod knobs;
pub(crate) mod layouts;
pub(crate) mod libraries;
pub(crate) mod live;
pub(crate) mod numbers;
pub(crate) mod outcomes;
pub(crate) mod pictures;
pub(crate) mod predictions;
pub(crate) mod reality;
pub(crate) mod review_questions;
pub(crate) mod reviews;
pub(crate) mod short_version;
pub(crate) mod sources;
