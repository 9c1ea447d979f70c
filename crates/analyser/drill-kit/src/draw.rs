//! Draws the plot of repairs.

use crate::Plot;
use figures::{About, Scatter, Svg};

/// Draws the learner's repair among the others.
pub fn plot(plot: &Plot, width: f64) -> Svg {
    let about = About::new(
        "drill-repairs",
        "Repairs compared",
        "Each repair's cost and its lowest on-time rate.",
    );
    let rate = if plot.has_exemptions() {
        "lowest non-exempt on-time rate"
    } else {
        "lowest on-time rate"
    };
    let mut figure = Scatter::new(about, (&plot.cost_title, "$"), (rate, "%"));
    // The labels are too long to fit, so each point has the number of its row in the table.
    for (point, row) in plot.points.iter().zip(1..) {
        let at = (point.cost, point.on_time);
        figure = match (point.yours, point.passed) {
            (true, _) => figure.marked(format!("{row} (yours)"), at, 0),
            (false, true) => figure.marked(row.to_string(), at, 1),
            (false, false) => figure.point(row.to_string(), at),
        };
    }
    figure.draw(width)
}
