//! Maps times and lanes to pixels. Time runs to the right on a wide screen, and downwards on a narrow one.

use super::Timeline;
use crate::Screen;
use crate::annotations::{Point, text_width};
use figures::Rect;

/// The room for the numbered steps, to the left of a narrow timeline.
const RAIL_WIDTH: f64 = 28.0;

/// A slide's lanes are closer together than a page's, so that the drawing still fits at twice its size.
const SLIDE_LANE_HEIGHT: f64 = 64.0;
const MAX_SLIDE_HEIGHT: f64 = 240.0;

pub(super) struct Frame {
    pub(super) is_wide: bool,
    pub(super) size: Point,
    /// The lanes' extent, across the direction of time.
    pub(super) across: Point,
    /// The position of the numbered steps, across the direction of time.
    pub(super) rail: f64,
    /// Each lane's centre, and half the thickness of its spans.
    pub(super) lanes: Vec<(f64, f64)>,
    origin: f64,
    pixels_per_unit: f64,
}

impl Frame {
    pub(super) fn new(timeline: &Timeline, screen: Screen) -> Self {
        let is_wide = screen != Screen::Narrow;
        let has_messages = !timeline.messages.is_empty();
        let (width, count) = (screen.panel_width(), timeline.lanes.len() as f64);
        let names = timeline.lanes.iter().map(|name| text_width(name)).fold(0.0, f64::max);
        let (along, across, rail, height) = if let Screen::Slide(_) = screen {
            let bottom = (SLIDE_LANE_HEIGHT * count).min(MAX_SLIDE_HEIGHT);
            ((names + 16.0, width - 2.0), (0.0, bottom), bottom, bottom)
        } else if is_wide {
            let bottom = if has_messages {
                82.0 * count
            } else {
                110.0 + 20.0 * count
            };
            (
                (names + 16.0, width - 26.0),
                (0.0, bottom),
                bottom + 14.0,
                bottom + 48.0,
            )
        } else {
            let bottom = if has_messages { 450.0 } else { 350.0 };
            ((34.0, bottom), (RAIL_WIDTH, width), 12.0, bottom + 16.0)
        };
        let pitch = (across.1 - across.0) / count;
        let thickness = |name: &String| {
            let mut labels = timeline
                .spans
                .iter()
                .filter(|span| span.lane == *name)
                .map(|span| &span.label);
            if is_wide {
                if labels.any(|label| label.contains('\n')) {
                    38.0
                } else {
                    24.0
                }
            } else if has_messages {
                let words = labels.flat_map(|label| label.split([' ', '\n']));
                (words.map(text_width).fold(40.0, f64::max) + 10.0).min(pitch - 2.0)
            } else {
                pitch - 4.0
            }
        };
        let lanes = timeline.lanes.iter().enumerate();
        let lanes = lanes
            .map(|(index, name)| (across.0 + pitch * (index as f64 + 0.5), thickness(name) / 2.0))
            .collect();
        let pixels_per_unit = (along.1 - along.0) / timeline.end();
        Self { is_wide, size: (width, height), across, rail, lanes, origin: along.0, pixels_per_unit }
    }

    pub(super) fn point(&self, time: f64, across: f64) -> Point {
        let along = self.origin + time * self.pixels_per_unit;
        if self.is_wide { (along, across) } else { (across, along) }
    }

    pub(super) fn rect(&self, times: Point, across: Point) -> Rect {
        let (from, to) = (self.point(times.0, across.0), self.point(times.1, across.1));
        (from.0, from.1, to.0, to.1)
    }

    /// The area that labels may use.
    pub(super) fn bounds(&self) -> Rect {
        if self.is_wide {
            (self.origin - 8.0, 0.0, self.size.0, self.across.1)
        } else {
            (RAIL_WIDTH, self.origin - 4.0, self.size.0, self.size.1)
        }
    }
}
