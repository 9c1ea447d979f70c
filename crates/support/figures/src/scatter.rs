//! Scatter plots with labelled and highlighted points.

use crate::canvas::{About, Anchor, Canvas, fit};
use crate::curves::SERIES;
use crate::distribution::axis_labels;
use crate::placer::{MaxOverlap, Placer};
use crate::scale::{Scale, nice_end, round_down, round_up};
use crate::{Svg, short, text};

/// A scatter plot of the trade-off between two results, with one point per setting.
#[derive(Clone, Debug)]
pub struct Scatter {
    pub(crate) about: About,
    across: (String, String),
    up: (String, String),
    points: Vec<Point>,
    log: bool,
}

#[derive(Clone, Debug)]
struct Point {
    name: String,
    at: (f64, f64),
    /// The series index, if highlighted.
    mark: Option<usize>,
}

impl Scatter {
    /// A figure of two results, each with its unit: `("latency", "ms")` to the right, `("stale reads", "%")` upwards.
    pub fn new(about: About, across: (&str, &str), up: (&str, &str)) -> Self {
        let own = |(name, unit): (&str, &str)| (name.to_owned(), unit.to_owned());
        Scatter { about, across: own(across), up: own(up), points: Vec::new(), log: false }
    }

    /// Adds a point. One that is not finite is left out.
    pub fn point(mut self, name: impl Into<String>, at: (f64, f64)) -> Self {
        self.add(name.into(), at, None);
        self
    }

    /// Adds a point highlighted as series A (0) or B (1).
    pub fn marked(mut self, name: impl Into<String>, at: (f64, f64), which: usize) -> Self {
        self.add(name.into(), at, Some(which.min(1)));
        self
    }

    /// Removes the point that is highlighted as this series. Returns whether there was one.
    pub(crate) fn remove_marked(&mut self, series: usize) -> bool {
        let before = self.points.len();
        self.points.retain(|point| point.mark != Some(series));
        self.points.len() < before
    }

    fn add(&mut self, name: String, at: (f64, f64), mark: Option<usize>) {
        if at.0.is_finite() && at.1.is_finite() {
            self.points.push(Point { name, at, mark });
        }
    }

    /// Makes the x axis logarithmic. Points at zero appear at its start.
    pub fn log(mut self) -> Self {
        self.log = true;
        self
    }

    /// Column headers of the accessible table.
    pub fn head(&self) -> Vec<String> {
        vec![String::new(), self.across.0.clone(), self.up.0.clone()]
    }

    /// Every point with both results.
    pub fn rows(&self) -> Vec<Vec<String>> {
        let row = |p: &Point| vec![p.name.clone(), short(p.at.0, &self.across.1), short(p.at.1, &self.up.1)];
        self.points.iter().map(row).collect()
    }

    fn across_range(&self) -> (f64, f64) {
        let most = self.points.iter().map(|p| p.at.0).fold(0.0, f64::max);
        if !self.log {
            return (0.0, nice_end(most * 1.04, 5.0).min(axis_limit(most, &self.across.1)));
        }
        let positive = self.points.iter().map(|p| p.at.0).filter(|x| *x > 0.0);
        let least = positive.fold(f64::INFINITY, f64::min);
        let least = if least.is_finite() { least } else { 1.0 };
        (round_down(least * 0.9), round_up(most.max(least * 2.0) * 1.1))
    }

    /// Draws the figure.
    pub fn draw(&self, width: f64) -> Svg {
        let width = fit(width);
        let plot = if width < 480.0 { 210.0 } else { 250.0 };
        let (top, bottom) = (24.0, 24.0 + plot);
        let most = self.points.iter().map(|p| p.at.1).fold(0.0, f64::max);
        let y_end = nice_end(most.max(1e-9) * 1.08, 4.0).min(axis_limit(most, &self.up.1));
        let y = Scale::new(false, 0.0, y_end, bottom - 8.0, top);
        let ticks = y.vertical_ticks(34.0);
        let left = 14.0 + ticks.iter().map(|t| text::width(&t.label, 11.0)).fold(18.0, f64::max);
        let right = width - 14.0;
        let (lo, hi) = self.across_range();
        let x = Scale::new(self.log, lo, hi, left + 8.0, right - 8.0);
        let x_ticks = x.ticks("", width);

        let mut canvas = Canvas::new(&self.about, width, 0.0);
        let titled = |(name, unit): &(String, String), log| crate::axis_title(name, unit, log);
        canvas.text("f-minor", Anchor::Start, (0.0, 11.0), &titled(&self.up, false));
        for tick in &ticks {
            let at = y.at(tick.value);
            canvas.line("f-grid", (left, at), (right, at));
            canvas.text("f-minor", Anchor::End, (left - 6.0, at + 4.0), &tick.label);
        }
        canvas.line("f-axis", (left, bottom), (right, bottom));
        let at = |p: &Point| (x.at(p.at.0.max(lo)), y.at(p.at.1));
        let mut placer = Placer::new((left + 2.0, top - 8.0, right, bottom));
        for p in &self.points {
            let (px, py) = at(p);
            placer.take((px - 5.0, py - 5.0, px + 5.0, py + 5.0));
        }
        // Highlighted points are drawn on top and labelled first.
        for p in self.points.iter().filter(|p| p.mark.is_none()) {
            canvas.dot("f-dot f-c", at(p), 3.5);
        }
        for p in &self.points {
            let Some(mark) = p.mark else { continue };
            let ((px, py), class) = (at(p), SERIES[mark]);
            if mark == 0 {
                canvas.dot(&format!("f-dot {class}"), (px, py), 5.5);
            } else {
                let corners = [
                    (px, py - 7.0),
                    (px + 7.0, py),
                    (px, py + 7.0),
                    (px - 7.0, py),
                    (px, py - 7.0),
                ];
                canvas.polyline(&format!("f-line {class}"), &corners);
            }
        }
        if self.points.is_empty() {
            let middle = ((left + right) / 2.0, (top + bottom) / 2.0);
            canvas.text("f-minor", Anchor::Middle, middle, "no data yet");
        }
        let mut order: Vec<&Point> = self.points.iter().collect();
        order.sort_by_key(|p| p.mark.unwrap_or(2));
        for p in order {
            let (px, py) = at(p);
            let (w, class) = match p.mark {
                Some(mark) => (text::width_strong(&p.name, 12.0), format!("f-strong {}", SERIES[mark])),
                None => (text::width(&p.name, 11.0), "f-minor".into()),
            };
            let place = |dx: f64, dy: f64, price: f64| ((px + dx, py + dy, px + dx + w, py + dy + 14.0), price);
            let mut choices = Vec::new();
            for (far, price) in [(0.0, 0.0), (14.0, 30.0), (28.0, 60.0)] {
                choices.extend([
                    place(9.0, -7.0 - far, price),
                    place(9.0, -7.0 + far, price),
                    place(-9.0 - w, -7.0 - far, price + 2.0),
                    place(-9.0 - w, -7.0 + far, price + 2.0),
                    place(-w / 2.0, -22.0 - far, price + 1.0),
                    place(-w / 2.0, 8.0 + far, price + 1.0),
                ]);
            }
            let max_overlap = if p.mark.is_some() {
                MaxOverlap::Any
            } else {
                MaxOverlap::None
            };
            if let Some(rect) = placer.place(None, max_overlap, &choices) {
                canvas.text(&class, Anchor::Start, (rect.0, rect.3 - 3.0), &p.name);
            }
        }
        let below = axis_labels(&mut canvas, &x, &x_ticks, bottom);
        let title = titled(&self.across, self.log);
        canvas.text("f-minor", Anchor::End, (right, below + 12.0), &title);
        canvas.set_height(below + 18.0);
        canvas.finish()
    }
}

/// Keeps a percentage axis from extending past 100%, unless the data does.
fn axis_limit(largest: f64, unit: &str) -> f64 {
    if unit == "%" && largest <= 100.0 {
        100.0
    } else {
        f64::INFINITY
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn figure() -> Scatter {
        Scatter::new(About::new("x", "t", "d"), ("latency", "ms"), ("stale reads", "%"))
            .point("R1 W3", (113.0, 0.0))
            .marked("R2 W1", (11.0, 2.0), 0)
            .marked("R2 W2", (21.0, 0.0), 1)
    }

    #[test]
    fn a_percentage_axis_passes_100_only_if_the_data_does() {
        let end = |x| {
            Scatter::new(About::new("x", "t", "d"), ("load", "%"), ("errors", "%"))
                .point("A", (x, 1.0))
                .across_range()
                .1
        };
        assert_eq!(end(99.9), 100.0);
        assert!(end(130.0) > 130.0);
    }

    #[test]
    fn every_point_is_listed_and_drawn() {
        let f = figure().log();
        assert_eq!(f.rows().len(), 3);
        assert_eq!(f.rows()[1], ["R2 W1", "11\u{202f}ms", "2%"]);
        for width in [320.0, 720.0] {
            let svg = f.draw(width).0;
            for name in ["R1 W3", "R2 W1", "R2 W2"] {
                assert!(svg.contains(name), "{name} at {width}");
            }
            assert!(svg.contains("f-dot f-a") && svg.contains("f-line f-b"));
        }
    }

    #[test]
    fn empty_plot_shows_a_placeholder() {
        let none = Scatter::new(About::new("x", "t", "d"), ("a", ""), ("b", "")).point("gone", (f64::NAN, 1.0));
        assert!(none.rows().is_empty());
        assert!(none.log().draw(320.0).0.contains("no data yet"));
    }
}
