//! The line under a system's picture: which event starts each one, and whether the clock leaves time to read it.

use super::clock::Clock;
use super::quantities::series_of;
use crate::content::interactive::phrase;
use crate::content::layouts::{Line, placeholders};
use cli_support::suggest;
use design_schema::samples::Samples;

/// The least time for which a line must stay on screen, in seconds.
const TIME_TO_READ: f64 = 2.0;

/// Each line's time and HTML, with the values of that moment. Of events that coincide, the last one's line is used.
pub(super) fn lines(lines: &[Line], run: &Samples, clock: &Clock) -> Result<Vec<(f64, String)>, String> {
    for line in lines {
        let mut names = line.when.quantities().chain(placeholders(&line.text));
        let in_line = |e| format!("the line “{}”: {e}", line.text);
        names.try_for_each(|name| series_of(run, name).map(drop).map_err(in_line))?;
        if !run.possible_events.contains(&line.event) {
            let known = suggest::available(&line.event, run.possible_events.iter().map(String::as_str));
            return Err(in_line(format!(
                "the design records no event “{}”; {known}",
                line.event
            )));
        }
    }
    let mut said: Vec<(f64, String)> = Vec::new();
    for (time, event) in &run.events {
        let value_of = |name: &str| run.value_at(name, *time).unwrap_or_default();
        let Some(line) = lines
            .iter()
            .find(|line| line.event == *event && line.when.holds(value_of))
        else {
            continue;
        };
        let from = time.max(clock.start());
        said.pop_if(|(previous, _)| *previous == from);
        said.push((from, phrase::html(&filled(&line.text, value_of))?));
    }
    if said.first().is_none_or(|(first, _)| *first > clock.start()) {
        return Err("nothing is said when the figure starts; give the run’s first event a line".into());
    }
    for ((from, text), (until, _)) in said.iter().zip(&said[1..]) {
        let seconds = clock.seconds_to(*until) - clock.seconds_to(*from);
        if seconds < TIME_TO_READ {
            return Err(format!(
                "“{text}” is on screen for only {seconds:.1} s, and needs {TIME_TO_READ} s; lower the speed from \
                 {from} to {until}, or remove a line"
            ));
        }
    }
    Ok(said)
}

fn filled(text: &str, value_of: impl Fn(&str) -> f64) -> String {
    placeholders(text).fold(text.to_owned(), |text, name| {
        let value = value_of(name);
        let number = figures::number(value, usize::from(value.fract() != 0.0), "");
        text.replace(&format!("{{{name}}}"), &number)
    })
}
