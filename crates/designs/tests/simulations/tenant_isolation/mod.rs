//! Design 14: One bad tenant.

mod coarse_model;
mod examples;
mod feedback;
mod model;
mod operate;
mod sampling;

mod lab {
    use design_kit::testing;
    use designs::tenant_isolation::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("duration", "10")], 5_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("duration", "10")]);
    }
}
