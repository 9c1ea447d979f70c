//! Looks up a run's settings and facts, for the sentences that a lab writes about it.

use super::{Fact, KnobValues, Lab};

/// A lab run's knob values, and its facts so far.
pub struct RunResults<'a> {
    /// The knob values.
    pub knobs: KnobValues,
    facts: &'a [Fact],
}

impl<'a> RunResults<'a> {
    pub(super) fn new(lab: &dyn Lab, values: &[f64], facts: &'a [Fact]) -> Self {
        RunResults { knobs: KnobValues::exact(lab.knobs(), values.to_vec()), facts }
    }

    /// The value of a fact, or NaN if the run hasn't produced it.
    pub fn value(&self, key: &str) -> f64 {
        self.fact(key).map_or(f64::NAN, |fact| fact.value)
    }

    /// Formats a fact for use in a sentence: about three significant digits, its unit, and any note before it.
    pub fn text(&self, key: &str) -> String {
        let Some(fact) = self.fact(key) else {
            return "–".into();
        };
        let is_precise_enough = |digits: &usize| {
            let shift = libm::pow(10.0, *digits as f64);
            ((fact.value * shift).round() / shift - fact.value).abs() < 0.005 * fact.value.abs()
        };
        let digits = (0..fact.digits).find(is_precise_enough).unwrap_or(fact.digits);
        let value = match digits {
            0 if fact.value >= 10_000.0 => (fact.value / 100.0).round() * 100.0,
            0 => fact.value.round(),
            _ => fact.value,
        };
        let text = figures::number(value, digits, fact.unit);
        match fact.place.as_ref().map_or("", |position| position.note) {
            "" => text,
            note => format!("{note} {text}"),
        }
    }

    /// A copy of a fact under a new key.
    pub(super) fn renamed(&self, key: &str, new_key: &str) -> Option<Fact> {
        Some(Fact { key: new_key.into(), ..self.fact(key)?.clone() })
    }

    fn fact(&self, key: &str) -> Option<&Fact> {
        self.facts.iter().find(|fact| fact.key == key)
    }
}
