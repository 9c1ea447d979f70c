//! A lab: a simulation with adjustable parameters (*knobs*) that produces figures and numbers (*facts*).
//!
//! The page, `cargo learn lab` and the book's text all use these types, so the same settings and seed give the same
//! result everywhere.

mod answers;
mod knobs;
mod overview;
mod picture;
mod results;

use crate::playback::{Length, Segment};
use std::collections::BTreeMap;

pub use answers::{AnswerSource, WorksheetAnswer, worksheet_answers};
pub use design_schema::replay::Table;
pub use knobs::{
    AnyKnob, ChoiceKnob, ChoiceOption, Knob, KnobKind, KnobSet, KnobValues, LabSettings, MAX_GRID_SIZE, NumberKnob,
    SwitchKnob, TypedKnob, read_knobs,
};
pub use overview::{Headline, LabScenario, Overview, headline};
pub use picture::{Chart, Column, Fact, Figure, Picture, TablePosition, View};
pub use results::RunResults;

/// The seed that every lab opens with, and that every number in the book uses.
pub const SEED: u64 = 7;

/// A lab's run in progress. [`crate::Comparison::into_lab_run`] creates one.
pub trait LabRun {
    /// Processes about `events` simulated events. Returns false once the run has finished.
    fn advance(&mut self, events: u64) -> bool;

    /// Draws the results so far, for a width in CSS pixels.
    fn picture(&self, width: f64) -> Picture;

    /// The same, with each chart's series renamed as in [`figures::Drawing::relabel`].
    fn relabelled_picture(&self, width: f64, _series: &[String]) -> Picture {
        self.picture(width)
    }

    /// Runs until `until` and returns each side's animation since `from`, in seconds. Empty if it has no animation.
    fn segments(&mut self, _from: f64, _until: f64) -> Vec<Segment> {
        Vec::new()
    }

    /// How long the animation is so far, if there is one.
    fn length(&mut self) -> Option<Length> {
        None
    }

    /// The figures before they are drawn at a width, so that a page can show one by itself.
    fn charts(&self) -> Vec<Chart> {
        Vec::new()
    }
}

/// The initial axes of the lab's heat map, which shows one result across two knobs.
#[derive(Clone, Copy, Debug)]
pub struct MapAxes {
    /// The name of the knob for the columns.
    pub across: &'static str,
    /// The name of the knob for the rows.
    pub down: &'static str,
    /// The key of the fact in the cells.
    pub result: &'static str,
}

/// A lab, as the page and the tools use it. Designs implement it with a [`LabDefinition`].
pub trait Lab {
    /// See [`LabDefinition::title`].
    fn title(&self) -> &'static str;
    /// See [`LabDefinition::setup`].
    fn setup(&self) -> &'static str;
    /// The knobs, with settings before assumptions.
    fn knobs(&self) -> &'static [Knob];
    /// The initial axes of the heat map.
    fn map(&self) -> MapAxes;
    /// What the lab shows first.
    fn overview(&self) -> &'static Overview {
        &Overview::DEFAULT
    }
    /// The worksheet answers that come from this lab.
    fn answers(&self) -> &'static [WorksheetAnswer] {
        &[]
    }
    /// Starts a run. `values` are in the order of [`Lab::knobs`], and each is snapped to a valid value.
    fn start(&self, values: &[f64], seed: u64) -> Box<dyn LabRun>;
}

/// A design's lab.
pub struct LabDefinition {
    /// A neutral title, which must not give away the lesson.
    pub title: &'static str,
    /// One paragraph on what is simulated and compared.
    pub setup: &'static str,
    /// The knobs.
    pub knobs: &'static KnobSet,
    /// The initial axes of the heat map.
    pub map: MapAxes,
    /// What the lab shows first.
    pub overview: &'static Overview,
    /// The worksheet answers that come from this lab.
    pub answers: &'static [WorksheetAnswer],
    /// Starts a run.
    pub start: fn(knobs: &KnobValues, seed: u64) -> Box<dyn LabRun>,
}

impl Lab for LabDefinition {
    fn title(&self) -> &'static str {
        self.title
    }

    fn setup(&self) -> &'static str {
        self.setup
    }

    fn knobs(&self) -> &'static [Knob] {
        self.knobs.all()
    }

    fn map(&self) -> MapAxes {
        self.map
    }

    fn overview(&self) -> &'static Overview {
        self.overview
    }

    fn answers(&self) -> &'static [WorksheetAnswer] {
        self.answers
    }

    fn start(&self, values: &[f64], seed: u64) -> Box<dyn LabRun> {
        (self.start)(&KnobValues::snapped(self.knobs.all(), values), seed)
    }
}

/// Runs a lab to the end with [`SEED`] and returns its final picture.
pub fn final_picture(lab: &dyn Lab, values: &[f64]) -> Picture {
    let mut run = lab.start(values, SEED);
    while run.advance(1 << 22) {}
    run.picture(720.0)
}

/// Runs a lab to the end with [`SEED`] and returns its facts by key.
///
/// # Panics
/// If `knobs` contains an unknown name or an invalid value.
pub fn facts_of(lab: &dyn Lab, knobs: &[(&str, &str)]) -> BTreeMap<String, Fact> {
    let values = read_knobs(lab, knobs.iter().copied()).unwrap_or_else(|e| panic!("{e}"));
    let facts = final_picture(lab, &values).facts;
    facts.into_iter().map(|fact| (fact.key.clone(), fact)).collect()
}

/// Appends facts from a run to `out` under new keys. `keys` are pairs of the key in the run and the key in the book.
///
/// # Panics
/// If the run lacks one of the facts.
pub fn copy_facts(out: &mut Vec<Fact>, run: &BTreeMap<String, Fact>, keys: &[(&str, &str)]) {
    for (from, to) in keys {
        let fact = run.get(*from).unwrap_or_else(|| panic!("the lab has no fact {from}"));
        out.push(Fact { key: (*to).into(), ..fact.clone() });
    }
}
