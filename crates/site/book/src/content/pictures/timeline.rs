//! Draws a timeline whose events are listed in the file instead of simulated.

use design_schema::page::Figure;
use figures::{About, SpaceTime};
use serde::Deserialize;

/// Events on named lanes, with times in seconds.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Timeline {
    lanes: Vec<String>,
    spans: Vec<Span>,
    messages: Vec<Message>,
    marks: Vec<Mark>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Span {
    lane: String,
    start: f64,
    end: f64,
    state: State,
    label: String,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum State {
    Active,
    Waiting,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Message {
    from: String,
    to: String,
    sent: f64,
    /// `None` if the message is lost.
    received: Option<f64>,
    label: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Mark {
    lane: String,
    at: f64,
    label: String,
}

impl Timeline {
    pub(super) fn draw(&self, about: About, widths: [f64; 2]) -> Result<[Figure; 2], String> {
        if self.lanes.is_empty() {
            return Err("`lanes` is empty; name at least one".into());
        }
        let lanes: Vec<&str> = self.lanes.iter().map(String::as_str).collect();
        let mut figure = SpaceTime::new(about, &lanes);
        for span in &self.spans {
            let style = match span.state {
                State::Active => figures::Span::Leads,
                State::Waiting => figures::Span::Stopped,
            };
            figure = figure.span(self.lane(&span.lane)?, span.start, span.end, style, &span.label);
        }
        for message in &self.messages {
            let (from, to) = (self.lane(&message.from)?, self.lane(&message.to)?);
            figure = figure.message(from, message.sent, to, message.received, &message.label);
        }
        for mark in &self.marks {
            figure = figure.mark(self.lane(&mark.lane)?, mark.at, &mark.label);
        }
        Ok(widths.map(|width| Figure {
            svg: figure.draw(width).0,
            head: SpaceTime::HEAD.map(String::from).to_vec(),
            rows: figure.rows().into_iter().map(Vec::from).collect(),
        }))
    }

    fn lane(&self, name: &str) -> Result<usize, String> {
        let index = self.lanes.iter().position(|lane| lane == name);
        index.ok_or_else(|| format!("there is no lane “{name}”; the lanes are {}", self.lanes.join(", ")))
    }
}
