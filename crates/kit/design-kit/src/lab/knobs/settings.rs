//! Translates a learner's answer into lab settings, noting where the lab can't match it.

use super::{ChoiceKnob, KnobSet, NumberKnob, SwitchKnob};

/// A value that has to be rounded by more than this fraction gets a caveat.
const MAX_SILENT_ROUNDING: f64 = 0.02;

/// Builds the command-line arguments that reproduce a scenario in the lab.
pub struct LabSettings {
    knobs: &'static KnobSet,
    /// The arguments so far: `machines=6 memory=8`.
    pub arguments: String,
    /// A sentence for each value that had to be clamped or noticeably rounded.
    pub caveats: Vec<String>,
}

impl LabSettings {
    /// Starts from the lab's defaults.
    pub fn new(knobs: &'static KnobSet) -> LabSettings {
        LabSettings { knobs, arguments: String::new(), caveats: Vec::new() }
    }

    /// Sets a knob as close to `value` as it can go.
    #[must_use]
    pub fn set(self, knob: &NumberKnob, value: f64) -> LabSettings {
        self.set_by_name(knob.name, value)
    }

    /// Selects one of a knob's options.
    #[must_use]
    pub fn choose<T: Copy + PartialEq>(self, knob: &ChoiceKnob<T>, value: T) -> LabSettings {
        self.argument(&format!("{}={}", knob.name, knob.option(value).word))
    }

    /// Turns a switch on or off.
    #[must_use]
    pub fn switch(self, knob: &SwitchKnob, on: bool) -> LabSettings {
        self.argument(&format!("{}={}", knob.name, if on { "yes" } else { "no" }))
    }

    /// Like [`LabSettings::set`], for a knob that is only known by name.
    ///
    /// # Panics
    /// If the lab has no such knob.
    #[must_use]
    pub fn set_by_name(mut self, name: &str, value: f64) -> LabSettings {
        let Some(knob) = self.knobs.find(name) else {
            panic!("the knob `{name}` is missing from the lab's `KnobSet`; add it");
        };
        let argument = self.knobs.argument(name, value);
        self = self.argument(&argument);
        let format = |v: f64| figures::number(v, usize::from(v < 10.0 && v.fract() != 0.0), knob.unit);
        let (label, snapped) = (knob.label, knob.snap(value));
        let [min, max, step, used, wanted] = [knob.min, knob.max, knob.step, snapped, value].map(format);
        if value < knob.min || value > knob.max {
            self.caveats.push(format!(
                "In the lab, “{label}” ranges from {min} to {max}, so it is set to {used} instead of {wanted}."
            ));
        } else if (snapped - value).abs() > MAX_SILENT_ROUNDING * value.abs() {
            self.caveats.push(format!(
                "The replay differs slightly: the lab sets “{label}” in steps of {step}, so it uses {used} instead of \
                 {wanted}."
            ));
        }
        self
    }

    /// Appends ready-made arguments, such as `fault=crash tail=no`.
    #[must_use]
    pub fn argument(mut self, arguments: &str) -> LabSettings {
        if !self.arguments.is_empty() {
            self.arguments.push(' ');
        }
        self.arguments += arguments;
        self
    }
}
