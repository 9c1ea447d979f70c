//! Routes arrows at right angles. Each takes the cheapest route with at most two bends that avoids every part.

use crate::definition::{Arrow, Diagram, Screen, Side};
use crate::geometry::{Point, Rect, X, Y, distance, point, segments, towards};
use crate::placement::Placement;
use crate::shape::{STACK_DEPTH, behind};

// Costs, in pixels of extra length.
const BEND: f64 = 30.0;
const OFF_CENTRE: f64 = 24.0;
const CROSSING: f64 = 120.0;
/// A route through a boundary that contains neither end suggests a connection that doesn't exist.
const TRESPASS: f64 = 400.0;
/// The saving when arrows with a common end share a line, which makes a fan-out symmetrical.
const SHARED: f64 = 40.0;
/// The saving when an arrow leaves in the direction of the layout.
const WITH_FLOW: f64 = 45.0;

/// The shortest first or last segment, which leaves room for an arrowhead.
const SHORTEST_END: f64 = 12.0;
/// How far each of two arrows between the same ends is from the middle.
const PAIR: f64 = 10.0;
/// Parallel lines that are closer than this look like one.
const CLEARANCE: f64 = 5.0;

/// Where an arrow meets a part or boundary.
#[derive(Clone, Copy)]
struct Port {
    at: Point,
    /// The axis on which the arrow leaves, and its direction on that axis: 1 or -1.
    axis: usize,
    sign: f64,
    cost: f64,
}

impl Port {
    fn is_on(&self, side: Option<&Side>) -> bool {
        side.is_none_or(|side| side.outwards() == (self.axis, self.sign))
    }

    fn faces(&self, to: Point) -> bool {
        (to[self.axis] - self.at[self.axis]) * self.sign >= SHORTEST_END
    }
}

pub(crate) struct Router<'a> {
    diagram: &'a Diagram,
    placement: &'a Placement,
    /// The outer rectangle of each part and boundary, including the copies in a stack.
    pub(crate) outer: Vec<Rect>,
    screen: Screen,
}

impl<'a> Router<'a> {
    pub(crate) fn new(diagram: &'a Diagram, placement: &'a Placement, screen: Screen) -> Self {
        let stacked = |i: usize| diagram.parts.get(i).is_some_and(|part| part.stack);
        let rects = placement.rects.iter().enumerate();
        let outer = rects
            .map(|(i, &rect)| if stacked(i) { rect.union(behind(rect, 2)) } else { rect })
            .collect();
        Router { diagram, placement, outer, screen }
    }

    /// Returns each arrow's points. Earlier arrows get the better routes.
    pub(crate) fn route_all(&self) -> Result<Vec<Vec<Point>>, String> {
        let mut routes: Vec<Vec<Point>> = Vec::new();
        for arrow in &self.diagram.arrows {
            let mut candidates = self.candidates(arrow);
            candidates.sort_by(|a, b| a.0.total_cmp(&b.0));
            let mut best: Option<(f64, Vec<Point>)> = None;
            for (base, line) in candidates {
                if best.as_ref().is_some_and(|(cost, _)| base - SHARED >= *cost) {
                    break;
                }
                let Some(extra) = self.obstacles(arrow, &line).zip(self.traffic(arrow, &line, &routes)) else {
                    continue;
                };
                let cost = base + extra.0 + extra.1;
                if best.as_ref().is_none_or(|(least, _)| cost < *least) {
                    best = Some((cost, line));
                }
            }
            let blocked = || {
                format!(
                    "{} would pass through a part or along another arrow; move one of its ends",
                    arrow.name()
                )
            };
            routes.push(best.ok_or_else(blocked)?.1);
        }
        for (arrow, line) in self.diagram.arrows.iter().zip(&mut routes) {
            let last = line.len() - 1;
            line[0] = self.touching(&arrow.from, line[0], line[1]);
            line[last] = self.touching(&arrow.to, line[last], line[last - 1]);
        }
        Ok(routes)
    }

    /// Extends the end of a line from a part's rectangle to its outline.
    fn touching(&self, id: &str, end: Point, neighbour: Point) -> Point {
        let index = self.diagram.index(id);
        let axis = Rect::between(end, neighbour).direction();
        let part = self.diagram.parts.get(index);
        towards(
            end,
            neighbour,
            -part.map_or(0.0, |part| part.shape.recess(self.placement.rects[index], axis, end)),
        )
    }

    /// The middle of each side, a point on either side of it, and the point opposite the middle of `other`. Two arrows
    /// between the same ends are `paired`, and run on either side of the middle.
    fn ports(&self, index: usize, other: usize, paired: bool) -> Vec<Port> {
        let (rect, outer) = (self.placement.rects[index], self.outer[index]);
        let mut ports = Vec::new();
        for axis in [X, Y] {
            let (middle, half) = (rect.centre()[1 - axis], rect.size(1 - axis) / 2.0);
            let aside = (half / 2.0).round().min(24.0);
            let mut positions = vec![
                (middle, 0.0),
                (middle - aside, OFF_CENTRE),
                (middle + aside, OFF_CENTRE),
            ];
            let opposite = self.placement.rects[other].centre()[1 - axis];
            if opposite != middle && (opposite - middle).abs() <= half - STACK_DEPTH - 4.0 {
                positions.push((opposite, OFF_CENTRE / 2.0));
            }
            if paired {
                let beside = [middle, opposite]
                    .into_iter()
                    .flat_map(|centre| [centre - PAIR, centre + PAIR]);
                positions = beside
                    .filter(|at| (at - middle).abs() <= half - 4.0)
                    .map(|at| (at, 0.0))
                    .collect();
            }
            for (across, cost) in positions {
                for (along, sign) in [(outer.max[axis], 1.0), (outer.min[axis], -1.0)] {
                    ports.push(Port { at: point(axis, along, across), axis, sign, cost });
                }
            }
        }
        ports
    }

    /// Every straight, L-shaped, Z-shaped and U-shaped route, with its cost on an empty page.
    fn candidates(&self, arrow: &Arrow) -> Vec<(f64, Vec<Point>)> {
        let (from, to) = (self.diagram.index(&arrow.from), self.diagram.index(&arrow.to));
        let paired = self
            .diagram
            .arrows
            .iter()
            .filter(|other| same_ends(arrow, other))
            .count()
            > 1;
        let layout = self.diagram.layout(self.screen);
        let (mut starts, mut ends) = (self.ports(from, to, paired), self.ports(to, from, paired));
        starts.retain(|port| port.is_on(layout.exits.get(&arrow.from)));
        ends.retain(|port| port.is_on(layout.entries.get(&arrow.to)));
        let mut all = Vec::new();
        for a in starts {
            for b in &ends {
                let (axis, across) = (a.axis, 1 - a.axis);
                let mut add = |line: Vec<Point>| {
                    if a.faces(line[1]) && b.faces(line[line.len() - 2]) {
                        let length: f64 = line.windows(2).map(|ends| distance(ends[0], ends[1])).sum();
                        let saving = if axis == self.screen.flow() && b.axis == axis {
                            WITH_FLOW
                        } else {
                            0.0
                        };
                        all.push((length + BEND * (line.len() - 2) as f64 + a.cost + b.cost - saving, line));
                    }
                };
                let offset = (a.at[across] - b.at[across]).abs();
                if b.axis != axis {
                    add(vec![a.at, point(axis, b.at[axis], a.at[across]), b.at]);
                } else if offset == 0.0 {
                    add(vec![a.at, b.at]);
                } else if offset >= 10.0 {
                    for &turn in &self.placement.channels[axis] {
                        add(vec![
                            a.at,
                            point(axis, turn, a.at[across]),
                            point(axis, turn, b.at[across]),
                            b.at,
                        ]);
                    }
                }
            }
        }
        all
    }

    /// The cost of the boundaries on a route, or `None` if it leaves the page, hits a part or runs along a boundary.
    fn obstacles(&self, arrow: &Arrow, line: &[Point]) -> Option<f64> {
        if line.iter().any(|p| p[X] < 1.0 || p[X] > self.screen.width() - 1.0) {
            return None;
        }
        let mut cost = 0.0;
        for (i, (id, &rect)) in self.diagram.ids().zip(&self.outer).enumerate() {
            let is_end = id == arrow.from || id == arrow.to;
            let hits = |rect: Rect| segments(line).any(|segment| segment.hits(rect));
            match i
                .checked_sub(self.diagram.parts.len())
                .map(|b| &self.diagram.boundaries[b])
            {
                _ if is_end && hits(rect.grown(-1.0)) => return None,
                _ if is_end => {}
                None if hits(rect.grown(3.0)) => return None,
                None => {}
                Some(boundary) => {
                    if segments(line).any(|segment| rect.edges().iter().any(|edge| runs_along(segment, *edge))) {
                        return None;
                    }
                    let related = [&arrow.from, &arrow.to]
                        .iter()
                        .any(|end| self.diagram.encloses(boundary, end));
                    cost += if !related && hits(rect) { TRESPASS } else { 0.0 };
                }
            }
        }
        Some(cost)
    }

    /// The cost of meeting earlier arrows, or `None` if the route would be confused with one of them.
    fn traffic(&self, arrow: &Arrow, line: &[Point], routes: &[Vec<Point>]) -> Option<f64> {
        let (mut crossings, mut saving) = (0.0, 0.0);
        for (other, route) in self.diagram.arrows.iter().zip(routes) {
            let common_end = line[0] == route[0] || line.last() == route.last();
            if common_end
                && !same_ends(arrow, other)
                && other.asynchronous == arrow.asynchronous
                && other.both == arrow.both
            {
                saving = SHARED;
                continue;
            }
            for (a, b) in segments(line).flat_map(|a| segments(route).map(move |b| (a, b))) {
                if runs_along(a, b) {
                    return None;
                }
                crossings += if a.grown(1.0).hits(b.grown(1.0)) { CROSSING } else { 0.0 };
            }
        }
        Some(crossings - saving)
    }
}

fn same_ends(a: &Arrow, b: &Arrow) -> bool {
    (a.from == b.from && a.to == b.to) || (a.from == b.to && a.to == b.from)
}

fn runs_along(a: Rect, b: Rect) -> bool {
    let axis = a.direction();
    axis == b.direction() && a.shared(b, axis) > 0.0 && a.shared(b, 1 - axis) > -CLEARANCE
}
