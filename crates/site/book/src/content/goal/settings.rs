//! Checks a goal's settings and stops against the lab's knobs, and converts them to numbers.

use super::{Control, Stop, check_count, first_repeat};
use crate::content::knobs;
use design_schema::page::{Form, Knob};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

const STOPS: RangeInclusive<usize> = 2..=12;

/// Values by knob name.
pub(super) type Settings = BTreeMap<String, f64>;

/// A control whose knob and values are known to the lab.
pub(super) struct CheckedControl<'a> {
    pub control: &'a Control,
    pub knob: &'a Knob,
    pub stops: Vec<f64>,
    pub start: f64,
}

impl<'a> CheckedControl<'a> {
    pub(super) fn new(control: &'a Control, form: &'a Form) -> Result<Self, String> {
        let knob = knobs::find(form, &control.knob)?;
        let read = |stop: &Stop| match stop {
            Stop::Number(number) => allowed(knob, *number),
            Stop::Name(name) => value(knob, name),
        };
        let stops: Vec<f64> = match &control.stops {
            Some(stops) => stops.iter().map(read).collect::<Result<_, _>>()?,
            None if names_every_value(knob) => knob.words.iter().map(|(value, _)| *value).collect(),
            None => return Err("a slider needs `stops`, such as [1, 2, 4]".into()),
        };
        check_count("stops", stops.len(), &STOPS)?;
        if let Some(stop) = first_repeat(&stops) {
            return Err(format!("the stop {stop} is listed twice"));
        }
        if control.names.as_ref().is_some_and(|names| names.len() != stops.len()) {
            return Err(format!("`names` needs one label for each of the {} stops", stops.len()));
        }
        let checked = Self { control, knob, stops, start: read(&control.start)? };
        checked.check_stop(checked.start)?;
        Ok(checked)
    }

    pub(super) fn check_stop(&self, value: f64) -> Result<(), String> {
        if self.stops.contains(&value) {
            return Ok(());
        }
        let stops: Vec<String> = self.stops.iter().map(f64::to_string).collect();
        let (name, stops) = (&self.knob.name, stops.join(", "));
        Err(format!("{name}={value} is not a stop; use one of {stops}"))
    }

    pub(super) fn kind(&self) -> &'static str {
        let words = self.knob.words.iter().map(|(_, word)| word.as_str());
        if words.eq(["no", "yes"]) && self.control.names.is_none() {
            "switch"
        } else if names_every_value(self.knob) {
            "menu"
        } else {
            "slider"
        }
    }

    /// The label of the stop at `index`, unless it is shown as a number.
    pub(super) fn stop_name(&self, index: usize) -> Option<String> {
        if let Some(names) = &self.control.names {
            return Some(names[index].clone());
        }
        let Knob { words, names, .. } = self.knob;
        let position = words.iter().position(|(value, _)| *value == self.stops[index])?;
        let name = names.get(position).cloned();
        Some(name.unwrap_or_else(|| words[position].1.replace('-', " ")))
    }
}

fn names_every_value(knob: &Knob) -> bool {
    knob.words.len() as f64 == ((knob.max - knob.min) / knob.step).round() + 1.0
}

/// Reads `policy=pauses stall_lasts=3`.
pub(super) fn parse(form: &Form, text: &str) -> Result<Settings, String> {
    let mut settings = Settings::new();
    for setting in text.split_whitespace() {
        let pair = setting.split_once('=');
        let (name, text) = pair.ok_or_else(|| format!("cannot read “{setting}”; write KNOB=VALUE, without spaces"))?;
        let value = value(knobs::find(form, name)?, text)?;
        if settings.insert(name.into(), value).is_some() {
            return Err(format!("{name} is set twice"));
        }
    }
    Ok(settings)
}

fn value(knob: &Knob, text: &str) -> Result<f64, String> {
    allowed(knob, knobs::number(knob, text)?)
}

fn allowed(knob: &Knob, value: f64) -> Result<f64, String> {
    let Knob { name, min, max, step, .. } = knob;
    let steps = (value - min) / step;
    if (*min..=*max).contains(&value) && (steps - steps.round()).abs() < 1e-6 {
        return Ok(value);
    }
    Err(format!(
        "{name} cannot be {value}; use a value from {min} to {max}, in steps of {step}"
    ))
}
