//! Helpers shared by the unit tests.

/// Asserts that `actual` is within a `relative` tolerance of `expected`.
#[track_caller]
pub(crate) fn near(actual: f64, expected: f64, relative: f64) {
    assert!(
        (actual - expected).abs() <= relative * expected.abs(),
        "expected {expected}, got {actual}"
    );
}

/// A seeded linear congruential generator for Monte Carlo cross-checks.
pub(crate) struct Uniform(pub(crate) u64);

impl Uniform {
    /// Draws from (0, 1).
    pub(crate) fn next(&mut self) -> f64 {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        ((self.0 >> 11) as f64 + 0.5) / (1u64 << 53) as f64
    }

    pub(crate) fn exponential(&mut self, mean: f64) -> f64 {
        -mean * libm::log(self.next())
    }
}
