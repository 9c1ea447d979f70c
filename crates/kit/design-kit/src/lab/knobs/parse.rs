//! Parses `name=value` arguments from the command line or a URL.

use super::Knob;
use crate::lab::Lab;
use quantity::number;

/// Parses `name=value` pairs into one value for each of a lab's knobs. The other knobs keep their defaults.
///
/// # Errors
/// Names the pair that is unknown, not a number, out of range or between two steps, and says what is allowed.
pub fn read_knobs<'a>(lab: &dyn Lab, pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Result<Vec<f64>, String> {
    read_values(lab.knobs(), pairs)
}

pub(super) fn read_values<'a>(
    knobs: &[Knob],
    pairs: impl IntoIterator<Item = (&'a str, &'a str)>,
) -> Result<Vec<f64>, String> {
    let mut values: Vec<f64> = knobs.iter().map(|knob| knob.default).collect();
    for (name, text) in pairs {
        let Some(index) = knobs.iter().position(|knob| knob.name == name) else {
            let names = knobs.iter().map(|knob| knob.name).collect::<Vec<_>>().join(", ");
            return Err(format!("this lab has no parameter “{name}”; it has {names}"));
        };
        values[index] = read_value(&knobs[index], text).map_err(|problem| format!("{name}={text}: {problem}"))?;
    }
    Ok(values)
}

fn read_value(knob: &Knob, text: &str) -> Result<f64, String> {
    let word = knob.words.iter().find(|(_, word)| *word == text);
    // Scripts and the page generate these arguments, so a point is always a decimal point.
    let bare = text.strip_suffix(knob.unit).unwrap_or(text).trim();
    let parsed = bare.parse().or_else(|_| number::parse_field(text, knob.unit, knob.max));
    let value = word.map(|(value, _)| *value).or(parsed.as_ref().ok().copied());
    let Some(value) = value.filter(|value| value.is_finite()) else {
        let ambiguity = parsed.err().filter(|_| number::readings(bare).is_some());
        let problem = ambiguity.unwrap_or_else(|| "not a number".into());
        let words: Vec<String> = knob.words.iter().map(|(v, word)| format!("{v} ({word})")).collect();
        let (separator, words) = (if words.is_empty() { "" } else { "; " }, words.join(", "));
        return Err(format!("{problem}; use a value from {}{separator}{words}", range(knob)));
    };
    if value < knob.min || value > knob.max {
        return Err(format!("out of range; use a value from {}", range(knob)));
    }
    let (snapped, step) = (knob.snap(value), knob.step);
    if (snapped - value).abs() > step * 1e-6 {
        return Err(format!(
            "this parameter changes in steps of {step}; the nearest valid value is {snapped}"
        ));
    }
    Ok(snapped)
}

fn range(knob: &Knob) -> String {
    format!("{} to {}", knob.min, knob.with_unit(knob.max))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::{AnyKnob, NumberKnob};

    #[test]
    fn values_are_read_as_people_type_them() {
        let delay = NumberKnob { unit: "ms", range: 0.0..=50.0, step: 0.1, ..NumberKnob::SETTING }.describe();
        let leaves = NumberKnob { range: 1.0..=200.0, ..NumberKnob::SETTING }.describe();
        assert_eq!(read_value(&delay, "0,5"), Ok(0.5));
        assert_eq!(read_value(&delay, "0.5 ms"), Ok(0.5));
        assert_eq!(read_value(&delay, "1.500"), Ok(1.5));
        assert_eq!(read_value(&leaves, "80"), Ok(80.0));
        let error = |knob, text| read_value(knob, text).unwrap_err();
        assert!(error(&leaves, "1,200").contains("could mean 1.2 or 1200"));
        assert_eq!(error(&leaves, "many"), "not a number; use a value from 1 to 200");
        assert_eq!(error(&delay, "51"), "out of range; use a value from 0 to 50 ms");
    }
}
