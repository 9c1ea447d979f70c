//! Turns a draft into the text and drawings of a report.

use super::call::Call;
use super::story::{Event, Story};
use super::{Draft, MAX_EVENTS};
use figures::sequence::{Arrow, Row, Sequence, Style};
use figures::{Svg, TimeSeries, number};
use judge::example::{self, Drawing, Example, Kind, Mark};

/// The widths of the drawings in CSS pixels: the result pane of a large screen, of a laptop, and a phone.
const WIDTHS: [u32; 3] = [760, 520, 296];
/// The height of a plot, which lets a cause and its effect fit on a laptop's screen.
const PLOT_HEIGHT: f64 = 105.0;

impl Draft {
    /// Returns `None` if the story is too long. `fails_alone` says whether the run misses the limit by itself.
    pub(crate) fn render(self, seed: u64, fails_alone: bool) -> Option<Example> {
        let basis = self.basis(seed, fails_alone);
        let mut example = self.draw(basis)?;
        example.seed = seed;
        Some(example)
    }

    /// Renders a case that comes from no run, and so has no seed.
    pub(crate) fn render_made_up(self) -> Option<Example> {
        self.draw("a made-up case".into())
    }

    fn draw(self, basis: String) -> Option<Example> {
        let events = self.story.folded();
        if events.len() > MAX_EVENTS {
            return None;
        }
        let lanes = lanes_in_use(&self.story, &events);
        let rows = rows(&self.story, &events, &lanes);

        let mut example = Example::default();
        example.basis = basis;
        example.is_spoiler = self.is_spoiler;
        example.events = events
            .iter()
            .zip(&rows)
            .map(|(event, row)| as_text(event, row))
            .collect();
        if let Some(chart) = self.chart {
            let fitted = |plot: TimeSeries| plot.plot_height(PLOT_HEIGHT).at_most_100_percent();
            let (effect, cause) = (fitted(chart), self.cause.map(fitted));
            example.kind = Kind::Chart;
            example.drawings = at_each_width(&|width| match &cause {
                Some(cause) => effect.draw_below(cause, width),
                None => effect.draw(width),
            });
        } else {
            let about = self.about("A sequence diagram of the failure. The same events are available as text.");
            let diagram = Sequence { about, lanes, rows };
            example.drawings = at_each_width(&|width| diagram.draw(width));
        }
        example.title = self.title;
        Some(example)
    }

    /// One run's count can be far from the verdict's pooled rate, so this says which run it is.
    fn basis(&self, seed: u64, fails_alone: bool) -> String {
        let run = match self.among {
            None => format!("seed {seed}"),
            Some((1, _)) => format!("the only such case with seed {seed}"),
            Some((count, plural)) => format!("one of {} such {plural} with seed {seed}", number(count as f64, 0, "")),
        };
        if fails_alone {
            run
        } else {
            format!("{run}, the worst run; none misses the limit alone")
        }
    }
}

fn at_each_width(draw: &dyn Fn(f64) -> Svg) -> Vec<Drawing> {
    WIDTHS.map(|width| Drawing::new(width, draw(width.into()).0)).into()
}

fn lanes_in_use(story: &Story, events: &[Event]) -> Vec<String> {
    let is_used = |lane: &&String| {
        events.iter().any(|event| {
            let mut ends = event.messages.iter().flat_map(|message| [&message.from, &message.to]);
            event.lane.as_ref() == Some(lane) || ends.any(|end| end == *lane)
        })
    };
    story.lanes.iter().filter(is_used).cloned().collect()
}

fn rows(story: &Story, events: &[Event], lanes: &[String]) -> Vec<Row> {
    let lane = |name: &String| {
        let index = lanes.iter().position(|lane| lane == name);
        index.unwrap_or_else(|| panic!("the story has no lane called {name:?}; pass it to `Story::new`"))
    };
    let row = |(index, event): (usize, &Event)| Row {
        time: story.time_of(event),
        lane: event.lane.as_ref().map(lane),
        style: match event.mark {
            Mark::Fault => Style::Fault,
            Mark::Decision => Style::Decision,
            Mark::Failure => Style::Failure,
            Mark::Repeat => Style::Gap,
            _ => Style::Plain,
        },
        arrows: Vec::from_iter(event.messages.iter().map(|message| Arrow {
            from: lane(&message.from),
            to: lane(&message.to),
            is_lost: message.is_lost,
        })),
        last_row: event
            .until
            .map(|end| index + events[index + 1..].partition_point(|later| later.at < end)),
        code: event
            .call
            .as_ref()
            .map_or_else(Vec::new, |call| call.code(previous_call(&events[..index], call))),
        text: event.text.clone(),
    };
    events.iter().enumerate().map(row).collect()
}

/// The last call to the same function that the reader has seen.
fn previous_call<'a>(earlier: &'a [Event], call: &Call) -> Option<&'a Call> {
    let mut calls = earlier.iter().filter_map(|event| event.call.as_ref());
    calls.rfind(|previous| previous.function == call.function)
}

fn as_text(event: &Event, row: &Row) -> example::Event {
    let code: Vec<&str> = row.code.iter().map(|part| part.text.as_str()).collect();
    let text = format!("{}\n{}", code.join(" "), row.text);
    let mut shown = example::Event::new(row.time.clone(), event.mark, text.trim().into());
    shown.table = event.call.as_ref().and_then(|call| call.table.clone());
    shown
}
