//! A sequence of events that a reader steps through, with a switch that changes what happens.

mod draw;
mod frame;

use serde::Deserialize;

/// A timeline's definition. Times start at zero, in any unit.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Timeline {
    /// The question that it answers.
    pub title: String,
    /// What the reader should do.
    pub task: String,
    /// The switch's label.
    pub switch: String,
    /// The outcome with the switch off.
    pub off: Outcome,
    /// The outcome with the switch on.
    pub on: Outcome,
    /// The steps, in order.
    pub steps: Vec<Step>,
    lanes: Vec<String>,
    #[serde(default)]
    spans: Vec<Span>,
    #[serde(default)]
    messages: Vec<Message>,
    #[serde(default)]
    marks: Vec<Mark>,
}

/// A position of the switch.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
pub enum Switch {
    /// Usually the failure.
    Off,
    /// Usually the repair.
    On,
}

impl Switch {
    /// `off` or `on`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Off => "off",
            Self::On => "on",
        }
    }
}

/// How one variant ends.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Outcome {
    /// The variant's name.
    pub label: String,
    /// The result, in a few words.
    pub result: String,
}

/// A step reveals the events that begin before its end.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    name: String,
    until: f64,
    text: String,
    text_on: Option<String>,
}

impl Step {
    /// What happens in this step.
    pub fn text(&self, switch: Switch) -> &str {
        self.text_on
            .as_ref()
            .filter(|_| switch == Switch::On)
            .unwrap_or(&self.text)
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
enum Tone {
    #[default]
    Plain,
    A,
    B,
    Wait,
    Fail,
    Good,
}

impl Tone {
    fn class(self) -> &'static str {
        match self {
            Self::Plain => "tone-plain",
            Self::A => "tone-a",
            Self::B => "tone-b",
            Self::Wait => "tone-wait",
            Self::Fail => "tone-fail",
            Self::Good => "tone-good",
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Span {
    lane: String,
    start: f64,
    end: f64,
    #[serde(default)]
    label: String,
    #[serde(default)]
    tone: Tone,
    when: Option<Switch>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Message {
    from: String,
    to: String,
    sent: f64,
    /// `None` if the message is lost.
    received: Option<f64>,
    #[serde(default)]
    label: String,
    #[serde(default)]
    tone: Tone,
    when: Option<Switch>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Mark {
    lane: String,
    at: f64,
    label: String,
    #[serde(default)]
    tone: Tone,
    when: Option<Switch>,
}

impl Timeline {
    /// How a variant ends.
    pub fn outcome(&self, switch: Switch) -> &Outcome {
        match switch {
            Switch::Off => &self.off,
            Switch::On => &self.on,
        }
    }

    fn end(&self) -> f64 {
        self.steps.last().map_or(0.0, |step| step.until)
    }

    /// The index of the step that reveals an event.
    fn step_at(&self, time: f64) -> usize {
        self.steps
            .partition_point(|step| step.until <= time)
            .min(self.steps.len() - 1)
    }

    fn lane(&self, name: &str) -> Result<usize, String> {
        let index = self.lanes.iter().position(|lane| lane == name);
        index.ok_or_else(|| format!("there is no lane “{name}”; the lanes are {}", self.lanes.join(", ")))
    }

    fn validate(&self) -> Result<(), String> {
        if self.lanes.is_empty() {
            return Err("`lanes` is empty; name at least one".into());
        }
        if self.end() <= 0.0 || !self.steps.is_sorted_by(|a, b| a.until < b.until) {
            return Err("list at least one step, each with a later `until` than the one before".into());
        }
        let spans = self.spans.iter().map(|s| (&s.label, s.start, s.end));
        let messages = self
            .messages
            .iter()
            .map(|m| (&m.label, m.sent, m.received.unwrap_or(m.sent)));
        let marks = self.marks.iter().map(|m| (&m.label, m.at, m.at));
        for (label, start, end) in spans.chain(messages).chain(marks) {
            if ![0.0, start, end, self.end()].is_sorted() {
                return Err(format!(
                    "“{label}” runs from {start} to {end}; times must increase, from 0 to {}",
                    self.end()
                ));
            }
        }
        Ok(())
    }
}
