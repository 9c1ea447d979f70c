//! The three types of knob that a design declares: numbers, choices and switches.

use super::{Knob, KnobKind};
use std::ops::RangeInclusive;

/// A knob of any type, so that they can be listed together.
pub trait AnyKnob: Sync {
    /// Describes the knob as a number in a range.
    fn describe(&self) -> Knob;
}

/// A knob whose value has a Rust type. Read it with [`KnobValues::get`](super::KnobValues::get).
pub trait TypedKnob {
    /// The type of its value.
    type Value;

    /// The key in URLs and on the command line.
    fn name(&self) -> &'static str;

    /// Converts a valid number to the typed value.
    fn decode(&self, number: f64) -> Self::Value;
}

/// A knob whose value is a number.
///
/// ```
/// use design_kit::lab::{KnobSet, NumberKnob};
///
/// const TIMEOUT: NumberKnob = NumberKnob {
///     name: "timeout",
///     label: "Timeout",
///     unit: "ms",
///     range: 100.0..=5000.0,
///     step: 100.0,
///     default: 1000.0,
///     help: "How long a client waits for each attempt.",
///     phrase: "the timeout is {}",
///     ..NumberKnob::SETTING
/// };
/// static KNOBS: KnobSet = KnobSet::new(&[&TIMEOUT]);
///
/// assert_eq!(KNOBS.defaults().get(&TIMEOUT), 1000.0);
/// assert_eq!(KNOBS.parse("timeout=300").get(&TIMEOUT), 300.0);
/// ```
pub struct NumberKnob {
    /// The key in URLs and on the command line. It must never change once released.
    pub name: &'static str,
    /// The label of the control.
    pub label: &'static str,
    /// Setting or assumption.
    pub kind: KnobKind,
    /// `ms`, `%`, `×`, or empty for a count.
    pub unit: &'static str,
    /// The valid values.
    pub range: RangeInclusive<f64>,
    /// The distance between valid values, counted from the start of the range.
    pub step: f64,
    /// The initial value.
    pub default: f64,
    /// Words that are shown, and can be typed, in place of particular values: `(0.0, "off")`.
    pub words: &'static [(f64, &'static str)],
    /// Explains what the knob does.
    pub help: &'static str,
    /// A clause that describes a value. `{}` is replaced with the value and its unit, and `{n}` with the bare number.
    pub phrase: &'static str,
    /// Clauses that replace `phrase` for particular values: `(1.0, "there is one replica")`.
    pub special_phrases: &'static [(f64, &'static str)],
    /// Forces the heat map to use log-spaced values. Otherwise it decides from the range and the default.
    pub log_scale: bool,
}

impl NumberKnob {
    /// Default fields for a setting: `NumberKnob { name: "…", ..NumberKnob::SETTING }`.
    pub const SETTING: NumberKnob = NumberKnob {
        name: "",
        label: "",
        kind: KnobKind::Setting,
        unit: "",
        range: 0.0..=0.0,
        step: 1.0,
        default: 0.0,
        words: &[],
        help: "",
        phrase: "",
        special_phrases: &[],
        log_scale: false,
    };

    /// Default fields for an assumption.
    pub const ASSUMPTION: NumberKnob = NumberKnob { kind: KnobKind::Assumption, ..NumberKnob::SETTING };
}

impl AnyKnob for NumberKnob {
    fn describe(&self) -> Knob {
        Knob {
            name: self.name,
            label: self.label,
            unit: self.unit,
            help: self.help,
            min: *self.range.start(),
            max: *self.range.end(),
            step: self.step,
            default: self.default,
            kind: self.kind,
            words: self.words.to_vec(),
            option_labels: Vec::new(),
            phrase: self.phrase,
            special_phrases: self.special_phrases.to_vec(),
            log_scale: self.log_scale,
        }
    }
}

impl TypedKnob for NumberKnob {
    type Value = f64;

    fn name(&self) -> &'static str {
        self.name
    }

    fn decode(&self, number: f64) -> f64 {
        number
    }
}

/// One option of a [`ChoiceKnob`].
pub struct ChoiceOption<T> {
    /// The value that the design's code receives.
    pub value: T,
    /// The word for URLs and the command line. It must never change once released.
    pub word: &'static str,
    /// The label that readers see.
    pub label: &'static str,
}

/// A knob whose value is one variant of an enum.
pub struct ChoiceKnob<T: 'static> {
    /// The key in URLs and on the command line. It must never change once released.
    pub name: &'static str,
    /// The label of the control.
    pub label: &'static str,
    /// Setting or assumption.
    pub kind: KnobKind,
    /// The options. URLs can refer to them by index, so add new ones at the end.
    pub options: &'static [ChoiceOption<T>],
    /// The initial value.
    pub default: T,
    /// Explains what the knob does.
    pub help: &'static str,
    /// A clause that describes a value. `{}` is replaced with the option's label.
    pub phrase: &'static str,
    /// Clauses that replace `phrase` for particular values.
    pub special_phrases: &'static [(T, &'static str)],
}

impl<T: Copy + PartialEq> ChoiceKnob<T> {
    /// The option for a value, with its word and label.
    ///
    /// # Panics
    /// If the value is not among the options.
    pub fn option(&self, value: T) -> &'static ChoiceOption<T> {
        &self.options[self.index(value)]
    }

    fn index(&self, value: T) -> usize {
        let index = self.options.iter().position(|option| option.value == value);
        index.unwrap_or_else(|| {
            panic!(
                "a value is missing from the options of the knob `{}`; add it",
                self.name
            )
        })
    }
}

impl<T: Copy + PartialEq + Sync> AnyKnob for ChoiceKnob<T> {
    fn describe(&self) -> Knob {
        let number = |value: T| self.index(value) as f64;
        let special_phrases = self.special_phrases.iter();
        Knob {
            name: self.name,
            label: self.label,
            unit: "",
            help: self.help,
            min: 0.0,
            max: (self.options.len() - 1) as f64,
            step: 1.0,
            default: number(self.default),
            kind: self.kind,
            words: self.options.iter().map(|o| (number(o.value), o.word)).collect(),
            option_labels: self.options.iter().map(|o| o.label).collect(),
            phrase: self.phrase,
            special_phrases: special_phrases
                .map(|(value, phrase)| (number(*value), *phrase))
                .collect(),
            log_scale: false,
        }
    }
}

impl<T: Copy> TypedKnob for ChoiceKnob<T> {
    type Value = T;

    fn name(&self) -> &'static str {
        self.name
    }

    fn decode(&self, number: f64) -> T {
        self.options[number as usize].value
    }
}

/// A knob that is on or off. It is typed as `yes` or `no`.
pub struct SwitchKnob {
    /// The key in URLs and on the command line. It must never change once released.
    pub name: &'static str,
    /// The label of the control.
    pub label: &'static str,
    /// Setting or assumption.
    pub kind: KnobKind,
    /// The initial value.
    pub default: bool,
    /// Explains what the knob does.
    pub help: &'static str,
    /// A clause that describes the knob when it is on: "the queue is LIFO".
    pub phrase_on: &'static str,
    /// A clause that describes the knob when it is off: "the queue is FIFO".
    pub phrase_off: &'static str,
}

impl AnyKnob for SwitchKnob {
    fn describe(&self) -> Knob {
        Knob {
            name: self.name,
            label: self.label,
            unit: "",
            help: self.help,
            min: 0.0,
            max: 1.0,
            step: 1.0,
            default: f64::from(self.default),
            kind: self.kind,
            words: vec![(0.0, "no"), (1.0, "yes")],
            option_labels: Vec::new(),
            phrase: "",
            special_phrases: vec![(0.0, self.phrase_off), (1.0, self.phrase_on)],
            log_scale: false,
        }
    }
}

impl TypedKnob for SwitchKnob {
    type Value = bool;

    fn name(&self) -> &'static str {
        self.name
    }

    fn decode(&self, number: f64) -> bool {
        number != 0.0
    }
}
