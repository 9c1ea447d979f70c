//! The wording and chart of a learner's calibration.

use design_schema::scorecard::is_a_number;
use figures::{About, Intervals, Svg};
use judge::calibration::{Calibration, Reading, expected};
use judge::worksheet::{Interval, Scale, Side};

/// An interval compared with its result.
#[derive(Clone, Debug)]
pub struct ScoredInterval {
    /// For example, `02 busy_slots`.
    pub name: String,
    /// Where the result falls relative to the interval.
    pub side: Side,
    /// The interval's bounds as multiples of the result.
    relative: (f64, f64),
}

impl ScoredInterval {
    /// Records an interval that [`Calibration::add`] has counted.
    pub fn new(name: String, interval: Interval, truth: f64, side: Side) -> Self {
        Self { name, side, relative: (interval.low / truth, interval.high / truth) }
    }
}

/// The value to score for a claim whose result prints as `text`. Zero and "never" have no place on a logarithmic scale,
/// so they count as tenfold misses.
pub fn claim_value(interval: Interval, value: f64, text: &str, scale: Scale) -> f64 {
    match scale {
        Scale::Ratio if value <= 0.0 => interval.low / 10.0,
        Scale::Ratio if !is_a_number(text) => interval.high * 10.0,
        _ => value,
    }
}

/// Says whether the hit rate shows overconfidence or underconfidence.
pub fn assessment(all: &Calibration) -> String {
    let range = expected(all.count);
    let (least, most) = (range.start(), range.end());
    let chance = format!(
        "With well-calibrated 90% intervals, you would get {least} to {most} of {} in 95% of cases",
        all.count
    );
    match all.reading() {
        Reading::TooSure => format!("{chance}, so you are overconfident."),
        Reading::TooWide => format!("{chance}, so you are underconfident."),
        Reading::Fits if all.count < 20 => {
            format!("{chance}. That is too few questions to tell whether you are well calibrated.")
        }
        Reading::Fits => format!("{chance}, so your intervals are consistent with good calibration."),
    }
}

/// The lines above the chart.
pub fn headlines(all: &Calibration) -> Vec<String> {
    let (share, score) = (all.share().unwrap_or(0.0) * 100.0, all.score().unwrap_or(0.0));
    let range = expected(all.count);
    vec![
        format!(
            "Your 90% intervals contained {} of {} results ({share:.0}%)",
            all.inside(),
            all.count
        ),
        format!(
            "Well-calibrated intervals would contain {} to {}, 95% of the time.",
            range.start(),
            range.end()
        ),
        format!("Interval score {score:.2}; lower is better."),
    ]
}

/// Draws each interval as a multiple of its result, so that all of them share one axis.
pub fn chart(scored: &[ScoredInterval], all: &Calibration, width: f64) -> Svg {
    let missed = |side: Side| -> String {
        let names: Vec<&str> = scored
            .iter()
            .filter(|h| h.side == side)
            .map(|h| h.name.as_str())
            .collect();
        if names.is_empty() {
            "none".into()
        } else {
            names.join(", ")
        }
    };
    let description = format!(
        "{}. Each interval is plotted as a multiple of the simulated result. Result below the interval: {}. Result above the interval: {}.",
        headlines(all).join("; ").trim_end_matches('.').replace(".;", ";"),
        missed(Side::Below),
        missed(Side::Above)
    );
    let about = About::new("calibration", "Calibration of your first commits", description);
    let figure = Intervals::new(about, "×").truth("simulated result =", 1.0);
    scored
        .iter()
        .fold(figure, |f, h| f.row(&h.name, h.relative.0, h.relative.1))
        .draw(width)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zero_and_never_count_as_tenfold_misses() {
        let interval = Interval { low: 10.0, high: 20.0 };
        assert_eq!(claim_value(interval, 0.0, "0 ms", Scale::Ratio), 1.0);
        assert_eq!(claim_value(interval, 1e10, "never", Scale::Ratio), 200.0);
        assert_eq!(claim_value(interval, 0.0, "0%", Scale::Share), 0.0);
    }
}
