//! Draws and describes the history of one write and two reads, for the debrief and for an attack's replay.

use crate::model::timeline::{DEFAULT_DELAY, History};
use figures::{About, SpaceTime, Span};
use sim::Time;

const LANES: [&str; 5] = ["writer", "replica 1", "replica 2", "replica 3", "reader"];
const WRITER: usize = 0;
const READER: usize = 4;

/// Draws the messages in one store.
pub(crate) fn diagram(id: &str, history: &History, store_name: &str) -> SpaceTime {
    let about = About::new(
        id,
        format!("One write and two reads, with {store_name}"),
        format!("In the store {}.", describe_reads(store_name, history)),
    );
    let mut figure = SpaceTime::new(about, &LANES);
    for (replica, stored) in history.stored.iter().enumerate() {
        // A write that the replica rejected is drawn like a lost one.
        let arrived = stored.map(Time::as_secs);
        figure = figure.message(WRITER, 0.0, replica + 1, arrived, "write");
    }
    for (read, label) in history.reads.iter().zip(["read 1", "read 2"]) {
        if read.begun == Time::MAX {
            continue;
        }
        let (begun, asked) = (read.begun.as_secs(), read.requested().as_secs());
        let end = read.answer.map_or(read.begun + DEFAULT_DELAY * 4, |(at, _)| at);
        figure = figure.span(READER, begun, end.as_secs(), Span::Other, label);
        for (replica, (arrival, value)) in read.replies.into_iter().enumerate() {
            figure = figure.message(READER, begun, replica + 1, Some(asked), "");
            figure = figure.message(replica + 1, asked, READER, arrival.map(Time::as_secs), value);
        }
        for (replica, repaired) in read.repaired.iter().enumerate() {
            if let Some(at) = repaired {
                let sent = (*at - DEFAULT_DELAY).as_secs();
                figure = figure.message(READER, sent, replica + 1, Some(at.as_secs()), "repair");
            }
        }
        if let Some((at, value)) = read.answer {
            figure = figure.mark(READER, at.as_secs(), value);
        }
    }
    figure
}

/// Says what the two reads returned, as a clause.
pub(crate) fn describe_reads(store_name: &str, history: &History) -> String {
    let [first, second] = history.reads.map(|read| match read.answer {
        Some((_, value)) => format!("the {value} value"),
        None => "no result".into(),
    });
    if first == second {
        return format!("with {store_name}, both reads got {first}");
    }
    format!("with {store_name}, the first read got {first} and the second got {second}")
}
