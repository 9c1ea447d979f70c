//! Places the labels of a timeline or a plot in the free space near what they name.

use figures::{Anchor, Canvas, Rect, crossing, overlap, text};

pub(crate) type Point = (f64, f64);

pub(crate) const LINE_HEIGHT: f64 = 14.0;

/// How far a label may be from its anchor, in pixels.
const GAPS: [f64; 5] = [5.0, 9.0, 15.0, 23.0, 36.0];
/// The sides of an anchor, best first.
const SIDES: [Point; 8] = [
    (0.0, -1.0),
    (-1.0, 0.0),
    (1.0, 0.0),
    (0.0, 1.0),
    (-1.0, -1.0),
    (1.0, -1.0),
    (-1.0, 1.0),
    (1.0, 1.0),
];
/// The cost of wrapping a label, in pixels of distance.
const EXTRA_LINE_COST: f64 = 9.0;

pub(crate) fn text_width(line: &str) -> f64 {
    text::width(line, 12.0)
}

/// Lines of text, centred in a rectangle.
pub(crate) struct Label {
    pub(crate) lines: Vec<String>,
    pub(crate) rect: Rect,
}

impl Label {
    /// Wraps text at its line breaks and at `max_width`, around the origin.
    pub(crate) fn wrapped(content: &str, max_width: f64) -> Self {
        let lines: Vec<String> = content
            .lines()
            .flat_map(|line| text::wrap(line, max_width, text_width))
            .collect();
        let width = lines.iter().map(|line| text_width(line)).fold(0.0, f64::max);
        let rect = around((0.0, 0.0), (width, lines.len() as f64 * LINE_HEIGHT));
        Self { lines, rect }
    }

    pub(crate) fn draw(&self, canvas: &mut Canvas, class: &str) {
        let (x, y) = centre(self.rect);
        let first_baseline = y + 4.2 - (self.lines.len() as f64 - 1.0) * LINE_HEIGHT / 2.0;
        for (index, line) in self.lines.iter().enumerate() {
            canvas.text(
                class,
                Anchor::Middle,
                (x, first_baseline + index as f64 * LINE_HEIGHT),
                line,
            );
        }
    }
}

pub(crate) fn around((x, y): Point, (width, height): Point) -> Rect {
    (x - width / 2.0, y - height / 2.0, x + width / 2.0, y + height / 2.0)
}

pub(crate) fn centre(rect: Rect) -> Point {
    (rect.0.midpoint(rect.2), rect.1.midpoint(rect.3))
}

pub(crate) fn size(rect: Rect) -> Point {
    (rect.2 - rect.0, rect.3 - rect.1)
}

pub(crate) fn draw_rect(canvas: &mut Canvas, class: &str, rect: Rect, radius: f64) {
    canvas.rect(class, (rect.0, rect.1), size(rect), radius);
}

/// What a new label has to avoid.
pub(crate) struct Space {
    bounds: Rect,
    taken: Vec<Rect>,
    /// Each line, with the cost of covering one pixel of it.
    lines: Vec<(Vec<Point>, f64)>,
}

impl Space {
    pub(crate) fn new(bounds: Rect) -> Self {
        Self { bounds, taken: Vec::new(), lines: Vec::new() }
    }

    pub(crate) fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    pub(crate) fn avoid(&mut self, line: &[Point], cost: f64) {
        self.lines.push((line.to_vec(), cost));
    }

    /// Reserves the best place near one of `anchors`, preferring the earlier ones.
    pub(crate) fn place(&mut self, content: &str, anchors: &[Point], padding: Point) -> Result<Label, String> {
        let mut best: Option<(f64, Label)> = None;
        for share in [1.0, 0.7, 0.45] {
            let Label { lines, rect } = Label::wrapped(content, text_width(content) * share);
            let (width, height) = size(rect);
            for (rank, &anchor) in anchors.iter().enumerate() {
                for (cost, rect) in self.free_places(anchor, (width + 2.0 * padding.0, height + 2.0 * padding.1)) {
                    let cost = cost + 2.0 * rank as f64 + EXTRA_LINE_COST * lines.len() as f64;
                    if best.as_ref().is_none_or(|(lowest, _)| cost < *lowest) {
                        best = Some((cost, Label { lines: lines.clone(), rect }));
                    }
                }
            }
        }
        let (_, label) = best
            .ok_or_else(|| format!("there is no room for the label “{content}”; shorten it or move its neighbours"))?;
        self.reserve(label.rect);
        Ok(label)
    }

    fn free_places(&self, anchor: Point, (width, height): Point) -> impl Iterator<Item = (f64, Rect)> {
        let (left, top, right, bottom) = self.bounds;
        let offsets = GAPS.into_iter().flat_map(|gap| SIDES.map(|side| (gap, side)));
        offsets.filter_map(move |(gap, (dx, dy))| {
            let x = (anchor.0 + dx * (gap + width / 2.0))
                .max(left + width / 2.0)
                .min(right - width / 2.0);
            let rect = around((x, anchor.1 + dy * (gap + height / 2.0)), (width, height));
            let fits = width <= right - left && rect.1 >= top && rect.3 <= bottom;
            (fits && self.taken.iter().all(|&other| overlap(rect, other) == 0.0)).then(|| {
                let covered: f64 = self.lines.iter().map(|(line, cost)| crossing(rect, line) * cost).sum();
                (gap * (dx.abs() + dy.abs()) + covered, rect)
            })
        })
    }
}
