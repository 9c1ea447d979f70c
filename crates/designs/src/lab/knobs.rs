//! Knobs: what can be turned, how a value is said, and how one is read as typed.

use super::Lab;
use quantity::number;
use serde::Serialize;

/// Is a knob part of the design under study, or an assumption of the model that can be doubted?
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum KnobKind {
    /// A choice that the designer makes.
    Setting,
    /// Something that the model takes for granted; shown under "What is assumed".
    Assumption,
}

/// One knob of a lab: a number in a range.
#[derive(Clone, Debug, Serialize)]
pub struct Knob {
    /// Key in addresses and on the command line, for example `hedge_after`.
    pub name: &'static str,
    /// What a person reads.
    pub label: &'static str,
    /// Unit as printed after the value: `ms`, `%`, `×`, or empty for a count.
    pub unit: &'static str,
    /// One sentence: what turning it does.
    pub help: &'static str,
    /// Smallest value.
    pub min: f64,
    /// Largest value.
    pub max: f64,
    /// Distance between two values.
    pub step: f64,
    /// Value before anyone turns it.
    pub default: f64,
    /// Setting or assumption.
    pub kind: KnobKind,
    /// Words for special values, for example `(0, "off")`.
    pub words: &'static [(f64, &'static str)],
    /// How a value is said in a sentence.
    #[serde(skip)]
    pub said: Said,
    /// Is it gone through by equal factors in a map, whatever its default looks like?
    #[serde(skip)]
    pub factors: bool,
    /// What a reader chooses from, where each value has a word; empty when the words that are typed read well enough.
    #[serde(skip)]
    pub names: &'static [&'static str],
}

/// How a knob's values are said in a sentence: "the East freezes after 4 s", "the East never freezes".
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Said {
    /// Any value, which stands in place of `{}` with its unit, or of `{n}` without; empty when a label and a value have to do.
    pub any: &'static str,
    /// Values that are said in words of their own.
    pub special: &'static [(f64, &'static str)],
}

impl Said {
    /// Nothing declared: the label and the value.
    pub const PLAIN: Said = Said { any: "", special: &[] };
}

impl Knob {
    /// The same knob, gone through by equal factors in a map.
    pub const fn by_factors(mut self) -> Knob {
        self.factors = true;
        self
    }

    /// The same knob, with its values named for readers: one name a value, from the smallest on.
    pub const fn called(mut self, names: &'static [&'static str]) -> Knob {
        self.names = names;
        self
    }

    /// A value as it is printed: its word, or the number with its unit.
    pub fn printed(&self, value: f64) -> String {
        self.written(value, self.unit)
    }

    /// A value as it stands along an axis that names the unit.
    pub fn tick(&self, value: f64) -> String {
        self.written(value, "")
    }

    fn written(&self, value: f64, unit: &str) -> String {
        let digits = self.step.to_string().split_once('.').map_or(0, |(_, d)| d.len());
        match self.word(value) {
            Some(word) => word.into(),
            // As many digits as the value needs: `0.5`, but `2`.
            None => {
                let needed = (0..digits).find(|d| {
                    let shift = libm::pow(10.0, *d as f64);
                    ((value * shift).round() / shift - value).abs() < self.step * 1e-6
                });
                figures::number(value, needed.unwrap_or(digits), unit)
            }
        }
    }

    /// Do two values stand on the same step?
    pub(super) fn same(&self, a: f64, b: f64) -> bool {
        (a - b).abs() < self.step / 2.0
    }

    fn among(&self, list: &[(f64, &'static str)], value: f64) -> Option<&'static str> {
        list.iter().find(|(v, _)| self.same(*v, value)).map(|(_, words)| *words)
    }

    /// The word that stands for a value, if there is one.
    pub(super) fn word(&self, value: f64) -> Option<&'static str> {
        self.among(self.words, value)
    }

    /// A value as a person would say it within a sentence.
    pub fn said(&self, value: f64) -> String {
        if let Some(words) = self.among(self.said.special, value) {
            return words.into();
        }
        let name = self.names.get(((value - self.min) / self.step).round() as usize);
        let printed = name.map_or_else(|| self.printed(value), |name| (*name).into());
        if self.said.any.is_empty() {
            return format!("“{}” is {printed}", self.label);
        }
        self.said.any.replace("{}", &printed).replace("{n}", &self.tick(value))
    }

    /// The value put into the range and onto the grid of steps; not-a-number becomes the default.
    pub fn snap(&self, value: f64) -> f64 {
        if value.is_nan() {
            return self.default;
        }
        let steps = ((value.clamp(self.min, self.max) - self.min) / self.step).round();
        (self.min + steps * self.step).clamp(self.min, self.max)
    }
}

/// A [`Knob`] in one line: `knob!("leaves", "Leaves", "", 1.0..=200.0 by 1.0, 100.0, SETTING, &[], "What turning it does.")`.
/// At its end it may say how a value is said, and which values have words of their own: `"{} leaves are asked", &[(1.0, "one leaf is asked")]`.
macro_rules! knob {
    ($name:expr, $label:literal, $unit:literal, $min:literal..=$max:literal by $step:literal, $default:expr, $kind:expr, $words:expr, $help:literal) => {
        $crate::lab::knob!($name, $label, $unit, $min..=$max by $step, $default, $kind, $words, $help, "", &[])
    };
    ($name:expr, $label:literal, $unit:literal, $min:literal..=$max:literal by $step:literal, $default:expr, $kind:expr, $words:expr, $help:literal, $any:literal, $special:expr) => {
        $crate::lab::Knob {
            name: $name,
            label: $label,
            unit: $unit,
            help: $help,
            min: $min,
            max: $max,
            step: $step,
            default: $default,
            kind: $kind,
            words: $words,
            said: $crate::lab::Said { any: $any, special: $special },
            factors: false,
            names: &[],
        }
    };
}

pub(crate) use knob;

/// The knobs of a lab, each declared once: its name, which is also the field that has its value, and what [`knob!`] takes after a name.
macro_rules! knobs {
    ($vis:vis struct $Knobs:ident; $($name:ident: ($($knob:tt)*) $(.$more:ident($($with:tt)*))*;)*) => {
        /// Where the knobs stand.
        #[derive(Clone, Copy, Debug, PartialEq)]
        $vis struct $Knobs { $($vis $name: f64,)* }

        /// The knobs, settings first.
        $vis static KNOBS: [$crate::lab::Knob; [$(stringify!($name)),*].len()] =
            [$($crate::lab::knob!(stringify!($name), $($knob)*)$(.$more($($with)*))*),*];

        impl $Knobs {
            /// One value a knob, as a run is asked for: each where its knob can stand, and the default for one that is missing.
            $vis fn of(values: &[f64]) -> $Knobs {
                let mut values = $crate::lab::snapped(&KNOBS, values).into_iter();
                $Knobs { $($name: values.next().unwrap_or_default(),)* }
            }
        }
    };
}

pub(crate) use knobs;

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

/// One value a knob, each on its knob's grid; a value that is missing is the default.
pub fn snapped(knobs: &[Knob], values: &[f64]) -> Vec<f64> {
    knobs
        .iter()
        .enumerate()
        .map(|(i, k)| k.snap(values.get(i).copied().unwrap_or(k.default)))
        .collect()
}

/// Reads `name=value` pairs into one value a knob; knobs that are not named keep their default.
///
/// # Errors
/// Names the pair that is unknown, not a number, out of range or between two steps, and says what there is.
pub fn read_knobs<'a>(lab: &dyn Lab, pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Result<Vec<f64>, String> {
    let knobs = lab.knobs();
    let mut values: Vec<f64> = knobs.iter().map(|k| k.default).collect();
    for (name, text) in pairs {
        let Some(i) = knobs.iter().position(|k| k.name == name) else {
            let names: Vec<_> = knobs.iter().map(|k| k.name).collect();
            return Err(format!(
                "this lab has no parameter “{name}”; it has {}",
                names.join(", ")
            ));
        };
        let k = &knobs[i];
        let word = k.words.iter().find(|(_, w)| *w == text).map(|(v, _)| *v);
        // Scripts and the page generate these arguments, so a point is always a decimal point.
        let bare = text.strip_suffix(k.unit).unwrap_or(text).trim();
        let typed = bare.parse().or_else(|_| number::parse_field(text, k.unit, k.max));
        let value = word.or_else(|| typed.as_ref().ok().copied()).filter(|v| v.is_finite());
        let space = if k.unit.starts_with(['%', '×']) { "" } else { " " };
        let range = format!("{} to {}{space}{}", k.min, k.max, k.unit);
        let Some(value) = value else {
            let words: Vec<String> = k.words.iter().map(|(v, word)| format!("{v} ({word})")).collect();
            let words = if words.is_empty() {
                String::new()
            } else {
                format!("; {}", words.join(", "))
            };
            let why = typed.err().filter(|_| number::readings(bare).is_some());
            let why = why.unwrap_or_else(|| "not a number".into());
            return Err(format!(
                "{name}={text}: {why}; use a value from {}{words}",
                range.trim_end()
            ));
        };
        if value < k.min || value > k.max {
            return Err(format!(
                "{name}={text}: out of range; use a value from {}",
                range.trim_end()
            ));
        }
        values[i] = k.snap(value);
        if (values[i] - value).abs() > k.step * 1e-6 {
            return Err(format!(
                "{name}={text}: this parameter changes in steps of {}; the nearest valid value is {}",
                k.step, values[i]
            ));
        }
    }
    Ok(values)
}

#[cfg(test)]
mod tests {
    use super::{read_knobs, turned};
    use crate::DESIGNS;
    use crate::fan_out_search::DESIGN;

    #[test]
    fn a_turned_knob_stands_where_it_can_and_is_typed_plainly() {
        assert_eq!(turned(DESIGN.lab, "leaves", 79.6), "leaves=80");
        assert_eq!(turned(DESIGN.lab, "storm_factor", 3.2), "storm_factor=3");
        assert_eq!(turned(DESIGN.lab, "network", 0.15 + 0.15), "network=0.3");
        assert_eq!(turned(DESIGN.lab, "leaves", f64::INFINITY), "leaves=200");
        assert_eq!(turned(DESIGN.lab, "leaves", f64::NAN), "leaves=100");
    }

    #[test]
    fn a_value_is_read_as_people_type_it() {
        let lab = DESIGN.lab;
        let read = |name: &str, text: &str| {
            let at = lab.knobs().iter().position(|k| k.name == name).unwrap();
            read_knobs(lab, [(name, text)]).map(|values| values[at])
        };
        assert_eq!(read("network", "0,5"), Ok(0.5));
        assert_eq!(read("network", "0.5 ms"), Ok(0.5));
        assert_eq!(read("leaves", "80"), Ok(80.0));
        assert!(read("leaves", "1,200").unwrap_err().contains("could mean 1.2 or 1200"));
        assert_eq!(read("network", "1.500"), Ok(1.5));
        assert!(
            read("leaves", "many")
                .unwrap_err()
                .contains("not a number; use a value from")
        );
    }

    #[test]
    fn every_lab_opens_where_its_knobs_can_stand() {
        for knob in DESIGNS.iter().flat_map(|d| d.lab.knobs()) {
            assert!((knob.snap(knob.default) - knob.default).abs() < 1e-9, "{}", knob.name);
        }
    }

    #[test]
    fn a_knobs_word_can_stand_after_from_and_to() {
        for design in DESIGNS {
            for (knob, word) in design
                .lab
                .knobs()
                .iter()
                .flat_map(|k| k.words.iter().map(|(_, w)| (k.name, w)))
            {
                let doubled = ["to ", "from ", "until "].iter().any(|begin| word.starts_with(begin));
                assert!(!doubled, "the page says “From … to {word}” of the knob {knob}");
            }
        }
    }
}
