//! Judges learners' answers and explains the verdicts, independently of any particular design.
//!
//! | step | judged by |
//! |---|---|
//! | predict | [`predict`]: the [worksheet](mod@worksheet) against the simulator's values |
//! | calculate | [`formula`]: cases with known results, and the mistakes that a result gives away |
//! | choose, operate | [`trial`]: objectives and misconceptions on pooled runs |
//! | attack | [`attack`]: the effect of a fault scenario on two candidates |
//!
//! [`stats`] estimates sampling noise, so that a result near its limit gets more runs. [`register`] is a
//! linearizability checker. [`calibration`] scores worksheet predictions across designs.
//!
//! A [`Report`] adds the data behind a verdict, for tools to render, and an [`example`] of a failure.
//! A pass is followed by its [`price`] and, in some steps, by two [`customers`] that want opposite things.
//!
//! A panic or infinite loop in a learner's code also becomes a verdict: see [`guard`].
//!
//! ```
//! use judge::formula::{Formula, Mistake};
//!
//! static ADDS: Mistake = Mistake {
//!     key: "adds_chances",
//!     assumes: "chances add up",
//!     instead: "two parts were slow together, and counted twice",
//!     ask: "what would it give for eleven parts?",
//! };
//!
//! // A learner's answer: what percentage of requests hit a slow part, if each is slow 10% of the time?
//! let any_slow = |parts: f64| 10.0 * parts;
//!
//! let verdict = Formula::new("00-parts", "%", "what does it give for one part?")
//!     .expect("five parts", move || any_slow(5.0), 41.0, 0.1, &[(50.0, &ADDS)])
//!     .verdict();
//! assert_eq!(verdict.observed, "five parts: your result, 50%, is too large");
//! assert_eq!(verdict.misconception.as_deref(), Some("adds_chances"));
//! ```

pub mod after_pass;
pub mod calibration;
pub mod pool;
pub mod register;
pub mod text;
pub mod units;
mod verdicts;
pub mod worksheet;

// Recent Cargo warns about a dependency that no code names.
use workspace_hack as _;

pub use units::{Percent, percent};
pub use verdicts::objective::{Bound, at_least, at_most};
pub use verdicts::report::Report;
pub use verdicts::verdict::{Kind, Measured, Verdict};
pub use verdicts::{
    attack, capture, customers, example, formula, guard, objective, predict, price, replay, report, score, starter,
    stats, test_file, trial, verdict, watchdog,
};

/// The path of the `worksheet.toml` next to the calling crate's `Cargo.toml`.
///
/// This is a macro because a function would return the path of the `judge` crate instead.
#[macro_export]
macro_rules! worksheet {
    () => {
        concat!(env!("CARGO_MANIFEST_DIR"), "/worksheet.toml")
    };
}
