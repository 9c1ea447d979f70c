//! Draws the calibration chart. Intervals are shown as multiples of the result, so that it is not revealed.

use super::DesignScore;
use anyhow::Result;
use board::theme;
use cli_support::{files, generated};
use figures::{About, Intervals, Svg};
use judge::calibration::{Calibration, expected};
use judge::worksheet::Side;
use std::path::Path;

/// Marks the file as generated, and so safe to overwrite.
const MARKER: &str = "<!-- made by `cargo learn calibration`, which replaces it -->";
const WIDTH: f64 = 720.0;

/// Fails if writing the chart would overwrite an unrelated file.
pub(super) fn may_write(path: &Path) -> Result<()> {
    generated::may_replace(path, MARKER, "choose another file with --svg")
}

pub(super) fn write(path: &Path, parts: &[DesignScore], all: &Calibration) -> Result<()> {
    files::write_atomically(path, &theme::standalone(&draw(parts, all), MARKER, &head(all)))
}

fn head(all: &Calibration) -> Vec<String> {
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

fn draw(parts: &[DesignScore], all: &Calibration) -> Svg {
    let scored = || parts.iter().flat_map(|p| &p.scored);
    let missed = |side: Side| -> String {
        let names: Vec<&str> = scored().filter(|h| h.side == side).map(|h| h.name.as_str()).collect();
        if names.is_empty() {
            "none".into()
        } else {
            names.join(", ")
        }
    };
    let description = format!(
        "{}. Each interval is plotted as a multiple of the simulated result. Result below the interval: {}. Result above the interval: {}.",
        head(all).join("; ").trim_end_matches('.').replace(".;", ";"),
        missed(Side::Below),
        missed(Side::Above)
    );
    let about = About::new("calibration", "Calibration of your first commits", description);
    let figure = Intervals::new(about, "×").truth("simulated result =", 1.0);
    scored()
        .fold(figure, |f, h| f.row(&h.name, h.relative.0, h.relative.1))
        .draw(WIDTH)
}
