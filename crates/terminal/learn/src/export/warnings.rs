//! Lists the work that will, or may, earn no points in the designs and drills that were started, and warns
//! about each solved step whose exported answer is not the one that passed.

use crate::check::Session;
use crate::{claim, last_check, passing};
use cli_support::term::Tone;
use design_schema::manifest::StepKind;
use std::collections::BTreeMap;
use std::path::Path;
use workbook::drills;
use workbook::progress::{Progress, StepRecord};
use workbook::steps::StepId;
use workbook::worksheet::WorksheetFile;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Warning {
    NotStarted,
    Unfinished,
    Uncommitted,
    Failing,
    Unchecked,
    UncheckedDrill,
    NoClaim,
}

impl Warning {
    fn line(self, names: &str) -> String {
        match self {
            Self::NotStarted => format!("Not started: {names}."),
            Self::Unfinished => format!("Worksheet unfinished or unreadable: {names}."),
            Self::Uncommitted => format!(
                "Worksheet not committed: {names}. It counts if it passes `cargo test`, or once you commit it with `cargo learn check NN/predict`."
            ),
            Self::Failing => format!("Failing: {names}."),
            Self::Unchecked => format!(
                "No recorded verdict on the current code: {names}. It counts if it passes `cargo test` or `cargo learn check --all`."
            ),
            Self::UncheckedDrill => {
                format!("No recorded verdict on the current answer: {names}. Run `cargo learn drill check`.")
            }
            Self::NoClaim => format!("Claim not committed: {names}. Once the step passes, run `cargo learn claim`."),
        }
    }
}

pub(super) fn text(session: &Session, started_drills: &[&str]) -> String {
    // An export must work without a readable progress file.
    let progress = session.store.read().unwrap_or_default();
    let alert = |at| Some((at, alert(session, at, &progress.step(&session.catalogue.key(at)))?));
    let (at_risk, alerts): (Vec<StepId>, String) = session.catalogue.all().filter_map(alert).unzip();
    unfinished(session, &progress, started_drills, &at_risk) + &alerts
}

/// The warning for a solved Rust step that now fails, or that has been edited since it passed.
fn alert(session: &Session, at: StepId, record: &StepRecord) -> Option<String> {
    if record.solved.is_none() || session.catalogue.kind(at) == StepKind::Predict {
        return None;
    }
    let (term, short) = (&session.term, session.catalogue.short(at));
    let is_unchecked = last_check::is_outdated(&session.workspace, &session.answer_path(at));
    let problem = if record.now_failing && !is_unchecked {
        "was solved, but the answer in this export fails, so it may earn no points."
    } else if passing::is_edited(session, at).unwrap_or(is_unchecked) {
        "has been edited since it passed. If the answer in this export fails, it may earn no points."
    } else {
        return None;
    };
    let head = format!(
        "{} {} ",
        term.tone(Tone::Bad, "warning:"),
        term.tone(Tone::Strong, &short)
    );
    Some(format!(
        "\n{}{}{}{}",
        term.hang(&head, 2, problem),
        term.labelled_command("  To check it: ", &format!("cargo learn check {short}")),
        passing::restore_advice(session, at),
        term.hang("", 2, "If you change the answer, export again.")
    ))
}

/// The general list. It leaves out the verdicts of the steps that are `at_risk`, which have their own warnings.
fn unfinished(session: &Session, progress: &Progress, started_drills: &[&str], at_risk: &[StepId]) -> String {
    let catalogue = &session.catalogue;
    let mut warnings: BTreeMap<Warning, Vec<String>> = BTreeMap::new();
    for design in 0..catalogue.entries.len() {
        let record = |at| progress.step(&catalogue.key(at));
        let steps: Vec<_> = catalogue
            .of_design(design)
            .map(|at| (at, of_step(session, at, &record(at))))
            .collect();
        if steps.iter().all(|(_, warning)| *warning == Some(Warning::NotStarted)) {
            continue;
        }
        for (at, warning) in steps {
            let lacks_claim = warning != Some(Warning::NotStarted)
                && !matches!(
                    claim::status(session, at, &record(at)),
                    Ok(None | Some(claim::Status::Committed(_)))
                );
            let warning = warning.filter(|_| !at_risk.contains(&at));
            for warning in warning.into_iter().chain(lacks_claim.then_some(Warning::NoClaim)) {
                warnings.entry(warning).or_default().push(catalogue.short(at));
            }
        }
    }
    for number in started_drills {
        let key = drills::key(number);
        let path = session.workspace.exercise(drills::FOLDER).join(drills::file(number));
        if let Some(warning) = of_verdict(session, &path, &progress.step(&key), Warning::UncheckedDrill) {
            warnings.entry(warning).or_default().push(key);
        }
    }
    if warnings.is_empty() {
        return String::new();
    }
    let lines = warnings
        .iter()
        .map(|(warning, names)| session.term.hang("  - ", 4, &warning.line(&names.join(", "))));
    let heading = "Your course may not have set these. If it has, they may earn no points:";
    format!("\n{}{}", session.term.hang("", 0, heading), lines.collect::<String>())
}

fn of_step(session: &Session, at: StepId, record: &StepRecord) -> Option<Warning> {
    let (entry, path) = (session.catalogue.entry(at), session.answer_path(at));
    if !path.exists() || judge::starter::is_untouched(&session.workspace.exercise(&entry.folder), &entry.test(at.step))
    {
        return Some(Warning::NotStarted);
    }
    if session.catalogue.kind(at) != StepKind::Predict {
        return of_verdict(session, &path, record, Warning::Unchecked);
    }
    match WorksheetFile::read(&session.workspace, entry) {
        Ok(file) if file.committed() => None,
        Ok(file) if file.sheet.answered() == 0 => Some(Warning::NotStarted),
        Ok(file) if file.sheet.refusals_in(&file.text, &entry.manifest.questions).is_empty() => {
            Some(Warning::Uncommitted)
        }
        _ => Some(Warning::Unfinished),
    }
}

fn of_verdict(session: &Session, answer: &Path, record: &StepRecord, unchecked: Warning) -> Option<Warning> {
    if (record.attempts == 0 && record.solved.is_none()) || last_check::is_outdated(&session.workspace, answer) {
        Some(unchecked)
    } else {
        record.is_open().then_some(Warning::Failing)
    }
}
