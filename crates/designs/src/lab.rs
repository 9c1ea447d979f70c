//! Adapts `design_kit` for the designs that have not moved to their own crates yet.

use crate::playback::{Length, Stretch, Watched};
pub(crate) use design_kit::lab::{
    AnswerSource as Of, Chart as Drawn, LabScenario as Scene, MapAxes as MapOf, Overview as Front, RunResults as Seen,
    WorksheetAnswer as Answer, copy_facts as renamed, worksheet_answers as answered,
};
pub use design_kit::lab::{LabRun as Run, *};
use sim::Time;

pub(crate) mod checks {
    pub(crate) use design_kit::testing::{
        assert_batching_changes_nothing as slices_equal_the_whole, assert_extreme_knobs_draw as extreme_knobs_draw,
    };
}

pub(crate) trait ByName {
    fn at(&self, knob: &'static str) -> f64;

    fn any(&self, knobs: &[&'static str], at: &[f64]) -> bool {
        knobs.iter().any(|k| at.contains(&self.at(k)))
    }
}

impl ByName for Seen<'_> {
    fn at(&self, name: &'static str) -> f64 {
        self.knobs.get(&NumberKnob { name, ..NumberKnob::SETTING })
    }
}

pub(crate) struct Untyped(pub(crate) NumberKnob, pub(crate) &'static [&'static str]);

impl Untyped {
    pub(crate) const fn by_factors(mut self) -> Self {
        self.0.log_scale = true;
        self
    }

    pub(crate) const fn called(mut self, names: &'static [&'static str]) -> Self {
        self.1 = names;
        self
    }
}

impl AnyKnob for Untyped {
    fn describe(&self) -> Knob {
        Knob { option_labels: self.1.into(), ..self.0.describe() }
    }
}

macro_rules! knobs {
    ($vis:vis struct $Knobs:ident; $($name:ident: ($label:literal, $unit:literal, $min:literal..=$max:literal by $step:literal,
     $default:expr, $kind:expr, $words:expr, $help:literal, $phrase:literal, $special:expr) $(.$more:ident($($with:tt)*))*;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq)]
        $vis struct $Knobs { $($vis $name: f64,)* }

        $vis static KNOBS: $crate::lab::KnobSet = $crate::lab::KnobSet::new(&[$(&$crate::lab::Untyped($crate::lab::NumberKnob {
            name: stringify!($name), label: $label, kind: $kind, unit: $unit, range: $min..=$max, step: $step,
            default: $default, words: $words, help: $help, phrase: $phrase, special_phrases: $special, log_scale: false,
        }, &[])$(.$more($($with)*))*),*]);

        impl $Knobs {
            $vis fn of(values: &[f64]) -> $Knobs {
                let all = KNOBS.all().iter().enumerate();
                let mut values = all.map(|(i, k)| k.snap(values.get(i).copied().unwrap_or(k.default)));
                $Knobs { $($name: values.next().unwrap_or_default(),)* }
            }

            $vis fn from_values(values: &$crate::lab::KnobValues) -> $Knobs {
                use $crate::lab::NumberKnob;
                $Knobs { $($name: values.get(&NumberKnob { name: stringify!($name), ..NumberKnob::SETTING }),)* }
            }
        }
    };
}

macro_rules! lab {
    ($title:literal, $setup:literal, $map:expr) => {
        /// The lab of this design.
        pub static LAB: $crate::lab::LabDefinition = $crate::lab::LabDefinition {
            title: $title,
            setup: $setup,
            knobs: &KNOBS,
            map: $map,
            overview: &FRONT,
            answers: &ANSWERS,
            start: |values, seed| start(Knobs::from_values(values), seed),
        };
    };
}

pub(crate) use {knobs, lab};

/// The same, and both `sides` can be watched.
pub(crate) fn watched<P: 'static>(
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

    fn segments(&mut self, from: f64, until: f64) -> Vec<Stretch> {
        let [from, until] = [from, until].map(|s| Time::from_ms_f64((1e3 * s).clamp(0.0, 1e9)));
        let sides = (self.sides)(&mut self.pair);
        sides.into_iter().map(|side| side.segment(from, until)).collect()
    }

    fn length(&mut self) -> Option<Length> {
        let lengths = (self.sides)(&mut self.pair).into_iter().map(|side| side.length());
        lengths.max_by(|a, b| a.end.total_cmp(&b.end))
    }

    fn charts(&self) -> Vec<Drawn> {
        (self.view)(&self.pair).charts
    }
}

/// A choice that the designer makes.
pub(crate) const SETTING: KnobKind = KnobKind::Setting;
/// Something that the model takes for granted.
pub(crate) const ASSUMPTION: KnobKind = KnobKind::Assumption;

/// A knob of a lab turned to about this value, as typed: `leaves=80`. The value is put where the knob can stand.
pub(crate) fn turned(lab: &dyn Lab, name: &str, value: f64) -> String {
    let knob = lab.knobs().iter().find(|k| k.name == name);
    let at = knob.map_or(value, |k| k.snap(value));
    // Without the noise of binary fractions.
    let text = format!("{at:.3}");
    format!("{name}={}", text.trim_end_matches('0').trim_end_matches('.'))
}

/// A situation as knobs of a lab, as typed, and what the lab cannot show of it: a sentence for each value at which its knob cannot stand.
pub(crate) struct Typed {
    lab: &'static dyn Lab,
    /// `machines=6 memory=8`.
    pub(crate) knobs: String,
    /// "In the lab, “Images” ranges from 10 million to 5,000 million, so it is set to 5,000 million instead of 18,000 million."
    pub(crate) beyond: Vec<String>,
}

/// A knob that stands further from a value than this share of it shows something else, and that is said.
const ROUNDED: f64 = 0.02;

impl Typed {
    /// The lab as it opens.
    pub(crate) fn of(lab: &'static dyn Lab) -> Typed {
        Typed { lab, knobs: String::new(), beyond: Vec::new() }
    }

    /// One knob more, turned as near to a value as it goes.
    pub(crate) fn and(mut self, name: &str, value: f64) -> Typed {
        let Some(knob) = self.lab.knobs().iter().find(|k| k.name == name) else {
            panic!("the lab has no parameter {name}");
        };
        let space = if self.knobs.is_empty() { "" } else { " " };
        self.knobs += &format!("{space}{}", turned(self.lab, name, value));
        let print = |v: f64| figures::number(v, usize::from(v < 10.0 && v.fract() != 0.0), knob.unit);
        let stands = knob.snap(value);
        if (knob.min..=knob.max).contains(&value) && (stands - value).abs() > ROUNDED * value.abs() {
            self.beyond.push(format!(
                "The replay differs slightly: the lab sets “{}” in steps of {}, so it uses {} instead of {}.",
                knob.label,
                print(knob.step),
                print(stands),
                print(value)
            ));
        }
        if value < knob.min || value > knob.max {
            self.beyond.push(format!(
                "In the lab, “{}” ranges from {} to {}, so it is set to {} instead of {}.",
                knob.label,
                print(knob.min),
                print(knob.max),
                print(stands),
                print(value)
            ));
        }
        self
    }

    /// How the lab shows the situation: what it does otherwise, and what lies beyond its knobs.
    pub(crate) fn lab(self, otherwise: &str) -> judge::replay::Lab {
        let otherwise = [&[otherwise.to_owned()], &*self.beyond].concat().join(" ");
        judge::replay::Lab { knobs: Some(self.knobs), otherwise }
    }
}

/// Adds to the facts what was measured about one side of a lab, a line for each: axis, key, the row that it stands in, and where that is
/// long a short name; then value, unit, and digits worth printing.
macro_rules! measured {
    ($facts:ident, $side:expr, $key:expr, $name:expr;
     $($axis:ident $what:literal $row:expr $(, $short:literal)? => $value:expr, $unit:literal, $digits:expr;)*) => {
        $({
            let row: &str = $row;
            let (key, label) = (format!("{}_{}", $what, $key), format!("{row}, {}", $name));
            let fact = $crate::lab::Fact::new(&key, &label, $value, $unit, $digits);
            let fact = fact.in_table($crate::manifest::Axis::$axis, row, $side);
            $(let fact = fact.short($short);)?
            $facts.push(fact);
        })*
    };
}

/// Adds facts, a line for each: its key and what it is; then value, unit, and digits worth printing.
macro_rules! facts {
    ($facts:ident; $($key:literal $label:literal => $value:expr, $unit:literal, $digits:literal;)*) => {
        $($facts.push($crate::lab::Fact::new($key, $label, $value, $unit, $digits));)*
    };
}

pub(crate) use {facts, measured};
