//! Opens a failing policy's verdict with what the policy did.

use super::Assessment;
use crate::experiment::Experiment;
use judge::Report;

/// The first statement whose condition holds, for [`Experiment::behaviour`].
pub fn first_true(statements: &[(bool, &'static str)]) -> Option<&'static str> {
    statements.iter().find_map(|&(is_true, text)| is_true.then_some(text))
}

/// Puts the behaviour before the measurement, and keeps the headline from blaming a fault that came later.
pub(super) fn add_to<M: Experiment>(report: &mut Report, assessment: &Assessment<M>) {
    // A report of invalid output lists no objectives.
    let limit = report.unmet().map(|result| result.limit);
    let (Some(evidence), Some(unmet), Some(limit)) = (assessment.evidence(), assessment.unmet_objective(), limit)
    else {
        return;
    };
    if let Some(behaviour) = M::behaviour(evidence, unmet) {
        report.verdict.observed = format!("{behaviour}; {}", report.observed);
    }
    if let Some(scenario) = &mut report.scenario
        && M::fails_without_fault(evidence, unmet, limit)
    {
        scenario.headline = Some("even without a fault".into());
    }
}
