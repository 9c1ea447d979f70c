//! RFC 3339 timestamps in UTC, for progress records.

use std::time::{SystemTime, UNIX_EPOCH};

/// Now, as `2026-11-23T18:54:08Z`.
pub fn now() -> String {
    format(SystemTime::now())
}

fn format(time: SystemTime) -> String {
    // humantime panics on dates before 1970, and a wrong clock must not stop a learner.
    humantime::format_rfc3339_seconds(time.max(UNIX_EPOCH)).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    use std::time::Duration;

    #[test]
    fn timestamps_have_whole_seconds_and_start_in_1970() {
        assert_eq!(
            format(UNIX_EPOCH + Duration::from_millis(951_782_400_500)),
            "2000-02-29T00:00:00Z"
        );
        assert_eq!(format(UNIX_EPOCH - Duration::from_secs(1)), "1970-01-01T00:00:00Z");
    }
}
