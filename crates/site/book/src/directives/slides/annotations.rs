//! Applies a slide's `marks` and `relabel` to its figures. Labs supply finished SVG, so this edits the markup.

use super::layout::SlideFigure;
use crate::content::deck::{Mark, Spec};
use crate::support::html::{Token, tokens};
use cli_support::suggest;
use figures::{escape, px, text};
use std::ops::Range;

/// The size of a chart's labels before scaling, as in `slides.css`.
const FONT_SIZE: f64 = 13.0;
/// The baseline of the row above a line chart's plot, where it names its own events.
const HEADINGS_Y: f64 = 34.0;
/// The space between a mark's line and its label.
const GAP: f64 = 4.0;

/// A `<text>` element without `<tspan>`s.
struct Label<'a> {
    /// Escaped, as in the markup.
    text: &'a str,
    offset: usize,
    at: [f64; 2],
    is_centred: bool,
}

fn labels(svg: &str) -> Vec<Label<'_>> {
    let label = |window: &[Token<'_>]| match window {
        [Token::Open(tag), Token::Text(text), Token::Close(..)] if tag.name == "text" => Some(Label {
            text: &svg[tag.end..tag.end + text.len()],
            offset: tag.end,
            at: [tag.attr("x")?.parse().ok()?, tag.attr("y")?.parse().ok()?],
            is_centred: tag.attr("text-anchor") == Some("middle"),
        }),
        _ => None,
    };
    tokens(svg).windows(3).filter_map(label).collect()
}

/// A line chart's horizontal axis.
struct Axis {
    pixels: Range<f64>,
    y: f64,
    /// The first and last tick's value and position.
    ticks: [(f64, f64); 2],
}

impl Axis {
    /// Returns `None` unless the figure is a line chart with a linear axis.
    fn read(svg: &str) -> Option<Self> {
        let line = |token: Token<'_>| match token {
            Token::Open(tag) if tag.attr("class") == Some("f-axis") => {
                let number = |name| tag.attr(name)?.parse::<f64>().ok();
                Some([number("x1")?, number("x2")?, number("y1")?])
            }
            _ => None,
        };
        // The axis comes first, and then its ticks.
        let mut lines = tokens(svg).into_iter().filter_map(line);
        let [left, right, y] = lines.next()?;
        let values = labels(svg)
            .into_iter()
            .filter(|label| label.is_centred && label.at[1] > y)
            .map(|label| label.text.replace(',', "").replace('−', "-").parse::<f64>().ok());
        let ticks = values.zip(lines).map(|(value, [x, ..])| Some((value?, x)));
        let ticks: Vec<_> = ticks.collect::<Option<_>>()?;
        let axis = Axis { pixels: left..right, y, ticks: [*ticks.first()?, *ticks.last()?] };
        let is_linear = ticks.iter().all(|(value, x)| (axis.x(*value) - x).abs() < 1.0);
        (is_linear && svg.contains("class=\"f-line")).then_some(axis)
    }

    fn x(&self, value: f64) -> f64 {
        let [(first, left), (last, right)] = self.ticks;
        left + (value - first) / (last - first) * (right - left)
    }
}

fn add_marks(svg: &str, marks: &[Mark]) -> Result<String, String> {
    let axis = Axis::read(svg).ok_or("`marks` needs a line chart with a linear axis; remove it")?;
    let width = |label: &str| text::width_strong(label, FONT_SIZE);
    let headings = labels(svg).into_iter().filter(|label| label.at[1] == HEADINGS_Y);
    let mut taken: Vec<_> = headings
        .map(|Label { text, at: [x, _], .. }| x - width(text) / 2.0..x + width(text) / 2.0)
        .collect();
    let mut elements = String::new();
    for Mark { at, label } in marks {
        let (x, width) = (axis.x(*at), width(label));
        if !(axis.pixels.start - 1.0..axis.pixels.end + 1.0).contains(&x) {
            return Err(format!(
                "the mark “{label}” is off the chart; give `at` in the unit of the horizontal axis"
            ));
        }
        let is_free = |left: &f64| {
            let is_clear = |other: &Range<f64>| other.end + GAP <= *left || left + width + GAP <= other.start;
            *left >= 0.0 && left + width <= axis.pixels.end && taken.iter().all(is_clear)
        };
        let left = [x + GAP, x - GAP - width].into_iter().find(is_free);
        let left = left.ok_or_else(|| format!("there is no room for the mark “{label}”; shorten its label"))?;
        taken.push(left..left + width);
        let (x, top, bottom) = (px(x), px(HEADINGS_Y - FONT_SIZE), px(axis.y));
        elements += &format!(
            "<line class=\"f-mark f-dashed\" x1=\"{x}\" y1=\"{top}\" x2=\"{x}\" y2=\"{bottom}\"/>\
             <text class=\"f-strong\" x=\"{}\" y=\"{HEADINGS_Y}\">{}</text>",
            px(left),
            escape(label)
        );
    }
    // Below the curves, so that a line doesn't strike out their labels.
    Ok(svg.replacen("</desc>", &format!("</desc>{elements}"), 1))
}

/// Returns whether the drawing has the label.
fn relabel(svg: &mut String, old: &str, new: &str) -> bool {
    let (old, new) = (escape(old), escape(new));
    let matching = labels(svg).into_iter().filter(|label| label.text == old);
    let offsets: Vec<_> = matching.map(|label| label.offset).collect();
    for offset in offsets.iter().rev() {
        svg.replace_range(*offset..offset + old.len(), &new);
    }
    !offsets.is_empty()
}

pub(super) fn annotate(spec: &Spec, figures: &mut [SlideFigure]) -> Result<(), String> {
    let mut drawings: Vec<_> = figures.iter_mut().flat_map(|figure| &mut figure.drawings).collect();
    if drawings.is_empty() && !(spec.marks.is_empty() && spec.relabel.is_empty()) {
        return Err("`marks` and `relabel` need a figure; add one, or remove them".into());
    }
    for (old, new) in &spec.relabel {
        let mut found = false;
        for svg in &mut drawings {
            found |= relabel(svg, old, new);
        }
        if !found {
            let known = labels(drawings[0]).into_iter().map(|label| label.text);
            let known = known.filter(|text| text.contains(char::is_alphabetic));
            return Err(format!(
                "its figures have no label “{old}”; {}",
                suggest::available(old, known)
            ));
        }
    }
    if !spec.marks.is_empty() {
        for svg in drawings {
            *svg = add_marks(svg, &spec.marks)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use figures::{About, Bars, TimeSeries};

    fn about() -> About {
        About::new("load", "Load", "The load rises.")
    }

    fn chart() -> TimeSeries {
        TimeSeries::new(about(), "load", "")
            .line("all at once", [(0.0, 1.0), (2_000.0, 2.0)])
            .shade(1_200.0, 1_400.0, "stall")
    }

    fn annotated(svg: String, fields: &str) -> Result<String, String> {
        let mut figures = [SlideFigure { caption: String::new(), drawings: vec![svg] }];
        annotate(&toml::from_str(fields).unwrap(), &mut figures)?;
        Ok(figures[0].drawings.concat())
    }

    #[test]
    fn a_mark_is_where_the_chart_would_draw_it() {
        let line_x = |svg: &str| {
            let rest = svg.split_once("f-mark f-dashed\" x1=\"").unwrap().1;
            rest.split_once('"').unwrap().0.parse::<f64>().unwrap()
        };
        let svg = annotated(chart().draw(310.0).0, "marks = [{ at = 1100, label = 'a < b' }]").unwrap();
        let x = line_x(&svg);
        assert!((x - line_x(&chart().mark(1_100.0, "").draw(310.0).0)).abs() < 0.2);
        let label = labels(&svg).into_iter().find(|label| label.text == "a &lt; b").unwrap();
        assert!(label.at[0] < x, "“stall” is on the right");
    }

    #[test]
    fn a_label_is_replaced() {
        let svg = annotated(chart().draw(310.0).0, "relabel = { 'all at once' = 'jitter' }").unwrap();
        assert!(svg.contains(">jitter</text>") && !svg.contains("all at once"));
    }

    #[test]
    fn mistakes_are_reported() {
        for (fields, error) in [
            ("marks = [{ at = 2100, label = 'late' }]", "“late” is off the chart"),
            ("marks = [{ at = nan, label = 'never' }]", "“never” is off the chart"),
            ("marks = [{ at = 1300, label = 'during' }]", "no room for the mark"),
            ("relabel = { stal = '' }", "no label “stal”"),
        ] {
            let found = annotated(chart().draw(310.0).0, fields).unwrap_err();
            assert!(found.contains(error), "{fields}: {found}");
        }
        let bars = Bars::new(about(), "").bar("load", 2.0).draw(310.0).0;
        let found = annotated(bars, "marks = [{ at = 1, label = 'x' }]").unwrap_err();
        assert!(found.contains("needs a line chart"), "{found}");
    }
}
