//! A slide's timer. Times are wall-clock milliseconds, so that a timer keeps running across a restart.

use serde::{Deserialize, Serialize};
use std::time::{SystemTime, UNIX_EPOCH};

pub(crate) const MINUTE_MS: i64 = 60_000;

pub(crate) fn now() -> i64 {
    SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .map_or(0, |time| time.as_millis() as i64)
}

/// A countdown: the deadline while running, or the time left while paused.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub(crate) enum Clock {
    #[serde(rename = "ends")]
    Running(i64),
    #[serde(rename = "stands")]
    Paused(i64),
}

impl Clock {
    pub(crate) fn new(left: i64, runs: bool, now: i64) -> Clock {
        if runs {
            Clock::Running(now + left)
        } else {
            Clock::Paused(left)
        }
    }

    /// Negative once the slide has overrun.
    pub(crate) fn left(self, now: i64) -> i64 {
        match self {
            Clock::Running(at) => at - now,
            Clock::Paused(left) => left,
        }
    }

    pub(crate) fn runs(self) -> bool {
        matches!(self, Clock::Running(_))
    }
}
