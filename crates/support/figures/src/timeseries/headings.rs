//! Places the names of a time series' intervals and moments above its plot.

use crate::{Tone, text};

const ROW_HEIGHT: f64 = 15.0;
/// The least space between two names in one row.
const GAP: f64 = 8.0;

pub(super) struct Heading<'a> {
    pub(super) text: &'a str,
    pub(super) tone: Tone,
    /// The middle of the text.
    pub(super) x: f64,
    /// How far it is above the lowest row.
    pub(super) rise: f64,
}

/// Centres each name on its position, as far as the edges allow, in the lowest row that has room for it.
pub(super) fn place<'a>(
    names: impl Iterator<Item = (f64, &'a str, Tone)>,
    (left, right): (f64, f64),
) -> Vec<Heading<'a>> {
    let half_width = |name: &str| text::width_strong(name, 12.0) / 2.0;
    let mut placed: Vec<Heading<'a>> = Vec::new();
    for (wanted, text, tone) in names {
        let half = half_width(text);
        let x = wanted.min(right - half).max(left + half);
        let is_near = |other: &Heading<'_>| (other.x - x).abs() < half + half_width(other.text) + GAP;
        let mut rise = 0.0;
        while !text.is_empty() && placed.iter().any(|other| other.rise == rise && is_near(other)) {
            rise += ROW_HEIGHT;
        }
        placed.push(Heading { text, tone, x, rise });
    }
    placed
}
