//! A step's scorecard: every result against its limit and, after a pass, against other answers.

mod text;

pub(crate) use feedback::scorecard::keep_best;
pub(crate) use text::{render, summary};

use crate::check::Session;
use anyhow::{Context, Result};
use design_schema::comparisons::{COMPARISONS_FILE, Compared, Comparisons};
use workbook::steps::StepId;

/// The precomputed results of the answers that a step's scorecard compares with.
pub(crate) fn rivals(session: &Session, at: StepId) -> Result<Vec<Compared>> {
    let design = session
        .workspace
        .root
        .join("crates/designs")
        .join(&session.catalogue.entry(at).folder);
    let path = design.join(COMPARISONS_FILE);
    let damaged = || {
        let shown = session.workspace.display_path(&path);
        format!("{shown} is missing or damaged; restore it from git or a fresh download")
    };
    let text = workbook::read_text(&path).with_context(damaged)?;
    let mut all: Comparisons = toml::from_str(&text).ok().with_context(damaged)?;
    all.remove(session.catalogue.kind(at).word()).with_context(damaged)
}
