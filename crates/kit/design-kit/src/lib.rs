//! The framework that every design is built on. It contains nothing specific to one design.
//!
//! A design supplies its scenarios, objectives and misconceptions. This crate and `judge` own the order of checks and
//! the wording of verdicts, so that every design gives feedback in the same way.
//!
//! | To define | Use |
//! |---|---|
//! | The design's registry entry | [`Design`] |
//! | A simulated system that can be stepped and animated | [`Simulation`] |
//! | A lab and its knobs | [`lab::LabDefinition`], [`lab::NumberKnob`], [`lab::ChoiceKnob`], [`lab::SwitchKnob`] |
//! | Two runs side by side, for the lab and for replays | [`Comparison`] |
//! | The test cases of a calculate step | [`formula::Case`] |
//! | How a choose or operate step runs an answer | [`experiment::Experiment`], [`trial::Scenario`] |
//! | An objective or a misconception | [`trial::Metric`], [`trial::Misconception`] |
//! | The methods that set limits in a test | [`define_trial!`] |
//! | A choose step, and the settings that can cause its failures | [`trial::ChoiceScenario`], [`trial::Setting`] |
//! | A test on made-up inputs or generated faults | [`invariants::Invariants`], [`invariants::search`] |
//! | Where a failing run departs from a passing one | [`divergence::Series`] |
//! | The story or chart that illustrates a failure | [`example`], [`journal`] |
//! | The run that a live figure replays | [`recording`], [`journal`] |
//! | The measurement behind a claim | [`trial::Trial::measure`] |
//! | An attack step | [`attack::AttackOutcome`], [`attack::Condition`] |
//!
//! `docs/authoring.md` is the guide to writing a design.

pub mod comparison;
mod design;
pub mod format;
pub mod journal;
pub mod lab;
pub mod playback;
pub mod recording;
pub mod replay;
mod simulation;
pub mod slices;
pub mod timeline;
pub mod units;
mod verdicts;

pub use comparison::Comparison;
pub use design::Design;
pub use judge::worksheet::Axis;
pub use simulation::{Simulation, merge_runs};
pub use verdicts::{attack, divergence, example, experiment, formula, invariants, testing, trial};
