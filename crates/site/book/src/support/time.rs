//! Formats lengths of time for readers.

/// Formats minutes as `1 h 30 min`, `2 h` or `45 min`.
pub(crate) fn duration(minutes: u32) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => format!("{minutes} min"),
        (hours, 0) => format!("{hours} h"),
        (hours, minutes) => format!("{hours} h {minutes} min"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_omit_zero_parts() {
        assert_eq!([45, 120, 130].map(duration), ["45 min", "2 h", "2 h 10 min"]);
    }
}
