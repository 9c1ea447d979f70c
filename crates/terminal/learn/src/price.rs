//! The first thing that a pass shows: what the answer achieves, and what that costs.

use crate::check::{self, Session, StepResult};
use crate::scorecard;
use anyhow::Context;
use judge::after_pass::SeeAlso;
use judge::price::{self, PRICES_FILE};
use workbook::steps::StepId;

/// The price, the step that takes it further, and any limit that was narrowly met. Empty if the step has none of these.
///
/// `key_to_see_also` is a key that leads to that step. Without one, a command is given.
pub(crate) fn text(session: &Session, passed: &StepResult, key_to_see_also: Option<&str>) -> String {
    let has_scorecard = session.catalogue.step(passed.at).scorecard.is_some();
    let narrow = has_scorecard.then(|| scorecard::narrow_passes(&session.term, &passed.reports));
    let parts = [
        sentences(session, passed),
        see_also(session, passed.at, key_to_see_also),
        narrow,
    ];
    let parts = parts.into_iter().flatten().filter(|part| !part.is_empty());
    parts.collect::<Vec<_>>().join("\n")
}

/// The step that the manifest suggests after this one's price.
pub(crate) fn see_also_step(session: &Session, at: StepId) -> Option<StepId> {
    let SeeAlso { step, .. } = session.catalogue.step(at).see_also.as_ref()?;
    let mut steps = session.catalogue.of_design(at.design);
    steps.find(|other| session.catalogue.kind(*other).word() == step)
}

fn sentences(session: &Session, StepResult { at, reports, .. }: &StepResult) -> Option<String> {
    let declared = session.catalogue.step(*at).price()?;
    let design = scorecard::design_folder(session, *at);
    let alternatives = price::read_alternatives(&design, session.catalogue.kind(*at).word())
        .ok()
        .with_context(|| scorecard::missing_or_damaged(session, &design.join(PRICES_FILE)));
    // The learner's own figures don't need that file.
    let text = price::text(&declared, reports, alternatives.as_deref().unwrap_or_default())?;
    let problem = alternatives.err().map(|error| check::note(session, &error));
    Some(session.term.hang("", 2, &text) + &problem.unwrap_or_default())
}

fn see_also(session: &Session, at: StepId, key: Option<&str>) -> Option<String> {
    let (term, short) = (&session.term, session.catalogue.short(see_also_step(session, at)?));
    let text = &session.catalogue.step(at).see_also.as_ref()?.text;
    Some(match key {
        Some(key) => term.hang("", 2, text) + &term.hang("", 4, &format!("Press {key} to go to {short}.")),
        None => term.hang("", 2, text) + &term.command("", 4, &format!("cargo learn check {short}")),
    })
}
