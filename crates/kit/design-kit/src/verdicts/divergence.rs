//! Finds the point at which a failing answer first does clearly worse than the reference solution.
//!
//! The reference's series are recorded in the design's `reached.toml`, so the comparison needs no extra runs.

use judge::trial::Objective;
use sim::{Time, secs};
use std::collections::BTreeMap;

/// Recorded values by series name.
pub(crate) type Recorded = BTreeMap<String, Vec<f64>>;

/// A quantity on which two answers can be compared.
#[derive(Clone, Copy, Debug)]
pub struct Signal {
    /// A singular noun phrase that can precede "was": "the success rate".
    pub name: &'static str,
    /// The unit, such as `%` or `ms`; empty for a plain number.
    pub unit: &'static str,
    /// The number of decimal places to print.
    pub decimals: usize,
    /// Which differences count.
    pub worse: Worse,
}

/// The direction in which a difference is harmful, and how large it must be to count. Choose a margin, in the signal's
/// unit, well above the sampling noise.
#[derive(Clone, Copy, Debug)]
pub enum Worse {
    /// Higher than the reference by more than this.
    HigherBy(f64),
    /// Lower than the reference by more than this.
    LowerBy(f64),
}

/// The values of a [`Signal`] in pooled runs. They must be finite, and must not depend on the number of runs.
#[derive(Clone, Debug)]
pub struct Series {
    signal: Signal,
    /// The start of the first window and the length of each, or `None` for a single value that covers the whole run.
    windows: Option<(Time, Time)>,
    values: Vec<f64>,
    /// The keys of the objectives that it can explain, or `None` for all of them.
    explains: Option<&'static [&'static str]>,
}

impl Signal {
    /// Measures the signal in consecutive windows between two times. `measure` is given a window's start and end.
    pub fn over_time(self, (from, to): (Time, Time), window: Time, measure: impl Fn(Time, Time) -> f64) -> Series {
        let starts = (0..)
            .map(|i| from + window * i)
            .take_while(|start| *start + window <= to);
        let values = starts.map(|start| measure(start, start + window)).collect();
        Series { signal: self, windows: Some((from, window)), values, explains: None }
    }

    /// A single value for the whole run. It is compared only if no series over time differs.
    pub fn overall(self, value: f64) -> Series {
        Series { signal: self, windows: None, values: vec![value], explains: None }
    }
}

/// One value that is clearly worse than the reference's.
struct Difference {
    signal: Signal,
    period: Option<(Time, Time)>,
    value: f64,
    reference: f64,
}

impl Series {
    /// Limits the comparison to verdicts on the objectives with these keys, so that it never distracts from another.
    #[must_use]
    pub fn explaining(self, objectives: &'static [&'static str]) -> Series {
        Series { explains: Some(objectives), ..self }
    }

    pub(crate) fn bears_on(&self, unmet: &Objective) -> bool {
        self.explains.is_none_or(|keys| keys.contains(&unmet.key))
    }

    fn first_difference(&self, recorded: &Recorded) -> Option<Difference> {
        let pairs = self.values.iter().zip(recorded.get(self.signal.name)?);
        let (index, (&value, &reference)) =
            (0..)
                .zip(pairs)
                .find(|(_, (value, reference))| match self.signal.worse {
                    Worse::HigherBy(margin) => *value - *reference > margin,
                    Worse::LowerBy(margin) => *reference - *value > margin,
                })?;
        let period = self
            .windows
            .map(|(from, window)| (from + window * index, from + window * (index + 1)));
        Some(Difference { signal: self.signal, period, value, reference })
    }
}

/// The values to store in `reached.toml`.
pub(crate) fn record(series: Vec<Series>) -> Recorded {
    series
        .into_iter()
        .map(|series| (series.signal.name.into(), series.values))
        .collect()
}

/// Describes the earliest clear difference from the reference. If several start together, the first series wins.
/// Times are counted from the start of `whole`, such as "the run".
pub(crate) fn describe(series: &[Series], reference: &Recorded, whole: &str) -> Option<String> {
    let Difference { signal, period, value, reference } = series
        .iter()
        .filter_map(|series| series.first_difference(reference))
        .min_by_key(|difference| difference.period.map_or(Time::MAX, |(start, _)| start))?;
    let [value, reference] = [value, reference].map(|v| figures::number(v, signal.decimals, signal.unit));
    let name = signal.name;
    Some(match period {
        Some(period) => format!(
            "the first clear difference from a passing answer came {} into {whole}, when {name} was {value} instead \
             of {reference}",
            format_period(period)
        ),
        None => format!("{name} was {value} with this answer, and {reference} with a passing one"),
    })
}

/// Formats a period in the largest unit in which both ends are whole numbers: `20 to 25 s`.
fn format_period((from, to): (Time, Time)) -> String {
    let units = [(secs(3_600), "h"), (secs(60), "min"), (secs(1), "s")];
    let divides = |unit: Time| {
        [from, to]
            .iter()
            .all(|time| (time.as_secs() / unit.as_secs()).fract() == 0.0)
    };
    let (unit, symbol) = units
        .into_iter()
        .find(|(unit, _)| divides(*unit))
        .unwrap_or((secs(1), "s"));
    let [from, to] = [from, to].map(|time| time.as_secs() / unit.as_secs());
    format!("{from} to {to}\u{202f}{symbol}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::ms;

    const LOAD: Signal = Signal { name: "the load", unit: "", decimals: 1, worse: Worse::HigherBy(0.5) };
    const SUCCESS: Signal = Signal { name: "the success rate", unit: "%", decimals: 0, worse: Worse::LowerBy(10.0) };

    fn series(signal: Signal, values: [f64; 3]) -> Series {
        signal.over_time((secs(10), secs(25)), secs(5), |start, _| {
            values[start.as_secs() as usize / 5 - 2]
        })
    }

    fn compare(load: [f64; 3], success: [f64; 3]) -> Option<String> {
        let reference = record(vec![series(LOAD, [1.0; 3]), series(SUCCESS, [90.0; 3])]);
        describe(&[series(LOAD, load), series(SUCCESS, success)], &reference, "the run")
    }

    #[test]
    fn the_earliest_difference_is_reported() {
        assert_eq!(
            compare([1.0, 1.0, 4.0], [90.0, 20.0, 0.0]).unwrap(),
            "the first clear difference from a passing answer came 15 to 20\u{202f}s into the run, when the success \
             rate was 20% instead of 90%"
        );
    }

    #[test]
    fn the_first_series_wins_a_tie() {
        let text = compare([1.0, 4.0, 4.0], [90.0, 20.0, 0.0]).unwrap();
        assert!(text.ends_with("the load was 4.0 instead of 1.0"), "{text}");
    }

    #[test]
    fn small_or_favourable_differences_are_ignored() {
        assert_eq!(compare([1.5, 0.0, 1.0], [80.0, 100.0, 90.0]), None);
    }

    #[test]
    fn an_overall_value_is_the_last_resort() {
        let reference = record(vec![LOAD.overall(1.0), series(SUCCESS, [90.0; 3])]);
        let text = |success| describe(&[LOAD.overall(2.0), series(SUCCESS, success)], &reference, "the run").unwrap();
        assert_eq!(
            text([90.0; 3]),
            "the load was 2.0 with this answer, and 1.0 with a passing one"
        );
        assert!(text([90.0, 90.0, 0.0]).contains("the success rate"));
    }

    #[test]
    fn periods_use_the_largest_whole_unit() {
        assert_eq!(format_period((secs(7_200), secs(10_800))), "2 to 3\u{202f}h");
        assert_eq!(format_period((Time::ZERO, secs(300))), "0 to 5\u{202f}min");
        assert_eq!(format_period((ms(1_500), secs(2))), "1.5 to 2\u{202f}s");
    }
}
