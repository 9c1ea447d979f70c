//! Charts of simulated results: a lab's own figures, and parameter sweeps.

use super::Lab;
use crate::support::html::escape;
use design_schema::page::Figure;
use figures::{About, Drawing, TimeSeries};
use serde::Deserialize;

/// A figure that the lab draws.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LabFigure {
    /// The figure's name in the lab.
    figure: String,
    /// The run's non-default knob settings.
    #[serde(default)]
    pub(super) run: String,
}

impl LabFigure {
    pub(super) fn draw(
        &self,
        lab: &dyn Lab,
        about: (&str, &str, Option<&str>),
        widths: [f64; 2],
    ) -> Result<[Figure; 2], String> {
        let [wide, narrow] = lab.figure(&self.figure, widths, &self.run)?;
        let named = |figure: Figure, width| Figure { svg: named(&figure.svg, about, width), ..figure };
        Ok([named(wide, widths[0]), named(narrow, widths[1])])
    }
}

/// Overrides the id, title and alt text, so that a page can show the same figure for several runs.
pub(crate) fn named(svg: &str, (id, title, alt_text): (&str, &str, Option<&str>), width: f64) -> String {
    let lab_figure = svg
        .split_once("<title id=\"")
        .and_then(|(_, rest)| rest.split_once(&format!("-{width}-title\">")))
        .map_or("", |(lab_figure, _)| lab_figure);
    let mut svg = svg.to_owned();
    for (tag, words) in [("title", Some(title)), ("desc", alt_text)] {
        let Some(words) = words else { continue };
        let open = format!("<{tag} id=\"{lab_figure}-{width}-{tag}\">");
        let found = svg
            .split_once(&open)
            .and_then(|(before, rest)| Some((before, rest.split_once("</")?.1)));
        if let Some((before, after)) = found {
            svg = format!("{before}{open}{}</{after}", escape(words));
        }
    }
    if lab_figure.is_empty() {
        svg
    } else {
        svg.replace(lab_figure, id)
    }
}

/// A parameter sweep, with one run per point.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Sweep {
    /// Knob settings, with the swept knob first: `takes=1,5,10 against=in-turn`.
    #[serde(rename = "turned")]
    overrides: String,
    /// The x-axis label, with its unit.
    across: String,
    /// The y-axis label and unit.
    up: [String; 2],
    /// The y-axis maximum.
    to: f64,
    /// The name of a line, and the result that it shows.
    lines: Vec<[String; 2]>,
}

impl Sweep {
    pub(super) fn draw(&self, lab: &dyn Lab, about: &About, widths: [f64; 2]) -> Result<[Figure; 2], String> {
        let results: Vec<&str> = self.lines.iter().map(|[_, result]| result.as_str()).collect();
        let runs = lab.sweep(&results.join(","), &self.overrides)?;
        let first = self
            .overrides
            .split_whitespace()
            .next()
            .and_then(|knob| knob.split_once('='));
        let (name, values) =
            first.ok_or("`turned` must begin with a parameter and its values, for example takes=1,5,10")?;
        let at = values.split(',').map(|value| {
            value
                .parse::<f64>()
                .map_err(|_| format!("{name}: {value:?} is not a number"))
        });
        let at: Vec<f64> = at.collect::<Result<_, _>>()?;
        let mut drawing = TimeSeries::new(about.clone(), &*self.up[0], &*self.up[1])
            .across(&*self.across)
            .range(0.0, self.to);
        for (i, [name, _]) in self.lines.iter().enumerate() {
            let points = at.iter().zip(&runs).map(|(x, run)| (*x, run[i].unwrap_or(f64::NAN)));
            drawing = drawing.line(name.as_str(), points);
        }
        let drawing: &dyn Drawing = &drawing;
        Ok(widths.map(|width| Figure { svg: drawing.draw(width).0, head: drawing.head(), rows: drawing.rows() }))
    }

    /// The settings that all points share.
    pub(super) fn run(&self) -> String {
        let fixed = self.overrides.split_whitespace().filter(|knob| !knob.contains(','));
        fixed.collect::<Vec<_>>().join(" ")
    }
}
