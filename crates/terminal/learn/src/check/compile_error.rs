//! Explains which step a compile error belongs to.

use super::Session;
use crate::passing;
use std::path::Path;
use workbook::steps::StepId;

/// Describes the most relevant of `places`, which are error locations such as `src/step4_operate.rs:12`.
pub(super) fn note(session: &Session, at: StepId, places: &[String]) -> String {
    let folder = session.workspace.exercise(&session.catalogue.entry(at).folder);
    let shown = |place: &str| session.workspace.display_path(&folder.join(place));
    if let Some(own) = places.iter().find(|p| belongs(session, at, p)) {
        return format!("the error is in {}", shown(own));
    }
    for other in session.catalogue.of_design(at.design) {
        if let Some(place) = places.iter().find(|p| belongs(session, other, p)) {
            return format!(
                "the error is in {}, which belongs to step {} ({})",
                shown(place),
                other.step + 1,
                session.catalogue.short(other)
            );
        }
    }
    match places.first() {
        Some(place) => format!("the error is in {}", shown(place)),
        None => "see the compiler errors above".into(),
    }
}

/// Explains why an error in another file blocks this step.
pub(super) fn why_blocked(session: &Session, at: StepId, places: &[String]) -> Option<String> {
    let elsewhere = !places.is_empty() && !places.iter().any(|p| belongs(session, at, p));
    let short = session.catalogue.short(at);
    elsewhere.then(|| format!("cargo compiles the whole crate, so fix that before checking {short}"))
}

/// How to get back the passing answer of each step that has an error, which need not be the step being checked.
pub(crate) fn restore_advice_for_errors(session: &Session, at: StepId, places: &[String]) -> String {
    let advice = |step| passing::restore_advice(session, step);
    broken_steps(session, at, places).into_iter().map(advice).collect()
}

/// The steps that the errors are in, or else `at`.
pub(super) fn broken_steps(session: &Session, at: StepId, places: &[String]) -> Vec<StepId> {
    let has_error = |step: &StepId| places.iter().any(|place| belongs(session, *step, place));
    let steps = Vec::from_iter(session.catalogue.of_design(at.design).filter(has_error));
    if steps.is_empty() { vec![at] } else { steps }
}

/// Whether a location is in the step's answer or its tests.
fn belongs(session: &Session, at: StepId, place: &str) -> bool {
    let entry = session.catalogue.entry(at);
    let file = Path::new(place.rsplit_once(':').map_or(place, |(file, _)| file));
    file == entry.file(at.step) || file == entry.tests(at.step)
}
