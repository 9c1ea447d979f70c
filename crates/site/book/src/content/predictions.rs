//! Parses a design's `predictions.toml`: what the Predict page shows with each worksheet question and its result.

use design_schema::manifest::{Manifest, Step, StepKind, ever};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The file beside `design.toml`.
pub(crate) const FILE: &str = "predictions.toml";

/// The HTML attribute that makes a gate wait for the reader's verdict as well as the commit.
pub(crate) const ASSESSED: &str = " data-assessed";

/// The contents of the file.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Predictions {
    /// Whether the results wait for the reader's verdict.
    pub assessed: bool,
    /// The id of the one question that the design's short version asks.
    pub short_version: Option<String>,
    /// Prompts for the verdict, by field, in place of the general ones.
    pub verdict: BTreeMap<String, String>,
    /// Terms that the questions use. The Predict page also lists them together.
    definitions: BTreeMap<String, String>,
    /// Facts repeated from the brief or the dossier.
    reminders: BTreeMap<String, String>,
    /// By question id.
    pub questions: BTreeMap<String, Screen>,
}

/// What goes with one question.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Screen {
    /// The keys of the definitions and reminders that the question needs.
    needs: Vec<String>,
    /// The diagram in `pictures.toml`, if it is not the architecture.
    pub diagram: Option<String>,
    /// The questions that this result would give away.
    #[serde(default)]
    pub waits_for: Vec<String>,
    /// The arithmetic or the cause.
    pub explanation: String,
    /// The picture of the result.
    pub chart: Option<Chart>,
}

/// One of the lab's figures, cropped to a question's policy and period.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Chart {
    /// The figure's name in the lab.
    pub figure: String,
    /// Plain text, which is also the alt text.
    pub caption: String,
    /// Knob settings, if they differ from those of the run that answers the question.
    pub run: Option<String>,
    /// The series to leave out, counting from 0.
    #[serde(default)]
    hide: Vec<usize>,
    /// Where the time axis ends.
    until: Option<f64>,
}

impl Chart {
    /// The options with which `lab-runner` crops the figure.
    pub(crate) fn crop_options(&self) -> String {
        // Removing a series renumbers those after it, so the last goes first.
        let mut hidden = self.hide.clone();
        hidden.sort_unstable();
        let hide = hidden.iter().rev().map(|index| format!(" --hide={index}"));
        hide.chain(self.until.map(|end| format!(" --until={end}"))).collect()
    }
}

impl Predictions {
    /// Checks the names that the file uses.
    ///
    /// # Errors
    /// Names the first one that is unknown or unused.
    pub(crate) fn check(&self, manifest: &Manifest) -> Result<(), String> {
        for (id, screen) in &self.questions {
            let is_unknown = |id: &&String| !ever(&manifest.questions).any(|question| question.id == **id);
            if let Some(unknown) = screen.waits_for.iter().chain([id]).find(is_unknown) {
                return Err(format!(
                    "design.toml has no question “{unknown}”; use the id of a current or former question"
                ));
            }
            if let Some(key) = screen.needs.iter().find(|key| self.note(key).is_none()) {
                return Err(format!(
                    "question {id} needs “{key}”; add it to [definitions] or [reminders]"
                ));
            }
        }
        self.check_short_version(manifest)?;
        let is_unused = |key: &&String| !self.questions.values().any(|screen| screen.needs.contains(key));
        match self.definitions.keys().chain(self.reminders.keys()).find(is_unused) {
            Some(key) => Err(format!("no question needs “{key}”; list it in `needs`, or remove it")),
            None => Ok(()),
        }
    }

    fn check_short_version(&self, manifest: &Manifest) -> Result<(), String> {
        let Some(id) = &self.short_version else { return Ok(()) };
        let waits = self
            .questions
            .get(id)
            .is_some_and(|screen| !screen.waits_for.is_empty());
        let has_fix = |step: &Step| matches!(step.kind, StepKind::Operate | StepKind::Choose);
        let problem = if !manifest.questions.iter().any(|question| question.id == *id) {
            "design.toml has no such question; use the id of a current one"
        } else if waits {
            "its result waits for another question; choose one without `waits-for`"
        } else if self.assessed {
            "an assessed worksheet holds its results back; remove `short-version` or `assessed`"
        } else if !manifest.steps.iter().any(has_fix) {
            "a short version needs an operate or choose step; add one, or remove `short-version`"
        } else {
            return Ok(());
        };
        Err(format!("`short-version` is “{id}”, but {problem}"))
    }

    fn note(&self, key: &str) -> Option<&String> {
        self.definitions.get(key).or_else(|| self.reminders.get(key))
    }

    /// The notes to show with a question. A former question without an entry gets every definition.
    pub(crate) fn notes(&self, id: &str) -> Vec<&String> {
        match self.questions.get(id) {
            Some(screen) => screen.needs.iter().filter_map(|key| self.note(key)).collect(),
            None => self.definitions.values().collect(),
        }
    }

    /// The definitions, in the order in which the questions need them.
    pub(crate) fn definitions(&self, manifest: &Manifest) -> Vec<&String> {
        let screens = manifest
            .questions
            .iter()
            .filter_map(|question| self.questions.get(&question.id));
        let mut ordered = Vec::new();
        for text in screens
            .flat_map(|screen| &screen.needs)
            .filter_map(|key| self.definitions.get(key))
        {
            if !ordered.contains(&text) {
                ordered.push(text);
            }
        }
        ordered
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::catalogue::{Catalogue, Entry};
    use crate::content::short_version::ShortVersion;
    use std::path::Path;
    use std::sync::LazyLock;

    fn designs() -> &'static [Entry] {
        static DESIGNS: LazyLock<Vec<Entry>> = LazyLock::new(|| {
            let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
            Catalogue::load(&root).unwrap().designs
        });
        &DESIGNS
    }

    #[test]
    fn every_question_has_a_screen_and_the_same_number_everywhere() {
        for Entry { manifest, predictions, .. } in designs() {
            for question in &manifest.questions {
                assert!(predictions.questions.contains_key(&question.id), "{}", question.id);
            }
            // Paper groups the questions by axis, and phones follow the manifest.
            assert!(
                manifest.questions.is_sorted_by_key(|question| question.axis),
                "{}",
                manifest.slug
            );
        }
    }

    #[test]
    fn length_does_not_identify_the_right_mechanism() {
        let (mut longest, mut shortest, mut all) = (0, 0, 0);
        for question in designs().iter().flat_map(|design| &design.manifest.questions) {
            let mut options: Vec<_> = question.question.mechanisms.iter().collect();
            options.sort_by_key(|option| option.text.chars().count());
            shortest += usize::from(options[0].right);
            longest += usize::from(options[options.len() - 1].right);
            all += 1;
        }
        assert!(
            longest.max(shortest) * 3 <= all,
            "of {all}: {longest} longest, {shortest} shortest"
        );
    }

    #[test]
    fn every_explanation_shows_a_sum_or_defers_to_simulation() {
        for Entry { manifest, predictions, .. } in designs() {
            for question in &manifest.questions {
                let text = &predictions.questions[&question.id].explanation;
                assert!(
                    text.contains(['×', '÷', '+', '−']) || text.contains("simulation"),
                    "{}, {}: {text}",
                    manifest.slug,
                    question.id
                );
            }
        }
    }

    #[test]
    fn unknown_and_unused_names_are_reported() {
        let manifest = &designs()[0].manifest;
        let question = format!("[questions.{}]\nexplanation = ''", manifest.questions[0].id);
        for (rest, error) in [
            ("needs = ['x']", "needs “x”; add it"),
            ("needs = []\nwaits-for = ['x']", "has no question “x”"),
            ("needs = []\n[reminders]\nx = ''", "no question needs “x”"),
        ] {
            let predictions: Predictions = toml::from_str(&format!("{question}\n{rest}")).unwrap();
            assert!(predictions.check(manifest).unwrap_err().contains(error), "{rest}");
        }
    }

    #[test]
    fn every_design_that_is_not_assessed_has_a_short_version() {
        for design in designs() {
            let has_one = ShortVersion::of(design).is_some();
            assert_eq!(has_one, !design.predictions.assessed, "{}", design.manifest.slug);
        }
    }

    #[test]
    fn a_short_version_needs_a_question_whose_result_shows_at_once() {
        let manifest = &designs()[0].manifest;
        let [id, other] = [0, 1].map(|i| &manifest.questions[i].id);
        let waiting = format!("[questions.{id}]\nexplanation = ''\nneeds = []\nwaits-for = ['{other}']");
        for (text, error) in [
            ("short-version = 'x'".to_owned(), "no such question"),
            (format!("short-version = '{id}'\n{waiting}"), "without `waits-for`"),
            (format!("short-version = '{id}'\nassessed = true"), "assessed"),
        ] {
            let predictions: Predictions = toml::from_str(&text).unwrap();
            assert!(predictions.check(manifest).unwrap_err().contains(error), "{text}");
        }
    }

    #[test]
    fn series_are_hidden_from_the_last_to_the_first() {
        let chart: Chart = toml::from_str("figure = 'f'\ncaption = ''\nhide = [0, 2]\nuntil = 20").unwrap();
        assert_eq!(chart.crop_options(), " --hide=2 --hide=0 --until=20");
    }
}
