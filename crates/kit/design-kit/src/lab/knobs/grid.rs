//! Chooses the values of a knob that a heat map runs through.
//!
//! They depend only on the knob, not on its current value or the page's width, so selecting a cell never moves the
//! grid.

use super::Knob;

/// The maximum number of columns and rows in a heat map.
pub const MAX_GRID_SIZE: (usize, usize) = (7, 6);

/// A range must span at least this ratio to get a log scale.
const MIN_LOG_SPAN: f64 = 30.0;
/// A default within this fraction of the bottom of its range suggests that small values matter.
const LOW_DEFAULT: f64 = 0.3;
/// The ratios to try for a log scale, finest first. The second gives 1, 3, 10, 30.
const FACTORS: [f64; 5] = [2.0, 3.162_277_660_168_379_5, 4.0, 5.0, 10.0];
/// The leading digits allowed in the spacing of a linear scale.
const ROUND_SPACINGS: [f64; 8] = [1.0, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0];

impl Knob {
    /// Returns at most `max_values` values in ascending order. If the knob has more, they are spread around its default
    /// on a linear or log scale, plus any end of the range that has a word.
    pub fn grid(&self, max_values: usize) -> Vec<f64> {
        let steps = ((self.max - self.min) / self.step).round() as usize;
        if steps < max_values {
            return (0..=steps)
                .map(|i| self.snap(self.min + i as f64 * self.step))
                .collect();
        }
        let log_grid = self.uses_log_scale().then(|| self.log_grid(max_values)).flatten();
        log_grid.unwrap_or_else(|| self.linear_grid(max_values))
    }

    /// The position of a value in a grid: 2.5 is halfway between the third and fourth cells. A value outside the grid is
    /// placed just beyond its end.
    pub fn place(&self, grid: &[f64], value: f64) -> f64 {
        if let Some(i) = grid.iter().position(|v| self.is_same_step(*v, value)) {
            return i as f64;
        }
        let above = grid.iter().position(|v| *v > value).unwrap_or(grid.len());
        if above == 0 || above == grid.len() {
            return above as f64 - 0.5;
        }
        let (a, b) = (grid[above - 1], grid[above]);
        let share = if a > 0.0 && self.uses_log_scale() {
            libm::log(value / a) / libm::log(b / a)
        } else {
            (value - a) / (b - a)
        };
        // Keep the marker visibly off both cells.
        (above - 1) as f64 + share.clamp(0.2, 0.8)
    }

    /// The smallest positive value.
    fn smallest_positive(&self) -> f64 {
        if self.min > 0.0 { self.min } else { self.step }
    }

    /// Whether the default is zero or a word such as "unbounded", and so can't anchor a log scale.
    fn default_is_special(&self) -> bool {
        self.default <= 0.0 || (self.default == self.max || self.min == 0.0) && self.word(self.default).is_some()
    }

    fn uses_log_scale(&self) -> bool {
        if self.log_scale {
            return true;
        }
        let low = self.default_is_special() || self.default - self.min < LOW_DEFAULT * (self.max - self.min);
        // A percentage that starts at zero reads best on a linear scale.
        let share = self.unit == "%" && self.min <= 0.0;
        self.min >= 0.0 && low && !share && self.max > MIN_LOG_SPAN * self.smallest_positive() * (1.0 + 1e-9)
    }

    /// The ends that are added to a log scale: zero, and a maximum that has a word.
    fn ends(&self) -> (Option<f64>, Option<f64>) {
        let first = (self.min == 0.0).then_some(self.min);
        (first, self.word(self.max).map(|_| self.max))
    }

    fn log_grid(&self, max_values: usize) -> Option<Vec<f64>> {
        let (first, last) = self.ends();
        let from = if self.default_is_special() {
            libm::pow(10.0, libm::ceil(libm::log10(self.smallest_positive()) - 1e-9))
        } else {
            self.default
        };
        let one_digit = (rounded(from, 1) - from).abs() < 1e-9 * from;
        FACTORS.into_iter().find_map(|factor| {
            let digits = if one_digit && factor > 3.0 && factor < 4.0 {
                1
            } else {
                2
            };
            let begin = libm::ceil(libm::log(0.9 * self.smallest_positive() / from) / libm::log(factor)) as i32;
            let mut values = Vec::new();
            for k in begin.. {
                let value = from * libm::pow(factor, f64::from(k));
                if value > self.max * (1.0 + 1e-9) {
                    break;
                }
                let value = if k == 0 { from } else { rounded(value, digits) };
                let value = self.snap(value);
                let new = values.last().is_none_or(|v| value - v > self.step / 2.0);
                if new && last.is_none_or(|l| value < l - self.step / 2.0) {
                    values.push(value);
                }
            }
            // Snapping to coarse steps can make the ratios too uneven.
            let even = values.windows(2).all(|w| {
                let off = w[1] / w[0] / factor;
                (1.0 / MAX_RATIO_ERROR..=MAX_RATIO_ERROR).contains(&off)
            });
            let values: Vec<f64> = first.into_iter().chain(values).chain(last).collect();
            (even && values.len() >= 4 && values.len() <= max_values).then_some(values)
        })
    }

    fn linear_grid(&self, max_values: usize) -> Vec<f64> {
        let length = self.max - self.min;
        let mut best: Option<((bool, usize, usize), Vec<f64>)> = None;
        let least = libm::floor(libm::log10(length / max_values as f64)) as i32 - 1;
        for (power, nice) in (least..least + 4).flat_map(|p| ROUND_SPACINGS.map(|n| (p, n))) {
            let distance = nice * libm::pow(10.0, f64::from(power));
            let steps = distance / self.step;
            if steps < 0.999 || (steps - steps.round()).abs() > 1e-6 {
                continue;
            }
            let before = libm::floor((self.default - self.min) / distance + 1e-9) as i32;
            let after = libm::floor((self.max - self.default) / distance + 1e-9) as i32;
            let mut values: Vec<f64> = (-before..=after)
                .map(|k| self.snap(self.default + f64::from(k) * distance))
                .collect();
            let ends = [(0, self.min), (values.len() - 1, self.max)];
            let hit = ends
                .iter()
                .filter(|(i, end)| self.is_same_step(values[*i], *end))
                .count();
            if self.word(self.min).is_some() && values[0] - self.min > self.step / 2.0 {
                values.insert(0, self.min);
            }
            if self.word(self.max).is_some() && self.max - values[values.len() - 1] > self.step / 2.0 {
                values.push(self.max);
            }
            let rank = (values.len() >= 5.min(max_values), hit, values.len());
            if values.len() <= max_values && best.as_ref().is_none_or(|(r, _)| rank > *r) {
                best = Some((rank, values));
            }
        }
        best.map_or_else(|| vec![self.min, self.default, self.max], |b| b.1)
    }
}

/// How far a log scale's ratios may deviate, given that values are rounded and snapped.
const MAX_RATIO_ERROR: f64 = 1.5;

/// Rounds to this many significant digits.
fn rounded(value: f64, digits: usize) -> f64 {
    format!("{value:.*e}", digits - 1).parse().unwrap_or(value)
}

#[cfg(test)]
mod tests {
    use crate::lab::{AnyKnob, NumberKnob};

    #[test]
    fn a_value_between_two_cells_is_placed_between_them() {
        let knob = NumberKnob { range: 0.0..=180.0, default: 10.0, words: &[(0.0, "never")], ..NumberKnob::SETTING };
        let knob = knob.describe();
        let grid = knob.grid(7);
        assert_eq!(knob.place(&grid, 0.0), 0.0);
        assert_eq!(knob.place(&grid, 10.0), 3.0);
        let between = knob.place(&grid, 17.0);
        assert!(between > 3.4 && between < 3.6, "{between}");
        assert_eq!(knob.place(&grid, 180.0), 5.5);
    }
}
