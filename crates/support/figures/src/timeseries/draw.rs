//! Draws one plot, or two that share a time axis.

use super::TimeSeries;
use super::headings::{self, Heading};
use crate::canvas::{Anchor, Canvas, fit, joined};
use crate::curves::{self, Curve, SERIES};
use crate::distribution::axis_labels;
use crate::labels::{Rect, crossing, overlap};
use crate::scale::{Scale, Tick};
use crate::{Svg, Tone, short, text};

/// The space between two plots, which holds the lower one's title.
const PLOT_GAP: f64 = 36.0;

impl TimeSeries {
    /// Draws the figure.
    pub fn draw(&self, width: f64) -> Svg {
        self.draw_plots(&[self], fit(width))
    }

    /// Draws the figure below a plot of another quantity. Both plots have this figure's time axis, shaded intervals
    /// and marked moments.
    pub fn draw_below(&self, upper: &TimeSeries, width: f64) -> Svg {
        self.draw_plots(&[upper, self], fit(width))
    }

    fn draw_plots(&self, plots: &[&TimeSeries], width: f64) -> Svg {
        let ticks = plots.iter().flat_map(|plot| plot.ticks(width));
        let left = 8.0 + ticks.map(|tick| text::width(&tick.label, 11.0)).fold(18.0, f64::max);
        let right = width - 14.0;
        let points = plots.iter().flat_map(|plot| &plot.lines).flat_map(|line| &line.1);
        let times = points
            .map(|point| point.0)
            .chain(self.shades.iter().flat_map(|shade| [shade.0, shade.1]))
            .chain(self.marks.iter().map(|mark| mark.0));
        let first = times.clone().fold(f64::INFINITY, f64::min);
        let last = times.fold(f64::NEG_INFINITY, f64::max);
        let x = Scale::new(false, first, last, left, right);
        // The first plot starts below the names of the intervals and moments, which may need several rows.
        let shade_names = self
            .shades
            .iter()
            .map(|(from, to, name)| ((x.at(*from) + x.at(*to)) / 2.0, &**name, Tone::Fail));
        let mark_names = self.marks.iter().map(|(at, name, tone)| (x.at(*at), &**name, *tone));
        let headings = headings::place(shade_names.chain(mark_names), (left, right));
        let first_top = 40.0 + headings.iter().map(|heading| heading.rise).fold(0.0, f64::max);

        let mut canvas = Canvas::new(&self.about, width, 0.0);
        let mut bottom = 0.0;
        for (index, plot) in plots.iter().enumerate() {
            let (title_y, top, headings) = match index {
                0 => (11.0, first_top, &headings[..]),
                _ => (bottom + PLOT_GAP - 12.0, bottom + PLOT_GAP, &[][..]),
            };
            bottom = top + plot.height(width);
            let title = crate::axis_title(&plot.quantity, &plot.unit, plot.log);
            canvas.text("f-minor", Anchor::Start, (0.0, title_y), &title);
            let taken = self.draw_annotations(&mut canvas, &x, (top, bottom), headings);
            plot.draw_values(&mut canvas, &x, (left, top, right, bottom), width, taken);
        }
        let below = axis_labels(&mut canvas, &x, &x.ticks("", width), bottom);
        canvas.text("f-minor", Anchor::End, (right, below + 12.0), &self.across);
        canvas.set_height(below + 18.0);
        if let Some(second) = self.second.filter(|_| first < last) {
            canvas.moments(
                (second * first, second * last),
                (left, right),
                (first_top, bottom),
                self.marked(),
            );
        }
        canvas.finish()
    }

    fn height(&self, width: f64) -> f64 {
        self.plot_height.unwrap_or(if width < 480.0 { 150.0 } else { 190.0 })
    }

    fn ticks(&self, width: f64) -> Vec<Tick> {
        let (lo, hi) = self.value_range();
        Scale::new(self.log, lo, hi, self.height(width), 0.0).vertical_ticks(if self.log { 24.0 } else { 34.0 })
    }

    /// Draws the intervals and moments on one plot, and returns the areas that labels must avoid.
    fn draw_annotations(
        &self,
        canvas: &mut Canvas,
        x: &Scale,
        (top, bottom): (f64, f64),
        headings: &[Heading<'_>],
    ) -> Vec<Rect> {
        for (from, to, _) in &self.shades {
            let (a, b) = (x.at(*from), x.at(*to));
            canvas.rect("f-shade", (a, top), (b - a, bottom - top), 0.0);
            canvas.line("f-edge", (a, top), (a, bottom));
            canvas.line("f-edge", (b, top), (b, bottom));
        }
        let mut taken = Vec::new();
        for (index, (at, _, tone)) in self.marks.iter().enumerate() {
            let class = if *tone == Tone::Fail {
                "f-limit"
            } else {
                "f-mark f-dashed"
            };
            let at = x.at(*at);
            let heading = headings.get(self.shades.len() + index);
            canvas.line(
                class,
                (at, heading.map_or(top, |heading| top - 3.0 - heading.rise)),
                (at, bottom),
            );
            taken.push((at - 2.0, top, at + 2.0, bottom));
        }
        for heading in headings {
            let class = joined("f-strong", heading.tone.class());
            canvas.text(
                &class,
                Anchor::Middle,
                (heading.x, top - 6.0 - heading.rise),
                heading.text,
            );
        }
        taken
    }

    /// Draws the value axis, the limit and the lines.
    fn draw_values(&self, canvas: &mut Canvas, x: &Scale, frame: Rect, width: f64, mut taken: Vec<Rect>) {
        let (left, top, right, bottom) = frame;
        let (lo, hi) = self.value_range();
        let y = Scale::new(self.log, lo, hi, bottom, top);
        for tick in &self.ticks(width) {
            let at = y.at(tick.value);
            canvas.line("f-grid", (left, at), (right, at));
            canvas.text("f-minor", Anchor::End, (left - 6.0, at + 4.0), &tick.label);
        }
        canvas.line("f-axis", (left, bottom), (right, bottom));
        let lines: Vec<Curve<'_>> = self
            .lines
            .iter()
            .enumerate()
            .map(|(i, (name, points))| Curve {
                name,
                class: SERIES[i.min(SERIES.len() - 1)],
                points: curves::thin(points.iter().map(|p| (x.at(p.0), y.at(p.1)))),
            })
            .collect();
        if let Some((label, at)) = &self.limit {
            let at_px = y.at(*at);
            canvas.line("f-limit", (left, at_px), (right, at_px));
            let name = limit_name(
                canvas,
                &format!("{label} {}", short(*at, &self.unit)),
                at_px,
                &lines,
                &taken,
                frame,
            );
            taken.extend([(left, at_px - 2.0, right, at_px + 2.0), name]);
        }
        if lines.iter().all(|l| l.points.is_empty()) {
            // Somewhere in the middle that the limit leaves free.
            let (middle, half) = ((left + right) / 2.0, text::width("no data yet", 11.0) / 2.0 + 4.0);
            let rect = |y: f64| (middle - half, y - 12.0, middle + half, y + 6.0);
            let free = |y: &f64| taken.iter().all(|t| overlap(rect(*y), *t) == 0.0);
            let heights = [0.5, 0.25, 0.75].map(|share| top + share * self.height(width));
            let y = heights.into_iter().find(free).unwrap_or(heights[0]);
            canvas.text("f-minor", Anchor::Middle, (middle, y), "no data yet");
        }
        curves::draw(canvas, (left + 4.0, top + 2.0, right, bottom - 3.0), &lines, &taken);
    }
}

/// Writes the name of a horizontal limit above or below it, at the end that the curves and `taken` leave free.
fn limit_name(canvas: &mut Canvas, label: &str, at: f64, lines: &[Curve<'_>], taken: &[Rect], frame: Rect) -> Rect {
    let w = text::width_strong(label, 12.0);
    let places = [
        (frame.2 - w, at - 17.0),
        (frame.0 + 4.0, at - 17.0),
        (frame.2 - w, at + 4.0),
        (frame.0 + 4.0, at + 4.0),
    ];
    // A vertical line often takes one end, and a fault the other.
    let middle = (!taken.is_empty()).then_some(((frame.0 + frame.2 - w) / 2.0, at - 17.0));
    let rect = places
        .into_iter()
        .chain(middle)
        .map(|(x, y)| (x, y, x + w, y + 14.0))
        .map(|r| {
            let out = if r.1 < frame.1 - 4.0 || r.3 > frame.3 {
                1000.0
            } else {
                0.0
            };
            let covered: f64 = taken.iter().map(|t| overlap(r, *t)).sum();
            (
                out + covered + lines.iter().map(|l| crossing(r, &l.points)).sum::<f64>(),
                r,
            )
        })
        .min_by(|a, b| a.0.total_cmp(&b.0))
        .map_or((0.0, 0.0, 0.0, 0.0), |best| best.1);
    canvas.text("f-strong f-fail", Anchor::Start, (rect.0, rect.3 - 3.0), label);
    rect
}
