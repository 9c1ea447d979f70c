//! Rectangles and right-angled lines. Coordinates are indexed by axis, so that one piece of code handles rows and columns.

/// `[x, y]` in CSS pixels.
pub(crate) type Point = [f64; 2];

pub(crate) const X: usize = 0;
pub(crate) const Y: usize = 1;

/// A rectangle. A horizontal or vertical segment is a rectangle with no thickness.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Rect {
    pub(crate) min: Point,
    pub(crate) max: Point,
}

impl Rect {
    pub(crate) fn between(a: Point, b: Point) -> Self {
        Rect { min: [a[X].min(b[X]), a[Y].min(b[Y])], max: [a[X].max(b[X]), a[Y].max(b[Y])] }
    }

    pub(crate) fn around([x, y]: Point, [width, height]: Point) -> Self {
        Rect { min: [x - width / 2.0, y - height / 2.0], max: [x + width / 2.0, y + height / 2.0] }
    }

    pub(crate) fn size(self, axis: usize) -> f64 {
        self.max[axis] - self.min[axis]
    }

    pub(crate) fn centre(self) -> Point {
        [X, Y].map(|axis| f64::midpoint(self.min[axis], self.max[axis]))
    }

    /// Moves every edge outwards, or inwards if `by` is negative.
    pub(crate) fn grown(self, by: f64) -> Self {
        Rect { min: self.min.map(|v| v - by), max: self.max.map(|v| v + by) }
    }

    pub(crate) fn moved(self, by: Point) -> Self {
        Rect { min: [X, Y].map(|a| self.min[a] + by[a]), max: [X, Y].map(|a| self.max[a] + by[a]) }
    }

    pub(crate) fn union(self, other: Rect) -> Self {
        Rect {
            min: [X, Y].map(|a| self.min[a].min(other.min[a])),
            max: [X, Y].map(|a| self.max[a].max(other.max[a])),
        }
    }

    /// The length that both cover on an axis, which is negative if they are apart.
    pub(crate) fn shared(self, other: Rect, axis: usize) -> f64 {
        self.max[axis].min(other.max[axis]) - self.min[axis].max(other.min[axis])
    }

    /// Whether they overlap. Touching doesn't count.
    pub(crate) fn hits(self, other: Rect) -> bool {
        self.min[X] < other.max[X]
            && other.min[X] < self.max[X]
            && self.min[Y] < other.max[Y]
            && other.min[Y] < self.max[Y]
    }

    pub(crate) fn edges(self) -> [Rect; 4] {
        let (top_right, bottom_left) = ([self.max[X], self.min[Y]], [self.min[X], self.max[Y]]);
        [
            (self.min, top_right),
            (self.min, bottom_left),
            (top_right, self.max),
            (bottom_left, self.max),
        ]
        .map(|(min, max)| Rect { min, max })
    }

    /// The axis along which a segment runs.
    pub(crate) fn direction(self) -> usize {
        if self.size(X) >= self.size(Y) { X } else { Y }
    }
}

/// The point at `along` on `axis` and at `across` on the other axis.
pub(crate) fn point(axis: usize, along: f64, across: f64) -> Point {
    if axis == X { [along, across] } else { [across, along] }
}

pub(crate) fn segments(line: &[Point]) -> impl Iterator<Item = Rect> + '_ {
    line.windows(2).map(|ends| Rect::between(ends[0], ends[1]))
}

/// The length of a horizontal or vertical step.
pub(crate) fn distance(a: Point, b: Point) -> f64 {
    (a[X] - b[X]).abs() + (a[Y] - b[Y]).abs()
}

/// The point that is `by` pixels from `from` towards `to`, on a horizontal or vertical line.
pub(crate) fn towards(from: Point, to: Point, by: f64) -> Point {
    let share = by / distance(from, to);
    [X, Y].map(|axis| from[axis] + (to[axis] - from[axis]) * share)
}
