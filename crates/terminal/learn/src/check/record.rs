//! Saves check results and worksheet commits to the progress file.

use super::{Session, State, StepResult};
use crate::{last_check, passing, scorecard};
use anyhow::Result;
use cli_support::clock;
use cli_support::files;
use judge::worksheet::Sheet;
use std::collections::BTreeMap;
use workbook::progress::{Best, Progress};
use workbook::steps::Entry;

/// Records results and any new commits in `sheets`, and keeps the text of each answer that passes.
pub(super) fn record(session: &Session, all: &mut [StepResult], sheets: &BTreeMap<String, Sheet>) -> Result<()> {
    update_progress(session, all, sheets)?;
    for judged in all.iter().filter(|judged| judged.state == State::Passes) {
        if let Some(text) = &judged.answer {
            passing::set_text(session, judged.at, text);
        }
    }
    Ok(())
}

/// Makes at most one update. Unwritten or uncompilable answers are not attempts.
fn update_progress(session: &Session, all: &mut [StepResult], sheets: &BTreeMap<String, Sheet>) -> Result<()> {
    let progress = session.store.read()?;
    let counts = |j: &StepResult| matches!(j.state, State::Passes | State::Fails);
    let new_sheet = |p: &Progress, folder: &str| p.design(folder).committed.is_none();
    let mut anything = sheets.keys().any(|folder| new_sheet(&progress, folder));
    for judged in all.iter_mut() {
        let before = progress.step(&session.catalogue.key(judged.at));
        judged.attempts = before.attempts;
        if counts(judged) {
            last_check::record(&session.workspace, &session.answer_path(judged.at));
        }
        let state_changed = before.now_failing == (judged.state == State::Passes);
        let mut best = before.best.clone();
        keep_best(session, judged, &mut best);
        anything |= counts(judged) && (before.solved.is_none() || state_changed || best != before.best);
    }
    if !anything {
        return Ok(());
    }
    let alone = all.len() == 1;
    session.store.update(|p| {
        for judged in all.iter_mut().filter(|j| counts(j)) {
            let key = session.catalogue.key(judged.at);
            // Checking many steps must not change the current step.
            let step = if alone {
                p.step_mut(&key)
            } else {
                p.step_mut_untracked(&key)
            };
            let before = step.attempts;
            let is_first_solve = step.solved.is_none() && step.before_reset.is_none();
            let answer = session.answer_path(judged.at);
            judged.just_solved =
                step.record_verdict(judged.state == State::Passes, files::content_hash(&answer), clock::now);
            if judged.just_solved && is_first_solve {
                step.solved_without_claim = session.catalogue.step(judged.at).claim.is_some();
            }
            keep_best(session, judged, &mut step.best);
            judged.counted = step.attempts > before;
            judged.attempts = step.attempts;
        }
        for (folder, sheet) in sheets {
            if new_sheet(p, folder) {
                record_commit(p, folder, sheet);
            }
        }
    })
}

fn keep_best(session: &Session, judged: &StepResult, best: &mut BTreeMap<String, Best>) {
    if judged.state == State::Passes && session.catalogue.step(judged.at).scorecard.is_some() {
        scorecard::keep_best(best, &judged.reports);
    }
}

/// Records a worksheet's first commit and when it was first seen.
pub(super) fn record_commit(progress: &mut Progress, folder: &str, sheet: &Sheet) {
    let design = progress.design_mut(folder);
    design.committed.get_or_insert_with(clock::now);
    design.first = sheet
        .answers
        .iter()
        .filter_map(|a| a.first.map(|i| (a.id.clone(), [i.low, i.high])))
        .collect();
}

/// Records the questions that the page has committed on an unfinished worksheet, and returns their IDs.
pub(super) fn record_partial_commit(session: &Session, entry: &Entry, sheet: &Sheet) -> Result<Vec<String>> {
    let mut first = Vec::new();
    for (answer, question) in sheet.answers.iter().zip(sheet.asked(&entry.manifest.questions)) {
        // An invalid interval was typed by hand. Recording it would block the commit for good.
        if let Some(interval) = answer.first.filter(|interval| interval.check(question.scale).is_ok()) {
            first.push((answer.id.clone(), [interval.low, interval.high]));
        }
    }
    if !first.is_empty() {
        session
            .store
            .update(|p| p.design_mut(&entry.folder).first.extend(first.clone()))?;
    }
    Ok(first.into_iter().map(|(id, _)| id).collect())
}
