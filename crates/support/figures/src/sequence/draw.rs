//! Lays out and draws a sequence diagram.

use super::{Arrow, Code, Row, Sequence, Style, code};
use crate::canvas::{Anchor, Canvas, fit};
use crate::{Svg, text};

const LINE_HEIGHT: f64 = 15.0;
/// The space above and below a row's content, and on each side of its text.
const PADDING: f64 = 3.0;
/// The space between a card and the line above or below it.
const CARD_MARGIN: f64 = 2.0;
const TEXT_INSET: f64 = 6.0;
/// The vertical distance between the arrows of one row.
const ARROW_PITCH: f64 = 11.0;
/// Below this width, an event's time goes above its text.
const TIME_COLUMN_FROM: f64 = 480.0;
/// The share of the width that the lifelines may take in order to have their names on one line.
const MAX_LANES_SHARE: f64 = 0.36;

/// The horizontal positions, and the header that names the lanes.
struct Columns {
    /// The right edge of the times, if they have a column.
    time: Option<f64>,
    lanes: Vec<f64>,
    /// Whether each name has a line of its own, like a staircase.
    is_staggered: bool,
    /// The left edge of the cards.
    card: f64,
    width: f64,
}

/// A row whose text has been wrapped.
struct PlacedRow<'a> {
    row: &'a Row,
    top: f64,
    bottom: f64,
    /// Whether its first line is the time.
    has_time_line: bool,
    code: Vec<Vec<Code>>,
    text: Vec<String>,
}

impl Sequence {
    /// Draws the diagram.
    ///
    /// # Panics
    /// If a row refers to a lane or row that doesn't exist.
    pub fn draw(&self, width: f64) -> Svg {
        let columns = self.columns(fit(width));
        let mut bottom = columns.name_baseline(self.lanes.len().saturating_sub(1)) + 6.0;
        let mut rows = Vec::new();
        for row in &self.rows {
            let placed = PlacedRow::new(row, bottom, &columns);
            bottom = placed.bottom;
            rows.push(placed);
        }

        // Later layers cover earlier ones: lifelines, then lasting states, then the events.
        let mut canvas = Canvas::new(&self.about, columns.width, bottom + 2.0);
        for (index, (name, &x)) in self.lanes.iter().zip(&columns.lanes).enumerate() {
            let baseline = columns.name_baseline(index);
            match columns.is_staggered {
                true => canvas.text("f-strong", Anchor::Start, (x - 4.0, baseline), name),
                false => canvas.text("f-strong", Anchor::Middle, (x, baseline), name),
            }
            canvas.line("f-lifeline", (x, baseline + 4.0), (x, bottom));
        }
        for placed in &rows {
            if let (Some(lane), Some(last)) = (placed.row.lane, placed.row.last_row) {
                let class = if placed.row.style == Style::Fault {
                    "f-state f-fail"
                } else {
                    "f-state"
                };
                let height = rows[last].bottom - placed.middle();
                canvas.rect(class, (columns.lanes[lane] - 5.0, placed.middle()), (10.0, height), 2.0);
            }
        }
        for placed in &rows {
            placed.draw_on_lanes(&mut canvas, &columns);
            placed.draw_text(&mut canvas, &columns);
        }
        canvas.finish()
    }

    fn columns(&self, width: f64) -> Columns {
        let longest_time = self.rows.iter().map(|row| text::width(&row.time, 11.0));
        let time = (width >= TIME_COLUMN_FROM).then(|| longest_time.fold(0.0, f64::max) + PADDING);
        let left = time.map_or(0.0, |right| right + 6.0);
        let name_widths = self.lanes.iter().map(|name| text::width_strong(name, 12.0));
        let mut slots: Vec<f64> = name_widths.map(|name| name.max(32.0) + 12.0).collect();
        let is_staggered = slots.iter().sum::<f64>() > MAX_LANES_SHARE * width;
        if is_staggered {
            slots.fill(if time.is_some() { 30.0 } else { 21.0 });
        }
        let mut card = left;
        let mut lanes = Vec::new();
        for slot in slots {
            lanes.push((card + slot / 2.0).round());
            card += slot;
        }
        Columns { time, lanes, is_staggered, card, width }
    }
}

impl Columns {
    fn name_baseline(&self, lane: usize) -> f64 {
        let line = if self.is_staggered { lane } else { 0 };
        12.0 + LINE_HEIGHT * line as f64
    }
}

impl<'a> PlacedRow<'a> {
    fn new(row: &'a Row, top: f64, columns: &Columns) -> Self {
        let room = columns.width - columns.card - 2.0 * TEXT_INSET;
        let measure = if row.style == Style::Failure {
            text::width_strong
        } else {
            text::width
        };
        let text = text::wrap(&row.text, room, |line| measure(line, 12.0));
        let code = code::wrap(&row.code, room);
        let has_time_line = columns.time.is_none() && !row.time.is_empty();
        let blocks = [usize::from(has_time_line), code.len(), text.len()];
        let margins = blocks.iter().filter(|lines| **lines > 0).count().saturating_sub(1);
        let text_height = LINE_HEIGHT * blocks.iter().sum::<usize>() as f64 + CARD_MARGIN * margins as f64;
        let arrows_height = LINE_HEIGHT + ARROW_PITCH * row.arrows.len().saturating_sub(1) as f64;
        let bottom = top + arrows_height.max(text_height) + 2.0 * PADDING;
        PlacedRow { row, top, bottom, has_time_line, code, text }
    }

    /// The height of the marker, in the middle of the first line.
    fn middle(&self) -> f64 {
        self.top + PADDING + LINE_HEIGHT / 2.0
    }

    fn draw_on_lanes(&self, canvas: &mut Canvas, columns: &Columns) {
        let y = self.middle();
        if self.row.style == Style::Gap {
            for &x in &columns.lanes {
                canvas.polygon(
                    "f-ground",
                    &[(x - 6.0, y), (x + 6.0, y - 5.0), (x + 6.0, y), (x - 6.0, y + 5.0)],
                );
                canvas.line("f-lead", (x - 6.0, y), (x + 6.0, y - 5.0));
                canvas.line("f-lead", (x - 6.0, y + 5.0), (x + 6.0, y));
            }
        }
        for (index, arrow) in self.row.arrows.iter().enumerate() {
            draw_arrow(canvas, arrow, &columns.lanes, y + ARROW_PITCH * index as f64);
        }
        let Some(x) = self.row.lane.map(|lane| columns.lanes[lane]) else {
            return;
        };
        match self.row.style {
            Style::Plain => canvas.dot("f-moment", (x, y), 4.0),
            Style::Fault => canvas.rect("f-point f-fail", (x - 4.5, y - 4.5), (9.0, 9.0), 0.0),
            Style::Decision => canvas.polygon("f-point f-a", &[(x, y - 6.5), (x + 6.5, y), (x, y + 6.5), (x - 6.5, y)]),
            Style::Failure => {
                canvas.dot("f-ring", (x, y), 7.0);
                canvas.dot("f-point f-fail", (x, y), 4.0);
            }
            Style::Gap => {}
        }
    }

    fn draw_text(&self, canvas: &mut Canvas, columns: &Columns) {
        let first_code = usize::from(self.has_time_line);
        let first_text = first_code + self.code.len();
        let line_top = |line: usize| {
            let margins =
                u8::from(self.has_time_line && line > 0) + u8::from(!self.code.is_empty() && line >= first_text);
            self.top + PADDING + LINE_HEIGHT * line as f64 + CARD_MARGIN * f64::from(margins)
        };
        let start = |line: usize| (columns.card + TEXT_INSET, line_top(line) + 11.5);

        let card = match self.row.style {
            Style::Decision => Some(("f-card f-a", first_code, self.code.len())),
            Style::Failure => Some(("f-card f-fail", first_text, self.text.len())),
            _ => None,
        };
        if let Some((class, first, lines)) = card {
            let size = (columns.width - columns.card - 1.0, LINE_HEIGHT * lines as f64 + 2.0);
            canvas.rect(class, (columns.card, line_top(first) - 1.0), size, 3.0);
        }
        match columns.time {
            _ if self.row.time.is_empty() => {}
            Some(right) => canvas.text("f-minor", Anchor::End, (right, start(0).1), &self.row.time),
            None => canvas.text("f-minor f-in", Anchor::Start, start(0), &self.row.time),
        }
        for (index, line) in self.code.iter().enumerate() {
            let spans = line.iter().flat_map(|part| {
                let class = if part.is_strong { "f-strong" } else { "" };
                [("", " "), (class, part.text.as_str())]
            });
            let spans: Vec<_> = spans.skip(1).collect();
            canvas.spans("f-code f-in", Anchor::Start, start(first_code + index), &spans);
        }
        let class = match self.row.style {
            Style::Failure => "f-strong f-in",
            Style::Fault => "f-fail f-in",
            Style::Gap => "f-minor f-in",
            Style::Plain | Style::Decision => "f-in",
        };
        for (index, line) in self.text.iter().enumerate() {
            canvas.text(class, Anchor::Start, start(first_text + index), line);
        }
    }
}

/// Draws a message. A lost one ends in a cross just before its receiver.
fn draw_arrow(canvas: &mut Canvas, arrow: &Arrow, lanes: &[f64], y: f64) {
    let (from, to) = (lanes[arrow.from], lanes[arrow.to]);
    let direction = (to - from).signum();
    if !arrow.is_lost {
        return canvas.arrow("", &[(from, y), (to - direction, y)]);
    }
    let end = to - direction * ((to - from).abs() * 0.4).min(18.0);
    canvas.line("f-flow f-dashed f-fail", (from, y), (end, y));
    canvas.line("f-cross", (end - 3.5, y - 3.5), (end + 3.5, y + 3.5));
    canvas.line("f-cross", (end - 3.5, y + 3.5), (end + 3.5, y - 3.5));
}
