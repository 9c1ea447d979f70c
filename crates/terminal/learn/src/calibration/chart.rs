//! Saves the calibration chart as an SVG file.

use super::DesignScore;
use anyhow::Result;
use board::theme;
use cli_support::{files, generated};
use feedback::calibration::{chart, headlines};
use judge::calibration::Calibration;
use std::path::Path;

/// Marks the file as generated, and so safe to overwrite.
const MARKER: &str = "<!-- made by `cargo learn calibration`, which replaces it -->";
const WIDTH: f64 = 720.0;

/// Fails if writing the chart would overwrite an unrelated file.
pub(super) fn may_write(path: &Path) -> Result<()> {
    generated::may_replace(path, MARKER, "choose another file with --svg")
}

pub(super) fn write(path: &Path, parts: &[DesignScore], all: &Calibration) -> Result<()> {
    let scored: Vec<_> = parts.iter().flat_map(|p| p.scored.clone()).collect();
    let svg = chart(&scored, all, WIDTH);
    files::write_atomically(path, &theme::standalone(&svg, MARKER, &headlines(all)))
}
