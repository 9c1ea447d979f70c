//! How fast a system figure plays. `theme/js/live/clock.js` follows the same speeds.

use cli_support::suggest;
use serde::Serialize;

const SECONDS_IN: [(&str, f64); 5] = [
    ("ms", 0.001),
    ("s", 1.0),
    ("min", 60.0),
    ("h", 3_600.0),
    ("days", 86_400.0),
];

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
    pub(super) fn seconds_to(&self, time: f64) -> f64 {
        let ends = self.speeds.iter().skip(1).map(|next| next.from).chain([f64::INFINITY]);
        let seconds_at = |(speed, end): (&Speed, f64)| (time.min(end) - speed.from).max(0.0) / speed.per_second;
        self.speeds.iter().zip(ends).map(seconds_at).sum()
    }
}
