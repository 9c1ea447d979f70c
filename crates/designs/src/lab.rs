//! What a lab is: knobs in, a run that refines, pictures and facts out.
//!
//! The page (through WebAssembly), `cargo learn lab` and the debrief all use these few types, so that
//! one knob setting and one seed mean one result everywhere.

mod answer;
#[cfg(test)]
pub(crate) mod checks;
mod front;
mod grid;
mod knobs;
mod picture;

use crate::playback::{Length, Stretch, Watched};
use sim::Time;
use std::collections::BTreeMap;

pub use answer::{Answer, Of, answered};
pub use design_schema::replay::Table;
pub use front::{Front, Glance, Scene, Seen, glance};
pub use grid::MOST as MOST_OF_A_MAP;
pub(crate) use knobs::{ASSUMPTION, SETTING, Typed, knob, knobs, turned};
pub use knobs::{Knob, KnobKind, Said, read_knobs, snapped};
pub use picture::{Drawn, Fact, Figure, Picture, Place, View};
pub(crate) use picture::{facts, measured};

/// A run under way.
pub trait Run {
    /// Goes on for about `events` simulated events; false when the run is complete.
    fn advance(&mut self, events: u64) -> bool;
    /// The picture so far, drawn for a width in CSS pixels.
    fn picture(&self, width: f64) -> Picture;
    /// What there is to see of each side between two moments, in seconds; nothing where it cannot be watched. It goes on to the second of them.
    fn stretch(&mut self, from: f64, until: f64) -> Vec<Stretch> {
        let _ = (from, until);
        Vec::new()
    }
    /// Tells how far it has come; nothing where it cannot be watched.
    fn length(&mut self) -> Option<Length> {
        None
    }
    /// Its figures before a width is known, each with its table: a page shows one of them by itself.
    fn drawn(&self) -> Vec<Drawn> {
        Vec::new()
    }
}

/// The [`Run`] of a lab whose sides already know how to go on, how far they are and what they show.
pub fn run_of<P: 'static>(
    pair: P,
    advance: fn(&mut P, u64) -> bool,
    share_done: fn(&P) -> f64,
    view: fn(&P) -> View,
) -> Box<dyn Run> {
    Box::new(PairRun { pair, advance, share_done, view, sides: |_| Vec::new(), running: true })
}

/// The same, and both `sides` can be watched.
pub fn watched<P: 'static>(
    pair: P,
    advance: fn(&mut P, u64) -> bool,
    share_done: fn(&P) -> f64,
    view: fn(&P) -> View,
    sides: fn(&mut P) -> Vec<&mut dyn Watched>,
) -> Box<dyn Run> {
    Box::new(PairRun { pair, advance, share_done, view, sides, running: true })
}

struct PairRun<P> {
    pair: P,
    advance: fn(&mut P, u64) -> bool,
    share_done: fn(&P) -> f64,
    view: fn(&P) -> View,
    sides: fn(&mut P) -> Vec<&mut dyn Watched>,
    running: bool,
}

impl<P> Run for PairRun<P> {
    fn advance(&mut self, events: u64) -> bool {
        self.running = (self.advance)(&mut self.pair, events);
        self.running
    }

    fn picture(&self, width: f64) -> Picture {
        // A run that still goes on never looks whole.
        let done = if self.running {
            (self.share_done)(&self.pair).min(0.999)
        } else {
            1.0
        };
        (self.view)(&self.pair).picture(done, width)
    }

    fn stretch(&mut self, from: f64, until: f64) -> Vec<Stretch> {
        let [from, until] = [from, until].map(|s| Time::from_ms_f64((1e3 * s).clamp(0.0, 1e9)));
        let sides = (self.sides)(&mut self.pair);
        sides.into_iter().map(|side| side.stretch(from, until)).collect()
    }

    fn length(&mut self) -> Option<Length> {
        let lengths = (self.sides)(&mut self.pair).into_iter().map(|side| side.length());
        lengths.max_by(|a, b| a.end.total_cmp(&b.end))
    }

    fn drawn(&self) -> Vec<Drawn> {
        (self.view)(&self.pair).drawn
    }
}

/// Two knobs, and a result that depends on both.
#[derive(Clone, Copy, Debug)]
pub struct MapOf {
    /// Name of the knob that grows to the right.
    pub across: &'static str,
    /// Name of the knob that grows downwards.
    pub down: &'static str,
    /// Key of the fact in the cells.
    pub result: &'static str,
}

/// One lab a design.
pub trait Lab {
    /// Title, neutral: it must not give the lesson away.
    fn title(&self) -> &'static str;
    /// One paragraph: what is simulated and which two policies are compared.
    fn setup(&self) -> &'static str;
    /// The knobs, settings first.
    fn knobs(&self) -> &'static [Knob];
    /// What its map over two knobs opens with.
    fn map(&self) -> MapOf;
    /// What it shows first.
    fn front(&self) -> &'static Front {
        &Front::PLAIN
    }
    /// What its runs answer of the worksheet.
    fn answers(&self) -> &'static [Answer] {
        &[]
    }
    /// Starts a run. `values` has one value a knob, in the order of [`Lab::knobs`]; each is snapped to its grid.
    fn start(&self, values: &[f64], seed: u64) -> Box<dyn Run>;
}

/// A lab as its design declares it.
pub struct Declared {
    /// See [`Lab::title`].
    pub title: &'static str,
    /// See [`Lab::setup`].
    pub setup: &'static str,
    /// See [`Lab::knobs`].
    pub knobs: &'static [Knob],
    /// See [`Lab::map`].
    pub map: MapOf,
    /// See [`Lab::front`].
    pub front: &'static Front,
    /// See [`Lab::answers`].
    pub answers: &'static [Answer],
    /// See [`Lab::start`].
    pub start: fn(values: &[f64], seed: u64) -> Box<dyn Run>,
}

impl Lab for Declared {
    fn title(&self) -> &'static str {
        self.title
    }

    fn setup(&self) -> &'static str {
        self.setup
    }

    fn knobs(&self) -> &'static [Knob] {
        self.knobs
    }

    fn map(&self) -> MapOf {
        self.map
    }

    fn front(&self) -> &'static Front {
        self.front
    }

    fn answers(&self) -> &'static [Answer] {
        self.answers
    }

    fn start(&self, values: &[f64], seed: u64) -> Box<dyn Run> {
        (self.start)(values, seed)
    }
}

/// Declares `LAB` from a title, a set-up and the map's axes; a design's `KNOBS`, `FRONT`, `ANSWERS` and `start` say the rest.
macro_rules! lab {
    ($title:literal, $setup:literal, $map:expr) => {
        /// The lab of this design.
        pub static LAB: $crate::lab::Declared = $crate::lab::Declared {
            title: $title,
            setup: $setup,
            knobs: &KNOBS,
            map: $map,
            front: &FRONT,
            answers: &ANSWERS,
            start: |values, seed| start(Knobs::of(values), seed),
        };
    };
}

pub(crate) use lab;

/// The seed of every lab as it opens, and of every debrief.
pub const SEED: u64 = 7;

/// The facts of one complete run with [`SEED`], by key: what the debrief prints is what the lab shows.
///
/// # Panics
/// When the lab has no such knob.
pub fn facts_of(lab: &dyn Lab, knobs: &[(&str, &str)]) -> BTreeMap<String, Fact> {
    let values = read_knobs(lab, knobs.iter().copied()).unwrap_or_else(|e| panic!("{e}"));
    let mut run = lab.start(&values, SEED);
    while run.advance(1 << 22) {}
    run.picture(720.0)
        .facts
        .into_iter()
        .map(|f| (f.key.clone(), f))
        .collect()
}

/// Copies facts of a run under new keys: `(key in the run, key in the book)`.
///
/// # Panics
/// When the run has no fact of that key.
pub fn renamed(out: &mut Vec<Fact>, run: &BTreeMap<String, Fact>, names: &[(&str, &str)]) {
    for (from, to) in names {
        let fact = run.get(*from).unwrap_or_else(|| panic!("the lab has no fact {from}"));
        out.push(Fact { key: (*to).into(), ..fact.clone() });
    }
}
