//! Grades the drills that an instructor includes. An answer is data, so it is judged in this process.

use crate::grade::{Item, State, StepResult, Task};
use anyhow::Result;
use drills::{Drill, Error, Stage, Verdict};
use std::collections::BTreeSet;
use std::path::Path;
use workbook::drills::{FOLDER, file, key, resolve};

/// Loads the named drills, once each and in order.
pub(crate) fn load(root: &Path, names: &[String]) -> Result<Vec<Drill>> {
    let all = drills::numbers(root)?;
    let numbers: BTreeSet<String> = names.iter().map(|name| resolve(&all, name)).collect::<Result<_>>()?;
    numbers.iter().map(|number| Ok(Drill::load(root, number)?)).collect()
}

pub(crate) fn items(drills: &[Drill]) -> impl Iterator<Item = Item> {
    drills.iter().enumerate().map(|(index, drill)| Item {
        task: Task::Drill(index),
        folder: FOLDER.into(),
        file: file(&drill.number),
        name: key(&drill.number),
        points: drill.spec.minutes,
    })
}

pub(crate) fn grade(drill: &Drill, answer: &Path) -> StepResult {
    match verdict(drill, answer) {
        Ok(Verdict { stage: Stage::Cause, attempted: false, .. }) => StepResult::new(State::NotStarted, ""),
        Ok(verdict) if verdict.passed() => StepResult::new(State::Solved, verdict.headline),
        Ok(verdict) => StepResult::new(State::Fails, Verdict { menu: None, ..verdict }.text()),
        Err(error) => StepResult::new(State::Unreadable, error.to_string()),
    }
}

fn verdict(drill: &Drill, answer: &Path) -> Result<Verdict> {
    let verdict = drills::judge(drill, &judge::text::read(answer)?);
    Ok(verdict.map_err(|error| Error { file: file(&drill.number), ..error })?)
}
