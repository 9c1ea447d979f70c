//! Formats knobs, their values and scenarios for the terminal.

use design_schema::lab as schema;
use design_schema::page::LabScenario;
use designs::lab::{Knob, KnobKind, Lab};

/// Describes a knob.
pub(super) fn knob(k: &Knob) -> schema::Knob {
    schema::Knob {
        name: k.name.into(),
        assumed: k.kind == KnobKind::Assumption,
        range: range(k),
        help: format!("{}{}", k.help, words(k)),
        default: plain(k.default),
    }
}

/// Lists a lab's scenarios.
pub(super) fn scenarios(lab: &dyn Lab) -> Vec<LabScenario> {
    let scenario = |s: &designs::lab::LabScenario| LabScenario {
        key: s.key(),
        name: s.name.into(),
        knobs: s.knobs.iter().map(|(name, value)| format!("{name}={value}")).collect(),
    };
    lab.overview().scenarios.iter().map(scenario).collect()
}

/// The knobs that differ from their default.
pub(super) fn overrides(lab: &dyn Lab, values: &[f64]) -> Vec<schema::Override> {
    lab.knobs()
        .iter()
        .zip(values.iter().copied())
        .filter(|(k, v)| k.snap(k.default) != *v)
        .map(|(k, v)| schema::Override {
            name: k.name.into(),
            value: plain(v),
            words: format!(
                "{} = {}   (default {})",
                k.label,
                display_value(k, v),
                display_value(k, k.default)
            ),
        })
        .collect()
}

/// Formats a knob's default and allowed values: `18 ms; from 0 to 1000 ms`.
fn range(k: &Knob) -> String {
    let default = display_value(k, k.default);
    if let Some(choice) = choice(k) {
        let others: Vec<&str> = choice.into_iter().filter(|w| *w != default).collect();
        return format!("{default}; or {}", others.join(", "));
    }
    let to = with_unit(k.max, k.unit);
    format!("{default}; from {} to {to}", plain(k.min))
}

/// The options of a knob whose values are all named.
fn choice(k: &Knob) -> Option<Vec<&'static str>> {
    let steps = ((k.max - k.min) / k.step).round() as usize + 1;
    // A later word for the same value is accepted only for saved links.
    let mut words = k.words.to_vec();
    words.sort_by(|a, b| a.0.total_cmp(&b.0));
    words.dedup_by_key(|(value, _)| *value);
    (words.len() == steps).then(|| words.iter().map(|(_, w)| *w).collect())
}

/// Explains special values that the range and help text don't already cover.
fn words(k: &Knob) -> String {
    if choice(k).is_some() {
        return String::new();
    }
    let said = |w: &str| k.help.contains(&format!("means {w}"));
    let words = k.words.iter().filter(|(_, w)| !said(w));
    words
        .map(|(v, w)| format!(" {} means {w}.", with_unit(*v, k.unit)))
        .collect()
}

fn display_value(k: &Knob, value: f64) -> String {
    match k.words.iter().find(|(v, _)| *v == value) {
        Some((_, word)) => (*word).to_owned(),
        None => with_unit(value, k.unit),
    }
}

fn with_unit(value: f64, unit: &str) -> String {
    if unit.is_empty() || unit.starts_with(['%', '×']) {
        format!("{}{unit}", plain(value))
    } else {
        format!("{} {unit}", plain(value))
    }
}

/// Formats a value without floating-point noise, so that it can be typed back in.
fn plain(value: f64) -> String {
    let text = format!("{value:.6}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use designs::lab::{AnyKnob, NumberKnob, read_knobs};

    #[test]
    fn printed_values_parse_back() {
        for design in designs::DESIGNS {
            let lab: &dyn Lab = design.lab;
            let typed: Vec<String> = lab.knobs().iter().map(|k| plain(k.max)).collect();
            let pairs = lab.knobs().iter().zip(&typed).map(|(k, v)| (k.name, v.as_str()));
            let values = read_knobs(lab, pairs).unwrap();
            assert_eq!(values, lab.knobs().iter().map(|k| k.snap(k.max)).collect::<Vec<_>>());
            assert!(overrides(lab, &read_knobs(lab, []).unwrap()).is_empty());
        }
    }

    #[test]
    fn special_values_are_explained_once() {
        let knob = NumberKnob {
            unit: "%",
            range: 0.0..=100.0,
            default: 100.0,
            words: &[(100.0, "no limit")],
            help: "As a share. 100% means no limit.",
            ..NumberKnob::SETTING
        }
        .describe();
        assert_eq!(
            (range(&knob).as_str(), words(&knob).as_str()),
            ("no limit; from 0 to 100%", "")
        );
        let silent = Knob { help: "As a share.", ..knob.clone() };
        assert_eq!(words(&silent), " 100% means no limit.");
        let switch = Knob { max: 1.0, default: 0.0, unit: "", words: vec![(0.0, "no"), (1.0, "yes")], ..knob };
        assert_eq!((range(&switch).as_str(), words(&switch).as_str()), ("no; or yes", ""));
    }

    #[test]
    fn no_lab_repeats_an_explanation() {
        for knob in designs::DESIGNS.iter().flat_map(|d| d.lab.knobs()) {
            let said = format!("{} {}{}", range(knob), knob.help, words(knob));
            for (_, word) in &knob.words {
                let means = format!("means {word}.");
                assert!(said.matches(&means).count() <= 1, "{}: {said}", knob.name);
            }
        }
    }

    #[test]
    fn values_are_printed_as_they_are_typed() {
        assert_eq!(plain(0.1 + 0.2), "0.3");
        assert_eq!(plain(18.0), "18");
        assert_eq!(plain(100.0), "100");
    }
}
