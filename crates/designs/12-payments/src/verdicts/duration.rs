//! Formats long durations for feedback. `Time` itself prints them in seconds.

use sim::{Time, secs};

/// Formats a duration exactly, in hours, minutes and seconds: "23 h 45 min".
pub fn format_duration(time: Time) -> String {
    let minutes = time.as_ns() / secs(60).as_ns();
    let rest = time - secs(60 * minutes);
    let parts = [
        (minutes >= 60).then(|| format!("{} h", minutes / 60)),
        (!minutes.is_multiple_of(60)).then(|| format!("{} min", minutes % 60)),
        (minutes == 0 || rest > Time::ZERO).then(|| format!("{} s", rest.as_secs())),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
