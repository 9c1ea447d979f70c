//! The commands used by the book build; see [`design_schema::page`].

use crate::compare::value;
use crate::{design, finish, json, read};
use design_schema::page::{Fact, Figure, Form, Knob, KnobPlacement};
use designs::Design;
use designs::lab::{self, KnobKind, KnobValues, Lab, SEED};

/// Runs a book command, or returns `None` if the arguments don't match one.
pub(super) fn answer(words: &[&str]) -> Option<Result<String, String>> {
    Some(match words {
        ["form", name] => design(name).and_then(|(design, _)| json(&form(design.lab))),
        ["facts", name] => design(name).and_then(|(design, _)| json(&facts(design))),
        ["shown", name, knobs @ ..] => design(name).and_then(|(design, _)| json(&to_schema(shown(design.lab, knobs)?))),
        ["compare", name, words @ ..] => {
            design(name).and_then(|(design, _)| json(&crate::compare::compare(design.lab, words)?))
        }
        ["along", name, results, knobs @ ..] => {
            design(name).and_then(|(design, _)| json(&along(design.lab, results, knobs)?))
        }
        ["drawn", name, figure, wide, narrow, knobs @ ..] => {
            design(name).and_then(|(design, _)| json(&drawn(design.lab, figure, [wide, narrow], knobs)?))
        }
        ["recorded", name, until, knobs @ ..] => design(name).and_then(|(design, manifest)| {
            json(&recorded(
                designs::RECORDERS,
                design.lab,
                manifest.number,
                until,
                knobs,
            )?)
        }),
        ["sampled", name, until, knobs @ ..] => design(name).and_then(|(design, manifest)| {
            json(&recorded(designs::SAMPLERS, design.lab, manifest.number, until, knobs)?)
        }),
        ["figure", name, figure, widths @ ..] => design(name).and_then(|(design, _)| {
            let drawn: Result<Vec<Figure>, String> = widths.iter().map(|width| draw(design, figure, width)).collect();
            json(&drawn?)
        }),
        _ => return None,
    })
}

/// The results of a complete run with the default seed.
fn shown(lab: &dyn Lab, knobs: &[&str]) -> Result<Vec<lab::Fact>, String> {
    Ok(finish(&mut *lab.start(&read(lab, knobs)?, SEED)).facts)
}

/// Records a run with the default seed, up to a time in the recording's unit. `recorders` has one for some designs.
fn recorded<T>(
    recorders: &[(u32, impl Fn(&KnobValues, f64) -> Result<T, String>)],
    lab: &dyn Lab,
    number: u32,
    until: &str,
    knobs: &[&str],
) -> Result<T, String> {
    let (_, record) = recorders.iter().find(|(own, _)| *own == number).ok_or_else(|| {
        format!("design {number:02} cannot record a run for this drawing; use a chart, or add it to crates/designs/src/recorders.rs")
    })?;
    let time = until.parse().ok().filter(|time: &f64| time.is_finite() && *time > 0.0);
    let time = time.ok_or_else(|| format!("{until:?} is not a valid time; use a positive number"))?;
    record(&KnobValues::snapped(lab.knobs(), &read(lab, knobs)?), time)
}

/// One row of results per run: `takes=1,5,10 against=in-turn` makes three runs. Non-finite results are `None`.
fn along(lab: &'static (dyn Lab + Sync), results: &str, knobs: &[&str]) -> Result<Vec<Vec<Option<f64>>>, String> {
    let values: Vec<(&str, Vec<&str>)> = knobs
        .iter()
        .filter_map(|knob| knob.split_once('='))
        .map(|(name, values)| (name, values.split(',').collect()))
        .collect();
    let runs = values.iter().map(|(_, values)| values.len()).max().unwrap_or(1);
    if let Some((name, values)) = values.iter().find(|(_, values)| ![1, runs].contains(&values.len())) {
        return Err(format!(
            "{name} has {} values; it needs one, or one for each of the {runs} runs",
            values.len()
        ));
    }
    let runs: Vec<usize> = (0..runs).collect();
    let row = |run: &usize| {
        let knobs: Vec<String> = values
            .iter()
            .map(|(name, values)| format!("{name}={}", values[run % values.len()]))
            .collect();
        let knobs: Vec<&str> = knobs.iter().map(String::as_str).collect();
        let run = finish(&mut *lab.start(&read(lab, &knobs)?, SEED));
        let result = |key: &str| value(&run, key).map(|v| Some(v).filter(|v| v.is_finite()));
        results.split(',').map(result).collect()
    };
    sim::sweep(&runs, row).into_iter().collect()
}

/// Renders one of a lab run's figures at two widths. The arguments are knobs, and options for [`crop`].
fn drawn(lab: &dyn Lab, name: &str, widths: [&str; 2], arguments: &[&str]) -> Result<Vec<Figure>, String> {
    let (options, knobs): (Vec<&str>, Vec<&str>) = arguments.iter().partition(|word| word.starts_with("--"));
    let mut run = lab.start(&read(lab, &knobs)?, SEED);
    finish(&mut *run);
    let all = run.charts();
    let known: Vec<&str> = all.iter().map(|chart| chart.key).collect();
    let chart = all.into_iter().find(|chart| chart.key == name);
    let mut chart = chart.ok_or_else(|| format!("the lab has no figure “{name}”; it has {}", known.join(", ")))?;
    for option in options {
        crop(&mut chart, option)?;
    }
    let figure = |width: &&str| {
        let drawing = &chart.drawing;
        Ok(Figure { svg: drawing.draw(pixels(width)?).0, head: drawing.head(), rows: drawing.rows() })
    };
    widths.iter().map(figure).collect()
}

/// Applies `--hide=INDEX`, which removes a series, `--until=TIME`, or `--series=NAME|NAME`, with `_` for a space.
fn crop(chart: &mut lab::Chart, option: &str) -> Result<(), String> {
    let applied = match option.split_once('=') {
        Some(("--hide", index)) => index.parse().is_ok_and(|index| chart.drawing.remove_series(index)),
        Some(("--until", end)) => end.parse().is_ok_and(|end| chart.drawing.end_at(end)),
        Some(("--series", names)) => {
            let names: Vec<_> = names.split('|').map(|name| name.replace('_', " ")).collect();
            chart.drawing.relabel(&names)
        }
        _ => false,
    };
    applied.then_some(()).ok_or_else(|| {
        let key = chart.key;
        format!(
            "{option} does not apply to the figure “{key}”; series count from 0, and only a line chart can end early"
        )
    })
}

fn pixels(width: &str) -> Result<f64, String> {
    let pixels = width.parse().ok().filter(|w| (100.0..=4_000.0).contains(w));
    pixels.ok_or_else(|| format!("{width:?} is not a valid width in CSS pixels"))
}

/// Renders a named figure. Designs memoise the underlying runs, so further widths are cheap.
fn draw(design: &Design, name: &str, width: &str) -> Result<Figure, String> {
    let pixels = pixels(width)?;
    let drawing = (design.figure)(name, pixels).ok_or_else(|| {
        let number = design.manifest().map_or(0, |m| m.number);
        format!("design {number:02} has no figure “{name}”; its figures are listed under `figure` in its mod.rs")
    })?;
    Ok(Figure { svg: drawing.draw(pixels).0, head: drawing.head(), rows: drawing.rows() })
}

fn to_schema(facts: Vec<lab::Fact>) -> Vec<Fact> {
    let fact = |f: lab::Fact| Fact {
        text: f.text(),
        key: f.key,
        value: f.value,
        unit: f.unit.into(),
        digits: f.digits,
        run: None,
    };
    facts.into_iter().map(fact).collect()
}

/// The named facts that a chapter quotes, with the lab settings that reproduce them where available.
fn facts(design: &Design) -> Vec<Fact> {
    let mut facts = to_schema((design.facts)());
    for answer in design.lab.answers() {
        let knobs: Vec<String> = answer
            .knobs
            .iter()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        if let Some(fact) = facts.iter_mut().find(|f| f.key == answer.key) {
            fact.run = Some(knobs.join(" "));
        }
    }
    facts
}

fn form(lab: &dyn Lab) -> Form {
    let (map, overview) = (lab.map(), lab.overview());
    let shelf = |name: &str| match name {
        _ if overview.policy_knobs.contains(&name) => KnobPlacement::Rule,
        _ if overview.main_knobs.contains(&name) => KnobPlacement::Front,
        _ => KnobPlacement::Back,
    };
    let knob = |k: &lab::Knob| Knob {
        name: k.name.into(),
        label: k.label.into(),
        unit: k.unit.into(),
        help: k.help.into(),
        min: k.min,
        max: k.max,
        step: k.step,
        default: k.default,
        assumed: k.kind == KnobKind::Assumption,
        words: k.words.iter().map(|(value, word)| (*value, (*word).into())).collect(),
        names: k.option_labels.iter().map(|name| (*name).into()).collect(),
        shelf: shelf(k.name),
    };
    Form {
        title: lab.title().into(),
        setup: lab.setup().into(),
        knobs: lab.knobs().iter().map(knob).collect(),
        map: [map.across, map.down, map.result].map(Into::into),
        result: [overview.headline_fact, overview.chart].map(Into::into),
        scenarios: crate::describe::scenarios(lab),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use designs::lab::facts_of;

    fn query<T: serde::de::DeserializeOwned>(words: &[&str]) -> T {
        serde_json::from_str(&answer(words).unwrap().unwrap()).unwrap()
    }

    #[test]
    fn facts_keep_full_precision() {
        let run: Vec<Fact> = query(&["shown", "02", "leaves=20", "hedge_after=20"]);
        let lab = design("02").unwrap().0.lab;
        let computed = facts_of(lab, &[("leaves", "20"), ("hedge_after", "20")]);
        assert_eq!(run.len(), computed.len());
        for fact in run {
            let own = &computed[&fact.key];
            assert_eq!((fact.value.to_bits(), fact.text), (own.value.to_bits(), own.text()));
        }
    }

    #[test]
    fn a_form_has_every_knob_and_a_figure_its_width() {
        let form: Form = query(&["form", "02"]);
        assert_eq!(form.knobs.len(), design("02").unwrap().0.lab.knobs().len());
        assert!(form.knobs.iter().any(|k| k.name == form.map[0]));
        let [wide, narrow]: [Figure; 2] = query(&["figure", "07", "order", "720", "340"]);
        assert!(wide.svg.starts_with("<svg") && wide.svg != narrow.svg && !wide.rows.is_empty());
    }

    #[test]
    fn a_sweep_has_the_results_of_its_runs_and_a_picture_its_table() {
        let rows: Vec<Vec<Option<f64>>> = query(&["along", "02", "p99_wait,extra", "leaves=10,20", "slots=4"]);
        let run: Vec<Fact> = query(&["shown", "02", "leaves=20", "slots=4"]);
        let of = |key: &str| run.iter().find(|fact| fact.key == key).map(|fact| fact.value);
        assert_eq!((rows.len(), &rows[1]), (2, &vec![of("p99_wait"), of("extra")]));
        let [wide, narrow]: [Figure; 2] = query(&["drawn", "02", "times", "720", "340", "leaves=20"]);
        assert!(wide.svg != narrow.svg && !wide.rows.is_empty());
        let [one, _]: [Figure; 2] = query(&["drawn", "02", "times", "720", "340", "leaves=20", "--hide=1"]);
        assert_eq!(one.head, wide.head[..2]);
        let [named, _]: [Figure; 2] = query(&["drawn", "02", "times", "720", "340", "leaves=20", "--series=|a_b"]);
        assert_eq!(named.head[1..], ["a b"]);
        assert_eq!(named.rows[0][1], wide.rows[0][2]);
    }

    #[test]
    fn invalid_arguments_give_descriptive_errors() {
        for (words, says) in [
            (&["facts", "00"][..], "no design \"00\""),
            (&["shown", "02", "leafs=3"], "leafs"),
            (&["figure", "02", "nope", "720"], "has no figure “nope”; its figures"),
            (&["figure", "07", "order", "wide"], "not a valid width"),
            (
                &["drawn", "02", "nope", "720", "340", "leaves=2"],
                "has no figure “nope”; it has times",
            ),
            (
                &["along", "02", "p99_hedge", "leaves=2,3", "hedge_after=1,2,3"],
                "leaves has 2 values",
            ),
            (
                &["drawn", "02", "times", "720", "340", "leaves=2", "--hide=2"],
                "series count from 0",
            ),
            (&["along", "02", "p98", "leaves=2"], "no result “p98”"),
        ] {
            let e = answer(words).unwrap().unwrap_err();
            assert!(e.contains(says), "{words:?}: {e}");
        }
        assert!(answer(&["lab", "02"]).is_none());
    }
}
