//! Incident durations from the timestamps in postmortems.

use crate::{Model, count, exactly, out, real};

/// Hours from one time of day to another, `midnights` midnights later.
///
/// # Errors
/// If the end is before the beginning.
pub fn hours_between(from: f64, to: f64, midnights: u32) -> Result<f64, String> {
    let hours = to - from + 24.0 * f64::from(midnights);
    if hours < 0.0 {
        return Err("the end time is before the start time; check the number of midnights between them".into());
    }
    Ok(hours)
}

/// `time.between`
pub static BETWEEN: Model = Model {
    id: "time.between",
    title: "How long did the incident last?",
    tex: r"T = t_2 - t_1 + 24\,n",
    source: "arithmetic",
    inputs: &[
        real(
            "from",
            "t_1",
            "Start time, measured from midnight",
            "h",
            (0.0, 9.25, 24.0),
        ),
        real("to", "t_2", "End time, measured from midnight", "h", (0.0, 13.5, 24.0)),
        count("midnights", "n", "Midnights between start and end", (0.0, 0.0, 366.0)),
    ],
    outputs: &[
        out("hours", "Duration", "h", 2),
        out("minutes", "Duration in minutes", "min", 0),
    ],
    run: |values| {
        let [from, to, midnights] = exactly(values)?;
        let hours = hours_between(from, to, midnights as u32)?;
        Ok(vec![hours, hours * 60.0])
    },
};

/// `time.outlasted`
pub static OUTLASTED: Model = Model {
    id: "time.outlasted",
    title: "How much longer did the outage last than its trigger?",
    tex: r"A = \frac{T}{C}",
    source: "arithmetic",
    inputs: &[
        real("cause", "C", "Duration of the trigger", "s", (0.001, 90.0, 1e8)),
        real("effect", "T", "Duration of user impact", "h", (0.0, 4.0, 1e6)),
    ],
    outputs: &[out("times", "Impact duration relative to the trigger", "×", 0)],
    run: |values| {
        let [cause, effect] = exactly(values)?;
        Ok(vec![effect * 3600.0 / cause])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_and_eleven_minutes() {
        let hours = hours_between(22.0 + 52.0 / 60.0, 23.0 + 3.0 / 60.0, 1).unwrap();
        assert!((hours * 60.0 - 1451.0).abs() < 1e-9);
        let times = OUTLASTED.call(&[43.0, hours]).unwrap()[0];
        assert_eq!(times.round(), 2025.0);
    }

    #[test]
    fn end_before_start_is_an_error() {
        assert!(hours_between(23.0, 1.0, 0).unwrap_err().contains("midnight"));
        assert_eq!(hours_between(23.0, 1.0, 1), Ok(2.0));
        assert_eq!(hours_between(7.0, 7.0, 0), Ok(0.0));
    }
}
