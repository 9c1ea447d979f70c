//! Draws sampled curves, with a marker that a script moves along the first one.

use crate::Screen;
use crate::annotations::{Point, Space, around, draw_rect, text_width};
use figures::{About, Anchor, Canvas, Rect, Svg, number, px};
use serde::Deserialize;

/// The margins around the axes. `interactive.css` aligns the slider with them.
const LEFT: f64 = 52.0;
const RIGHT: f64 = 20.0;
const TOP: f64 = 32.0;
const BADGE_HEIGHT: f64 = 22.0;
/// The classes of each line and its label.
const STYLES: [(&str, &str); 3] = [
    ("f-line f-a", "f-strong f-a"),
    ("f-line f-b", "f-strong f-b"),
    ("f-line f-c", "f-strong f-c"),
];

/// An axis, which runs from its first tick to its last.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Axis {
    /// The quantity's name.
    pub label: String,
    /// Its unit, if any.
    #[serde(default)]
    pub unit: String,
    ticks: Vec<f64>,
    #[serde(default)]
    log: bool,
}

impl Axis {
    /// A value's position: 0 at the first tick, and 1 at the last.
    pub fn share(&self, value: f64) -> f64 {
        let ends = [self.ticks.first(), self.ticks.last()].map(|tick| tick.copied().unwrap_or(f64::NAN));
        let [first, last, value] = [ends[0], ends[1], value].map(|v| if self.log { v.ln() } else { v });
        (value - first) / (last - first)
    }

    fn validate(&self) -> Result<(), String> {
        if self.ticks.len() > 1 && self.ticks.is_sorted_by(|a, b| a < b) && (!self.log || self.ticks[0] > 0.0) {
            return Ok(());
        }
        Err(format!(
            "the axis “{}” needs two or more increasing ticks, above zero on a log scale",
            self.label
        ))
    }

    fn title(&self) -> String {
        let notes = [self.unit.as_str(), if self.log { "log scale" } else { "" }];
        let notes: Vec<&str> = notes.into_iter().filter(|note| !note.is_empty()).collect();
        if notes.is_empty() {
            self.label.clone()
        } else {
            format!("{} ({})", self.label, notes.join(", "))
        }
    }
}

fn tick_label(value: f64) -> String {
    match value {
        1e6.. => format!("{}M", value / 1e6),
        1e3.. => number(value, 0, ""),
        _ => value.to_string(),
    }
}

/// One curve.
pub struct Line<'a> {
    /// Its name, which may be empty.
    pub label: &'a str,
    /// One value for each sample; infinite where there is no steady state.
    pub values: Vec<f64>,
}

/// One to three curves over the same samples.
pub struct Plot<'a> {
    /// The horizontal axis.
    pub x: &'a Axis,
    /// The vertical axis.
    pub y: &'a Axis,
    /// The samples' x values.
    pub samples: &'a [f64],
    /// The curves.
    pub lines: Vec<Line<'a>>,
    /// The marker's text at each sample.
    pub badges: Vec<String>,
    /// The index of the sample that the marker starts on.
    pub start: usize,
    /// Labelled samples of the first curve, by index.
    pub points: Vec<(usize, String)>,
    /// The name of the region where the first curve is infinite.
    pub unstable: Option<&'a str>,
    /// The lesson, written in the top left corner.
    pub remark: Option<&'a str>,
}

impl Plot<'_> {
    /// Draws the plot.
    ///
    /// # Errors
    /// Fails if an axis or the number of lines is invalid, or a label has no room.
    pub fn draw(&self, about: &About, screen: Screen) -> Result<Svg, String> {
        self.x.validate()?;
        self.y.validate()?;
        if !(1..=STYLES.len()).contains(&self.lines.len()) {
            return Err(format!("list 1 to {} lines", STYLES.len()));
        }
        let is_wide = matches!(screen, Screen::Wide);
        let area = (
            LEFT,
            TOP,
            screen.panel_width() - RIGHT,
            if is_wide { 280.0 } else { 250.0 },
        );
        let mut painter = Painter {
            plot: self,
            area,
            canvas: Canvas::new(about, screen.panel_width(), area.3 + 42.0),
            space: Space::new((area.0 + 2.0, area.1 - 12.0, area.2, area.3)),
        };
        painter.axes();
        painter.curves();
        let (dot, badge) = painter.marker_at(self.start);
        painter.space.reserve(around(badge, painter.badge_size()));
        painter.space.reserve(around(dot, (14.0, 14.0)));
        painter.space.avoid(&[dot, (dot.0, area.3)], 2.0);
        if let Some(remark) = self.remark.filter(|_| is_wide) {
            let (x, y) = (LEFT + 14.0, TOP + 26.0);
            painter.canvas.text("i-remark", Anchor::Start, (x, y), remark);
            painter
                .space
                .reserve((x, y - 16.0, x + 1.2 * text_width(remark), y + 6.0));
        }
        painter.labels()?;
        painter.marker();
        Ok(painter.canvas.finish())
    }
}

struct Painter<'a> {
    plot: &'a Plot<'a>,
    area: Rect,
    canvas: Canvas,
    space: Space,
}

impl Painter<'_> {
    fn x(&self, value: f64) -> f64 {
        LEFT + self.plot.x.share(value) * (self.area.2 - LEFT)
    }

    fn y(&self, value: f64) -> f64 {
        self.area.3 - self.plot.y.share(value).max(0.0) * (self.area.3 - TOP)
    }

    fn axes(&mut self) {
        let (Plot { x, y, .. }, (left, _, right, bottom)) = (self.plot, self.area);
        self.canvas.text("i-muted", Anchor::Start, (0.0, 12.0), &y.title());
        for &tick in &y.ticks {
            let at = self.y(tick);
            self.canvas.line("f-grid", (left, at), (right, at));
            self.canvas
                .text("i-muted", Anchor::End, (left - 8.0, at + 4.0), &tick_label(tick));
        }
        self.canvas.line("f-axis", (left, bottom), (right, bottom));
        for &tick in &x.ticks {
            let at = self.x(tick);
            self.canvas.line("f-axis", (at, bottom), (at, bottom + 4.0));
            self.canvas
                .text("i-muted", Anchor::Middle, (at, bottom + 19.0), &tick_label(tick));
        }
        self.canvas
            .text("f-strong", Anchor::Start, (left, bottom + 37.0), &x.title());
    }

    /// The part of a curve that is below the top of the plot.
    fn visible(&self, line: &Line<'_>) -> Vec<Point> {
        let mut points = Vec::new();
        let mut previous: Option<Point> = None;
        for (&sample, &value) in self.plot.samples.iter().zip(&line.values) {
            let point = (self.x(sample), self.y(value));
            if let Some(before) = previous.filter(|before| (before.1 < TOP) != (point.1 < TOP)) {
                let (inside, outside) = if point.1 < TOP {
                    (before, point)
                } else {
                    (point, before)
                };
                points.push((
                    inside.0 + (outside.0 - inside.0) * (TOP - inside.1) / (outside.1 - inside.1),
                    TOP,
                ));
            }
            if point.1 >= TOP {
                points.push(point);
            }
            previous = Some(point);
        }
        points
    }

    fn unstable_region(&self) -> Option<Rect> {
        let first = self.plot.lines[0].values.iter().position(|value| value.is_infinite())?;
        Some((self.x(self.plot.samples[first]), TOP, self.area.2, self.area.3))
    }

    fn curves(&mut self) {
        let Plot { lines, samples, .. } = self.plot;
        let region = self.unstable_region();
        if let Some(region) = region {
            draw_rect(&mut self.canvas, "f-shade", region, 0.0);
        }
        let mut outline = self.visible(&lines[0]);
        let end = self.marker_at(samples.len() - 1).0;
        let right = region.map_or(end.0, |region| region.0);
        outline.extend([
            (right, end.1),
            (right, self.area.3),
            (self.x(samples[0]), self.area.3),
            self.marker_at(0).0,
        ]);
        self.canvas.polygon("i-area", &outline);
        for (line, (class, _)) in lines.iter().zip(STYLES).rev() {
            let points = self.visible(line);
            self.canvas.polyline(class, &points);
            self.space.avoid(&points, 4.0);
        }
    }

    fn labels(&mut self) -> Result<(), String> {
        if let Some((region, text)) = self.unstable_region().zip(self.plot.unstable) {
            let label = self
                .space
                .place(text, &[(region.0.midpoint(region.2) - 8.0, TOP + 44.0)], (2.0, 1.0))?;
            label.draw(&mut self.canvas, "f-strong f-fail");
        }
        for (index, text) in &self.plot.points {
            let point = self.marker_at(*index).0;
            self.canvas.dot("i-point", point, 4.0);
            self.space.place(text, &[point], (2.0, 1.0))?.draw(&mut self.canvas, "");
        }
        for (line, (_, class)) in self
            .plot
            .lines
            .iter()
            .zip(STYLES)
            .filter(|(line, _)| !line.label.is_empty())
        {
            let points = self.visible(line);
            let anchors: Vec<Point> = [80, 70, 90, 60, 95, 50, 30]
                .iter()
                .filter_map(|percent| points.get(points.len() * percent / 100).copied())
                .collect();
            self.space
                .place(line.label, &anchors, (2.0, 0.0))?
                .draw(&mut self.canvas, class);
        }
        Ok(())
    }

    fn badge_size(&self) -> Point {
        (
            self.plot.badges.iter().map(|text| text_width(text)).fold(0.0, f64::max) + 14.0,
            BADGE_HEIGHT,
        )
    }

    /// The centres of the marker's dot and badge. A value that is off the scale stays at the top.
    fn marker_at(&self, index: usize) -> (Point, Point) {
        let values = &self.plot.lines[0].values;
        let dot = (self.x(self.plot.samples[index]), self.y(values[index]).max(TOP));
        let reach = self.badge_size().0 / 2.0 + 9.0;
        let is_rising = values.first() <= values.last();
        let on_left = if is_rising {
            dot.0 - 2.0 * reach > LEFT
        } else {
            dot.0 + 2.0 * reach > self.area.2
        };
        // Where an edge forces the badge to the curve's high side, it goes underneath if there is room.
        let is_below = on_left != is_rising && dot.1 + 15.0 + BADGE_HEIGHT / 2.0 <= self.area.3;
        let y = if is_below {
            dot.1 + 15.0
        } else {
            (dot.1 - 15.0).max(TOP)
        };
        (dot, (dot.0 + if on_left { -reach } else { reach }, y))
    }

    fn marker(&mut self) {
        let position = |index| {
            let (dot, badge) = self.marker_at(index);
            [dot.0, dot.1, badge.0, badge.1].map(px).join(",")
        };
        let positions: Vec<String> = (0..self.plot.samples.len()).map(position).collect();
        let ((dot, badge), size) = (self.marker_at(self.plot.start), self.badge_size());
        let canvas = &mut self.canvas;
        canvas.element(format_args!(
            r#"<g class="tone-a" data-positions="{}">"#,
            positions.join(" ")
        ));
        canvas.line("f-flow f-thin", dot, (dot.0, self.area.3));
        canvas.dot("i-marker", dot, 6.5);
        canvas.element(format_args!(
            r#"<g transform="translate({} {})">"#,
            px(badge.0),
            px(badge.1)
        ));
        draw_rect(canvas, "i-solid", around((0.0, 0.0), size), 5.0);
        canvas.text(
            "i-inverse",
            Anchor::Middle,
            (0.0, 4.2),
            &self.plot.badges[self.plot.start],
        );
        canvas.element(format_args!("</g></g>"));
    }
}
