//! Swimlane timelines of each site's state.

mod draw;

use crate::canvas::About;
use crate::tone::Tone;
use crate::{Svg, moment};

#[derive(Clone, Debug)]
struct Bar {
    lane: usize,
    from: f64,
    to: f64,
    tone: Tone,
    label: String,
}

/// A hatched interval.
#[derive(Clone, Debug)]
struct Shade {
    /// `None` covers all lanes.
    lane: Option<usize>,
    from: f64,
    to: f64,
    label: String,
}

/// A timeline with a lane of state bars per site, plus events and hatched intervals (such as split brain).
///
/// Bars differ by pattern and outline as well as colour, and are labelled inside or below. Overlapping bars are
/// stacked. [`Lanes::rows`] provides the accessible table.
///
/// ```
/// use figures::{About, Lanes, Tone};
/// let about = About::new("split", "Two histories", "From 54 s to 97 s both coasts accept writes.");
/// let figure = Lanes::new(about)
///     .range(0.0, 200.0)
///     .lane("East")
///     .bar(0, 0.0, 97.0, Tone::A, "takes writes")
///     .bar(0, 97.0, 200.0, Tone::Fail, "frozen")
///     .lane("West")
///     .bar(1, 54.0, 200.0, Tone::B, "takes writes")
///     .shade(54.0, 97.0, "two histories")
///     .event(11.0, "the link fails");
/// assert_eq!(figure.rows()[1], ["11", "all", "the link fails"]);
/// assert_ne!(figure.draw(340.0), figure.draw(720.0));
/// ```
#[derive(Clone, Debug)]
pub struct Lanes {
    about: About,
    lanes: Vec<String>,
    bars: Vec<Bar>,
    shades: Vec<Shade>,
    events: Vec<(f64, String)>,
    range: Option<(f64, f64)>,
    unit: &'static str,
}

impl Lanes {
    /// A timeline without lanes yet.
    pub fn new(about: About) -> Self {
        Lanes {
            about,
            lanes: Vec::new(),
            bars: Vec::new(),
            shades: Vec::new(),
            events: Vec::new(),
            range: None,
            unit: "s",
        }
    }

    /// Appends a lane. Bars refer to lanes by zero-based index.
    pub fn lane(mut self, name: impl Into<String>) -> Self {
        self.lanes.push(name.into());
        self
    }

    /// Adds a bar to a lane, in seconds.
    ///
    /// # Panics
    /// If there is no such lane yet.
    pub fn bar(mut self, lane: usize, from_s: f64, to_s: f64, tone: Tone, label: impl Into<String>) -> Self {
        assert!(lane < self.lanes.len(), "figure {} has no lane {lane}", self.about.id());
        if from_s.is_finite() && to_s > from_s {
            self.bars
                .push(Bar { lane, from: from_s, to: to_s, tone, label: label.into() });
        }
        self
    }

    /// Hatches an interval across all lanes, with a label below.
    pub fn shade(self, from_s: f64, to_s: f64, label: impl Into<String>) -> Self {
        self.with_shade(Shade { lane: None, from: from_s, to: to_s, label: label.into() })
    }

    /// Hatches an interval of one lane, with a label below the lanes.
    ///
    /// # Panics
    /// If there is no such lane yet.
    pub fn shade_lane(self, lane: usize, from_s: f64, to_s: f64, label: impl Into<String>) -> Self {
        assert!(lane < self.lanes.len(), "figure {} has no lane {lane}", self.about.id());
        self.with_shade(Shade { lane: Some(lane), from: from_s, to: to_s, label: label.into() })
    }

    fn with_shade(mut self, shade: Shade) -> Self {
        if shade.from.is_finite() && shade.to > shade.from {
            self.shades.push(shade);
        }
        self
    }

    /// Marks an event across all lanes, with a label above.
    pub fn event(mut self, at_s: f64, label: impl Into<String>) -> Self {
        if at_s.is_finite() {
            self.events.push((at_s, label.into()));
        }
        self
    }

    /// Clips the figure to this interval in seconds. By default it fits the data.
    pub fn range(mut self, from_s: f64, to_s: f64) -> Self {
        self.range = (from_s.is_finite() && to_s.is_finite() && to_s > from_s).then_some((from_s, to_s));
        self
    }

    /// Interprets all times as minutes.
    pub fn minutes(mut self) -> Self {
        self.unit = "min";
        self
    }

    /// Column headers of the accessible table.
    pub fn head(&self) -> Vec<String> {
        vec![format!("time ({})", self.unit), "location".into(), "event".into()]
    }

    /// The visible entries as (time, location, event), in chronological order.
    pub fn rows(&self) -> Vec<[String; 3]> {
        let (from, to) = self.shown();
        let stretch = |place: &str, a: f64, b: f64, label: &str| {
            let end = if b > to {
                "the end".to_string()
            } else {
                format!("{} {}", moment(b), self.unit)
            };
            let start = a.max(from);
            (
                start,
                [moment(start), place.to_string(), format!("{label} until {end}")],
            )
        };
        let mut rows: Vec<(f64, [String; 3])> = Vec::new();
        for b in self.bars.iter().filter(|b| b.to > from && b.from < to) {
            rows.push(stretch(&self.lanes[b.lane], b.from, b.to, &b.label));
        }
        for s in self.shades.iter().filter(|s| s.to > from && s.from < to) {
            let place = s.lane.map_or("all", |lane| &self.lanes[lane]);
            rows.push(stretch(place, s.from, s.to, &s.label));
        }
        for (at, label) in self.events.iter().filter(|e| e.0 >= from && e.0 <= to) {
            rows.push((*at, [moment(*at), "all".into(), label.clone()]));
        }
        rows.sort_by(|a, b| a.0.total_cmp(&b.0));
        rows.into_iter().map(|r| r.1).collect()
    }

    /// The range, set or taken from the data.
    fn shown(&self) -> (f64, f64) {
        if let Some(range) = self.range {
            return range;
        }
        let times = || {
            let bars = self.bars.iter().flat_map(|b| [b.from, b.to]);
            let shades = self.shades.iter().flat_map(|s| [s.from, s.to]);
            bars.chain(shades)
                .chain(self.events.iter().map(|e| e.0))
                .filter(|t| t.is_finite())
        };
        let first = times().fold(f64::INFINITY, f64::min);
        let last = times().fold(f64::NEG_INFINITY, f64::max);
        if last > first {
            (first, last)
        } else if first.is_finite() {
            (first, first + 1.0)
        } else {
            (0.0, 1.0)
        }
    }

    /// Draws the figure.
    pub fn draw(&self, width: f64) -> Svg {
        draw::draw(self, width)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn figure() -> Lanes {
        Lanes::new(About::new("x", "t", "d"))
            .range(0.0, 100.0)
            .lane("East")
            .lane("West")
    }

    #[test]
    fn rows_are_in_order_of_time_and_end_with_the_range() {
        let figure = figure()
            .bar(1, 54.0, 300.0, Tone::B, "takes writes")
            .bar(0, -5.0, 54.0, Tone::A, "takes writes")
            .shade(40.0, 54.0, "two histories")
            .event(11.0, "the link fails")
            .event(101.0, "too late");
        let rows: Vec<String> = figure.rows().iter().map(|r| r.join(" | ")).collect();
        assert_eq!(
            rows,
            [
                "0 | East | takes writes until 54 s",
                "11 | all | the link fails",
                "40 | all | two histories until 54 s",
                "54 | West | takes writes until the end"
            ]
        );
    }

    #[test]
    fn every_bar_shows_its_label_however_short_it_is() {
        for to in [50.5, 90.0] {
            let svg = figure().bar(0, 50.0, to, Tone::Good, "takes writes").draw(340.0).0;
            assert!(svg.contains(">takes writes<"), "{svg}");
        }
        // Identical short bars share a label.
        let many = (0..20).fold(figure(), |f, i| {
            f.bar(0, f64::from(i) * 5.0, f64::from(i) * 5.0 + 1.0, Tone::Cost, "paused")
        });
        let labels = many.draw(340.0).0.matches(">paused<").count();
        assert!((1..20).contains(&labels), "{labels}");
    }

    #[test]
    fn overlapping_bars_are_stacked() {
        let tops = |second: f64| {
            let svg = figure()
                .bar(0, 0.0, 50.0, Tone::A, "takes writes")
                .bar(0, second, 80.0, Tone::Plain, "holds the lease")
                .draw(720.0)
                .0;
            let slabs = svg.lines().filter(|l| l.contains("f-slab"));
            let mut tops: Vec<String> = slabs
                .map(|l| l.split(" y=\"").nth(1).unwrap().split('"').next().unwrap().to_string())
                .collect();
            tops.dedup();
            tops.len()
        };
        assert_eq!((tops(20.0), tops(50.0)), (2, 1));
    }

    #[test]
    fn a_bar_is_as_long_as_its_time_and_cut_at_the_range() {
        let wide = |from: f64, to: f64| {
            let svg = figure().bar(1, from, to, Tone::Good, "").draw(720.0).0;
            let slab = svg.lines().find(|l| l.contains("f-slab")).unwrap().to_string();
            let value = slab.split(" width=\"").nth(1).unwrap();
            value.split('"').next().unwrap().parse::<f64>().unwrap()
        };
        assert!((wide(10.0, 50.0) - 4.0 * wide(60.0, 70.0)).abs() < 0.4);
        assert!((wide(80.0, 300.0) - 2.0 * wide(60.0, 70.0)).abs() < 0.4);
    }

    #[test]
    fn divergence_is_hatched_and_named() {
        let plain = figure().draw(720.0).0;
        let shaded = figure().shade(20.0, 40.0, "two histories").draw(720.0).0;
        assert!(!plain.contains("<path") && shaded.contains("<path class=\"f-apart\""));
        assert!(shaded.contains(">two histories<"));
    }

    #[test]
    fn hatching_one_lane_leaves_the_others_clear() {
        let bars = figure().bar(0, 0.0, 50.0, Tone::A, "").bar(1, 0.0, 50.0, Tone::B, "");
        for (lane, name, width) in [(0, "East", 340.0), (1, "West", 720.0)] {
            let shaded = bars.clone().shade_lane(lane, 20.0, 40.0, "stranded");
            let svg = shaded.draw(width).0;
            let extent = |class: &str, index: usize| {
                let rect = svg.lines().filter(|l| l.contains(class)).nth(index).unwrap();
                let [top, height] = [" y=\"", " height=\""].map(|attribute| {
                    let value = rect.split(attribute).nth(1).unwrap();
                    value.split('"').next().unwrap().parse::<f64>().unwrap()
                });
                (top, top + height)
            };
            let (shade, own, other) = (extent("f-shade", 0), extent("f-slab", lane), extent("f-slab", 1 - lane));
            assert!(shade.0 <= own.0 && own.1 <= shade.1, "{svg}");
            assert!(shade.1 < other.0 || other.1 < shade.0, "{svg}");
            assert_eq!(shaded.rows()[2], ["20", name, "stranded until 40 s"]);
        }
    }

    #[test]
    #[should_panic(expected = "has no lane 2")]
    fn unknown_lane_panics() {
        let _ = figure().bar(2, 0.0, 1.0, Tone::Plain, "nowhere");
    }
}
