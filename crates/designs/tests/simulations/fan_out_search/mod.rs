//! Design 02: Fan-out search.

mod chapter;
mod compat;
mod examples;
mod feedback;
mod trial;

mod lab {
    use design_kit::testing;
    use designs::fan_out_search::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("storm_factor", "5"), ("leaves", "20")], 10_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("leaves", "3"), ("queries_per_second", "20")]);
    }
}
