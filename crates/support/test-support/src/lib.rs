//! The shared `proptest` configuration, which makes property tests deterministic in every crate.
//!
//! ```
//! use proptest::prelude::*;
//!
//! proptest! {
//!     #![proptest_config(test_support::cases(100))]
//!     fn a_sum_has_no_order(a: u32, b: u32) {
//!         prop_assert_eq!(u64::from(a) + u64::from(b), u64::from(b) + u64::from(a));
//!     }
//! }
//! a_sum_has_no_order();
//! ```

// Recent Cargo warns about a dependency that no code names.
use tools_hack as _;

use proptest::test_runner::{Config, RngSeed};

/// Runs `cases` cases with a fixed seed and no regression files. The `ROUNDS` environment variable multiplies the
/// count, and is ignored unless it is an integer.
pub fn cases(cases: u32) -> Config {
    let rounds = std::env::var("ROUNDS").ok().and_then(|r| r.parse().ok()).unwrap_or(1);
    Config {
        cases: cases.saturating_mul(rounds),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..Config::default()
    }
}
