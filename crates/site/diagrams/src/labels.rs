//! Measures text, and finds free space for step numbers and for the labels of arrows and boundaries.

use crate::definition::{Arrow, Diagram};
use crate::geometry::{Point, Rect, X, Y, distance, point, segments, towards};
use crate::placement::LABEL_BAND;
use figures::text;

/// The diameter of a step number.
pub(crate) const BADGE: f64 = 16.0;
/// The length of line that an arrowhead needs.
const HEAD: f64 = 8.0;

/// A line of text: a name in 12 px semi-bold, or anything else in 11 px.
#[derive(Clone, Debug)]
pub(crate) struct Line {
    pub(crate) text: String,
    pub(crate) strong: bool,
}

impl Line {
    pub(crate) fn height(&self) -> f64 {
        if self.strong { 15.0 } else { 13.0 }
    }
}

/// Lines of text, centred in a rectangle.
#[derive(Clone, Debug)]
pub(crate) struct Label {
    pub(crate) rect: Rect,
    pub(crate) lines: Vec<Line>,
}

pub(crate) fn width(words: &str, strong: bool) -> f64 {
    if strong {
        text::width_strong(words, 12.0)
    } else {
        text::width(words, 11.0)
    }
}

fn wrap(words: &str, strong: bool, limit: f64) -> Vec<Line> {
    let lines = text::wrap(words, limit, |line| width(line, strong));
    lines.into_iter().map(|text| Line { text, strong }).collect()
}

pub(crate) fn part_text(label: &str, detail: &str, limit: f64) -> Vec<Line> {
    [wrap(label, true, limit), wrap(detail, false, limit)].concat()
}

pub(crate) fn size(lines: &[Line]) -> Point {
    let widest = lines
        .iter()
        .map(|line| width(&line.text, line.strong))
        .fold(0.0, f64::max);
    [widest, lines.iter().map(Line::height).sum()]
}

/// Splits a label into the two most even lines, or leaves a single word as it is.
fn two_lines(label: &str) -> Vec<Line> {
    let line = |text: &str| Line { text: text.into(), strong: false };
    let splits = label
        .match_indices(' ')
        .map(|(i, _)| vec![line(&label[..i]), line(&label[i + 1..])]);
    splits
        .min_by(|a, b| size(a)[X].total_cmp(&size(b)[X]))
        .unwrap_or_else(|| vec![line(label)])
}

/// The least width that an arrow's label needs.
pub(crate) fn narrowest(label: &str) -> f64 {
    size(&two_lines(label))[X]
}

/// Places each label clear of the parts, the lines and the labels before it.
pub(crate) struct Labeller<'a> {
    diagram: &'a Diagram,
    routes: &'a [Vec<Point>],
    /// Parts, labels and step numbers.
    solid: Vec<Rect>,
    boundary_edges: Vec<Rect>,
    /// Labels must stay within this horizontally. They may make the diagram taller, at a cost.
    page: Rect,
}

/// An arrow's step number and label, with the cost of their position.
struct Annotation {
    cost: f64,
    badge: Option<Rect>,
    label: Option<Label>,
}

impl<'a> Labeller<'a> {
    pub(crate) fn new(diagram: &'a Diagram, outer: &[Rect], routes: &'a [Vec<Point>], page: Rect) -> Self {
        let (parts, boundaries) = outer.split_at(diagram.parts.len());
        let boundary_edges = boundaries.iter().flat_map(|rect| rect.edges()).collect();
        Labeller { diagram, routes, solid: parts.to_vec(), boundary_edges, page }
    }

    fn is_free(&self, rect: Rect) -> bool {
        let padded = rect.grown(1.5);
        rect.min[X] >= self.page.min[X]
            && rect.max[X] <= self.page.max[X]
            && !self
                .solid
                .iter()
                .chain(&self.boundary_edges)
                .any(|other| other.hits(padded))
            && !self
                .routes
                .iter()
                .flat_map(|route| segments(route))
                .any(|segment| segment.hits(padded))
    }

    /// Puts a boundary's label at the first free position along its top edge.
    pub(crate) fn boundary(&mut self, label: &str, frame: Rect) -> Result<Label, String> {
        let lines = vec![Line { text: label.into(), strong: false }];
        let size = size(&lines);
        let first = Rect::around(
            [
                frame.min[X] + 4.0 + size[X] / 2.0,
                frame.min[Y] + 3.0 + LABEL_BAND / 2.0,
            ],
            size,
        );
        let positions = (0..).map(|i| first.moved([2.0 * f64::from(i), 0.0]));
        let free = positions
            .take_while(|rect| rect.max[X] < frame.max[X])
            .filter(|rect| self.is_free(*rect));
        // Where possible, keep clear of an arrowhead on the left as well as its line.
        let is_beside_arrow = |rect: &Rect| {
            let mut lines = self.routes.iter().flat_map(|route| segments(route));
            lines.any(|line| line.hits(rect.moved([-HEAD, 0.0])))
        };
        let rect = free.min_by_key(is_beside_arrow);
        let rect =
            rect.ok_or_else(|| format!("the boundary label “{label}” doesn't fit between the arrows; shorten it"))?;
        self.solid.push(rect);
        Ok(Label { rect, lines })
    }

    /// Puts an arrow's step number on its line, and its label beside that point.
    pub(crate) fn arrow(&mut self, index: usize) -> Result<(Option<Point>, Option<Label>), String> {
        let (arrow, route) = (&self.diagram.arrows[index], &self.routes[index]);
        let mut candidates = Vec::new();
        for (i, ends) in route.windows(2).enumerate() {
            let (length, axis) = (distance(ends[0], ends[1]), Rect::between(ends[0], ends[1]).direction());
            let radius = if arrow.step.is_some() { BADGE / 2.0 } else { 0.0 };
            let first = radius + if i == 0 && arrow.both { HEAD } else { 2.0 };
            let last = length - radius - if i + 2 == route.len() { HEAD } else { 2.0 };
            let positions = (0..)
                .map(|step| first + 2.0 * f64::from(step))
                .take_while(|along| *along <= last);
            for along in positions {
                let at = towards(ends[0], ends[1], along);
                if !self.is_ambiguous(index, at) {
                    // Prefer the middle of a long segment.
                    let cost = (along - f64::midpoint(first, last)).abs() / 4.0 - length.min(120.0) / 10.0;
                    candidates.extend(annotations(arrow, at, axis, cost));
                }
            }
        }
        for candidate in &mut candidates {
            let overhang = |label: &Label| label.rect.size(Y) - label.rect.shared(self.page, Y);
            candidate.cost += candidate.label.as_ref().map_or(0.0, overhang);
            let on_edge = |badge: Rect| self.boundary_edges.iter().any(|edge| edge.hits(badge.grown(1.0)));
            candidate.cost += if candidate.badge.is_some_and(on_edge) {
                15.0
            } else {
                0.0
            };
        }
        candidates.sort_by(|a, b| a.cost.total_cmp(&b.cost));
        let fits = |candidate: &Annotation| {
            candidate
                .badge
                .is_none_or(|badge| !self.solid.iter().any(|other| other.hits(badge)))
                && candidate.label.as_ref().is_none_or(|label| self.is_free(label.rect))
        };
        let crowded = || {
            format!(
                "the label of {} would overlap something; shorten it or widen the gap",
                arrow.name()
            )
        };
        let Annotation { badge, label, .. } = candidates.into_iter().find(fits).ok_or_else(crowded)?;
        self.solid
            .extend(badge.into_iter().chain(label.as_ref().map(|label| label.rect)));
        Ok((badge.map(Rect::centre), label))
    }

    /// Whether a point is also on an arrow that has its own label, so that a label there could belong to either.
    fn is_ambiguous(&self, index: usize, at: Point) -> bool {
        let spot = Rect::around(at, [BADGE; 2]);
        let mut others = self.diagram.arrows.iter().zip(self.routes).enumerate();
        others.any(|(i, (other, route))| i != index && other.is_annotated() && segments(route).any(|s| s.hits(spot)))
    }
}

/// The ways to annotate an arrow at a point where it runs along `axis`: on either side, on one line or two.
fn annotations(arrow: &Arrow, at: Point, axis: usize, cost: f64) -> Vec<Annotation> {
    let badge = arrow.step.map(|_| Rect::around(at, [BADGE; 2]));
    if arrow.label.is_empty() {
        return vec![Annotation { cost, badge, label: None }];
    }
    let across = 1 - axis;
    let clearance = if badge.is_some() { BADGE / 2.0 } else { 1.0 } + if axis == X { 1.0 } else { 4.0 };
    // Labels read best above a horizontal line and to the right of a vertical one.
    let preferred = if axis == X { -1.0 } else { 1.0 };
    let mut all = Vec::new();
    for (lines, wrapping) in [
        (wrap(&arrow.label, false, f64::INFINITY), 0.0),
        (two_lines(&arrow.label), 10.0),
    ] {
        let size = size(&lines);
        for (side, side_cost) in [(preferred, 0.0), (-preferred, 4.0)] {
            let centre = point(axis, at[axis], at[across] + side * (clearance + size[across] / 2.0));
            let label = Label { rect: Rect::around(centre, size), lines: lines.clone() };
            all.push(Annotation { cost: cost + wrapping + side_cost, badge, label: Some(label) });
        }
    }
    all
}
