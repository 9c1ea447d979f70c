//! What a lab shows first: a headline result, the few knobs that matter most, and preset scenarios.

use super::{Fact, Lab, RunResults, read_knobs};
use serde::Serialize;

/// The part of a lab that is visible before the reader expands it.
pub struct Overview {
    /// The key of the first side's headline fact. The other side's comes from the same table row.
    pub headline_fact: &'static str,
    /// The words after the headline number: "of requests succeed".
    pub headline_text: fn(&RunResults<'_>) -> &'static str,
    /// The key of the chart next to the headline.
    pub chart: &'static str,
    /// Names for the two sides, if the table's headings aren't descriptive enough.
    pub side_names: fn(&RunResults<'_>) -> Option<[String; 2]>,
    /// Summarises the outcome in one sentence.
    pub summary: fn(&RunResults<'_>) -> String,
    /// The names of the knobs that select each side's policy. Empty if the policies are fixed.
    pub policy_knobs: &'static [&'static str],
    /// The names of the other knobs that matter most.
    pub main_knobs: &'static [&'static str],
    /// Lists the knobs that only apply under some settings, each with whether it applies to this run.
    pub conditional_knobs: fn(&RunResults<'_>) -> Vec<(&'static str, bool)>,
    /// Preset scenarios. One of them must match the lab's defaults.
    pub scenarios: &'static [LabScenario],
}

impl Overview {
    /// An overview that shows the first result, chart and settings.
    pub const DEFAULT: Overview = Overview {
        headline_fact: "",
        headline_text: |_| "",
        chart: "",
        side_names: |_| None,
        summary: |_| String::new(),
        policy_knobs: &[],
        main_knobs: &[],
        conditional_knobs: |_| Vec::new(),
        scenarios: &[],
    };
}

/// A named preset of a lab's knobs.
pub struct LabScenario {
    /// A short name that doesn't give away the lesson: "every leaf slow".
    pub name: &'static str,
    /// The knobs that differ from their defaults, as names and typed values.
    pub knobs: &'static [(&'static str, &'static str)],
    /// See [`LabScenario::approximating`].
    pub approximates: &'static [(&'static str, &'static str)],
}

impl LabScenario {
    /// Creates a scenario.
    pub const fn new(name: &'static str, knobs: &'static [(&'static str, &'static str)]) -> Self {
        LabScenario { name, knobs, approximates: &[] }
    }

    /// Declares facts that come within 5% of a worksheet answer that is computed from a longer run. Each pair has the
    /// fact's key and the answer's key.
    #[must_use]
    pub const fn approximating(mut self, answers: &'static [(&'static str, &'static str)]) -> Self {
        self.approximates = answers;
        self
    }

    /// The key for URLs and the command line: `every-leaf-slow`.
    pub fn key(&self) -> String {
        self.name.to_lowercase().replace(' ', "-")
    }

    /// The value of every knob in this scenario.
    ///
    /// # Panics
    /// If the scenario has an unknown knob or an invalid value.
    pub fn values(&self, lab: &dyn Lab) -> Vec<f64> {
        read_knobs(lab, self.knobs.iter().copied()).unwrap_or_else(|e| panic!("scenario “{}”: {e}", self.name))
    }
}

/// An [`Overview`] filled in for one run.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Headline {
    /// The names of the two sides.
    pub sides: Vec<String>,
    /// The words after the headline number.
    pub text: &'static str,
    /// The outcome in one sentence.
    pub summary: String,
    /// The knobs that have no effect with the current settings.
    pub inactive_knobs: Vec<&'static str>,
    /// The worksheet answers that this run gives.
    pub answers: Vec<Fact>,
}

/// Fills in a lab's overview from a run's knob values, facts and column headings.
pub fn headline(lab: &dyn Lab, values: &[f64], facts: &[Fact], headings: &[String]) -> Headline {
    let overview = lab.overview();
    let run = RunResults::new(lab, values, facts);
    let mut answers = Vec::new();
    if let Some(scenario) = overview.scenarios.iter().find(|s| s.values(lab) == values) {
        let exact = lab.answers().iter().filter(|answer| answer.values(lab) == values);
        answers.extend(exact.filter_map(|answer| answer.read(&run)));
        let approximate = scenario.approximates.iter();
        answers.extend(approximate.filter_map(|(fact, answer)| run.renamed(fact, answer)));
    }
    // Early in a run, a ratio's denominator may still be zero.
    answers.retain(|fact| fact.value.is_finite());
    let conditional = (overview.conditional_knobs)(&run).into_iter();
    Headline {
        sides: (overview.side_names)(&run).map_or_else(|| headings.to_vec(), Into::into),
        text: (overview.headline_text)(&run),
        summary: (overview.summary)(&run),
        inactive_knobs: conditional
            .filter(|(_, applies)| !applies)
            .map(|(name, _)| name)
            .collect(),
        answers,
    }
}
