//! What is known of a design without its simulator: enough for `cargo learn` to guide, to check and to show.
//!
//! | module | holds |
//! |---|---|
//! | [`manifest`] | `design.toml`: title, questions, steps, hints |
//! | [`belief`] | the head of a wrong answer's file |
//! | [`replay`] | one run of an answer, drawn, as the exercise's test program hands it over |
//! | [`playback`] | a stretch of a run as one can watch it |
//! | [`page`] | what the book's pages show of a design and only its simulator knows |
//! | [`published`] | published numbers beside what the models give |
//! | [`lab`] | a lab and a run of it in words, as the program `simulate` tells them |
//!
//! It compiles in seconds, however many designs there are. What runs a simulation stands in `designs`.
//!
//! ```
//! use design_schema::manifest::{Manifest, StepKind};
//!
//! let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../designs/src/fan_out_search/design.toml");
//! let manifest = Manifest::parse(&std::fs::read_to_string(file)?)?;
//! assert_eq!(manifest.folder(), "02-fan-out-search");
//! assert_eq!(manifest.step_name(StepKind::Operate).as_deref(), Some("step4_operate"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub mod belief;
pub mod lab;
pub mod manifest;
pub mod page;
pub mod playback;
pub mod published;
pub mod replay;
