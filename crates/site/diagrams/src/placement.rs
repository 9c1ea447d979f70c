//! Sizes the grid's columns and rows for their contents, and gives each part and boundary a rectangle.

use crate::definition::{Diagram, Layout, Screen};
use crate::geometry::{Point, Rect, X, Y};
use crate::grid::{Area, Grid};
use crate::labels::{self, Line};
use crate::shape::STACK_DEPTH;

/// The space inside a boundary, and the extra space for its label at the top.
const PADDING: f64 = 7.0;
pub(crate) const LABEL_BAND: f64 = 14.0;
/// The range of widths to which a part's text is wrapped. The widest that fits is used.
const PART_WIDTHS: std::ops::RangeInclusive<u32> = 28..=84;
const PART_WIDTH_STEP: f64 = 2.0;
/// Spare width widens a gap by at most this much, and the rest becomes the margins.
const MOST_EXTRA_GAP: f64 = 70.0;

/// What a layout has to make room for.
#[derive(Clone, Copy)]
pub(crate) enum Content<'a> {
    /// All the text.
    Figure,
    /// Names only, with an empty area of the given size below each part's name.
    Stage(&'a [Point]),
    /// No text.
    Miniature,
}

pub(crate) struct Placement {
    /// The parts and boundaries, in the order of [`Diagram::ids`]. For a stack, this is the front copy.
    pub(crate) rects: Vec<Rect>,
    /// Each part's wrapped text.
    pub(crate) text: Vec<Vec<Line>>,
    /// On each axis, the coordinates between and around the tracks at which an arrow can turn.
    pub(crate) channels: [Vec<f64>; 2],
}

/// The sizes on one axis: `tracks` are columns or rows, with a gap before each and after the last.
struct Tracks {
    tracks: Vec<f64>,
    /// The part of each gap that is outside the boundaries on either side.
    free: Vec<f64>,
    /// The parts of each gap that are taken by boundaries that end there and that start there.
    insets: Vec<[f64; 2]>,
}

impl Tracks {
    fn gap(&self, i: usize) -> f64 {
        self.insets[i][0] + self.free[i] + self.insets[i][1]
    }

    fn start(&self, track: usize) -> f64 {
        (0..=track).map(|i| self.gap(i)).sum::<f64>() + self.tracks[..track].iter().sum::<f64>()
    }

    fn end(&self, track: usize) -> f64 {
        self.start(track) + self.tracks[track]
    }

    fn total(&self) -> f64 {
        self.start(self.tracks.len())
    }

    fn channels(&self) -> Vec<f64> {
        let last = self.tracks.len();
        let channel = |i: usize| {
            let end = self.start(i) - self.insets[i][1];
            match i {
                0 => end - 14.0,
                _ if i == last => end - self.free[i] + 14.0,
                _ => (end - self.free[i] / 2.0).round(),
            }
        };
        (0..=last).map(channel).collect()
    }

    /// Shares spare width among the gaps that arrows cross, and centres the result. The `margin` on each side is kept if
    /// possible.
    fn fill(&mut self, width: f64, margin: f64) {
        let last = self.tracks.len();
        let open: Vec<usize> = (1..last).filter(|i| self.free[*i] > 20.0).collect();
        let spare = (width - self.total() - 2.0 * margin).max(0.0);
        let extra = (spare / open.len().max(1) as f64).min(MOST_EXTRA_GAP).floor();
        for i in open {
            self.free[i] += extra;
        }
        self.free[0] += ((width - self.total()) / 2.0).floor();
    }
}

struct Planner<'a> {
    diagram: &'a Diagram,
    layout: &'a Layout,
    grid: Grid,
    screen: Screen,
    content: Content<'a>,
}

pub(crate) fn place(diagram: &Diagram, screen: Screen, content: Content<'_>) -> Result<Placement, String> {
    let layout = diagram.layout(screen);
    let planner = Planner { diagram, layout, grid: Grid::parse(diagram, layout)?, screen, content };
    let mut needed = 0.0;
    for limit in PART_WIDTHS.rev().map(|steps| f64::from(steps) * PART_WIDTH_STEP) {
        let (text, sizes): (Vec<_>, Vec<_>) = (0..diagram.parts.len()).map(|i| planner.measure(i, limit)).unzip();
        let mut columns = planner.tracks(X, &sizes);
        needed = columns.total();
        if matches!(content, Content::Miniature) || needed <= screen.width() {
            if !matches!(content, Content::Miniature) {
                // On a phone, some arrows have to go around the outside.
                columns.fill(screen.width(), if screen == Screen::Narrow { 16.0 } else { 0.0 });
            }
            let axes = [columns, planner.tracks(Y, &sizes)];
            let channels = [axes[X].channels(), axes[Y].channels()];
            return Ok(Placement { rects: planner.rects(&axes, &sizes), text, channels });
        }
    }
    Err(format!(
        "the text needs a width of {needed:.0} px; shorten the longest words or use fewer columns"
    ))
}

impl Planner<'_> {
    /// Wraps a part's text to `limit` for each column that it spans, and returns it with the part's size.
    fn measure(&self, index: usize, limit: f64) -> (Vec<Line>, Point) {
        let part = &self.diagram.parts[index];
        let limit = limit * self.grid.areas[index].span(X) as f64 - part.shape.margin(X);
        let (detail, reserved) = match self.content {
            Content::Figure => (part.detail.as_str(), [0.0; 2]),
            Content::Stage(reserved) => ("", reserved[index]),
            Content::Miniature => return (Vec::new(), [52.0, 34.0]),
        };
        let lines = labels::part_text(&part.label, detail, limit);
        let [width, height] = labels::size(&lines);
        let roomy = (width + 12.0).max(64.0).max(reserved[X]).min(limit);
        let size = [
            width.max(roomy) + part.shape.margin(X),
            height + reserved[Y] + part.shape.margin(Y),
        ];
        // Even sizes keep centres on whole pixels.
        (lines, size.map(|length| (length.max(30.0) / 2.0).ceil() * 2.0))
    }

    fn is_stretched(&self, index: usize) -> bool {
        self.diagram
            .parts
            .get(index)
            .is_none_or(|part| self.layout.stretch.contains(&part.id))
    }

    /// How far a part or boundary extends beyond its cells, before them (side 0) or after them (side 1).
    fn inset(&self, index: usize, axis: usize, side: usize) -> f64 {
        let Some(boundary) = index.checked_sub(self.diagram.parts.len()) else {
            let stacked = self.diagram.parts[index].stack && (axis == X) == (side == 1);
            return if stacked { STACK_DEPTH } else { 0.0 };
        };
        let edge = |i: usize| [self.grid.areas[i].first[axis], self.grid.areas[i].last[axis]][side];
        let members = self.diagram.boundaries[boundary]
            .contains
            .iter()
            .map(|id| self.diagram.index(id));
        let inner = members
            .filter(|m| edge(*m) == edge(index))
            .map(|m| self.inset(m, axis, side));
        let labelled = axis == Y && side == 0 && !matches!(self.content, Content::Miniature);
        inner.fold(0.0, f64::max) + PADDING + if labelled { LABEL_BAND } else { 0.0 }
    }

    /// The free space that the arrows need in each gap.
    fn gaps(&self, axis: usize) -> Vec<f64> {
        let count = self.grid.tracks[axis];
        let mut free = vec![8.0_f64; count + 1];
        (free[0], free[count]) = (1.0, 1.0);
        for arrow in &self.diagram.arrows {
            let ends = [&arrow.from, &arrow.to].map(|id| self.diagram.index(id));
            let [a, b] = ends.map(|i| self.grid.areas[i]);
            let flow = self
                .layout
                .exits
                .get(&arrow.from)
                .map_or(self.screen.flow(), |side| side.outwards().0);
            let in_line = a.overlaps(b, 1 - axis);
            if a.overlaps(b, axis) || (!in_line && axis != flow) {
                continue;
            }
            let middle = |area: Area| area.first[1 - axis] + area.last[1 - axis];
            let straight = in_line && (middle(a) == middle(b) || ends.iter().any(|i| self.is_stretched(*i)));
            let annotated = matches!(self.content, Content::Figure) && arrow.is_annotated();
            let mut needed: f64 = match (straight, annotated) {
                (true, false) => 22.0,
                (false, false) => 32.0,
                (true, true) => 36.0,
                (false, true) => 60.0,
            };
            if annotated && axis == X {
                needed = needed
                    .max(labels::narrowest(&arrow.label) + if straight { 14.0 } else { 30.0 })
                    .ceil();
            }
            let (after, before) = (a.last[axis].min(b.last[axis]), a.first[axis].max(b.first[axis]));
            // An arrow that skips a track has the whole track for its label.
            let needed = if before > after + 1 { 22.0 } else { needed };
            free[before] = free[before].max(needed);
        }
        if matches!(self.content, Content::Figure) {
            let least = [&self.layout.column_gaps, &self.layout.row_gaps][axis];
            for (gap, least) in free[1..count].iter_mut().zip(least) {
                *gap = gap.max(*least);
            }
        }
        free
    }

    fn tracks(&self, axis: usize, sizes: &[Point]) -> Tracks {
        let count = self.grid.tracks[axis];
        let mut result = Tracks { tracks: vec![0.0; count], free: self.gaps(axis), insets: vec![[0.0; 2]; count + 1] };
        for (i, area) in self.grid.areas.iter().enumerate() {
            let starting = &mut result.insets[area.first[axis]][1];
            *starting = starting.max(self.inset(i, axis, 0));
            let ending = &mut result.insets[area.last[axis] + 1][0];
            *ending = ending.max(self.inset(i, axis, 1));
        }
        // Parts that span several tracks only add what the smaller parts haven't provided.
        let mut parts: Vec<_> = self.grid.areas.iter().zip(sizes).collect();
        parts.sort_by_key(|(area, _)| area.span(axis));
        for (area, size) in parts {
            let (first, last) = (area.first[axis], area.last[axis]);
            let missing = (size[axis] - (result.end(last) - result.start(first))).max(0.0);
            for track in &mut result.tracks[first..=last] {
                *track += (missing / area.span(axis) as f64).ceil();
            }
        }
        result
    }

    fn rects(&self, axes: &[Tracks; 2], sizes: &[Point]) -> Vec<Rect> {
        let rect = |(i, area): (usize, &Area)| {
            let cells = Rect {
                min: [X, Y].map(|a| axes[a].start(area.first[a])),
                max: [X, Y].map(|a| axes[a].end(area.last[a])),
            };
            let Some(size) = sizes.get(i) else {
                return Rect {
                    min: [X, Y].map(|a| cells.min[a] - self.inset(i, a, 0)),
                    max: [X, Y].map(|a| cells.max[a] + self.inset(i, a, 1)),
                };
            };
            // On the stage, parts that show nothing stay small.
            let uniform = !matches!(self.content, Content::Stage(reserved) if reserved[i][Y] == 0.0);
            let fills = |a: usize| {
                if area.span(a) == 1 {
                    uniform
                } else {
                    self.is_stretched(i)
                }
            };
            Rect::around(
                cells.centre(),
                [X, Y].map(|a| if fills(a) { cells.size(a) } else { size[a] }),
            )
        };
        self.grid.areas.iter().enumerate().map(rect).collect()
    }
}
