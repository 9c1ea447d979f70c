//! Reads the slides, questions and results from the built book, so the room never runs the simulator.

use anyhow::{Context, Result, ensure};
use judge::worksheet::Scale;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;

/// The page that holds every slide, relative to the book's root.
pub(crate) const PAGE: &str = "instructor/slides.html";
const MANIFEST_SCHEMA: u32 = 1;

/// The manifest embedded in [`PAGE`].
#[derive(Deserialize)]
pub(crate) struct Deck {
    schema: u32,
    pub(crate) shows: Vec<Show>,
    pub(crate) slides: BTreeMap<String, Slide>,
    /// Keyed by folder.
    pub(crate) designs: BTreeMap<String, Design>,
}

/// An agenda, or one deck on its own.
#[derive(Deserialize)]
pub(crate) struct Show {
    pub(crate) name: String,
    pub(crate) slides: Vec<String>,
    /// When each slide is due, in minutes from the start.
    #[serde(default)]
    starts: Vec<i64>,
}

impl Show {
    /// The planned minutes between leaving the first slide and reaching this one.
    pub(crate) fn minutes_until(&self, slide: &str) -> Option<i64> {
        let index = self.slides.iter().position(|id| id == slide)?;
        Some(self.starts.get(index)? - self.starts.get(1)?)
    }
}

/// Phones receive the current slide as it is, so it has no field for notes or results.
#[derive(Deserialize, Serialize)]
pub(crate) struct Slide {
    pub(crate) kind: Kind,
    title: String,
    /// Zero for an untimed slide.
    pub(crate) minutes: u32,
    pub(crate) design: Option<String>,
    pub(crate) question: Option<String>,
    pub(crate) phase: Option<Phase>,
    /// A prompt's number on the Discuss page.
    pub(crate) number: Option<usize>,
    /// The text and link that phones show.
    #[serde(default)]
    phone: Value,
}

#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Kind {
    Join,
    Brief,
    Predict,
    Intervals,
    Result,
    Exercise,
    Lab,
    Debate,
    Prompt,
    Takeaway,
    Score,
    Break,
    #[serde(other)]
    Talk,
}

/// A debate's slides, in order.
#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Phase {
    Vote,
    Argue,
    Minority,
    Cases,
    Model,
    Revote,
    Result,
    Outcome,
}

#[derive(Deserialize)]
pub(crate) struct Design {
    /// `None` for the opening's practice question, which is not scored.
    pub(crate) number: Option<String>,
    pub(crate) title: String,
    /// Includes former questions, which older room files may have answered.
    pub(crate) questions: Vec<Question>,
    /// The motion and its sides, for phones.
    #[serde(default)]
    pub(crate) debate: Value,
}

#[derive(Deserialize)]
pub(crate) struct Question {
    pub(crate) id: String,
    pub(crate) text: String,
    pub(crate) unit: String,
    pub(crate) scale: Scale,
    /// The numbers and assumptions that an estimate needs, as HTML.
    pub(crate) notes: Vec<String>,
    #[serde(rename = "printed")]
    pub(crate) result: PrintedNumber,
}

/// A result as the slide rounds it. Marking against that value keeps phones and paper in agreement.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct PrintedNumber {
    pub(crate) text: String,
    pub(crate) value: f64,
}

impl TryFrom<String> for PrintedNumber {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        match text.replace(',', "").parse() {
            Ok(value) => Ok(PrintedNumber { text, value }),
            Err(_) => Err(format!("the result {text:?} is not a number")),
        }
    }
}

impl Question {
    /// "18 ms", but "99%" and "1 in 40".
    pub(crate) fn with_unit(&self, number: &str) -> String {
        let unit = &self.unit;
        if unit.ends_with(" in") {
            format!("{unit} {number}")
        } else if unit.starts_with(['%', '×']) {
            format!("{number}{unit}")
        } else {
            format!("{number} {unit}").trim_end().into()
        }
    }
}

impl Deck {
    /// Returns the manifest and the HTML of its page.
    pub(crate) fn load(book: &Path) -> Result<(Deck, String)> {
        let page = std::fs::read_to_string(book.join(PAGE))?;
        let (json, _) = page
            .split_once("id=\"deck-manifest\"")
            .and_then(|(_, rest)| rest.split_once('>')?.1.split_once("</script>"))
            .context("the page has no list of slides")?;
        let deck: Deck = serde_json::from_str(json)?;
        ensure!(deck.schema == MANIFEST_SCHEMA, "the book is from another release");
        let is_complete =
            |show: &Show| !show.slides.is_empty() && show.slides.iter().all(|id| deck.slides.contains_key(id));
        ensure!(
            !deck.shows.is_empty() && deck.shows.iter().all(is_complete),
            "some slides are missing"
        );
        Ok((deck, page))
    }

    pub(crate) fn show(&self, name: &str) -> Option<&Show> {
        self.shows.iter().find(|show| show.name == name)
    }

    pub(crate) fn question(&self, design: &str, id: &str) -> Option<&Question> {
        self.designs
            .get(design)?
            .questions
            .iter()
            .find(|question| question.id == id)
    }

    /// Finds a design's first matching slide in the `preferred` show, or else in the design's own.
    pub(crate) fn find(&self, preferred: &str, design: &str, matches: impl Fn(&Slide) -> bool) -> Option<Position> {
        let own = self.designs.get(design)?.number.as_deref();
        let is_match = |id: &&String| {
            let slide = &self.slides[*id];
            slide.design.as_deref() == Some(design) && matches(slide)
        };
        std::iter::once(preferred).chain(own).find_map(|name| {
            let slide = self.show(name)?.slides.iter().find(is_match)?;
            Some(Position { show: name.into(), slide: slide.clone() })
        })
    }

    pub(crate) fn contains(&self, position: &Position) -> bool {
        self.show(&position.show)
            .is_some_and(|show| show.slides.contains(&position.slide))
    }

    /// The first slide of a show, or of the first show if there is none of that name.
    pub(crate) fn start_of(&self, name: &str) -> Position {
        let show = self.show(name).unwrap_or(&self.shows[0]);
        Position { show: show.name.clone(), slide: show.slides[0].clone() }
    }
}

/// A slide within a show. Field names are part of the room file's format.
#[derive(Clone, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Position {
    pub(crate) show: String,
    pub(crate) slide: String,
}
