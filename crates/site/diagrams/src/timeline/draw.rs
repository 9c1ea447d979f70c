//! Draws one variant of a timeline, complete. A script reveals its `data-from` groups from that step on, and its
//! `data-during` groups in that step alone.

use super::frame::Frame;
use super::{Mark, Message, Span, Switch, Timeline, Tone};
use crate::Screen;
use crate::annotations::{Label, Point, Space, around, centre, draw_rect, size};
use figures::{About, Anchor, Canvas, Rect, Strokes, Svg};

impl Timeline {
    /// Draws the events of one position of the switch. A slide shows them all at once, without the steps.
    ///
    /// # Errors
    /// Fails if the definition is invalid, or a label has no room.
    pub fn draw(&self, about: &About, switch: Switch, screen: Screen) -> Result<Svg, String> {
        self.validate()?;
        let frame = Frame::new(self, screen);
        let applies = |when: Option<Switch>| when.is_none_or(|when| when == switch);
        let spans: Vec<&Span> = self.spans.iter().filter(|span| applies(span.when)).collect();
        let mut painter = Painter {
            timeline: self,
            canvas: Canvas::new(about, frame.size.0, frame.size.1),
            space: Space::new(frame.bounds()),
            frame,
            spans: &spans,
            captions: Vec::new(),
        };
        let has_steps = !matches!(screen, Screen::Slide(_));
        if has_steps {
            painter.highlights();
        }
        painter.lanes();
        for span in &spans {
            painter.span(span)?;
        }
        for message in self.messages.iter().filter(|message| applies(message.when)) {
            painter.message(message)?;
        }
        for mark in self.marks.iter().filter(|mark| applies(mark.when)) {
            painter.mark(mark)?;
        }
        if has_steps {
            painter.cursors();
        }
        painter.captions()?;
        if has_steps {
            painter.rail();
        }
        Ok(painter.canvas.finish())
    }
}

/// A label that is placed once all the shapes are known.
struct Caption<'a> {
    text: &'a str,
    time: f64,
    tone: Tone,
    position: Position,
}

enum Position {
    Inside(Rect),
    Near(Vec<Point>),
    Badge(Point),
}

struct Painter<'a> {
    timeline: &'a Timeline,
    canvas: Canvas,
    space: Space,
    frame: Frame,
    spans: &'a [&'a Span],
    captions: Vec<Caption<'a>>,
}

impl<'a> Painter<'a> {
    fn group(&mut self, attributes: &str, draw: impl FnOnce(&mut Canvas)) {
        self.canvas.element(format_args!("<g {attributes}>"));
        draw(&mut self.canvas);
        self.canvas.element(format_args!("</g>"));
    }

    fn event(&mut self, time: f64, tone: Tone, draw: impl FnOnce(&mut Canvas)) {
        let step = self.timeline.step_at(time);
        self.group(&format!(r#"class="{}" data-from="{step}""#, tone.class()), draw);
    }

    fn highlights(&mut self) {
        let mut start = 0.0;
        for (index, step) in self.timeline.steps.iter().enumerate() {
            let rect = self.frame.rect((start, step.until), self.frame.across);
            self.group(&format!(r#"data-during="{index}""#), |canvas| {
                draw_rect(canvas, "i-highlight", rect, 4.0)
            });
            start = step.until;
        }
    }

    fn lanes(&mut self) {
        for (name, &(middle, _)) in self.timeline.lanes.iter().zip(&self.frame.lanes) {
            let ends = [0.0, self.timeline.end()].map(|time| self.frame.point(time, middle));
            self.canvas.line("f-axis", ends[0], ends[1]);
            self.space.avoid(&ends, 0.6);
            if self.frame.is_wide {
                self.canvas.text("f-strong", Anchor::Start, (0.0, middle + 4.0), name);
            } else {
                let pitch = size(self.frame.bounds()).0 / self.frame.lanes.len() as f64;
                let label = Label { rect: around((middle, 15.0), (0.0, 0.0)), ..Label::wrapped(name, pitch - 4.0) };
                label.draw(&mut self.canvas, "f-strong");
            }
        }
    }

    fn span(&mut self, span: &'a Span) -> Result<(), String> {
        let (middle, half) = self.frame.lanes[self.timeline.lane(&span.lane)?];
        let rect = self.frame.rect((span.start, span.end), (middle - half, middle + half));
        self.space.reserve(rect);
        self.event(span.start, span.tone, |canvas| {
            draw_rect(canvas, "i-box", rect, 3.0);
            if span.tone == Tone::Wait {
                canvas.hatch("i-hatch", (rect.0, rect.1), size(rect), Strokes::Rising, 8.0);
            }
        });
        self.captions.push(Caption {
            text: &span.label,
            time: span.start,
            tone: span.tone,
            position: Position::Inside(rect),
        });
        Ok(())
    }

    /// Where an arrow meets a lane: on its line, or on the given side of a span.
    fn edge(&self, lane: usize, time: f64, side: f64) -> Point {
        let (middle, half) = self.frame.lanes[lane];
        let covers = |span: &&Span| span.lane == self.timeline.lanes[lane] && (span.start..=span.end).contains(&time);
        let offset = if self.spans.iter().any(covers) {
            side * half
        } else {
            0.0
        };
        self.frame.point(time, middle + offset)
    }

    fn message(&mut self, message: &'a Message) -> Result<(), String> {
        let (from, to) = (self.timeline.lane(&message.from)?, self.timeline.lane(&message.to)?);
        let (side, neighbour) = match to.cmp(&from) {
            std::cmp::Ordering::Greater => (1.0, from + 1),
            std::cmp::Ordering::Less => (-1.0, from - 1),
            std::cmp::Ordering::Equal => {
                return Err(format!("“{}” is sent to its own lane; use a mark", message.label));
            }
        };
        let start = self.edge(from, message.sent, side);
        let towards =
            |end: Point, share: f64| (start.0 + (end.0 - start.0) * share, start.1 + (end.1 - start.1) * share);
        let end = match message.received {
            Some(time) => self.edge(to, time, -side),
            None => towards(
                self.edge(neighbour, message.sent + self.timeline.end() / 40.0, -side),
                0.65,
            ),
        };
        self.space.avoid(&[start, end], 4.0);
        self.space.reserve(around(end, (8.0, 8.0)));
        self.event(message.sent, message.tone, |canvas| {
            if message.received.is_some() {
                canvas.arrow("", &[start, end]);
            } else {
                canvas.line("f-flow f-dashed", start, end);
                for rise in [-4.0, 4.0] {
                    canvas.line("f-cross", (end.0 - 4.0, end.1 - rise), (end.0 + 4.0, end.1 + rise));
                }
            }
        });
        let position = Position::Near([0.5, 0.3, 0.7, 0.1, 0.8].map(|share| towards(end, share)).into());
        self.captions
            .push(Caption { text: &message.label, time: message.sent, tone: message.tone, position });
        Ok(())
    }

    fn mark(&mut self, mark: &'a Mark) -> Result<(), String> {
        let point = self.edge(self.timeline.lane(&mark.lane)?, mark.at, -1.0);
        self.space.reserve(around(point, (8.0, 8.0)));
        self.event(mark.at, mark.tone, |canvas| canvas.dot("i-solid", point, 3.5));
        let position = match mark.tone {
            Tone::Fail | Tone::Good => Position::Badge(point),
            _ => Position::Near(vec![point]),
        };
        self.captions
            .push(Caption { text: &mark.label, time: mark.at, tone: mark.tone, position });
        Ok(())
    }

    /// Draws the end of each step, and fades what lies beyond it.
    fn cursors(&mut self) {
        let Frame { across, rail, .. } = self.frame;
        for (index, step) in self.timeline.steps.iter().enumerate() {
            let future = self.frame.rect((step.until, self.timeline.end() * 1.003), across);
            let [from, to] = [across.0.min(rail), across.1.max(rail)].map(|at| self.frame.point(step.until, at));
            self.group(&format!(r#"data-during="{index}""#), |canvas| {
                draw_rect(canvas, "i-veil", future, 0.0);
                canvas.line("f-mark", from, to);
            });
        }
    }

    fn captions(&mut self) -> Result<(), String> {
        for Caption { text, time, tone, position } in std::mem::take(&mut self.captions) {
            if text.is_empty() {
                continue;
            }
            let (label, class) = match &position {
                Position::Inside(rect) => (self.inside(text, *rect)?, "i-inside"),
                Position::Near(anchors) => (self.space.place(text, anchors, (1.0, 0.0))?, "i-label"),
                Position::Badge(point) => (self.space.place(text, &[*point], (8.0, 3.0))?, "i-inverse"),
            };
            self.event(time, tone, |canvas| {
                if matches!(position, Position::Badge(_)) {
                    draw_rect(canvas, "i-solid", label.rect, 10.0);
                }
                label.draw(canvas, class);
            });
        }
        Ok(())
    }

    /// Puts a label near the start of its span, which is revealed first, or beside a span that is too small.
    fn inside(&mut self, text: &str, rect: Rect) -> Result<Label, String> {
        let (room, (x, y)) = (size(rect), centre(rect));
        let label = Label::wrapped(text, room.0 - 4.0);
        let (width, height) = size(label.rect);
        if width > room.0 || height > room.1 {
            return self
                .space
                .place(text, &[(x, rect.1), (x, rect.3), (rect.0, y), (rect.2, y)], (1.0, 0.0));
        }
        let middle = if self.frame.is_wide {
            (x.min(rect.0 + 12.0 + width / 2.0), y)
        } else {
            (x, y.min(rect.1 + 8.0 + height / 2.0))
        };
        Ok(Label { rect: around(middle, (width, height)), ..label })
    }

    fn rail(&mut self) {
        let Frame { rail, is_wide, .. } = self.frame;
        self.canvas.line(
            "f-lane",
            self.frame.point(0.0, rail),
            self.frame.point(self.timeline.end(), rail),
        );
        for (index, step) in self.timeline.steps.iter().enumerate() {
            let (x, y) = self.frame.point(step.until, rail);
            self.group(&format!(r#"data-stop="{index}""#), |canvas| {
                canvas.dot("i-stop", (x, y), 11.0);
                canvas.text("i-number", Anchor::Middle, (x, y + 4.2), &(index + 1).to_string());
                if is_wide {
                    canvas.text("i-muted", Anchor::Middle, (x, y + 28.0), &step.name);
                }
            });
        }
    }
}
