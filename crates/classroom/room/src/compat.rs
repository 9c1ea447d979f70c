//! Translates the activities, views and room files of releases up to 0.11.0, which had no slides.

mod view;

use crate::clock::Clock;
use crate::deck::{Deck, Kind, Phase, Position, Slide, Target};
use crate::stage::Stage;
use crate::store::{Commit, load_all, put};
use anyhow::Result;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// An activity within a design, as the API and schema 1 name it.
#[derive(PartialEq, Deserialize, Serialize)]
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
    fn of(slide: &Slide) -> Option<Step> {
        Some(match slide.kind {
            Kind::Join => Step::Join,
            Kind::Brief => Step::Brief,
            Kind::Predict => Step::Commit,
            Kind::Intervals | Kind::Result => Step::Intervals { question: slide.question.clone()? },
            Kind::Exercise => Step::Exercise,
            Kind::Lab => Step::Lab,
            Kind::Prompt => Step::Prompt { number: slide.number? },
            Kind::Debate => Step::Debate { phase: slide.phase? },
            Kind::Takeaway => Step::Debrief,
            Kind::Agenda | Kind::Score | Kind::Break | Kind::Talk => return None,
        })
    }

    /// The current slide's activity. One that has none continues the design's previous activity that Next reaches.
    fn at(stage: &Stage, deck: &Deck) -> Step {
        let (current, position) = (stage.slide(deck), &stage.position);
        let ids = deck.show(&position.show).into_iter().flat_map(|show| &show.slides);
        let earlier = ids
            .rev()
            .skip_while(|id| **id != position.slide)
            .map(|id| &deck.slides[id])
            .take_while(|slide| slide.design == current.design)
            .filter(|slide| !slide.optional);
        std::iter::once(current)
            .chain(earlier)
            .find_map(Step::of)
            .unwrap_or(Step::Join)
    }

    /// The first of a design's slides that matches takes this step's place.
    fn matches(&self, slide: &Slide) -> bool {
        *self == Step::Join || (slide.kind != Kind::Result && Step::of(slide).as_ref() == Some(self))
    }

    /// This activity's slide in the nearest design.
    pub(crate) fn find(&self, from: &Position, deck: &Deck) -> Option<Target> {
        deck.target(&from.show, deck.nearest_design(from), |slide| self.matches(slide))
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
            // In schema 1, only a result made a worksheet late.
            (answer.late, answer.stays_late) = (late, late);
        }
        put(file, "commit", index, &commit)?;
    }
    Ok(file.execute_batch("PRAGMA user_version = 2")?)
}
