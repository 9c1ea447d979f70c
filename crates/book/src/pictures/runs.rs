//! Pictures of what the simulator gave: a figure of the lab's own, and results over a knob.

use super::Lab;
use crate::html::escape;
use design_schema::page::Figure;
use figures::{About, Drawing, TimeSeries};
use serde::Deserialize;

/// A figure that the lab draws.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Own {
    /// What the lab calls it.
    figure: String,
    /// The run that it shows, as knobs that differ from how the lab opens.
    #[serde(default)]
    pub(super) run: String,
}

impl Own {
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

/// The same drawing under the page's own id and title, and its own words if it has any: a page may show several runs.
fn named(svg: &str, (id, title, told): (&str, &str, Option<&str>), width: f64) -> String {
    let own = svg
        .split_once("<title id=\"")
        .and_then(|(_, rest)| rest.split_once(&format!("-{width}-title\">")))
        .map_or("", |(own, _)| own);
    let mut svg = svg.to_owned();
    for (tag, words) in [("title", Some(title)), ("desc", told)] {
        let Some(words) = words else { continue };
        let open = format!("<{tag} id=\"{own}-{width}-{tag}\">");
        let found = svg
            .split_once(&open)
            .and_then(|(before, rest)| Some((before, rest.split_once("</")?.1)));
        if let Some((before, after)) = found {
            svg = format!("{before}{open}{}</{after}", escape(words));
        }
    }
    if own.is_empty() { svg } else { svg.replace(own, id) }
}

/// Results of the lab over a knob: a run for each point.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Over {
    /// `takes=1,5,10 against=in-turn`: the knob along the axis comes first.
    turned: String,
    /// What that axis is called, with its unit.
    across: String,
    /// What is measured, and its unit.
    up: [String; 2],
    /// Where the other axis ends.
    to: f64,
    /// The name of a line, and the result that it shows.
    lines: Vec<[String; 2]>,
}

impl Over {
    pub(super) fn draw(&self, lab: &dyn Lab, about: &About, widths: [f64; 2]) -> Result<[Figure; 2], String> {
        let results: Vec<&str> = self.lines.iter().map(|[_, result]| result.as_str()).collect();
        let runs = lab.along(&results.join(","), &self.turned)?;
        let first = self
            .turned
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

    /// The run that all points share: what has one value.
    pub(super) fn run(&self) -> String {
        let fixed = self.turned.split_whitespace().filter(|knob| !knob.contains(','));
        fixed.collect::<Vec<_>>().join(" ")
    }
}
