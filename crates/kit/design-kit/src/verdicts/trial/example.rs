//! Chooses the run that illustrates a failure, and asks the design for its example.

use super::samples::Samples;
use super::{Assessment, Trial};
use crate::example::FailedRun;
use crate::experiment::Experiment;
use judge::example::Example;
use judge::guard;
use judge::report::Direction;
use std::sync::Arc;

/// A failing run may have no honest example of the diagnosed mistake, so up to this many are tried.
const MAX_RUNS_TRIED: usize = 3;

/// Returns `None` if the design has no example of this failure, or if a rerun panics, times out or differs.
pub(super) fn find<M: Experiment>(
    trial: &Trial<M>,
    samples: Samples<M>,
    assessment: &Assessment<M>,
) -> Option<Example> {
    let (unmet, report) = (assessment.unmet_objective()?, assessment.report());
    // The report lists one result for each requirement, in the same order.
    let (requirement, result) = trial
        .requirements
        .iter()
        .zip(&report.objectives)
        .find(|(_, result)| !result.met)?;

    let mut runs = samples.separately();
    let fails_alone = !result.failing_seeds.is_empty();
    if fails_alone {
        runs.retain(|(seed, _)| result.failing_seeds.contains(seed));
        let cited = assessment.cited_run().map(|run| run.seed);
        runs.sort_by_key(|(seed, _)| Some(*seed) != cited);
        // In a run of several parts, only some seeds fail in the part that the verdict describes.
        if M::focus(unmet).is_none() {
            runs.truncate(MAX_RUNS_TRIED);
        }
    } else {
        let sign = if result.direction == Direction::AtMost {
            1.0
        } else {
            -1.0
        };
        let badness = |(_, evidence): &(u64, _)| sign * requirement.value(evidence);
        runs = Vec::from_iter(runs.into_iter().max_by(|a, b| badness(a).total_cmp(&badness(b))));
    }

    // The guard runs the learner's code on another thread, so the closure owns its data.
    let answer = Arc::clone(&trial.answer);
    let requirements = trial.requirements.clone();
    let misconception = report.misconception.clone();
    let limit = result.limit;
    let search = move || {
        let pooled = samples.merged();
        runs.iter().find_map(|(seed, evidence)| {
            let run = FailedRun {
                evidence,
                pooled: &pooled,
                seed: *seed,
                unmet,
                limit,
                misconception: misconception.as_deref(),
                answer: &*answer,
                requirements: &requirements,
                probed: samples.probed(),
            };
            M::example(&run)?.render(*seed, fails_alone)
        })
    };
    guard::run(search).ok()?
}
