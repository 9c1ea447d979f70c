//! The events of an example, as a design describes them.

use super::call::Call;
use super::repeats;
use super::time::whole_units;
use figures::number;
use judge::example::Mark;
use sim::Time;

/// What happened to one victim, or the moments that matter in a chart.
#[derive(Clone, Debug, Default)]
pub struct Story {
    pub(super) lanes: Vec<String>,
    origin: Time,
    decimals: Option<usize>,
    events: Vec<Event>,
}

impl Story {
    /// Starts a story whose diagram has a lifeline for each of these components, from left to right. A lane that no
    /// event uses is not drawn. For a chart's moments, use [`Story::default`].
    pub fn new<S: Into<String>>(lanes: impl IntoIterator<Item = S>) -> Story {
        Story { lanes: lanes.into_iter().map(Into::into).collect(), ..Story::default() }
    }

    /// Shows times relative to this one. By default, they count from the start of the run.
    #[must_use]
    pub fn starting_at(self, origin: Time) -> Story {
        Story { origin, ..self }
    }

    /// Shows times in seconds with this many decimals. By default, they are whole seconds, minutes and hours.
    #[must_use]
    pub fn in_seconds(self, decimals: usize) -> Story {
        Story { decimals: Some(decimals), ..self }
    }

    /// Adds an event. Events are shown in order of time, and otherwise in the order that they were added.
    pub fn push(&mut self, event: Event) {
        let index = self.events.partition_point(|earlier| earlier.at <= event.at);
        self.events.insert(index, event);
    }

    /// The number of rows once repeats are folded, for choosing a short story.
    pub fn rows(&self) -> usize {
        self.folded().len()
    }

    pub(super) fn folded(&self) -> Vec<Event> {
        repeats::fold(&self.events)
    }

    pub(super) fn time_of(&self, event: &Event) -> String {
        if event.mark == Mark::Repeat {
            return String::new();
        }
        let time = event.at.max(self.origin) - event.at.min(self.origin);
        let text = match self.decimals {
            Some(decimals) => number(time.as_secs(), decimals, "s"),
            None => whole_units(time),
        };
        let is_negative = event.at < self.origin && text.contains(|digit| ('1'..='9').contains(&digit));
        if is_negative { format!("−{text}") } else { text }
    }
}

/// One row of a story. Its text is a clause with a subject, in the present tense, because a terminal shows no lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    pub(super) at: Time,
    pub(super) mark: Mark,
    pub(super) lane: Option<String>,
    pub(super) call: Option<Call>,
    pub(super) text: String,
    pub(super) messages: Vec<Message>,
    pub(super) until: Option<Time>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Message {
    pub(super) from: String,
    pub(super) to: String,
    pub(super) is_lost: bool,
}

impl Event {
    /// Something that the system did.
    pub fn new(at: Time, text: impl Into<String>) -> Event {
        Event {
            at,
            mark: Mark::Plain,
            lane: None,
            call: None,
            text: text.into(),
            messages: Vec::new(),
            until: None,
        }
    }

    /// A fault that the scenario injected.
    pub fn fault(at: Time, text: impl Into<String>) -> Event {
        Event { mark: Mark::Fault, ..Event::new(at, text) }
    }

    /// A call to the learner's code. Never say whether it was right.
    pub fn decision(at: Time, call: Call) -> Event {
        Event { mark: Mark::Decision, call: Some(call), ..Event::new(at, "") }
    }

    /// The damage that the unmet objective counts.
    pub fn failure(at: Time, text: impl Into<String>) -> Event {
        Event { mark: Mark::Failure, ..Event::new(at, text) }
    }

    /// Marks the event on a component's lifeline.
    #[must_use]
    pub fn on(self, lane: &str) -> Event {
        Event { lane: Some(lane.into()), ..self }
    }

    /// Adds what followed directly from the event, which saves a row.
    #[must_use]
    pub fn then(mut self, consequence: &str) -> Event {
        if !self.text.is_empty() {
            self.text += "; ";
        }
        self.text += consequence;
        self
    }

    /// Adds an arrow for a message that arrives.
    #[must_use]
    pub fn message(mut self, from: &str, to: &str) -> Event {
        self.messages
            .push(Message { from: from.into(), to: to.into(), is_lost: false });
        self
    }

    /// Adds an arrow for a message that is lost.
    #[must_use]
    pub fn lost_message(mut self, from: &str, to: &str) -> Event {
        self.messages
            .push(Message { from: from.into(), to: to.into(), is_lost: true });
        self
    }

    /// Draws a bar down the event's lifeline, for a state that lasts until `end`.
    #[must_use]
    pub fn until(self, end: Time) -> Event {
        Event { until: Some(end), ..self }
    }
}
