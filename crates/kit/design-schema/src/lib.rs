//! Serde types for design manifests and simulator output, so that tools can use them without linking the simulator.
//!
//! | Module | Contents |
//! |---|---|
//! | [`manifest`] | `design.toml`: title, questions, steps, hints |
//! | [`scorecard`] | a step's claim and comparison answers |
//! | [`comparisons`] | those answers' results, in `comparisons.toml` |
//! | [`misconception`] | the header of a wrong-answer fixture |
//! | [`replay`] | a rendered run of a learner's answer |
//! | [`playback`] | animation data for a segment of a run |
//! | [`recording`], [`samples`] | a recorded run, for an essay's live figure |
//! | [`page`] | simulator output embedded in the book |
//! | [`published`] | the ledger's comparison of published and recomputed numbers |
//! | [`lab`] | lab descriptions and results from `lab-runner` |
//!
//! Its build time is independent of the number of designs. The simulations themselves are in `designs`.
//!
//! ```
//! use design_schema::manifest::{Manifest, StepKind};
//!
//! let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../designs/02-fan-out-search/design.toml");
//! let manifest = Manifest::parse(&std::fs::read_to_string(file)?)?;
//! assert_eq!(manifest.folder(), "02-fan-out-search");
//! assert_eq!(manifest.step_name(StepKind::Operate).as_deref(), Some("step4_operate"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub mod lab;
pub mod manifest;
pub mod misconception;
pub mod page;
pub mod playback;
pub mod published;
pub mod recording;
pub mod replay;
pub mod samples;
pub mod scorecard;
mod verdicts;

pub use verdicts::comparisons;
