//! A design's entry in the registry.

use crate::lab::{Fact, Lab};
use design_schema::manifest::Manifest;
use judge::worksheet::Asks;

/// Everything that the book, the labs and the tools need from one design.
pub struct Design {
    /// The text of `design.toml`. [`Design::manifest`] parses it.
    pub manifest_toml: &'static str,
    /// The design's lab.
    pub lab: &'static (dyn Lab + Sync),
    /// Computes the numbers that the design's pages quote by key.
    pub facts: fn() -> Vec<Fact>,
    /// Computes only the facts that answer the worksheet's questions, which is quicker.
    pub answers: fn() -> Vec<Fact>,
    /// Simulations of published experiments, which the ledger recomputes.
    pub experiments: &'static [models::Model],
    /// Draws a named figure for a width in CSS pixels. Only needed for figures that `pictures.toml` can't describe.
    pub figure: fn(name: &str, width: f64) -> Option<Box<dyn figures::Drawing>>,
}

impl Design {
    /// Parses the manifest.
    ///
    /// # Errors
    /// Says which line of `design.toml` is wrong, and how.
    pub fn manifest(&self) -> Result<Manifest, String> {
        Manifest::parse(self.manifest_toml)
    }

    /// Runs the simulator and returns the true value for each question, in the question's unit.
    pub fn truths(&self, questions: &[impl Asks]) -> Vec<f64> {
        let facts = (self.answers)();
        let value = |key: &str| facts.iter().find(|f| f.key == key).map_or(f64::NAN, |f| f.value);
        questions.iter().map(|q| value(&q.question().fact)).collect()
    }
}
