//! Checks that the lab's headline names the minutes that it counts, and that its chart marks them.

use crate::grids::pairs;
use design_kit::lab::{Lab, SEED, headline, read_knobs};
use designs::backlogged_pipeline::internal::lab_system;
use designs::backlogged_pipeline::lab::LAB;
use designs::backlogged_pipeline::mins;
use designs::backlogged_pipeline::rules::InOrder;
use designs::backlogged_pipeline::system::{SystemRun, ratio};

/// The horizontal position of each line of a class.
fn lines(svg: &str, class: &str) -> Vec<f64> {
    let elements = svg
        .split('<')
        .filter(|element| element.starts_with("line") && element.contains(class));
    let x = |element: &str| element.split_once("x1=\"")?.1.split('"').next()?.parse().ok();
    elements.filter_map(x).collect()
}

#[test]
fn the_headline_and_chart_show_the_counted_period_for_any_run_length() {
    for (length, last) in [("20", 13), ("60", 26), ("180", 66), ("220", 100), ("480", 360)] {
        // Workers that are five times slower, with a fifth of the traffic, have the same utilisation.
        let settings = format!("rate=1 work=5000 run_lasts={length}");
        let values = read_knobs(&LAB, pairs(&settings)).unwrap();
        let mut run = LAB.start(&values, SEED);
        while run.advance(100_000) {}
        let picture = run.picture(800.0);
        let summary = headline(&LAB, &values, &picture.facts, &[]).summary;
        assert!(
            summary.starts_with(&format!("The counted period is minutes 10 to {last},")),
            "{summary}"
        );

        let fifo = SystemRun::new(&lab_system(&settings), Box::new(InOrder::FIFO), SEED);
        let counted = fifo.finish().totals().span(mins(10), mins(last));
        let shown = picture.facts.iter().find(|fact| fact.key == "in_time_chosen").unwrap();
        assert!((shown.value - 100.0 * ratio(counted.on_time, counted.notifications)).abs() < 1e-9);

        // The edges of the outage, at minutes 10 and 40, give the chart's scale.
        let svg = &picture.figures[0].svg.0;
        let outage = lines(svg, "f-edge");
        let marks = lines(svg, "f-mark f-dashed");
        assert_eq!(marks.len(), 2);
        for (x, expected) in marks.iter().zip([10.0, last as f64]) {
            let minute = 10.0 + 30.0 * (x - outage[0]) / (outage[1] - outage[0]);
            assert!(
                (minute / expected - 1.0).abs() < 0.01,
                "minute {expected} is marked at {minute}"
            );
        }
    }
}
