//! The line under a system's picture: which event starts each one, and whether the clock leaves time to read it.

use super::system::series_of;
use crate::content::interactive::phrase;
use crate::content::layouts::{Line, placeholders};
use cli_support::suggest;
use design_schema::samples::Samples;
use serde::Serialize;

const SECONDS_IN: [(&str, f64); 4] = [("s", 1.0), ("min", 60.0), ("h", 3_600.0), ("days", 86_400.0)];
/// The least time for which a line must stay on screen, in seconds.
const TIME_TO_READ: f64 = 2.0;

/// How fast a figure plays.
pub(super) struct Clock {
    pub speeds: Vec<Speed>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Speed {
    from: f64,
    /// Of real time.
    multiple: f64,
    /// In the run's unit of time.
    per_second: f64,
}

impl Clock {
    /// `speeds` is not empty, and is in order of time.
    pub(super) fn new(speeds: &[(f64, f64)], unit: &str) -> Result<Self, String> {
        let (_, seconds) = SECONDS_IN.iter().find(|(name, _)| *name == unit).ok_or_else(|| {
            let known = suggest::available(unit, SECONDS_IN.map(|(name, _)| name));
            format!("“{unit}” is not a unit of time; {known}")
        })?;
        let speed = |&(from, multiple): &(f64, f64)| Speed { from, multiple, per_second: multiple / seconds };
        Ok(Self { speeds: speeds.iter().map(speed).collect() })
    }

    pub(super) fn start(&self) -> f64 {
        self.speeds[0].from
    }

    /// How long the figure takes to play up to a time.
    fn seconds_to(&self, time: f64) -> f64 {
        let ends = self.speeds.iter().skip(1).map(|next| next.from).chain([f64::INFINITY]);
        let seconds_at = |(speed, end): (&Speed, f64)| (time.min(end) - speed.from).max(0.0) / speed.per_second;
        self.speeds.iter().zip(ends).map(seconds_at).sum()
    }
}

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
