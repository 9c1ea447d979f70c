//! Folds the steps of a story that repeat, such as a retry loop.

use super::call::Call;
use super::story::Event;
use figures::number;
use judge::example::Mark;

/// The most events that one turn of a loop may have.
const MAX_PERIOD: usize = 4;

/// Replaces the middle turns of each loop with one row. The first and last turns stay, so the reader sees how the
/// inputs moved. Any other event ends a loop, and so does a different result, so nothing that differs is dropped.
pub(super) fn fold(events: &[Event]) -> Vec<Event> {
    let mut folded = Vec::new();
    let mut rest = events;
    while let Some(first) = rest.first() {
        let Some((period, turns)) = longest_loop(rest) else {
            folded.push(first.clone());
            rest = &rest[1..];
            continue;
        };
        let (looped, after) = rest.split_at(period * turns);
        let times = match turns - 2 {
            1 => "once more".to_owned(),
            hidden => format!("{} more times", number(hidden as f64, 0, "")),
        };
        let text = match period {
            1 => format!("this repeats {times}"),
            _ => format!("these {period} steps repeat {times}"),
        };
        folded.extend_from_slice(&looped[..period]);
        folded.push(Event { mark: Mark::Repeat, ..Event::new(looped[period].at, text) });
        folded.extend_from_slice(&looped[looped.len() - period..]);
        rest = after;
    }
    folded
}

/// The period and the number of turns of the loop at the start of `events` that hides the most lines. A fold takes a line
/// itself, so it must hide at least two.
fn longest_loop(events: &[Event]) -> Option<(usize, usize)> {
    let turns_of = |period: usize| {
        let pairs = events.iter().zip(events.iter().skip(period));
        1 + pairs.take_while(|(earlier, later)| is_repeat(earlier, later)).count() / period
    };
    let lines = |event: &Event| event.call.as_ref().map_or(1, Call::lines);
    let hidden = |&(period, turns): &(usize, usize)| {
        events.iter().take(period).map(lines).sum::<usize>() * turns.saturating_sub(2)
    };
    let loops = (1..=MAX_PERIOD).map(|period| (period, turns_of(period)));
    loops.filter(|each| hidden(each) >= 2).max_by_key(hidden)
}

/// Whether two events differ only in their times and in a call's inputs.
fn is_repeat(earlier: &Event, later: &Event) -> bool {
    let calls = [earlier, later].map(|event| event.call.as_ref().map(|call| (call.function, &call.outcome)));
    calls[0] == calls[1]
        && earlier.mark == later.mark
        && earlier.lane == later.lane
        && earlier.text == later.text
        && earlier.messages == later.messages
}
