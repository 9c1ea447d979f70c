//! Parses a design's `goal.toml`: the controls and targets that its lab opens on. See `docs/lab-goals.md`.

mod conditions;
mod page_data;
mod settings;
#[cfg(test)]
mod tests;

use serde::Deserialize;
use std::ops::RangeInclusive;

/// The file beside `design.toml`.
pub(crate) const FILE: &str = "goal.toml";

const CONTROLS: RangeInclusive<usize> = 2..=4;
const TARGETS: RangeInclusive<usize> = 2..=4;
const MIN_WINNERS: usize = 2;
/// The page judges a value to this many decimals.
const MAX_DIGITS: u8 = 6;

/// The contents of the file.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Goal {
    title: String,
    situation: String,
    #[serde(default)]
    fixed: String,
    fixed_note: String,
    chart: String,
    caption: Option<String>,
    series: Option<Vec<String>>,
    hint: String,
    explanation: String,
    tempting: Vec<String>,
    winners: Vec<String>,
    controls: Vec<Control>,
    targets: Vec<Target>,
    #[serde(default)]
    misses: Vec<Feedback>,
    #[serde(default)]
    wins: Vec<Feedback>,
}

/// A knob that the reader can change.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Control {
    knob: String,
    stops: Option<Vec<Stop>>,
    start: Stop,
    label: Option<String>,
    help: Option<String>,
    unit: Option<String>,
    names: Option<Vec<String>>,
}

/// One of a knob's values.
#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "write a number, or a value's name in quotation marks")]
enum Stop {
    Number(f64),
    Name(String),
}

/// A limit on one of the lab's results.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Target {
    id: String,
    fact: String,
    label: String,
    #[serde(default)]
    note: String,
    at_least: Option<f64>,
    at_most: Option<f64>,
    below: Option<f64>,
    #[serde(default)]
    unit: String,
    #[serde(default)]
    digits: u8,
    divide_by: Option<f64>,
    #[serde(default)]
    scenario: String,
    chart: Option<String>,
    caption: Option<String>,
    #[serde(default)]
    counts_when: Vec<String>,
}

/// Text for the runs that satisfy every condition.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Feedback {
    #[serde(default)]
    when: Vec<String>,
    text: String,
}

impl Goal {
    /// Parses the file. It is empty, or missing, if the design has no goal.
    ///
    /// # Errors
    /// Describes the first mistake that shows without the lab's knobs.
    pub(crate) fn parse(text: &str) -> Result<Option<Self>, String> {
        if text.trim().is_empty() {
            return Ok(None);
        }
        let goal: Self = toml::from_str(text).map_err(|e| e.to_string())?;
        goal.check()?;
        Ok(Some(goal))
    }

    fn check(&self) -> Result<(), String> {
        check_count("controls", self.controls.len(), &CONTROLS)?;
        check_count("targets", self.targets.len(), &TARGETS)?;
        if self.tempting.is_empty() {
            return Err("`tempting` is empty; list the obvious move, which must fail".into());
        }
        if self.winners.len() < MIN_WINNERS {
            return Err(format!("`winners` needs at least {MIN_WINNERS} different settings"));
        }
        if let Some(name) = first_repeat(&self.names().collect::<Vec<_>>()) {
            return Err(format!(
                "“{name}” is used twice; each control's knob and each target's id must be different"
            ));
        }
        for (table, entries) in [("misses", &self.misses), ("wins", &self.wins)] {
            if entries.iter().rev().skip(1).any(|entry| entry.when.is_empty()) {
                return Err(format!(
                    "a [[{table}]] entry without `when` hides those after it; move it to the end"
                ));
            }
        }
        Ok(())
    }

    /// What a condition can refer to.
    fn names(&self) -> impl Iterator<Item = &str> {
        let knobs = self.controls.iter().map(|control| control.knob.as_str());
        knobs.chain(self.targets.iter().map(|target| target.id.as_str()))
    }
}

fn check_count(what: &str, count: usize, allowed: &RangeInclusive<usize>) -> Result<(), String> {
    if allowed.contains(&count) {
        return Ok(());
    }
    let (least, most) = (allowed.start(), allowed.end());
    Err(format!("write {least} to {most} {what}, not {count}"))
}

fn first_repeat<T: PartialEq>(items: &[T]) -> Option<&T> {
    let mut numbered = items.iter().enumerate();
    numbered.find_map(|(index, item)| items[..index].contains(item).then_some(item))
}
