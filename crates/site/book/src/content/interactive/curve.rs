//! Samples a calculator's model at each position of a slider.

use super::{Inputs, input_values};
use cli_support::suggest;
use diagrams::plot::{self, Axis, Plot};
use models::Model;
use serde::Deserialize;

/// Every sample is embedded in the page.
const MAX_STEPS: f64 = 500.0;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Curve {
    pub(crate) title: String,
    pub(crate) task: String,
    #[serde(rename = "told")]
    pub(crate) alt_text: String,
    pub(crate) model: String,
    /// Leaves out the model's calculator, if its labels are about another subject.
    #[serde(default)]
    pub(crate) hide_calculator: bool,
    #[serde(default)]
    inputs: Inputs,
    pub(crate) slider: Slider,
    pub(crate) x: Axis,
    y: Axis,
    lines: Vec<Line>,
    #[serde(default)]
    points: Vec<f64>,
    /// Names the region where the model has no result. Without it, such a sample is an error.
    unstable: Option<String>,
    remark: Option<String>,
    pub(crate) sentences: Vec<Sentence>,
    pub(crate) readouts: Vec<Readout>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Slider {
    input: String,
    pub(crate) from: f64,
    pub(crate) to: f64,
    step: f64,
    start: f64,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Line {
    output: String,
    #[serde(default)]
    label: String,
    /// Names the line's column in the table, when the y axis has more than one quantity.
    heading: Option<String>,
    /// These override the curve's inputs and the slider.
    #[serde(default)]
    inputs: Inputs,
    /// Converts the slider's value to the input's.
    scale: Option<f64>,
}

/// The explanation from one slider value up to the next sentence's.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Sentence {
    pub(crate) from: Option<f64>,
    pub(crate) text: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Readout {
    pub(crate) label: String,
    pub(crate) value: String,
}

/// A curve with its model's results.
pub(crate) struct Sampled<'a> {
    curve: &'a Curve,
    model: &'a Model,
    pub(crate) samples: Vec<f64>,
    /// Indexed by line, sample and output.
    results: Vec<Vec<Vec<f64>>>,
}

impl Curve {
    pub(crate) fn sample<'a>(&'a self, model: &'a Model) -> Result<Sampled<'a>, String> {
        let Slider { from, to, step, .. } = self.slider;
        let steps = ((to - from) / step).round();
        if step <= 0.0 || !(1.0..=MAX_STEPS).contains(&steps) {
            return Err(format!("the slider must rise in 1 to {MAX_STEPS} steps"));
        }
        if self.lines.is_empty() || self.sentences.first().is_none_or(|first| first.from.is_some()) {
            return Err("list at least one line, and a first sentence without `from`".into());
        }
        let samples: Vec<f64> = (0..=steps as u32)
            .map(|index| from + (to - from) * f64::from(index) / steps)
            .collect();
        let run = |line, x| match model.call(&input_values(model, &self.inputs_at(line, x))?) {
            Err(_) if self.unstable.is_some() => Ok(vec![f64::INFINITY; model.outputs.len()]),
            result => result.map_err(|e| format!("at {x}: {e}")),
        };
        let results = self
            .lines
            .iter()
            .map(|line| samples.iter().map(|&x| run(line, x)).collect());
        let results = results.collect::<Result<_, String>>()?;
        Ok(Sampled { curve: self, model, samples, results })
    }

    fn inputs_at(&self, line: &Line, x: f64) -> Inputs {
        let mut inputs = self.inputs.clone();
        inputs.insert(self.slider.input.clone(), x * line.scale.unwrap_or(1.0));
        inputs.extend(line.inputs.clone());
        inputs
    }
}

impl Sampled<'_> {
    pub(crate) fn index_of(&self, x: f64) -> Result<usize, String> {
        let index = self.samples.iter().position(|sample| (sample - x).abs() < 1e-9);
        index.ok_or_else(|| format!("the slider never stops at {x}; use one of its steps"))
    }

    /// The inputs that give the marker's first position.
    pub(crate) fn starting_inputs(&self) -> Inputs {
        self.curve.inputs_at(&self.curve.lines[0], self.curve.slider.start)
    }

    fn output(&self, line: usize, name: &str) -> Result<(Vec<f64>, &str), String> {
        let names = self.model.outputs.iter().map(|output| output.name);
        let index = names.clone().position(|known| known == name);
        let index = index.ok_or_else(|| {
            format!(
                "{} has no output “{name}”; {}",
                self.model.id,
                suggest::available(name, names)
            )
        })?;
        Ok((
            self.results[line].iter().map(|outputs| outputs[index]).collect(),
            self.model.outputs[index].unit,
        ))
    }

    /// A value's text at every sample. Its name is `x`, an output (`wait`) or another line's output (`2.wait`).
    pub(crate) fn column(&self, name: &str) -> Result<Vec<String>, String> {
        let (values, unit) = match name.split_once('.') {
            None if name == "x" => (self.samples.clone(), self.curve.x.unit.as_str()),
            None => self.output(0, name)?,
            Some((line, output)) => {
                let index = (1..=self.results.len()).position(|number| number.to_string() == line);
                self.output(
                    index.ok_or_else(|| format!("{{{name}}}: there is no line {line}"))?,
                    output,
                )?
            }
        };
        Ok(values.into_iter().map(|value| quantity(value, unit)).collect())
    }

    /// The heading and value name of each column in the figure's table.
    pub(crate) fn headings(&self) -> Vec<(String, String)> {
        let Curve { x, y, lines, .. } = self.curve;
        let lines = lines.iter().zip(1..).map(|(line, number)| {
            let heading = match &line.heading {
                Some(heading) => heading.clone(),
                None if line.label.is_empty() => y.label.clone(),
                None => format!("{} ({})", y.label, line.label),
            };
            (heading, format!("{number}.{}", line.output))
        });
        [(x.label.clone(), "x".into())].into_iter().chain(lines).collect()
    }

    pub(crate) fn plot(&self) -> Result<Plot<'_>, String> {
        let curve = self.curve;
        let (xs, badges) = (self.column("x")?, self.column(&curve.lines[0].output)?);
        let points = curve.points.iter().map(|&x| {
            self.index_of(x)
                .map(|index| (index, format!("{} at {}", badges[index], xs[index])))
        });
        let lines = curve.lines.iter().enumerate().map(|(index, line)| {
            self.output(index, &line.output)
                .map(|(values, _)| plot::Line { label: &line.label, values })
        });
        Ok(Plot {
            x: &curve.x,
            y: &curve.y,
            samples: &self.samples,
            lines: lines.collect::<Result<_, _>>()?,
            points: points.collect::<Result<_, _>>()?,
            badges,
            start: self.index_of(curve.slider.start)?,
            unstable: curve.unstable.as_deref(),
            remark: curve.remark.as_deref(),
        })
    }
}

/// Formats a value to about three digits. A percentage just below 100 gets more, so that it doesn't read as certain.
fn quantity(value: f64, unit: &str) -> String {
    let digits = match value.abs() {
        f64::INFINITY => return "never".into(),
        99.9..100.0 if unit == "%" => 4,
        100.0.. => 0,
        10.0.. => 1,
        _ => 2,
    };
    let rounded = format!("{value:.digits$}");
    let digits = rounded
        .split_once('.')
        .map_or(0, |(_, decimals)| decimals.trim_end_matches('0').len());
    match unit {
        "per second" => figures::number(value, digits, "") + "/s",
        _ => figures::number(value, digits, unit),
    }
}
