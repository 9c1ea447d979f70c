//! Poisson arrival processes with constant or piecewise-constant rates.

use crate::{Cx, Stream, Time, ns, secs};
use serde::{Deserialize, Serialize};

/// One segment of a piecewise-constant arrival rate.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rate {
    /// Arrivals per second.
    pub per_s: f64,
    /// The end of the segment (exclusive).
    pub until: Time,
}

/// A Poisson arrival process.
///
/// A day at a shop: 2 visitors a second by day, 8 in the evening, and then it closes.
///
/// ```
/// use sim::parts::{Arrivals, Rate};
/// use sim::{Stream, Time, secs};
/// let [six, nine] = [secs(18 * 3_600), secs(21 * 3_600)];
/// let day = Arrivals::Varying(vec![Rate { per_s: 2.0, until: six }, Rate { per_s: 8.0, until: nine }]);
///
/// let (mut stream, mut now, mut visitors) = (Stream::new(1, 0), Time::ZERO, [0, 0]);
/// while let Some(gap) = day.next(now, &mut stream) {
///     now += gap;
///     visitors[usize::from(now >= six)] += 1;
/// }
/// // 129,600 and 86,400 on average, each with the square root of that as its standard deviation.
/// assert!((128_500..130_700).contains(&visitors[0]) && (85_500..87_300).contains(&visitors[1]), "{visitors:?}");
/// ```
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Arrivals {
    /// A constant rate.
    Steady {
        /// Arrivals per second.
        per_s: f64,
        /// The time at which arrivals stop.
        until: Time,
    },
    /// Consecutive rate segments. Arrivals stop after the last one.
    Varying(Vec<Rate>),
}

impl Arrivals {
    /// Returns the time until the next arrival, if any. Always consumes exactly one random number.
    pub fn next(&self, now: Time, stream: &mut Stream) -> Option<Time> {
        match self {
            Arrivals::Steady { per_s, until } => {
                let gap = stream.exponential(ns((1e9 / per_s) as u64));
                (now + gap < *until).then_some(gap)
            }
            Arrivals::Varying(rates) => {
                // Time rescaling: carry the rest of a unit exponential into the next segment.
                let (mut at, mut left) = (now, stream.exponential(secs(1)).as_secs());
                for rate in rates.iter().filter(|rate| now < rate.until) {
                    let here = (rate.until - at).as_secs() * rate.per_s;
                    if left < here {
                        // Rounding must not carry it over the end.
                        let next = at + Time::from_ms_f64(left / rate.per_s * 1e3);
                        return Some(next.min(rate.until - ns(1)) - now);
                    }
                    left -= here;
                    at = rate.until;
                }
                None
            }
        }
    }

    /// Sets the timer of the next arrival, if there is one.
    pub fn schedule<M>(&self, stream: &mut Stream, tag: u64, cx: &mut Cx<'_, M>) {
        if let Some(gap) = self.next(cx.now(), stream) {
            cx.set_timer(gap, tag);
        }
    }
}
