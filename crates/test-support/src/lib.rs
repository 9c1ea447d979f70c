//! How properties are tried over random input: in the tests of every crate in the same way.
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

use proptest::test_runner::{Config, RngSeed};

/// As many cases, the same each time, and nothing written into the tree. The environment variable `ROUNDS=1000` tries a thousand times as
/// many; what is no whole number in it counts as one.
pub fn cases(cases: u32) -> Config {
    let rounds = std::env::var("ROUNDS").ok().and_then(|r| r.parse().ok()).unwrap_or(1);
    Config {
        cases: cases.saturating_mul(rounds),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..Config::default()
    }
}
