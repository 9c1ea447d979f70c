//! Translates the activities and room files of releases up to 0.11.0, which had no slides.

use crate::deck::{Deck, Kind, Phase, Slide};
use crate::stage::{Clock, Stage};
use crate::store::{Commit, load_all, put};
use anyhow::Result;
use rusqlite::Connection;
use serde::Deserialize;
use std::collections::BTreeMap;

/// An activity within a design, as `/api/order` and schema 1 name it.
#[derive(Deserialize)]
#[serde(tag = "step", rename_all = "lowercase")]
pub(crate) enum Step {
    Join,
    Brief,
    Commit,
    Intervals { question: String },
    Exercise,
    Lab,
    Prompt { number: usize },
    Debate { phase: Phase },
    Debrief,
}

impl Step {
    /// The first of a design's slides that matches takes this step's place.
    pub(crate) fn matches(&self, slide: &Slide) -> bool {
        match self {
            Step::Join => true,
            Step::Brief => slide.kind == Kind::Brief,
            Step::Commit => slide.kind == Kind::Predict,
            Step::Intervals { question } => slide.kind == Kind::Intervals && slide.question.as_ref() == Some(question),
            Step::Exercise => slide.kind == Kind::Exercise,
            Step::Lab => slide.kind == Kind::Lab,
            Step::Prompt { number } => slide.number == Some(*number),
            Step::Debate { phase } => slide.phase == Some(*phase),
            Step::Debrief => slide.kind == Kind::Takeaway,
        }
    }
}

#[derive(Deserialize)]
struct StageV1 {
    changes: u64,
    design: String,
    step: Step,
    groups: bool,
    names: bool,
    late: bool,
    clock: Option<Clock>,
    /// The revealed results, by design and question ID.
    shown: BTreeMap<String, BTreeMap<String, f64>>,
}

#[derive(Deserialize)]
struct CommitV1 {
    late: bool,
    #[serde(flatten)]
    commit: Commit,
}

impl StageV1 {
    fn upgrade(self, deck: &Deck) -> Stage {
        let StageV1 { changes, design, step, groups, names, late, clock, shown } = self;
        let mut stage = Stage { changes, groups, names, late, ..Stage::default() };
        if let Some(position) = deck.find("", &design, |slide| step.matches(slide)) {
            stage.clocks.extend(clock.map(|clock| (position.slide.clone(), clock)));
            stage.position = position;
            stage.record_shown(deck);
        } else if let Some(start) = deck.find("", &design, |_| true) {
            stage.position = start;
        }
        for (design, results) in shown {
            for question in results.keys() {
                stage.shown_mut(&design, question).result = true;
            }
        }
        stage
    }
}

/// Rewrites a schema 1 file as schema 2, within the caller's transaction.
pub(crate) fn migrate(file: &Connection, deck: &Deck) -> Result<()> {
    if let Some(stage) = load_all::<StageV1>(file, "stage")?.pop() {
        put(file, "stage", 0, &stage.upgrade(deck))?;
    }
    for (index, CommitV1 { late, mut commit }) in load_all(file, "commit")?.into_iter().enumerate() {
        for answer in &mut commit.answers {
            answer.late = late;
        }
        put(file, "commit", index, &commit)?;
    }
    Ok(file.execute_batch("PRAGMA user_version = 2")?)
}
