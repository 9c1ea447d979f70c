//! Latency distribution charts: histograms with percentile markers, and CDF or CCDF curves.

mod cdf;
mod series;
mod strips;

pub use series::{Bucket, Series};

use crate::canvas::{About, Anchor, Canvas, fit};
use crate::scale::{Scale, Tick, nice_end, round_down, round_up};
use crate::{Svg, short, text};

/// The kind of the time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// Linear, starting at zero.
    Linear,
    /// Logarithmic, for heavy tails.
    Log,
    /// Logarithmic if the maximum exceeds 12× the median, otherwise linear.
    Auto,
}

/// What the curves show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// The CDF: the percentage of responses with latency at most x.
    NotLater,
    /// The complementary CDF on a logarithmic axis, which makes the tail visible.
    Later,
}

/// One or two latency distributions on a common time axis.
///
/// The histograms are above the curves, or beside them at 860 px and wider.
#[derive(Clone, Debug)]
pub struct Distribution {
    pub(crate) about: About,
    pub(crate) series: Vec<Series>,
    axis: Axis,
    range: Option<(f64, f64)>,
    deadline: Option<(String, f64)>,
    unit: String,
    quantity: String,
    view: View,
    slim: bool,
}

impl Distribution {
    /// A figure of one series, with times in milliseconds and the axis chosen from the data.
    pub fn new(about: About, series: Series) -> Self {
        Distribution {
            about,
            series: vec![series],
            axis: Axis::Auto,
            range: None,
            deadline: None,
            unit: "ms".into(),
            quantity: "latency".into(),
            view: View::NotLater,
            slim: false,
        }
    }

    /// Adds the second series.
    ///
    /// # Panics
    /// If there are already two series, since only two styles are available.
    pub fn and(mut self, series: Series) -> Self {
        assert!(
            self.series.len() < 2,
            "a distribution figure can have at most two series"
        );
        self.series.push(series);
        self
    }

    /// Sets the kind of the time axis.
    pub fn axis(mut self, axis: Axis) -> Self {
        self.axis = axis;
        self
    }

    /// Fixes the ends of the time axis, so that pictures of different settings can be compared.
    pub fn range(mut self, lo: f64, hi: f64) -> Self {
        self.range = Some((lo, hi));
        self
    }

    /// Adds a vertical marker, for example `("deadline", 1000.0)`.
    pub fn deadline(mut self, label: impl Into<String>, at: f64) -> Self {
        self.deadline = at.is_finite().then(|| (label.into(), at));
        self
    }

    /// What the axis shows and in which unit: `("latency", "ms")` unless set.
    pub fn quantity(mut self, quantity: impl Into<String>, unit: impl Into<String>) -> Self {
        (self.quantity, self.unit) = (quantity.into(), unit.into());
        self
    }

    /// Omits the curves on narrow screens, which halves the height.
    pub fn slim(mut self) -> Self {
        self.slim = true;
        self
    }

    /// What the curves show.
    pub fn view(mut self, view: View) -> Self {
        self.view = view;
        self
    }

    /// Column headers of the accessible table.
    pub fn head(&self) -> Vec<String> {
        let names = self.series.iter().map(|s| s.name.clone());
        std::iter::once(self.quantity.clone()).chain(names).collect()
    }

    /// Each series' marked percentiles. An empty series has empty cells.
    pub fn rows(&self) -> Vec<Vec<String>> {
        let marks: Vec<Vec<(f64, f64)>> = self.series.iter().map(Series::marks).collect();
        let mut percentiles: Vec<f64> = marks.iter().flatten().map(|m| m.0).collect();
        percentiles.sort_by(f64::total_cmp);
        percentiles.dedup();
        let time = |marks: &[(f64, f64)], p: f64| {
            let mark = marks.iter().find(|m| m.0 == p);
            mark.map_or_else(String::new, |m| short(m.1, &self.unit))
        };
        let row = |p: f64| {
            let head = format!("p{}", short(p, ""));
            std::iter::once(head).chain(marks.iter().map(|m| time(m, p))).collect()
        };
        percentiles.into_iter().map(row).collect()
    }

    /// Returns whether the time axis is logarithmic, and its bounds.
    fn time_range(&self) -> (bool, f64, f64) {
        let ends: Vec<(f64, f64)> = self.series.iter().filter_map(Series::ends).collect();
        let log = match self.axis {
            Axis::Linear => false,
            Axis::Log => true,
            Axis::Auto => self.series.iter().any(|s| {
                let (Some((_, last)), Some(median)) = (s.ends(), s.time_of(0.5)) else {
                    return false;
                };
                median > 0.0 && last > 12.0 * median
            }),
        };
        if let Some((lo, hi)) = self.range {
            return (log, lo, hi);
        }
        let first = ends.iter().map(|e| e.0).fold(f64::INFINITY, f64::min);
        let last = ends.iter().map(|e| e.1).fold(0.0, f64::max);
        let last = self.deadline.iter().map(|d| d.1).fold(last, f64::max);
        let last = self
            .series
            .iter()
            .flat_map(Series::marks)
            .map(|m| m.1)
            .fold(last, f64::max);
        // Leave space to the right of the deadline for the column of timed-out requests.
        let room = |end: f64, more: f64| match &self.deadline {
            Some((_, at)) if *at > end / more => end * more,
            _ => end,
        };
        if !log {
            return (false, 0.0, room(nice_end(last, 6.0), 1.03));
        }
        let last = if last > 0.0 { last } else { 1.0 };
        let least = if first.is_finite() && first > 0.0 {
            first
        } else {
            last / 1000.0
        };
        (true, round_down(least), room(round_up(last), 1.12))
    }

    /// Ticks of the time axis, or none if its range is unknown.
    fn time_ticks(&self, x: &Scale, width: f64) -> Vec<Tick> {
        let known = self.range.is_some() || self.deadline.is_some() || self.series.iter().any(|s| !s.is_empty());
        if known { x.ticks("", width) } else { Vec::new() }
    }

    /// Draws the strips and the curves.
    pub fn draw(&self, width: f64) -> Svg {
        let width = fit(width);
        let mut canvas = Canvas::new(&self.about, width, 0.0);
        let beside = width >= 860.0;
        let narrow = width < 480.0;
        // Put names to the left of the strips if they fit, otherwise above.
        let names = self
            .series
            .iter()
            .map(|s| text::width_strong(&s.name, 12.0))
            .fold(0.0, f64::max);
        let names_left = !narrow && names <= 110.0;
        let left = if names_left { (names + 14.0).max(48.0) } else { 44.0 };
        let right = width - 14.0;
        let height = if beside {
            let middle = width / 2.0;
            let a = self.strips(&mut canvas, (left, middle - 24.0), 0.0, names_left, true);
            let b = self.curves(&mut canvas, (middle + 44.0, right), 0.0, (a - 70.0).max(120.0), true);
            a.max(b)
        } else if self.slim && narrow {
            self.strips(&mut canvas, (left, right), 0.0, names_left, true)
        } else {
            let top = self.strips(&mut canvas, (left, right), 0.0, names_left, false) + 14.0;
            let plot = if narrow { 130.0 } else { 150.0 };
            self.curves(&mut canvas, (left, right), top, plot, false)
        };
        canvas.set_height(height);
        canvas.finish()
    }

    fn axis_title(&self, log: bool) -> String {
        crate::axis_title(&self.quantity, &self.unit, log)
    }
}

/// Draws tick labels below an axis and returns their bottom edge.
pub(crate) fn axis_labels(canvas: &mut Canvas, x: &Scale, ticks: &[Tick], bottom: f64) -> f64 {
    for tick in ticks {
        let at = x.at(tick.value);
        canvas.line("f-axis", (at, bottom), (at, bottom + 4.0));
        let (from, to) = x.span(tick, canvas.width());
        canvas.text(
            "f-minor",
            Anchor::Middle,
            ((from + to) / 2.0, bottom + 16.0),
            &tick.label,
        );
    }
    bottom + 20.0
}
