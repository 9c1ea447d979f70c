//! Design 05: a look-aside cache that shields a database too small to handle the full request rate.
//!
//! | Module | Contents |
//! |---|---|
//! | [`system`] | The simulated web servers, cache nodes and database |
//! | [`policy`], [`rules`] | The cache-miss policy interface, and the built-in policies |
//! | [`predict`], [`calculate`], [`operate`], [`attack`] | The four steps of the exercise |
//! | [`trial`], `invariants`, `probes`, `misconceptions`, `diagnosis`, `trial::example` | How an answer is measured, and how a failure is explained |
//! | [`lab`], `knobs`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`], `sampling` | The numbers in the text, and the runs that its figures replay |
//! | `internal` | Private items for the tests |

pub mod attack;
pub mod calculate;
mod comparison;
mod diagnosis;
pub mod facts;
#[doc(hidden)]
pub mod internal;
mod invariants;
mod knobs;
pub mod lab;
mod misconceptions;
pub mod operate;
mod overview;
pub mod policy;
pub mod predict;
mod probes;
pub mod rules;
mod sampling;
pub mod system;
pub mod trial;

use design_kit::Design;

// Everything that learners import.
pub use attack::Attack;
pub use judge::{Percent, at_least, at_most, percent};
pub use policy::{Answer, Observation, OnError, OnMiss, Policy};
pub use sim::{Time, ms, secs};

/// The name of this design's folders.
pub const FOLDER: &str = "05-look-aside-cache";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: |_, _| None,
};
