//! Tests of the public parsers.

mod examples;
mod properties;

fn is_close(value: f64, expected: f64) -> bool {
    (value - expected).abs() <= 1e-12 * expected.abs()
}
